#include "ledger/anchor/timestamp.h"

#include "ledger/base/crypto.h"

#include <algorithm>
#include <cassert>
#include <ctime>
#include <memory>

#include <openssl/asn1.h>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ts.h>
#include <openssl/x509.h>

namespace tanji::ledger {
namespace {

struct FreeTimestampPart {
    void operator()(ASN1_INTEGER* number) const { ASN1_INTEGER_free(number); }
    void operator()(ASN1_OBJECT* oid) const { ASN1_OBJECT_free(oid); }
    void operator()(BIO* bio) const { BIO_free(bio); }
    void operator()(STACK_OF(X509) * borrowed) const { sk_X509_free(borrowed); }
    void operator()(TS_MSG_IMPRINT* imprint) const { TS_MSG_IMPRINT_free(imprint); }
    void operator()(TS_REQ* request) const { TS_REQ_free(request); }
    void operator()(TS_RESP* response) const { TS_RESP_free(response); }
    void operator()(TS_VERIFY_CTX* check) const { TS_VERIFY_CTX_free(check); }
    void operator()(X509* certificate) const { X509_free(certificate); }
    void operator()(X509_ALGOR* algorithm) const { X509_ALGOR_free(algorithm); }
    void operator()(X509_STORE* store) const { X509_STORE_free(store); }
};
template <typename Part>
using Owned = std::unique_ptr<Part, FreeTimestampPart>;

// Reads one DER value that fills `bytes` exactly.
template <typename Part>
Owned<Part> read_der(Part* (*read)(Part**, const unsigned char**, long), ByteView bytes) {
    const auto* const begin = reinterpret_cast<const unsigned char*>(bytes.data());
    const unsigned char* end = begin;
    Owned<Part> part(read(nullptr, &end, static_cast<long>(bytes.size())));
    return part && end == begin + bytes.size() ? std::move(part) : nullptr;
}

std::string text_in(BIO* bio) {
    char* data = nullptr;
    const long size = BIO_get_mem_data(bio, &data);
    return size > 0 ? std::string(data, static_cast<std::size_t>(size)) : std::string();
}

// Why OpenSSL refused a time stamp.
std::unexpected<Error> openssl_refusal() {
    const char* data = "";
    int flags = 0;
    const unsigned long code = ERR_peek_last_error_data(&data, &flags);
    const int why = ERR_GET_LIB(code) == ERR_LIB_TS ? ERR_GET_REASON(code) : 0;
    if (why == TS_R_CERTIFICATE_VERIFY_ERROR) {
        const std::string_view detail = data != nullptr ? data : "";
        return refuse(
            ErrorCode::signature_invalid,
            "the certificate of the time stamp authority is not trusted: {}",
            detail.substr(detail.find(':') + 1)
        );
    }
    if (why == TS_R_MESSAGE_IMPRINT_MISMATCH) {
        return refuse(ErrorCode::digest_mismatch, "the time stamp is for other bytes");
    }
    if (why == TS_R_NONCE_MISMATCH || why == TS_R_NONCE_NOT_RETURNED) {
        return refuse(ErrorCode::bad_request, "the time stamp answers another request");
    }
    if (why == TS_R_POLICY_MISMATCH) {
        return refuse(
            ErrorCode::bad_request, "the time stamp follows another policy than requested"
        );
    }
    const char* const reason = ERR_reason_error_string(code);
    return refuse(
        ErrorCode::signature_invalid,
        "the time stamp is invalid: {}",
        reason != nullptr ? reason : "unknown reason"
    );
}

// The authority's own words, with control characters escaped.
std::string status_text(const TS_STATUS_INFO& status) {
    const Owned<BIO> out(BIO_new(BIO_s_mem()));
    const STACK_OF(ASN1_UTF8STRING)* const texts = TS_STATUS_INFO_get0_text(&status);
    for (int i = 0; i < sk_ASN1_UTF8STRING_num(texts); ++i) {
        BIO_puts(out.get(), i == 0 ? "" : " ");
        ASN1_STRING_print_ex(
            out.get(),
            sk_ASN1_UTF8STRING_value(texts, i),
            ASN1_STRFLGS_ESC_CTRL | ASN1_STRFLGS_UTF8_CONVERT
        );
    }
    const std::string text = text_in(out.get());
    return text.empty() ? "it gave no reason" : text;
}

Status check_granted(TS_RESP& response) {
    const TS_STATUS_INFO* const status = TS_RESP_get_status_info(&response);
    const long code = ASN1_INTEGER_get(TS_STATUS_INFO_get0_status(status));
    if (code != TS_STATUS_GRANTED && code != TS_STATUS_GRANTED_WITH_MODS) {
        return refuse(
            ErrorCode::bad_request, "the authority refused the request: {}", status_text(*status)
        );
    }
    if (TS_RESP_get_tst_info(&response) == nullptr) {
        return refuse(ErrorCode::bad_request, "the authority's answer contains no time stamp");
    }
    return {};
}

std::optional<TimeS> seconds_of(const ASN1_TIME* time) {
    std::tm parts{};
    if (ASN1_TIME_to_tm(time, &parts) != 1 || parts.tm_year < 70) {
        return std::nullopt;
    }
    const Date date{parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday};
    return start_of_day(day_from_civil(date), 0) + parts.tm_hour * 3'600 + parts.tm_min * 60 +
           parts.tm_sec;
}

// OpenSSL drops the digits behind the point.
TimeMs milliseconds_of(const ASN1_GENERALIZEDTIME* time) {
    const std::string_view text(
        reinterpret_cast<const char*>(ASN1_STRING_get0_data(time)),
        static_cast<std::size_t>(ASN1_STRING_length(time))
    );
    TimeMs milliseconds = 0;
    TimeMs worth = 100;
    for (std::size_t at = text.find('.'); at < text.size() - 1 && worth > 0; worth /= 10) {
        const char digit = text[++at];
        if (digit < '0' || digit > '9') {
            break;
        }
        milliseconds += (digit - '0') * worth;
    }
    return milliseconds;
}

Result<Owned<X509_STORE>> read_roots(std::string_view pem, TimeS at) {
    Owned<X509_STORE> store(X509_STORE_new());
    const Owned<BIO> in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
    bool any = false;
    while (const Owned<X509> root{PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)}) {
        any = X509_STORE_add_cert(store.get(), root.get()) == 1 || any;
    }
    ERR_clear_error();
    if (!any) {
        return refuse(ErrorCode::bad_request, "there is no certificate among the trusted roots");
    }
    X509_VERIFY_PARAM_set_time(X509_STORE_get0_param(store.get()), at);
    return store;
}

// REQUIRES: a verified response.
ProvenTimestamp proven_by(TS_RESP& response, TimeMs time) {
    const Owned<STACK_OF(X509)> signers(PKCS7_get0_signers(TS_RESP_get_token(&response), nullptr, 0)
    );
    const X509* const signer = sk_X509_value(signers.get(), 0);
    assert(signer != nullptr);
    const Owned<BIO> name(BIO_new(BIO_s_mem()));
    X509_NAME_print_ex(
        name.get(), X509_get_subject_name(signer), 0, XN_FLAG_ONELINE & ~ASN1_STRFLGS_ESC_MSB
    );
    return {
        .time = time,
        .authority = text_in(name.get()),
        .certificate_ends = seconds_of(X509_get0_notAfter(signer)).value_or(0) * ms_per_s,
    };
}

struct ReadResponse {
    Owned<TS_RESP> response;
    TimeMs time = 0;
};

Result<ReadResponse> read_response(ByteView bytes) {
    if (bytes.size() > timestamp_bytes_max) {
        return refuse(
            ErrorCode::too_large,
            "the time stamp has {} bytes, at most {} are read",
            bytes.size(),
            timestamp_bytes_max
        );
    }
    auto response = read_der<TS_RESP>(d2i_TS_RESP, bytes);
    if (!response) {
        return refuse(ErrorCode::bad_request, "the answer is not a time stamp response in DER");
    }
    TRY(check_granted(*response));
    const auto* const time = TS_TST_INFO_get_time(TS_RESP_get_tst_info(response.get()));
    const auto seconds = seconds_of(time);
    if (!seconds) {
        return refuse(ErrorCode::bad_request, "the time in the time stamp is malformed");
    }
    return ReadResponse{
        .response = std::move(response), .time = *seconds * ms_per_s + milliseconds_of(time)
    };
}

// The check owns the store afterwards. OpenSSL 3.4 gave the function another name.
void give_store(TS_VERIFY_CTX* check, X509_STORE* store) {
#if OPENSSL_VERSION_NUMBER >= 0x30400000L
    TS_VERIFY_CTX_set0_store(check, store);
#else
    TS_VERIFY_CTX_set_store(check, store);
#endif
}

// OpenSSL's time stamp code cannot verify such a signature, and would call it invalid.
bool is_signed_with_pss(TS_RESP& response) {
    const auto* const signers = PKCS7_get_signer_info(TS_RESP_get_token(&response));
    const PKCS7_SIGNER_INFO* const signer = sk_PKCS7_SIGNER_INFO_value(signers, 0);
    return signer != nullptr && OBJ_obj2nid(signer->digest_enc_alg->algorithm) == NID_rsassaPss;
}

// Verifies a response against a request: a received one, or one that only names the digest.
Result<ProvenTimestamp> check_response(TS_REQ& request, ByteView bytes, std::string_view roots) {
    ERR_clear_error();
    TRY_ASSIGN(auto read, read_response(bytes));
    TRY_ASSIGN(auto store, read_roots(roots, read.time / ms_per_s));
    const Owned<TS_VERIFY_CTX> check(TS_REQ_to_TS_VERIFY_CTX(&request, nullptr));
    assert(check != nullptr);
    TS_VERIFY_CTX_add_flags(check.get(), TS_VFY_SIGNATURE);
    give_store(check.get(), store.release());
    if (TS_RESP_verify_response(check.get(), read.response.get()) != 1) {
        if (is_signed_with_pss(*read.response)) {
            return refuse(
                ErrorCode::signature_invalid,
                "the time stamp is signed with RSA-PSS, which is not supported"
            );
        }
        return openssl_refusal();
    }
    return proven_by(*read.response, read.time);
}

Owned<TS_REQ> request_for(ByteView stamped) {
    Hash digest = sha256(stamped);
    const Owned<X509_ALGOR> algorithm(X509_ALGOR_new());
    const Owned<TS_MSG_IMPRINT> imprint(TS_MSG_IMPRINT_new());
    Owned<TS_REQ> request(TS_REQ_new());
    const bool made =
        X509_ALGOR_set0(algorithm.get(), OBJ_nid2obj(NID_sha256), V_ASN1_NULL, nullptr) == 1 &&
        TS_MSG_IMPRINT_set_algo(imprint.get(), algorithm.get()) == 1 &&
        TS_MSG_IMPRINT_set_msg(
            imprint.get(), digest.bytes.data(), static_cast<int>(Hash::length)
        ) == 1 &&
        TS_REQ_set_version(request.get(), 1) == 1 &&
        TS_REQ_set_msg_imprint(request.get(), imprint.get()) == 1;
    assert(made);
    return request;
}

constexpr std::size_t length_bytes = 4;
constexpr std::size_t digest_line_bytes = 2 * Hash::length + 1;
constexpr char der_sequence = '\x30';

// Removes a DER sequence from the front of `rest` and returns it. Returns nothing if there is none.
ByteView take_sequence(ByteView& rest) {
    if (rest.size() < 2 || rest.front() != der_sequence) {
        return {};
    }
    std::size_t length = static_cast<std::uint8_t>(rest[1]);
    std::size_t head = 2;
    if (length >= 0x80) {
        const std::size_t digits = length - 0x80;
        if (digits == 0 || digits > 2 || rest.size() < head + digits) {
            return {};  // more than 65,535 bytes, or of unknown length
        }
        length = 0;
        for (; head < 2 + digits; ++head) {
            length = length << 8U | static_cast<std::uint8_t>(rest[head]);
        }
    }
    if (rest.size() < head + length || head + length > timestamp_bytes_max) {
        return {};
    }
    const ByteView sequence = rest.substr(0, head + length);
    rest.remove_prefix(sequence.size());
    return sequence;
}

bool is_list(ByteView text) {
    if (text.empty() || text.size() % digest_line_bytes != 0 ||
        text.size() > renewed_stamps_max * digest_line_bytes) {
        return false;
    }
    for (; !text.empty(); text.remove_prefix(digest_line_bytes)) {
        if (!Hash::from_hex(text.substr(0, 2 * Hash::length)) ||
            text[digest_line_bytes - 1] != '\n') {
            return false;
        }
    }
    return true;
}

}  // namespace

Result<Bytes> make_timestamp_request(ByteView stamped, std::string_view policy) {
    const Owned<TS_REQ> request = request_for(stamped);
    const Owned<ASN1_INTEGER> nonce(ASN1_INTEGER_new());
    // never 0, which some authorities take for no nonce
    ASN1_INTEGER_set_uint64(nonce.get(), read_u64(random_bytes(8)) | 1U);
    TS_REQ_set_nonce(request.get(), nonce.get());
    TS_REQ_set_cert_req(request.get(), 1);
    if (!policy.empty()) {
        const Owned<ASN1_OBJECT> oid(OBJ_txt2obj(std::string(policy).c_str(), 1));
        if (!oid) {
            return refuse(ErrorCode::bad_request, "{} is not the OID of a policy", policy);
        }
        TS_REQ_set_policy_id(request.get(), oid.get());
    }
    Bytes der(static_cast<std::size_t>(i2d_TS_REQ(request.get(), nullptr)), '\0');
    auto* out = reinterpret_cast<unsigned char*>(der.data());
    i2d_TS_REQ(request.get(), &out);
    return der;
}

Result<ProvenTimestamp> check_timestamp_reply(
    ByteView request, ByteView reply, std::string_view trusted_roots_pem
) {
    const auto asked = read_der<TS_REQ>(d2i_TS_REQ, request);
    if (!asked) {
        return refuse(ErrorCode::bad_request, "the request is not a time stamp request in DER");
    }
    return check_response(*asked, reply, trusted_roots_pem);
}

Result<ProvenTimestamp> check_timestamp(
    ByteView stamped, ByteView response, std::string_view trusted_roots_pem
) {
    return check_response(*request_for(stamped), response, trusted_roots_pem);
}

Result<TimeMs> claimed_time(ByteView response) {
    const auto read = read_response(response);
    return read ? Result<TimeMs>(read->time) : std::unexpected(read.error());
}

Result<ProvenTimestamp> prove_timestamp(const Anchor& anchor, std::string_view trusted_roots_pem) {
    if (anchor.kind != AnchorKind::timestamp) {
        return refuse(ErrorCode::bad_request, "this anchor is not a time stamp");
    }
    TRY_ASSIGN(const auto proof, read_timestamp_proof(anchor.proof));
    auto proven = check_timestamp(anchor.note, proof.response, trusted_roots_pem);
    if (!proven) {
        return proven;
    }
    if (proven->time != anchor.time) {
        return refuse(ErrorCode::bad_request, "the anchor names another time than its time stamp");
    }
    ByteView renewed = proof.response;
    for (const TimestampRenewal& renewal : proof.renewals) {
        TRY_ASSIGN(
            const auto newer, check_timestamp(renewal.list, renewal.response, trusted_roots_pem)
        );
        if (!lists(renewal, renewed)) {
            return refuse(ErrorCode::digest_mismatch, "the renewal is for other time stamps");
        }
        if (newer.time > proven->certificate_ends) {
            return refuse(ErrorCode::bad_request, "the time stamp was renewed too late");
        }
        proven->certificate_ends = std::max(proven->certificate_ends, newer.certificate_ends);
        renewed = renewal.response;
    }
    return proven;
}

Bytes to_bytes(const TimestampProof& proof) {
    Bytes bytes = proof.response;
    for (const TimestampRenewal& renewal : proof.renewals) {
        append_u32(bytes, static_cast<std::uint32_t>(renewal.list.size()));
        bytes += renewal.list;
        bytes += renewal.response;
    }
    return bytes;
}

Result<TimestampProof> read_timestamp_proof(ByteView bytes) {
    TimestampProof proof;
    proof.response = take_sequence(bytes);
    if (proof.response.empty()) {
        return refuse(ErrorCode::bad_request, "the proof is not a time stamp response in DER");
    }
    while (!bytes.empty()) {
        const std::size_t length = bytes.size() < length_bytes ? 0 : read_u32(bytes);
        if (length == 0 || length > bytes.size() - length_bytes) {
            return refuse(ErrorCode::bad_request, "a renewal of the time stamp is cut off");
        }
        TimestampRenewal renewal;
        renewal.list = bytes.substr(length_bytes, length);
        bytes.remove_prefix(length_bytes + length);
        renewal.response = take_sequence(bytes);
        if (!is_list(renewal.list) || renewal.response.empty()) {
            return refuse(ErrorCode::bad_request, "a renewal of the time stamp is malformed");
        }
        proof.renewals.push_back(std::move(renewal));
    }
    return proof;
}

Bytes without_renewals(ByteView proof) {
    auto read = read_timestamp_proof(proof);
    return read ? std::move(read->response) : Bytes(proof);
}

std::string renewal_list(std::span<const Bytes> responses) {
    assert(responses.size() <= renewed_stamps_max);
    std::string list;
    for (const Bytes& response : responses) {
        list += sha256(response).hex() + "\n";
    }
    return list;
}

bool lists(const TimestampRenewal& renewal, ByteView response) {
    const std::string line = sha256(response).hex() + "\n";
    for (std::size_t at = 0; at < renewal.list.size(); at += line.size()) {
        if (renewal.list.compare(at, line.size(), line) == 0) {
            return true;
        }
    }
    return false;
}

}  // namespace tanji::ledger

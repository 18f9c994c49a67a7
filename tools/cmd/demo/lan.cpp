#include "tools/cmd/demo/lan.h"

#include "ledger/base/crypto.h"
#include "ledger/base/text.h"
#include "node/base/file.h"
#include "node/setup/founding.h"
#include "node/storage/directory.h"
#include "tools/cmd/demo/assets.h"
#include "tools/cmd/demo/sender.h"
#include "tools/lib/qr_code/qr_code.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>
#include <sstream>
#include <tuple>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <unistd.h>

namespace tanji::node {
namespace {

constexpr std::uint16_t port_after_node = 3;  // the first node has the three ports before it
constexpr std::size_t key_file_bytes_max = 4096;

std::string machine_name() {
    std::array<char, 256> name{};
    return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : std::string();
}

// The key in a key file, as a part of an address: the base64 text without lines and frame.
std::string key_in_address(const std::string& file) {
    const auto content = must(read_file(file, key_file_bytes_max));
    std::string text;
    const std::string_view all = content ? std::string_view(*content) : std::string_view();
    for (std::size_t at = 0; at < all.size();) {
        const std::string_view line = all.substr(at, all.find('\n', at) - at);
        if (!line.starts_with("-----")) {
            text += line;
        }
        at += line.size() + 1;
    }
    std::string encoded;
    for (const char c : text) {
        encoded += c == '+' ? "%2B" : c == '/' ? "%2F" : c == '=' ? "%3D" : std::string(1, c);
    }
    return encoded;
}

// What to try if the phone is in another network than the one that was chosen.
std::string other_addresses(const std::string& chosen) {
    const std::vector<LanAddress> all = lan_addresses();
    const auto own = std::ranges::find(all, chosen, &LanAddress::address);
    std::string text;
    for (const LanAddress& each : all) {
        if (own == all.end() || each.interface != own->interface) {
            text += fmt::format("    --lan {:<15}  {}\n", each.address, each.interface);
        }
    }
    return text.empty()
               ? text
               : "  This machine is in other networks, too. For a phone in one of them:\n" + text;
}

bool is_v6_address(std::string_view address) {
    return address.contains(':');
}

// In the form that the system prints. Empty if the text is not an IP address.
std::string canonical_address(const std::string& text) {
    const int family = is_v6_address(text) ? AF_INET6 : AF_INET;
    in6_addr parsed{};
    std::array<char, INET6_ADDRSTRLEN> printed{};
    const bool is_address = ::inet_pton(family, text.c_str(), &parsed) == 1;
    return is_address && ::inet_ntop(family, &parsed, printed.data(), printed.size()) != nullptr
               ? printed.data()
               : std::string();
}

bool is_loopback_address(std::string_view address) {
    return address == "::1" || address.starts_with("127.");
}

// The text of an address that other devices can use. Empty for others: a link-local address needs
// the name of an interface, which browsers do not accept.
std::string usable_text(const sockaddr* address) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    const void* bytes = nullptr;
    if (address != nullptr && address->sa_family == AF_INET) {
        bytes = &reinterpret_cast<const sockaddr_in*>(address)->sin_addr;
    } else if (address != nullptr && address->sa_family == AF_INET6) {
        const in6_addr& raw = reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr;
        const bool is_link_local = raw.s6_addr[0] == 0xFE && (raw.s6_addr[1] & 0xC0) == 0x80;
        bytes = is_link_local ? nullptr : &raw;
    }
    if (bytes == nullptr ||
        ::inet_ntop(address->sa_family, bytes, text.data(), text.size()) == nullptr) {
        return {};
    }
    const std::string found = text.data();
    return is_loopback_address(found) || found.starts_with("169.254.") ? std::string() : found;
}

std::string named_addresses(const std::vector<LanAddress>& found) {
    std::string text;
    for (const LanAddress& each : found) {
        text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", each.address, each.interface);
    }
    return text;
}

api::Route file_route(
    std::string_view name,
    std::string_view path,
    std::function<api::Response(const api::Request&)> answer
) {
    return {
        .name = name,
        .method = "GET",
        .pattern = path,
        .access = api::Access::open,
        .body = api::BodyRule::none,
        .bucket = api::Bucket::none,
        .query = {},
        .blocking = false,
        .diagnostic = false,
        .handler = [answer = std::move(answer)](
                       const api::RequestPtr& request, const api::Respond& respond
                   ) { respond(answer(*request)); },
        .preview = {},
    };
}

api::Response guide_file(std::string_view type, std::string body) {
    api::Response response;
    response.content_type = type;
    response.body = std::move(body);
    return response.with("Cache-Control", "no-store");
}

std::string guide_text(std::string_view form, const PhoneGuide::Content& content) {
    return fmt::format(
        fmt::runtime(form),
        fmt::arg("pages", content.pages),
        fmt::arg("wallet", content.wallet),
        fmt::arg("till", content.till),
        fmt::arg("fingerprint", content.certificate.fingerprint),
        fmt::arg("authority_fingerprint", content.certificate.authority_fingerprint)
    );
}

api::AdmissionSettings guide_admission() {
    api::AdmissionSettings settings;
    settings.language = api::Language::en;
    settings.now = now_ms;
    settings.token = [](std::string_view, TimeMs) -> Result<api::Principal> {
        return refuse(ErrorCode::forbidden, "this page has no tokens");
    };
    return settings;
}

struct Release {
    void operator()(BIO* bio) const { BIO_free(bio); }
    void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
    void operator()(X509* certificate) const { X509_free(certificate); }
    void operator()(X509_EXTENSION* extension) const { X509_EXTENSION_free(extension); }
};
using OwnedBio = std::unique_ptr<BIO, Release>;
using OwnedKey = std::unique_ptr<EVP_PKEY, Release>;
using OwnedCertificate = std::unique_ptr<X509, Release>;

constexpr std::size_t common_name_max = 64;  // RFC 5280
constexpr std::size_t serial_bytes = 16;

struct Extension {
    int name;
    std::string value;  // as in openssl's configuration files
};

// Throws nothing. The first failed step makes all later ones do nothing.
class CertificateMaker {
public:
    CertificateMaker(EVP_PKEY* key, const std::string& name, TimeMs now) : made_(X509_new()) {
        X509* raw = made_.get();
        ok_ = raw != nullptr && X509_set_version(raw, X509_VERSION_3) == 1 &&
              X509_set_pubkey(raw, key) == 1 && set_serial() && set_name(name) &&
              ASN1_TIME_set(X509_getm_notBefore(raw), (now - ms_per_day) / 1000) != nullptr &&
              ASN1_TIME_set(X509_getm_notAfter(raw), (now + lan_certificate_ms) / 1000) != nullptr;
    }

    // `issuer` is null for a certificate that signs itself.
    OwnedCertificate sign(
        EVP_PKEY* issuer_key, X509* issuer, std::initializer_list<Extension> extensions
    ) {
        X509* signer = issuer != nullptr ? issuer : made_.get();
        ok_ = ok_ && X509_set_issuer_name(made_.get(), X509_get_subject_name(signer)) == 1;
        X509V3_CTX context{};
        X509V3_set_ctx(&context, signer, made_.get(), nullptr, nullptr, 0);
        for (const auto& [name, value] : extensions) {
            const std::unique_ptr<X509_EXTENSION, Release> extension(
                ok_ ? X509V3_EXT_conf_nid(nullptr, &context, name, value.c_str()) : nullptr
            );
            ok_ = extension && X509_add_ext(made_.get(), extension.get(), -1) == 1;
        }
        ok_ = ok_ && X509_sign(made_.get(), issuer_key, EVP_sha256()) != 0;
        return ok_ ? std::move(made_) : nullptr;
    }

private:
    bool set_serial() {
        Bytes bytes = random_bytes(serial_bytes);
        auto* first = reinterpret_cast<unsigned char*>(bytes.data());
        *first &= 0x7FU;  // positive
        const std::unique_ptr<BIGNUM, decltype(&BN_free)> number(
            BN_bin2bn(first, static_cast<int>(bytes.size()), nullptr), &BN_free
        );
        return number && BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(made_.get()));
    }

    bool set_name(const std::string& name) {
        const std::string shown = name.substr(0, common_name_max);
        const auto* text = reinterpret_cast<const unsigned char*>(shown.c_str());
        return X509_NAME_add_entry_by_txt(
                   X509_get_subject_name(made_.get()), "CN", MBSTRING_UTF8, text, -1, -1, 0
               ) == 1;
    }

    OwnedCertificate made_;
    bool ok_ = false;
};

template <typename Write>
std::string pem_of(Write write) {
    const OwnedBio bio(BIO_new(BIO_s_mem()));
    char* text = nullptr;
    if (!bio || write(bio.get()) != 1) {
        return {};
    }
    const long size = BIO_get_mem_data(bio.get(), &text);
    return {text, static_cast<std::size_t>(size)};
}

std::string pem_of_certificate(X509* certificate) {
    return pem_of([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

std::string fingerprint_of(X509* certificate) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    X509_digest(certificate, EVP_sha256(), digest.data(), &size);
    std::string text;
    for (unsigned i = 0; i < size; ++i) {
        text += fmt::format("{}{:02X}", i == 0 ? "" : ":", digest.at(i));
    }
    return text;
}

// Whether a browser can use the name. Others would also be read as more than one name here.
bool is_host_name(std::string_view name) {
    const auto is_allowed = [](char c) { return is_alphanumeric(c) || c == '-' || c == '.'; };
    return !name.empty() && std::ranges::all_of(name, is_allowed);
}

std::string names_in_certificate(const std::string& address, const std::string& machine) {
    if (!is_host_name(machine)) {
        return "IP:" + address;
    }
    const bool is_single = machine.find('.') == std::string::npos;
    return fmt::format(
        "IP:{0},DNS:{1}{2}", address, machine, is_single ? ",DNS:" + machine + ".local" : ""
    );
}

}  // namespace

DemoLan::DemoLan(const DemoOptions& options, DemoNodes& nodes)
    : address_(options.lan_address),
      port_(static_cast<std::uint16_t>(nodes.port(0) + port_after_node)),
      authority_file_(nodes.file("lan-authority.crt")),
      certificate_(must(make_lan_certificate(address_, machine_name(), now_ms()))) {
    const std::string certificate = nodes.file("lan.crt");
    const std::string key = nodes.file("keys/lan.key");
    must(write_file(authority_file_, certificate_.authority, public_mode, Existing::refuse));
    must(write_file(certificate, certificate_.certificate, public_mode, Existing::refuse));
    must(write_file(key, certificate_.key, secret_mode, Existing::refuse));
    nodes.serve_also({
        .address = address_,
        .port = port_,
        .tls = api::TlsFiles{.certificate = certificate, .key = key},
    });
}

void DemoLan::start_guide(const DemoNodes& nodes, const DemoData& data) {
    std::string wallet = "/wallet";
    if (!data.holders.empty()) {
        const DemoData::Holder& holder =
            *std::ranges::max_element(data.holders, {}, &DemoData::Holder::points);
        wallet += fmt::format(
            "?account={}&amp;key={}",
            holder.account,
            key_in_address(nodes.file(fmt::format("keys/{}.key", holder.key)))
        );
    }
    guide_ = must(PhoneGuide::start(
        address_,
        static_cast<std::uint16_t>(port_ + 1),
        {
            .certificate = certificate_,
            .pages = pages_url(),
            .wallet = wallet,
            .till = "/shop?key=" + key_in_address(nodes.file("keys/shop.key")),
        }
    ));
}

std::string DemoLan::pages_url() const {
    return url_of("https", address_, port_);
}

std::string DemoLan::guide_url() const {
    return url_of("http", address_, static_cast<std::uint16_t>(port_ + 1));
}

std::string DemoLan::banner(bool colored) const {
    std::string text = fmt::format(
        "  On a phone in the same network, scan this code, or open {}/\n\n", guide_url()
    );
    if (const auto code = tools::make_qr_code(guide_url() + "/")) {
        text += tools::to_terminal_text(*code, colored);
    }
    text += fmt::format(
        "\n"
        "  The page there leads to {}/. Camera and offline use need HTTPS.\n"
        "  The phone will warn: this machine has made the certificate itself. Go on if it shows "
        "the\n"
        "  fingerprint of the certificate. Or install the authority, which the page offers.\n\n"
        "  Certificate  {}\n"
        "  Authority    {}\n\n"
        "  Everybody in this network can open the demo and use its keys: they are throw-away "
        "keys.\n"
        "  No answer? The phone has to be in the same network, and a firewall must let ports {} "
        "and "
        "{} through.\n",
        pages_url(),
        certificate_.fingerprint,
        certificate_.authority_fingerprint,
        port_,
        port_ + 1
    );
    return text + other_addresses(address_) + "\n";
}

std::string default_interface(std::string_view routes) {
    std::istringstream lines{std::string(routes)};
    std::string line;
    std::getline(lines, line);  // names of the columns
    while (std::getline(lines, line)) {
        std::istringstream fields(line);
        std::string interface;
        std::string destination;
        if (fields >> interface >> destination && destination == "00000000") {
            return interface;
        }
    }
    return {};
}

void sort_by_likelihood(std::vector<LanAddress>& found) {
    std::ranges::sort(found, {}, [](const LanAddress& each) {
        return std::tuple(
            is_v6_address(each.address), each.is_tunnel, !each.has_default_route, each.address
        );
    });
}

std::vector<LanAddress> lan_addresses() {
    ifaddrs* list = nullptr;
    if (::getifaddrs(&list) != 0) {
        return {};
    }
    const std::unique_ptr<ifaddrs, decltype(&::freeifaddrs)> owned(list, &::freeifaddrs);
    std::ifstream routes("/proc/net/route");
    const std::string leading =
        default_interface(std::string(std::istreambuf_iterator<char>(routes), {}));
    std::vector<LanAddress> found;
    for (const ifaddrs* each = list; each != nullptr; each = each->ifa_next) {
        const std::string address = usable_text(each->ifa_addr);
        if ((each->ifa_flags & IFF_UP) != 0 && !address.empty()) {
            found.push_back({
                .address = address,
                .interface = each->ifa_name,
                .is_tunnel = (each->ifa_flags & IFF_POINTOPOINT) != 0,
                .has_default_route = each->ifa_name == leading,
            });
        }
    }
    sort_by_likelihood(found);
    return found;
}

Result<std::string> choose_lan_address(
    const std::string& wanted, const std::vector<LanAddress>& found
) {
    if (wanted.empty() && found.empty()) {
        return refuse(
            ErrorCode::internal,
            "--lan: this machine is in no network. Connect it to the one of the phone"
        );
    }
    if (wanted.empty()) {
        return found.front().address;
    }
    const std::string address = canonical_address(wanted);
    if (address.empty()) {
        return refuse(
            ErrorCode::internal, "--lan {}: this is not an IP address such as 192.168.1.5", wanted
        );
    }
    if (!is_loopback_address(address) &&
        std::ranges::find(found, address, &LanAddress::address) == found.end()) {
        return refuse(
            ErrorCode::internal,
            "--lan {}: this machine does not have that address. It has {}",
            wanted,
            found.empty() ? "none, because it is in no network" : named_addresses(found)
        );
    }
    return address;
}

std::string url_of(std::string_view scheme, const std::string& address, std::uint16_t port) {
    return is_v6_address(address) ? fmt::format("{}://[{}]:{}", scheme, address, port)
                                  : fmt::format("{}://{}:{}", scheme, address, port);
}

PhoneGuide::PhoneGuide(const Content& content)
    : rate_limits_({}, observer_),
      admission_control_(guide_admission(), router_, rate_limits_) {
    router_.add(file_route(
        "guide",
        "/",
        [english = guide_text(assets::phone_guide_en, content),
         chinese = guide_text(assets::phone_guide_zh, content)](const api::Request& request) {
            const bool is_chinese = request.language == api::Language::zh;
            return guide_file("text/html; charset=utf-8", is_chinese ? chinese : english)
                .with("Vary", "Accept-Language")
                .with(
                    "Content-Security-Policy",
                    "default-src 'none'; style-src 'self'; base-uri 'none'; form-action 'none'; "
                    "frame-ancestors 'none'"
                );
        }
    ));
    router_.add(file_route("guideStyle", "/guide.css", [](const api::Request&) {
        return guide_file("text/css; charset=utf-8", std::string(assets::phone_guide_style));
    }));
    // Phones offer to install a file of this type.
    router_.add(file_route(
        "guideAuthority",
        "/tanji-demo.crt",
        [authority = content.certificate.authority](const api::Request&) {
            return guide_file("application/x-x509-ca-cert", authority)
                .with("Content-Disposition", "attachment; filename=\"tanji-demo.crt\"");
        }
    ));
}

Result<std::unique_ptr<PhoneGuide>> PhoneGuide::start(
    const std::string& address, std::uint16_t port, const Content& content
) {
    std::unique_ptr<PhoneGuide> guide(new PhoneGuide(content));
    TRY_ASSIGN(
        auto server,
        api::Server::start(
            {.address = address, .port = port, .io_threads = 1, .workers = 1, .tls = {}},
            guide->admission_control_,
            guide->observer_
        )
    );
    guide->server_ = std::move(server);
    return guide;
}

Result<LanCertificate> make_lan_certificate(
    const std::string& address, const std::string& machine, TimeMs now
) {
    const std::string day = to_text(civil_from_day(local_day(now / 1000, china_offset_minutes)));
    const OwnedKey authority_key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    const OwnedKey key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    const OwnedCertificate authority =
        CertificateMaker(authority_key.get(), fmt::format("Tanji demo, {}", day), now)
            .sign(
                authority_key.get(),
                nullptr,
                {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                 {NID_key_usage, "critical,keyCertSign"},
                 {NID_subject_key_identifier, "hash"}}
            );
    const OwnedCertificate certificate =
        authority ? CertificateMaker(key.get(), address, now)
                        .sign(
                            authority_key.get(),
                            authority.get(),
                            {{NID_basic_constraints, "critical,CA:FALSE"},
                             {NID_key_usage, "critical,digitalSignature"},
                             {NID_ext_key_usage, "serverAuth"},
                             {NID_subject_key_identifier, "hash"},
                             {NID_authority_key_identifier, "keyid"},
                             {NID_subject_alt_name, names_in_certificate(address, machine)}}
                        )
                  : nullptr;
    if (!certificate) {
        const char* why = ERR_reason_error_string(ERR_get_error());
        return refuse(
            ErrorCode::internal,
            "the certificate for {} cannot be made: {}",
            address,
            why != nullptr ? why : "unknown error"
        );
    }
    return LanCertificate{
        .authority = pem_of_certificate(authority.get()),
        .authority_fingerprint = fingerprint_of(authority.get()),
        .certificate = pem_of_certificate(certificate.get()),
        .fingerprint = fingerprint_of(certificate.get()),
        .key = pem_of([&](BIO* out) {
            return PEM_write_bio_PKCS8PrivateKey(
                out, key.get(), nullptr, nullptr, 0, nullptr, nullptr
            );
        }),
    };
}

}  // namespace tanji::node

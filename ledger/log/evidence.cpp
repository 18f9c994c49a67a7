#include "ledger/log/evidence.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/log/checkpoint.h"
#include "ledger/log/merkle.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

template <typename... Args>
std::unexpected<Error> no_proof(fmt::format_string<Args...> why, Args&&... args) {
    return refuse(ErrorCode::bad_request, why, std::forward<Args>(args)...);
}

struct SignedCheckpoint {
    Note note;
    Checkpoint checkpoint;
};

Result<SignedCheckpoint> read_signed(std::string_view text) {
    TRY_ASSIGN(auto note, parse_note(text));
    TRY_ASSIGN(auto checkpoint, parse_checkpoint(note.text));
    return SignedCheckpoint{std::move(note), std::move(checkpoint)};
}

enum class Signed : std::uint8_t { no, valid, invalid };

Signed signed_by(const NoteKey& key, const Note& note) {
    Signed found = Signed::no;
    for (const NoteLine& line : note.lines) {
        if (line.is_by(key)) {
            if (!is_good(line, key, note.text)) {
                return Signed::invalid;
            }
            found = Signed::valid;
        }
    }
    return found;
}

void add_once(std::vector<NoteKey>& keys, const NoteKey& key) {
    if (std::ranges::find(keys, key) == keys.end()) {
        keys.push_back(key);
    }
}

// The known keys that signed every one of the notes. Refuses if there is none, or if a signature by
// a known key is invalid.
Result<std::vector<NoteKey>> signers_of_all(
    std::span<const Note* const> notes, std::span<const NoteKey> known
) {
    std::vector<NoteKey> signers;
    for (const NoteKey& key : known) {
        bool everywhere = true;
        for (const Note* note : notes) {
            const Signed found = signed_by(key, *note);
            if (found == Signed::invalid) {
                return no_proof("invalid signature by {}", key.name);
            }
            everywhere = everywhere && found == Signed::valid;
        }
        if (everywhere) {
            add_once(signers, key);
        }
    }
    if (signers.empty()) {
        return no_proof("no known key signed {}", notes.size() == 1 ? "it" : "both");
    }
    return signers;
}

Result<std::vector<NoteKey>> signers_of_both(
    const SignedCheckpoint& a, const SignedCheckpoint& b, std::span<const NoteKey> known
) {
    const std::array notes{&a.note, &b.note};
    return signers_of_all(notes, known);
}

// The known log keys that the header names as its leader. Refuses if their signature is invalid.
Result<std::vector<NoteKey>> leader_of(const BlockHeader& header, std::span<const NoteKey> known) {
    std::vector<NoteKey> leaders;
    for (const NoteKey& key : known) {
        if (key.type == NoteKeyType::log && key_id(key.key) == header.leader) {
            if (!verify_header(header, key.key)) {
                return no_proof("the signature of a header is invalid");
            }
            add_once(leaders, key);
        }
    }
    if (leaders.empty()) {
        return no_proof("the leader {} of a header is not a known log key", header.leader.hex());
    }
    return leaders;
}

// --- block-fork ---

Result<std::vector<NoteKey>>
judge(const BlockFork& fork, std::span<const NoteKey> known, const CommandTest&) {
    const BlockHeader& a = fork.a;
    const BlockHeader& b = fork.b;
    if (a.ledger != b.ledger || a.term != b.term || a.index != b.index || a.leader != b.leader) {
        return no_proof("the headers differ in ledger, term, index or leader");
    }
    if (!(hash_of(a) < hash_of(b))) {
        return no_proof("the headers must be different, the one with the smaller hash first");
    }
    TRY(leader_of(a, known));
    return leader_of(b, known);
}

// --- checkpoint-fork ---

// Checks that neither tree is a prefix of the other.
Status check_fork(const Checkpoint& a, const Checkpoint& b, const CheckpointFork& fork) {
    if (a.origin != b.origin) {
        return no_proof("the checkpoints belong to different logs");
    }
    if (a.size > b.size) {
        return no_proof("the smaller checkpoint must come first");
    }
    if (a.size == b.size) {
        if (a.root == b.root) {
            return no_proof("the checkpoints agree");
        }
        if (fork.prefix_root || !fork.prefix_proof.empty()) {
            return no_proof("checkpoints of equal size must not have a prefix");
        }
        return {};
    }
    if (!fork.prefix_root) {
        return no_proof("checkpoints of different sizes need a prefix root and its proof");
    }
    if (*fork.prefix_root == a.root) {
        return no_proof("the newer tree begins with the older one");
    }
    return verify_consistency(a.size, b.size, *fork.prefix_root, b.root, fork.prefix_proof);
}

Result<std::vector<NoteKey>>
judge(const CheckpointFork& fork, std::span<const NoteKey> known, const CommandTest&) {
    TRY_ASSIGN(auto a, read_signed(fork.a));
    TRY_ASSIGN(auto b, read_signed(fork.b));
    TRY(check_fork(a.checkpoint, b.checkpoint, fork));
    return signers_of_both(a, b, known);
}

// --- wrong-root ---

Result<std::vector<NoteKey>>
judge(const WrongRoot& wrong, std::span<const NoteKey> known, const CommandTest&) {
    TRY(accused(wrong, known));
    return refuse_because(
        ErrorCode::bad_request, "replay", "only a replay of the log can show which root is right"
    );
}

// --- leader-fault ---

Result<std::vector<NoteKey>> judge(
    const LeaderFault& fault, std::span<const NoteKey> known, const CommandTest& test
) {
    auto leader = leader_of(fault.header, known);
    if (!leader) {
        return leader;
    }
    if (fault.header.kind != BlockKind::commands) {
        return no_proof("the block does not contain commands");
    }
    TRY(verify_inclusion(
        fault.index,
        fault.header.command_count,
        leaf_hash(fault.command),
        fault.path,
        fault.header.body_root
    ));
    if (!test) {
        return refuse_because(ErrorCode::bad_request, "replay", "the command was not tested");
    }
    const std::string code = test(fault);
    if (code.empty() || code != fault.code) {
        return no_proof(
            "the evidence says that the command fails with {}, but it {}",
            fault.code,
            code.empty() ? "passes what can be tested without the log" : "fails with " + code
        );
    }
    return leader;
}

// --- certificate-conflict ---

struct Branch {
    LogProof proof;
    SignedCheckpoint head;
};

Result<Branch> read_branch(std::string_view text, const Hash& leaf) {
    TRY_ASSIGN(auto proof, parse_log_proof(text));
    if (proof.extra || to_text(proof) != text) {
        return no_proof("a proof has an extra line");
    }
    TRY_ASSIGN(auto head, read_signed(proof.note));
    const Checkpoint& tree = head.checkpoint;
    TRY(verify_inclusion(proof.index, tree.size, leaf, proof.path, tree.root));
    return Branch{std::move(proof), std::move(head)};
}

Result<std::vector<NoteKey>>
judge(const CertificateConflict& conflict, std::span<const NoteKey> known, const CommandTest&) {
    TRY_ASSIGN(auto a, read_branch(conflict.a, conflict.leaf_a));
    TRY_ASSIGN(auto b, read_branch(conflict.b, conflict.leaf_b));
    if (a.head.checkpoint.origin != b.head.checkpoint.origin) {
        return no_proof("the proofs belong to different logs");
    }
    if (a.proof.index != b.proof.index || conflict.leaf_a == conflict.leaf_b) {
        return no_proof("the proofs must show different leaves at the same index");
    }
    return signers_of_both(a.head, b.head, known);
}

// --- double-vote ---

Result<std::vector<NoteKey>>
judge(const DoubleVote& votes, std::span<const NoteKey> known, const CommandTest&) {
    if (votes.a.candidate == votes.b.candidate) {
        return no_proof("both votes are for one candidate");
    }
    const auto voter = std::ranges::find_if(known, [&](const NoteKey& key) {
        return key.type == NoteKeyType::log && key_id(key.key) == votes.voter;
    });
    if (voter == known.end()) {
        return no_proof("the voter {} is not a known log key", votes.voter.hex());
    }
    for (const DoubleVote::Vote& vote : {votes.a, votes.b}) {
        const Bytes message = vote_message(votes.ledger, votes.term, vote.candidate);
        if (!verify(voter->key, message, vote.signature)) {
            return no_proof("the signature of a vote is invalid");
        }
    }
    return std::vector{*voter};
}

std::string origin_of(std::string_view note) {
    return std::string(note.substr(0, note.find('\n')));
}

std::string origin_of_proof(std::string_view proof) {
    const std::size_t note = proof.find("\n\n");
    return note == std::string_view::npos ? std::string() : origin_of(proof.substr(note + 2));
}

// The JSON form of evidence (docs/formats.md, "Evidence").

constexpr std::string_view format = "tanji/evidence@v1";
// In the order of the types in `Evidence`.
constexpr std::array<std::string_view, 6> evidence_kinds{
    "block-fork",
    "checkpoint-fork",
    "wrong-root",
    "leader-fault",
    "certificate-conflict",
    "double-vote"
};
constexpr std::size_t proof_text_max = 131'072;
constexpr std::size_t signers_max = 16;

// --- writing ---

void write_bytes(JsonWriter& out, std::string_view name, ByteView bytes) {
    out.member(name, to_base64(bytes));
}

void write(JsonWriter& out, const BlockFork& fork) {
    write_bytes(out, "a", encode_header(fork.a));
    write_bytes(out, "b", encode_header(fork.b));
}

void write(JsonWriter& out, const CheckpointFork& fork) {
    out.member("a", fork.a).member("b", fork.b);
    if (fork.prefix_root) {
        write_bytes(out, "prefix_root", fork.prefix_root->view());
        write_hashes(out, "prefix_proof", fork.prefix_proof);
    }
}

void write(JsonWriter& out, const WrongRoot& wrong) {
    if (wrong.header) {
        write_bytes(out, "header", encode_header(*wrong.header));
    } else {
        out.member("note", wrong.note);
    }
    write_bytes(out, "root", wrong.root.view());
}

void write(JsonWriter& out, const LeaderFault& fault) {
    write_bytes(out, "header", encode_header(fault.header));
    out.member("index", std::uint64_t{fault.index});
    write_bytes(out, "command", fault.command);
    write_hashes(out, "path", fault.path);
    out.member("code", fault.code);
    write_hashes(out, "keys", fault.keys);
}

void write(JsonWriter& out, const CertificateConflict& conflict) {
    out.member("a", conflict.a);
    write_bytes(out, "leaf_a", conflict.leaf_a.view());
    out.member("b", conflict.b);
    write_bytes(out, "leaf_b", conflict.leaf_b.view());
}

void write(JsonWriter& out, const DoubleVote& votes) {
    out.member("ledger", votes.ledger.hex()).member("term", votes.term);
    out.member("voter", votes.voter.hex()).member("candidate_a", votes.a.candidate);
    write_bytes(out, "a", votes.a.signature.view());
    out.member("candidate_b", votes.b.candidate);
    write_bytes(out, "b", votes.b.signature.view());
}

// --- reading ---

template <typename Fixed>
Fixed read_fixed(const JsonValue& value, const std::string& pointer, JsonErrors& errors) {
    const auto read =
        value.string() == nullptr ? std::nullopt : Fixed::from_base64(*value.string());
    if (!read) {
        errors.add(pointer, "is not base64 of {} bytes", Fixed::length);
    }
    return read.value_or(Fixed{});
}

Hash read_hash(JsonReader& in, std::string_view name) {
    const JsonValue* value = in.member(name);
    return value == nullptr ? Hash{} : read_fixed<Hash>(*value, in.pointer(name), in.errors());
}

template <typename Fixed>
std::vector<Fixed> read_list(JsonReader& in, std::string_view name, std::size_t max) {
    std::vector<Fixed> list;
    for (const JsonValue& value : in.elements(name, 0, max)) {
        list.push_back(read_fixed<Fixed>(value, in.pointer(name), in.errors()));
    }
    return list;
}

Bytes read_bytes(JsonReader& in, std::string_view name) {
    const auto bytes = from_base64(in.text(name, evidence_bytes_max));
    if (!bytes) {
        in.error(name, "is not base64");
    }
    return bytes.value_or(Bytes{});
}

BlockHeader read_header(JsonReader& in, std::string_view name) {
    auto header = decode_header(read_bytes(in, name));
    if (!header) {
        in.error(name, "{}", header.error().detail);
    }
    return header.value_or(BlockHeader{});
}

Evidence read_block_fork(JsonReader& in, const JsonValue&) {
    BlockFork fork;
    fork.a = read_header(in, "a");
    fork.b = read_header(in, "b");
    return fork;
}

Evidence read_checkpoint_fork(JsonReader& in, const JsonValue& value) {
    CheckpointFork fork;
    fork.a = in.document("a", note_bytes_max);
    fork.b = in.document("b", note_bytes_max);
    if (value.find("prefix_root") != nullptr) {
        fork.prefix_root = read_hash(in, "prefix_root");
        fork.prefix_proof = read_list<Hash>(in, "prefix_proof", proof_hashes_max);
    }
    return fork;
}

Evidence read_wrong_root(JsonReader& in, const JsonValue& value) {
    WrongRoot wrong;
    if (value.find("header") != nullptr) {
        wrong.header = read_header(in, "header");
    } else {
        wrong.note = in.document("note", note_bytes_max);
    }
    wrong.root = read_hash(in, "root");
    return wrong;
}

Evidence read_leader_fault(JsonReader& in, const JsonValue&) {
    LeaderFault fault;
    fault.header = read_header(in, "header");
    fault.index = static_cast<std::uint32_t>(in.integer("index", 0, UINT32_MAX));
    fault.command = read_bytes(in, "command");
    fault.path = read_list<Hash>(in, "path", proof_hashes_max);
    fault.code = in.text("code", 64);
    fault.keys = read_list<PublicKey>(in, "keys", signers_max);
    return fault;
}

Evidence read_conflict(JsonReader& in, const JsonValue&) {
    CertificateConflict conflict;
    conflict.a = in.document("a", proof_text_max);
    conflict.leaf_a = read_hash(in, "leaf_a");
    conflict.b = in.document("b", proof_text_max);
    conflict.leaf_b = read_hash(in, "leaf_b");
    return conflict;
}

DoubleVote::Vote read_vote(JsonReader& in, std::string_view candidate, std::string_view signature) {
    DoubleVote::Vote vote;
    vote.candidate = in.integer(candidate, 1, UINT32_MAX);
    vote.signature = in.signature(signature);
    return vote;
}

Evidence read_double_vote(JsonReader& in, const JsonValue&) {
    DoubleVote votes;
    votes.ledger = in.digest("ledger");
    votes.term = in.integer("term", 1, json_integer_max);
    votes.voter = in.fixed<KeyId>("voter");
    votes.a = read_vote(in, "candidate_a", "a");
    votes.b = read_vote(in, "candidate_b", "b");
    return votes;
}

using ReadKind = Evidence (*)(JsonReader& in, const JsonValue& value);
constexpr std::array<ReadKind, evidence_kinds.size()> readers{
    read_block_fork,
    read_checkpoint_fork,
    read_wrong_root,
    read_leader_fault,
    read_conflict,
    read_double_vote
};

}  // namespace

BlockFork fork_between(const BlockHeader& one, const BlockHeader& other) {
    return hash_of(one) < hash_of(other) ? BlockFork{.a = one, .b = other}
                                         : BlockFork{.a = other, .b = one};
}

Bytes vote_message(const Hash& ledger, std::uint64_t term, std::uint64_t candidate) {
    Bytes bytes(ledger.view());
    append_u64(bytes, term);
    append_u64(bytes, candidate);
    return dsse_message("application/vnd.tanji.vote", bytes);
}

Result<std::vector<NoteKey>> convict(
    const Evidence& evidence, std::span<const NoteKey> known, const CommandTest& test
) {
    return std::visit([&](const auto& one) { return judge(one, known, test); }, evidence);
}

Result<std::vector<NoteKey>> accused(const WrongRoot& wrong, std::span<const NoteKey> known) {
    if (wrong.header) {
        if (wrong.header->claim_root == wrong.root) {
            return no_proof("the header claims the right root");
        }
        return leader_of(*wrong.header, known);
    }
    TRY_ASSIGN(auto head, read_signed(wrong.note));
    if (head.checkpoint.root == wrong.root) {
        return no_proof("the checkpoint has the right root");
    }
    const std::array notes{static_cast<const Note*>(&head.note)};
    return signers_of_all(notes, known);
}

EvidenceSubject subject_of(const Evidence& evidence) {
    if (const auto* fork = std::get_if<BlockFork>(&evidence)) {
        return {.origin = {}, .ledger = fork->a.ledger};
    }
    if (const auto* fault = std::get_if<LeaderFault>(&evidence)) {
        return {.origin = {}, .ledger = fault->header.ledger};
    }
    if (const auto* votes = std::get_if<DoubleVote>(&evidence)) {
        return {.origin = {}, .ledger = votes->ledger};
    }
    if (const auto* fork = std::get_if<CheckpointFork>(&evidence)) {
        return {.origin = origin_of(fork->a), .ledger = {}};
    }
    if (const auto* conflict = std::get_if<CertificateConflict>(&evidence)) {
        return {.origin = origin_of_proof(conflict->a), .ledger = {}};
    }
    const auto& wrong = std::get<WrongRoot>(evidence);
    return {
        .origin = wrong.header ? std::string() : origin_of(wrong.note),
        .ledger = wrong.header ? wrong.header->ledger : Hash{},
    };
}

std::string_view kind_of(const Evidence& evidence) {
    return evidence_kinds.at(evidence.index());
}

std::string to_text(const Evidence& evidence) {
    JsonWriter out;
    out.open_object().member("evidence", format).member("kind", kind_of(evidence));
    std::visit([&](const auto& one) { write(out, one); }, evidence);
    out.close_object();
    return out.take();
}

Result<Evidence> read_evidence(ByteView json) {
    if (json.size() > evidence_bytes_max) {
        return refuse(ErrorCode::bad_request, "evidence over 1 MiB");
    }
    TRY_ASSIGN(auto value, parse_json(json, ErrorCode::bad_request));
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(value, "", errors);
    if (in.document("evidence", 64) != format) {
        in.error("evidence", "is not tanji/evidence@v1");
    }
    const std::size_t kind = in.word("kind", evidence_kinds);
    if (errors.any()) {
        return errors.refusal();
    }
    Evidence evidence = readers.at(kind)(in, value);
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    return evidence;
}

std::string file_name(const Evidence& evidence) {
    return fmt::format(
        "{}-{}.json", kind_of(evidence), sha256(to_text(evidence)).hex().substr(0, 16)
    );
}

}  // namespace tanji::ledger

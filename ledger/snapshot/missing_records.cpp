#include "ledger/snapshot/missing_records.h"

#include "ledger/activities/batch_row.h"
#include "ledger/command/leaf.h"
#include "ledger/governance/proposals.h"
#include "ledger/store/rows.h"
#include "ledger/store/schema.h"
#include "ledger/store/state.h"
#include "ledger/value/rules.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

// The scheme that the command publishes, or proposes or votes to publish.
std::optional<Scheme> scheme_of(
    const Reader& reader, const ParsedCommand& command, std::uint64_t rules
) {
    const auto of_action = [](const Action& action) {
        const SchemePublish* publish = action.scheme();
        return publish != nullptr ? std::optional(publish->scheme) : std::nullopt;
    };
    if (const auto* publish = std::get_if<SchemePublish>(&command.body)) {
        return publish->scheme;
    }
    if (const auto* open = std::get_if<ProposalOpen>(&command.body)) {
        const auto action = Action::read(*parse_json(open->action), rules);
        return action ? of_action(*action) : std::nullopt;
    }
    if (const auto* vote = std::get_if<ProposalVote>(&command.body); vote && vote->approves) {
        const auto proposal = find_proposal(reader, vote->proposal);
        const bool is_open = proposal && proposal->state == ProposalState::open;
        return is_open ? of_action(action_of(*proposal)) : std::nullopt;
    }
    return std::nullopt;
}

// Otherwise the ledger refuses the decision anyway. A dry run may have no signatures.
bool may_decide(const Reader& reader, const ParsedCommand& command) {
    const auto& signatures = command.envelope.signatures;
    return signatures.empty() || std::ranges::any_of(signatures, [&](const auto& signature) {
               const auto key = signing_key(reader, command, signature.keyid);
               return key && key->governor;
           });
}

// The submission as the provider signed it. Its leaf has all of it but the records.
Result<Envelope> submission_of(const Reader& reader, const CommandId& batch, const BatchRow& row) {
    const auto text = reader.get(schema::leaf(row.leaves.front()));
    const auto leaf = read_leaf(text.value_or(""));
    if (!leaf) {
        return std::unexpected(leaf.error());
    }
    if (leaf->leaf_class == LeafClass::sealed || !leaf->groups.empty()) {
        return refuse(
            ErrorCode::pruned,
            "the records of batch {} are not needed: under rules 3, no batch comes back into use",
            batch.hex()
        );
    }
    Envelope envelope = {
        .payload_type = std::string(command_payload_type),
        .payload = leaf->payload,
    };
    for (std::size_t i = 0; i < std::min(leaf->signers.size(), leaf->signatures.size()); ++i) {
        const auto key = KeyId::from_hex(leaf->signers[i]);
        envelope.signatures.push_back({.keyid = key.value_or(KeyId{}), .sig = leaf->signatures[i]});
    }
    const auto command = load<CommandRow>(reader, schema::command(batch));
    if (!command || command->digest != digest(envelope)) {
        return refuse(ErrorCode::internal, "the leaf of batch {} has other bytes", batch.hex());
    }
    return envelope;
}

}  // namespace

std::string to_sentence(const MissingRecords& missing) {
    return fmt::format(
        "the records of batch {}, which {} has", missing.batch.hex(), missing.provider
    );
}

std::vector<MissingRecords> batches_at(
    const Reader& reader, const std::set<CommandPosition>& places
) {
    std::vector<MissingRecords> found;
    if (places.empty()) {
        return found;
    }
    const auto until = schema::end_of(schema::all_batches);
    reader.scan(schema::all_batches, until, [&](ByteView key, ByteView value) {
        const auto row = decoded<BatchRow>(value);
        const CommandPosition place = {row.block, row.position};
        if (places.contains(place)) {
            found.push_back({
                .batch = *CommandId::from(key.substr(schema::all_batches.size())),
                .provider = row.provider,
                .place = place,
            });
        }
        return found.size() < places.size();
    });
    std::ranges::sort(found, {}, &MissingRecords::place);
    return found;
}

// Blocks are pruned from the oldest on, so all places after one that still has its block are fine.
std::vector<MissingRecords> find_missing(
    const Reader& reader, const BlockReader& blocks, const std::set<CommandPosition>& places
) {
    std::set<CommandPosition> missing;
    for (const CommandPosition& place : places) {
        if (reader.get(schema::kept_command(place.first, place.second))) {
            continue;
        }
        if (blocks(place.first)) {
            break;
        }
        missing.insert(place);
    }
    return batches_at(reader, missing);
}

std::vector<MissingRecords> missing_after(
    const Reader& before, const Reader& after, const BlockReader& blocks, TimeMs now
) {
    const auto were = batches_in_use(before, now);
    const auto are = batches_in_use(after, now);
    std::set<CommandPosition> back;
    std::ranges::set_difference(are, were, std::inserter(back, back.end()));
    return find_missing(before, blocks, back);
}

std::vector<MissingRecords> missing_for(
    const Reader& reader, const BlockReader& blocks, const ParsedCommand& command, TimeMs clock
) {
    const Head head = load<Head>(reader, schema::head()).value_or(Head{});
    // Ledger time never falls. A clock that is behind would ask for records that nobody needs.
    const TimeMs now = std::max(clock, head.time);
    if (const auto* revoke = std::get_if<ActivityRevoke>(&command.body)) {
        const auto row = find_batch(reader, revoke->batch);
        return row && is_in_use(reader, *row, now)
                   ? find_missing(reader, blocks, {{row->block, row->position}})
                   : std::vector<MissingRecords>();
    }
    if (keep_correction_days(head.rules)) {
        return {};  // no decision brings a batch back
    }
    const auto scheme = scheme_of(reader, command, head.rules);
    const auto before = scheme ? find_scheme(reader, scheme->scheme) : std::nullopt;
    const bool is_longer = before && scheme->correction_days > before->correction_days;
    if (!is_longer || !may_decide(reader, command)) {
        return {};
    }
    State after(reader);
    save(after, schema::scheme(scheme->scheme), *scheme);
    return missing_after(reader, after, blocks, now);
}

namespace {

// Whether all records that were erased elsewhere are erased here, too. A node that is behind may
// still need them whole.
bool are_erased_here(const Reader& reader, const BatchRow& row, std::span<const Record> records) {
    const ErasedPeople people(reader, row.leaves.front());
    return std::ranges::all_of(records, [&](const Record& record) {
        return !record.is_erased() ||
               (row.state != BatchState::submitted &&
                people.erased_after(record.account.view(), row.leaves.front()));
    });
}

}  // namespace

Status put_records(Store& store, const CommandId& batch, ByteView records) {
    const auto row = find_batch(store, batch);
    if (!row) {
        return refuse(ErrorCode::batch_unknown, "this ledger has no batch {}", batch.hex());
    }
    auto submission = submission_of(store, batch, *row);
    if (!submission) {
        return refusal(submission);
    }
    const auto body = read_command_body(submission->payload);
    const auto decoded = decode_batch(records);
    if (!body || !decoded) {
        return std::unexpected(body ? decoded.error() : body.error());
    }
    if ((*decoded)->root != std::get<ActivitySubmit>(*body).header.records_root) {
        return refuse(
            ErrorCode::digest_mismatch,
            "these are not the records that {} signed for batch {}",
            row->provider,
            batch.hex()
        );
    }
    if (!are_erased_here(store, *row, (*decoded)->records)) {
        return refuse(
            ErrorCode::erased,
            "records of batch {} are erased there, and this node still needs them",
            batch.hex()
        );
    }
    const StoredCommand command = {
        .envelope = std::move(*submission),
        .attachment = to_attachment((*decoded)->records),
    };
    store.write(
        {{schema::kept_command(row->block, row->position),
          without_erased(store, ErasedPeople(store, row->leaves.front()), to_stored(command))}}
    );
    return {};
}

}  // namespace tanji::ledger

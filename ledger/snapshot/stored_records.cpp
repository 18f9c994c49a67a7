#include "ledger/snapshot/stored_records.h"

#include "ledger/base/rules.h"
#include "ledger/carbon/parties/scheme.h"
#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/command.h"
#include "ledger/log/leaf.h"
#include "ledger/older_rules/longer_corrections.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/overlay.h"
#include "ledger/state/store/rows.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <cassert>
#include <iterator>
#include <map>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

// The correction period of each batch, as correction_days_at() says. It is read once per scheme,
// because there are many batches.
class CorrectionPeriod {
public:
    explicit CorrectionPeriod(const Reader& reader) : reader_(reader) {}

    // REQUIRES: the batch was issued.
    TimeMs ms_of(const BatchRow& row) {
        const auto [known, unread] = days_.try_emplace(row.scheme);
        if (unread) {
            known->second = read(row.scheme);
        }
        return known->second.upper_bound(row.leaves.at(1))->second * ms_per_day;
    }

private:
    // Days that held before a leaf changed them. The present ones hold before all later leaves.
    using Days = std::map<LeafIndex, std::int64_t>;

    Days read(const std::string& slug) const {
        const auto scheme = find_scheme(reader_, slug);
        assert(scheme.has_value());
        Days days = {{UINT64_MAX, scheme->correction_days}};
        const Bytes former = schema::former_corrections_of(slug);
        for (const auto& [changed, before] : numbered_rows<std::int64_t>(reader_, former)) {
            days.emplace(changed, before);
        }
        return days;
    }

    const Reader& reader_;
    std::map<std::string, Days> days_;
};

bool needs_records(
    const Reader& reader, const BatchRow& row, TimeMs now, CorrectionPeriod& correction
) {
    switch (row.state) {
        case BatchState::submitted:
            return true;
        case BatchState::issued:
            return is_correctable(reader, row) && now <= row.issued_at + correction.ms_of(row);
        case BatchState::rejected:
        case BatchState::lapsed:
        case BatchState::revoked:
            return false;
    }
    return false;
}

// The batches that a block from `first` on attested, revoked or ended. Another node may execute
// that block later, and ask this one for their records.
std::set<CommandPosition> changed_since(const Reader& reader, BlockIndex first) {
    std::set<CommandPosition> positions;
    const auto block = load<BlockRow>(reader, schema::block(first));
    if (!block) {
        return positions;
    }
    for_each_row<BatchRow>(reader, schema::all_batches, [&](ByteView, const BatchRow& row) {
        if (row.leaves.back() >= block->first) {
            positions.emplace(row.block, row.position);
        }
    });
    return positions;
}

// The wholly revoked batches within their correction period. No rule needs their records, but a
// gateway that was restored from a backup learns only from them what it must not send again. It
// reads which records were released, which nodes tell from rules 4 on.
std::set<CommandPosition> recently_revoked(const Reader& reader, TimeMs now) {
    std::set<CommandPosition> positions;
    const Head head = load<Head>(reader, schema::head()).value_or(Head{});
    if (older_rules::lacks_atomic_corrections(head.rules)) {
        return positions;
    }
    CorrectionPeriod correction(reader);
    for_each_row<BatchRow>(reader, schema::all_batches, [&](ByteView, const BatchRow& row) {
        if (row.state == BatchState::revoked && now <= row.issued_at + correction.ms_of(row)) {
            positions.emplace(row.block, row.position);
        }
    });
    return positions;
}

// The submission as the provider signed it. Its leaf has all of it but the records.
Result<Envelope> submission_of(const Reader& reader, const CommandId& batch, const BatchRow& row) {
    const auto text = reader.get(schema::leaf(row.leaves.front()));
    TRY_ASSIGN(const auto leaf, read_leaf(text.value_or("")));
    if (leaf.leaf_class == LeafClass::sealed || !leaf.groups.empty()) {
        return refuse(
            ErrorCode::pruned,
            "the records of batch {} are not needed: under rules 3, no batch comes back into use",
            batch.hex()
        );
    }
    Envelope envelope = {
        .payload_type = std::string(command_payload_type),
        .payload = leaf.payload,
    };
    for (std::size_t i = 0; i < std::min(leaf.signers.size(), leaf.signatures.size()); ++i) {
        const auto key = KeyId::from_hex(leaf.signers[i]);
        envelope.signatures.push_back({.keyid = key.value_or(KeyId{}), .sig = leaf.signatures[i]});
    }
    const auto command = load<CommandRow>(reader, schema::command(batch));
    if (!command || command->digest != digest(envelope)) {
        return refuse(ErrorCode::internal, "the leaf of batch {} has other bytes", batch.hex());
    }
    return envelope;
}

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

std::set<CommandPosition> batches_in_use(const Reader& reader, TimeMs now) {
    std::set<CommandPosition> positions;
    CorrectionPeriod correction(reader);
    for_each_row<BatchRow>(reader, schema::all_batches, [&](ByteView, const BatchRow& row) {
        if (needs_records(reader, row, now, correction)) {
            positions.emplace(row.block, row.position);
        }
    });
    return positions;
}

bool is_in_use(const Reader& reader, const BatchRow& row, TimeMs now) {
    CorrectionPeriod correction(reader);
    return needs_records(reader, row, now, correction);
}

std::optional<Bytes> find_stored_command(
    const Reader& reader,
    const BlockReader& blocks,
    const CommandPosition& place,
    const ErasedPeople& people
) {
    auto command = reader.get(schema::retained_command(place.first, place.second));
    if (!command) {
        const auto block = blocks(place.first);
        command = block ? command_in_block(*block, place.second) : std::nullopt;
    }
    return command ? std::optional(without_erased(reader, people, std::move(*command)))
                   : std::nullopt;
}

std::optional<Bytes> find_stored_command(
    const Reader& reader, const BlockReader& blocks, const CommandPosition& place
) {
    // Only those who asked after the command came.
    const auto block = load<BlockRow>(reader, schema::block(place.first));
    return find_stored_command(
        reader, blocks, place, ErasedPeople(reader, block ? block->first : 0)
    );
}

Bytes for_archive(const Reader& reader, const ErasedPeople& people, Bytes command) {
    if (people.is_empty()) {
        return command;
    }
    command = without_erased(reader, people, std::move(command));
    auto stored = read_stored(command);
    const auto head = read_command(stored ? stored->envelope.payload : Bytes());
    const auto batch = head ? find_batch(reader, head->id) : std::nullopt;
    if (!batch || is_in_use(reader, *batch, load<Head>(reader, schema::head()).value().time)) {
        return command;
    }
    auto records = read_attachment(stored->attachment);
    if (!records) {
        return command;
    }
    for (Record& record : *records) {
        record.account = record.is_erased() ? UserId() : record.account;
    }
    stored->attachment = to_attachment(*records);
    return to_stored(*stored);
}

std::shared_ptr<const DecodedBatch> find_records(
    const Reader& reader, const BlockReader& blocks, const CommandPosition& place
) {
    const auto command = find_stored_command(reader, blocks, place);
    const auto stored = read_stored(command ? ByteView(*command) : ByteView());
    auto records = read_attachment(stored ? ByteView(stored->attachment) : ByteView());
    if (!records) {
        return nullptr;
    }
    auto batch = std::make_shared<DecodedBatch>();
    batch->records = std::move(*records);
    return batch;
}

RetentionPlan plan_retention(
    const Reader& reader, BlockIndex first, TimeMs now, const std::function<bool()>& go_on
) {
    RetentionPlan plan = {
        .first = first,
        .in_use = batches_in_use(reader, now),
        .retained = changed_since(reader, first),
        .obsolete = {},
        .people = ErasedPeople(reader),
    };
    plan.retained.insert(plan.in_use.begin(), plan.in_use.end());
    plan.retained.merge(recently_revoked(reader, now));
    reader.scan(
        schema::all_retained_commands,
        schema::end_of(schema::all_retained_commands),
        [&](ByteView key, ByteView) {
            if (!plan.retained.contains(schema::retained_position(key))) {
                plan.obsolete.emplace(key, std::nullopt);
            }
            return go_on();
        }
    );
    return plan;
}

std::optional<Changes> retain_batch(
    const Reader& reader,
    const BlockReader& blocks,
    const RetentionPlan& plan,
    const CommandPosition& place
) {
    const Bytes key = schema::retained_command(place.first, place.second);
    const auto copy = reader.get(key);
    Changes changes;
    if (copy ? plan.people.is_empty() : place.first >= plan.first) {
        return changes;
    }
    auto command = copy ? without_erased(reader, plan.people, *copy)
                        : find_stored_command(reader, blocks, place, plan.people);
    if (!command && plan.in_use.contains(place)) {
        return std::nullopt;
    }
    if (command != copy) {
        changes.emplace(key, std::move(command));
    }
    return changes;
}

std::set<CommandPosition> retain_records(
    Store& store, const BlockReader& blocks, BlockIndex first, TimeMs now
) {
    const RetentionPlan plan = plan_retention(store, first, now, [] { return true; });
    store.write(plan.obsolete);
    std::set<CommandPosition> missing;
    for (const CommandPosition& place : plan.retained) {
        if (const auto changes = retain_batch(store, blocks, plan, place); !changes) {
            missing.insert(place);
        } else if (!changes->empty()) {
            store.write(*changes);
        }
    }
    return missing;
}

std::string to_message(const MissingRecords& missing) {
    return fmt::format(
        "the records of batch {}, which {} has", missing.batch.hex(), missing.provider
    );
}

std::vector<MissingRecords> batches_at(
    const Reader& reader, const std::set<CommandPosition>& positions
) {
    std::vector<MissingRecords> found;
    if (positions.empty()) {
        return found;
    }
    const auto until = schema::end_of(schema::all_batches);
    reader.scan(schema::all_batches, until, [&](ByteView key, ByteView value) {
        const auto row = decoded<BatchRow>(value);
        const CommandPosition place = {row.block, row.position};
        if (positions.contains(place)) {
            found.push_back({
                .batch = *CommandId::from(key.substr(schema::all_batches.size())),
                .provider = row.provider,
                .place = place,
            });
        }
        return found.size() < positions.size();
    });
    std::ranges::sort(found, {}, &MissingRecords::place);
    return found;
}

// Blocks are pruned from the oldest on, so all positions after one that still has its block are
// fine.
std::vector<MissingRecords> find_missing(
    const Reader& reader, const BlockReader& blocks, const std::set<CommandPosition>& positions
) {
    std::set<CommandPosition> missing;
    for (const CommandPosition& place : positions) {
        if (reader.get(schema::retained_command(place.first, place.second))) {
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
    // Ledger time never falls. A clock that is behind would ask for records that are not needed.
    const TimeMs now = std::max(clock, head.time);
    const auto* revoke = std::get_if<ActivityRevoke>(&command.body);
    const auto* submit = std::get_if<ActivitySubmit>(&command.body);
    if (revoke != nullptr || (submit != nullptr && submit->header.replaces)) {
        const auto row =
            find_batch(reader, revoke != nullptr ? revoke->batch : *submit->header.corrects);
        return row && is_in_use(reader, *row, now)
                   ? find_missing(reader, blocks, {{row->block, row->position}})
                   : std::vector<MissingRecords>();
    }
    if (older_rules::has_retroactive_correction_days(head.rules)) {
        return older_rules::missing_for_decision(reader, blocks, command, head.rules, now);
    }
    return {};
}

Status put_records(Store& store, const CommandId& batch, ByteView records) {
    const auto row = find_batch(store, batch);
    if (!row) {
        return refuse(ErrorCode::batch_unknown, "this ledger has no batch {}", batch.hex());
    }
    TRY_ASSIGN(auto submission, submission_of(store, batch, *row));
    const auto body = read_command_body(submission.payload);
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
        .envelope = std::move(submission),
        .attachment = to_attachment((*decoded)->records),
    };
    store.write(
        {{schema::retained_command(row->block, row->position),
          without_erased(store, ErasedPeople(store, row->leaves.front()), to_stored(command))}}
    );
    return {};
}

}  // namespace tanji::ledger

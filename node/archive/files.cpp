#include "node/archive/files.h"

#include "api/views/only_hashes.h"
#include "ledger/base/archive.h"
#include "ledger/base/crypto.h"
#include "ledger/carbon/points/clearing.h"
#include "ledger/log/batch.h"
#include "ledger/log/block.h"
#include "ledger/log/entry.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"
#include "ledger/state/store/tag_expiry.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::node {
namespace {

using ledger::tile_entries;

constexpr std::uint64_t rows_per_file = 4'096;
constexpr std::size_t cached_months_max = 256;
constexpr std::string_view hashes_folder = "private/hashes/";
constexpr std::string_view months_folder = "private/months/";

struct BatchFile {
    std::uint8_t version = 1;
    Bytes command;
    ledger::StoredResults results;
    std::vector<std::string> allocations;
    bool has_texts = false;  // not stored: verification finds whether it has more than hashes

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(version, counted<std::uint32_t>(command, UINT32_MAX), results, texts(allocations));
    }
};

std::string bundle_name(std::uint64_t tile) {
    return "public/" + ledger::tile_path(ledger::entries_level, tile, tile_entries);
}

std::string single_leaf_name(LeafIndex index) {
    return fmt::format("public/leaves/{}/{}", index / tile_entries, index);
}

// Folders by UTC day stay small, and a store lists them quickly.
std::string dated_name(std::string_view folder, TimeMs time, const CommandId& id) {
    std::string day = to_text(civil_from_day(local_day(time / ms_per_s, 0)));
    std::ranges::replace(day, '-', '/');
    return fmt::format("{}{}/{}", folder, day, id.hex());
}

std::string month_part_name(const ledger::ClearingMonth& month, std::uint64_t part) {
    return fmt::format("{}-{}", dated_name(months_folder, month.closed_at, month.closing), part);
}

std::unexpected<Error> changed_file(std::string_view name) {
    return refuse(
        ErrorCode::digest_mismatch, "the archived file {} does not match the ledger", name
    );
}

std::unexpected<Error> already_deleted() {
    return refuse(
        ErrorCode::pruned, "this node no longer keeps this data, and has not archived it"
    );
}

ledger::Effects effects_of_leaf(const ledger::View& view, LeafIndex index) {
    return ledger::read_leaf(view.leaf_text(index).value_or("")).value_or(ledger::Leaf{}).effects;
}

std::vector<ByteView> month_rows_in(ByteView file) {
    std::vector<ByteView> rows;
    while (!file.empty() && rows.size() < rows_per_file) {
        rows.push_back(file.substr(0, file.find('\n')));
        file.remove_prefix(std::min(file.size(), rows.back().size() + 1));
    }
    return file.empty() ? rows : std::vector<ByteView>();
}

Result<Bytes> month_part(
    const ledger::View& view, const ledger::ClearingPair& pair, std::uint64_t part
) {
    const std::uint64_t total = find_clearing_month(view, pair)->rows;
    const Bytes key =
        ledger::schema::clearing_month(pair.programme, pair.month, pair.first, pair.second);
    Bytes file;
    for (auto n = part * rows_per_file; n < std::min(total, (part + 1) * rows_per_file); ++n) {
        const auto row = view.get(ledger::schema::clearing_row(key, n + 1));
        if (!row) {
            return already_deleted();
        }
        file.append(*row).push_back('\n');
    }
    return file;
}

// Like entry_hash(), for untrusted text.
Hash archived_entry_hash(const std::string& text) {
    const auto value =
        ledger::is_erased(text) ? parse_json(text) : Result<JsonValue>(std::unexpect);
    const auto hash = value ? Hash::from_hex(value->text_in("erased")) : std::nullopt;
    return hash && !text.contains('\n') && text.starts_with(R"({"erased":")" + hash->hex())
               ? *hash
               : ledger::leaf_hash(text);
}

Hash result_hash_in(
    const ledger::DecodedBatch& batch,
    const ledger::StoredResults& results,
    std::uint32_t n,
    bool has_salts
) {
    const ledger::Record& record = batch.records[n];
    if (record.is_erased()) {
        return record.erased_result;
    }
    const auto entry = result_entry(n, record, batch.hashes[n], results.records[n], has_salts);
    return ledger::leaf_hash(to_text(entry));
}

bool has_signed_results(
    const ledger::View& view,
    const CommandId& id,
    const ledger::DecodedBatch& batch,
    const ledger::StoredResults& results
) {
    const bool has_salts = find_batch_sample(view, id).has_value();
    std::vector<Hash> hashes;
    for (std::uint32_t i = 0; i < batch.records.size(); ++i) {
        if (results.records[i].outcome >= outcome_names.size()) {
            return false;
        }
        hashes.push_back(result_hash_in(batch, results, i, has_salts));
    }
    return effects_of_leaf(view, find_batch(view, id)->leaves.front()).results_root ==
           ledger::tree_root(hashes);
}

Result<BatchFile> verify_batch_file(
    const ledger::View& view, const CommandId& id, ByteView bytes, std::string_view name
) {
    BatchFile file;
    const ByteView body = bytes.substr(std::min(bytes.size(), Hash::length));
    if (!bytes.starts_with(sha256(body).view()) || !decode(body, file) || file.version != 1) {
        return changed_file(name);
    }
    const auto stored = ledger::read_stored(file.command);
    if (!stored || digest(stored->envelope) != view.command(id)->digest) {
        return changed_file(name);
    }
    TRY_ASSIGN(const auto header, ledger::read_command_body(stored->envelope.payload));
    const ledger::BatchRow row = *find_batch(view, id);
    const auto batch = ledger::decode_batch(stored->attachment).value_or(nullptr);
    const auto allocated =
        effects_of_leaf(view, row.leaves.at(1))
            .allocations.value_or(ledger::CountRoot{.count = 0, .root = ledger::empty_root()});
    std::vector<Hash> hashes(file.allocations.size());
    std::ranges::transform(file.allocations, hashes.begin(), archived_entry_hash);
    // The counts matter: the hash of an erased entry could otherwise stand for a whole subtree.
    if (!batch || batch->root != std::get<ledger::ActivitySubmit>(header).header.records_root ||
        batch->records.size() != row.count || file.results.records.size() != row.count ||
        hashes.size() != allocated.count || ledger::tree_root(hashes) != allocated.root) {
        return changed_file(name);
    }
    // Under rules 1 and 2, an erased record does not keep the hash of its result.
    const bool has_salts = find_batch_sample(view, id).has_value();
    const bool has_result_hashes =
        has_salts || std::ranges::none_of(batch->records, &ledger::Record::is_erased);
    if (has_result_hashes && !has_signed_results(view, id, *batch, file.results)) {
        return changed_file(name);
    }
    file.has_texts =
        has_result_hashes && !std::ranges::all_of(batch->records, &ledger::Record::is_erased);
    if (!file.has_texts) {  // no root covers these results, so the store could have changed them
        file.results = {};
        file.results.records.resize(row.count);
    }
    return file;
}

Bytes with_checksum(const BatchFile& file) {
    Bytes bytes = encode(file);
    return bytes.insert(0, sha256(bytes).view());
}

// What would be left if all its people had asked for an erasure. REQUIRES: the file is verified.
BatchFile erased_form(const BatchFile& whole, bool has_salts) {
    auto stored = ledger::read_stored(whole.command).value();
    const auto batch = ledger::decode_batch(stored.attachment).value();
    std::vector<ledger::Record> records(batch->records.size());
    for (std::uint32_t i = 0; i < records.size(); ++i) {
        records[i].erased = batch->hashes[i];
        // Without a salt, the hash of a result would give away the metres after a few tries.
        if (has_salts) {
            records[i].erased_result = result_hash_in(*batch, whole.results, i, has_salts);
        }
    }
    stored.attachment = ledger::to_attachment(records);
    BatchFile file;
    file.command = to_stored(stored);
    file.results.records.resize(records.size());
    for (const std::string& text : whole.allocations) {
        const auto given = ledger::read_allocation(text);
        file.allocations.push_back(given ? erase_account(*given) : text);
    }
    return file;
}

// Removes the people who have asked for an erasure. REQUIRES: `state` has the results.
Status redact_batch_file(const ledger::Reader& state, LeafIndex submitted, BatchFile& file) {
    const ledger::ErasedPeople people(state, submitted);
    TRY_ASSIGN(auto stored, ledger::read_stored(without_erased(state, people, file.command)));
    TRY_ASSIGN(auto records, ledger::read_attachment(stored.attachment));
    for (std::size_t i = 0; i < records.size(); ++i) {
        if (records[i].is_erased()) {
            records[i].account = {};
            file.results.records.at(i) = {};
        }
    }
    stored.attachment = ledger::to_attachment(records);
    file.command = to_stored(stored);
    for (std::string& text : file.allocations) {
        const auto given = ledger::read_allocation(text);
        if (given && !given->account.is_member() &&
            people.erased_after(given->account.user().view(), submitted)) {
            text = erase_account(*given);
        }
    }
    return {};
}

}  // namespace

std::vector<ArchiveFiles::File> ArchiveFiles::completed_by(const ViewPtr& view, LeafIndex index) {
    std::vector<File> files;
    if (const std::uint64_t tile = index / tile_entries; (index + 1) % tile_entries == 0) {
        files.push_back({bundle_name(tile), [this, view, tile] { return bundle(view, tile); }});
    }
    const std::string text =
        view->leaf_text(index).value_or("");  // canonical: most need no parsing
    if (!text.contains(R"("type":"activity.)") && !text.contains(R"("type":"clearing.close")")) {
        return files;
    }
    const ledger::Leaf leaf = ledger::read_leaf(text).value();
    const CommandId id = leaf.effects.batch ? leaf.effects.batch->id : leaf.id;
    if (const auto row = find_batch(*view, id);
        row && row->issued_at != 0 && row->leaves.at(1) == index) {
        files.push_back({dated_name(hashes_folder, row->issued_at, id), [this, view, id] {
                             return batch(*view, id);
                         }});
    } else if (const auto pair = find_closing(*view, id)) {
        const ledger::ClearingMonth month = *find_clearing_month(*view, *pair);
        for (std::uint64_t part = 0; part * rows_per_file < month.rows; ++part) {
            files.push_back({month_part_name(month, part), [view, pair, part] {
                                 return month_part(*view, *pair, part);
                             }});
        }
    }
    return files;
}

ArchiveFiles::File ArchiveFiles::single_leaf(const ViewPtr& view, LeafIndex index) {
    return {single_leaf_name(index), [text = view->leaf_text(index)] {
                return text ? Result<Bytes>(*text) : already_deleted();
            }};
}

Result<Bytes> ArchiveFiles::bundle(const ViewPtr& view, std::uint64_t tile) {
    const api::Archive::Leaves leaves{
        .from = tile * tile_entries, .until = (tile + 1) * tile_entries
    };
    // A bundle that the horizon has entered is completed from its single leaves.
    const LeafIndex cursor = horizon_cursor(*view);
    const bool is_entered = leaves.from < cursor && cursor < leaves.until;
    TRY_ASSIGN(const auto whole, is_entered ? restore(view, leaves) : Result<ViewPtr>(view));
    const auto entries = whole->entry_bundle(tile, tile_entries);
    return entries ? entries : whole->entry_bundle(tile, tile_entries, ledger::long_entries_level);
}

Result<Bytes> ArchiveFiles::batch(const ledger::View& view, const CommandId& id) const {
    const ledger::BatchRow row = *find_batch(view, id);
    const auto blocks = [&](BlockIndex block) { return view.block_bytes(block); };
    const auto command = find_stored_command(view, blocks, {row.block, row.position});
    const BatchFile own{
        .command = command ? *command : saved_(id),
        .results = find_results(view, id),
        .allocations = view.allocations(row.leaves.at(1)),
    };
    // A partly swept batch must not replace another node's complete file.
    auto whole = verify_batch_file(view, id, with_checksum(own), "");
    if (!whole) {
        const std::string name = dated_name(whole_batches, row.issued_at, id);
        TRY_ASSIGN(const Bytes earlier, fetch_(name));
        whole = verify_batch_file(view, id, earlier, name);
    }
    TRY(whole);
    return with_checksum(erased_form(*whole, find_batch_sample(view, id).has_value()));
}

Result<ArchiveFiles::ViewPtr> ArchiveFiles::restore(
    const ViewPtr& view, const api::Archive::Wanted& wanted
) {
    const auto rows = std::make_shared<ledger::State>(*view);
    TRY(std::visit([&](const auto& each) { return add(*rows, *view, each); }, wanted));
    return std::make_shared<const ledger::View>(
        rows,
        std::shared_ptr<const ledger::Genesis>(view, &view->genesis()),
        [view](BlockIndex block) { return view->block_bytes(block); }
    );
}

Result<Bytes> ArchiveFiles::read_single_leaf(const ledger::View& view, LeafIndex index) const {
    TRY_ASSIGN(Bytes text, fetch_(single_leaf_name(index)));
    const auto width = static_cast<std::uint32_t>(index % tile_entries + 1);
    if (!view.tile(0, index / tile_entries, width)->ends_with(ledger::leaf_hash(text).view())) {
        return changed_file(single_leaf_name(index));
    }
    return text;
}

Status ArchiveFiles::check_bundle(const ledger::View& view, std::uint64_t tile) const {
    ledger::State rows(view);
    return add_bundle(rows, view, tile);
}

Status ArchiveFiles::add_bundle(ledger::State& rows, const ledger::View& view, std::uint64_t tile)
    const {
    TRY_ASSIGN(const Bytes file, fetch_(bundle_name(tile)));
    for (const int level : {ledger::entries_level, ledger::long_entries_level}) {
        const auto entries = ledger::read_bundle(file, level).value_or(std::vector<ByteView>());
        Bytes hashes;
        for (const ByteView entry : entries) {
            hashes.append(ledger::leaf_hash(entry).view());
        }
        if (hashes == view.tile(0, tile, tile_entries)) {
            for (std::size_t i = 0; i < entries.size(); ++i) {
                rows.put(ledger::schema::leaf(tile * tile_entries + i), Bytes(entries[i]));
            }
            return {};
        }
    }
    return changed_file(bundle_name(tile));
}

Status ArchiveFiles::add(
    ledger::State& rows, const ledger::View& view, const api::Archive::Leaves& wanted
) const {
    for (auto tile = wanted.from / tile_entries; tile * tile_entries < wanted.until; ++tile) {
        const LeafIndex first = tile * tile_entries;
        std::optional<Status> bundled;
        for (auto index = std::max(first, wanted.from);
             index < std::min(first + tile_entries, wanted.until);
             ++index) {
            if (view.leaf_text(index)) {
                continue;
            }
            if (!bundled && first + tile_entries <= view.head().size) {
                bundled = add_bundle(rows, view, tile);
                if (*bundled) {
                    break;
                }
            }
            auto text = read_single_leaf(view, index);
            if (!text) {
                return bundled && text.error().code == ErrorCode::pruned ? *bundled : refusal(text);
            }
            rows.put(ledger::schema::leaf(index), *text);
        }
    }
    return {};
}

Status ArchiveFiles::add(
    ledger::State& rows, const ledger::View& view, const api::Archive::Batch& wanted
) const {
    const ledger::BatchRow row = *find_batch(view, wanted.id);
    if (row.issued_at == 0) {
        return already_deleted();
    }
    std::string name = dated_name(whole_batches, row.issued_at, wanted.id);
    auto bytes = fetch_(name);
    if (!bytes && bytes.error().code == ErrorCode::pruned) {
        name = dated_name(hashes_folder, row.issued_at, wanted.id);
        bytes = fetch_(name);
    }
    TRY(bytes);
    TRY_ASSIGN(auto file, verify_batch_file(view, wanted.id, *bytes, name));
    const auto later = api::later_changes(view, wanted.id);
    for (std::size_t i = 0; i < row.count; ++i) {
        file.results.records[i].later = later.at(i);
    }
    save(rows, ledger::schema::results(wanted.id), file.results);
    TRY(redact_batch_file(rows, row.leaves.front(), file));
    rows.put(ledger::schema::retained_command(row.block, row.position), std::move(file.command));
    if (file.has_texts) {
        put_entries(rows, ledger::schema::allocations(row.leaves.at(1)), file.allocations, true);
    } else {
        rows.put(Bytes(api::only_hashes_key), "1");
    }
    return {};
}

Result<std::vector<Hash>> ArchiveFiles::verify_month(
    const ledger::View& view, const CommandId& closing
) {
    if (const std::lock_guard lock(mutex_); months_.contains(closing)) {
        return months_.at(closing);
    }
    const ledger::ClearingMonth month = *find_clearing_month(view, *find_closing(view, closing));
    std::vector<Hash> files;
    Hash chain;
    for (std::uint64_t part = 0; part * rows_per_file < month.rows; ++part) {
        TRY_ASSIGN(const Bytes file, fetch_(month_part_name(month, part)));
        files.push_back(sha256(file));
        const auto texts = month_rows_in(file);
        if (texts.size() != std::min(rows_per_file, month.rows - part * rows_per_file)) {
            return changed_file(month_part_name(month, part));
        }
        for (const ByteView row : texts) {
            chain = sha256(chain.view(), row);
        }
    }
    if (chain != month.digest) {
        return changed_file(dated_name(months_folder, month.closed_at, closing) + "-*");
    }
    const std::lock_guard lock(mutex_);
    if (months_.size() == cached_months_max) {
        months_.clear();
    }
    return months_[closing] = std::move(files);
}

Status ArchiveFiles::add(
    ledger::State& rows, const ledger::View& view, const api::Archive::MonthRows& wanted
) {
    TRY_ASSIGN(const auto hashes, verify_month(view, wanted.closing));
    const ledger::ClearingPair pair = *find_closing(view, wanted.closing);
    const Bytes key =
        ledger::schema::clearing_month(pair.programme, pair.month, pair.first, pair.second);
    for (auto part = wanted.from / rows_per_file; part * rows_per_file < wanted.until; ++part) {
        const std::string name = month_part_name(*find_clearing_month(view, pair), part);
        TRY_ASSIGN(const Bytes file, fetch_(name));
        if (sha256(file) != hashes.at(part)) {
            return changed_file(name);
        }
        std::uint64_t number = part * rows_per_file;
        for (const ByteView row : month_rows_in(file)) {
            rows.put(ledger::schema::clearing_row(key, ++number), Bytes(row));
        }
    }
    return {};
}

}  // namespace tanji::node

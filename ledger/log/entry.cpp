#include "ledger/log/entry.h"

#include "ledger/base/crypto.h"
#include "ledger/base/json.h"
#include "ledger/base/json_fields.h"
#include "ledger/base/multi_hash.h"
#include "ledger/log/merkle.h"
#include "ledger/log/record.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <iterator>
#include <tuple>

#include <fmt/format.h>

namespace tanji::ledger {
namespace {

using std::operator""sv;  // a length that the compiler knows: texts of records are written often

constexpr std::array<std::string_view, 2> cap_rules{"event", "interval"};
constexpr ByteView result_salt_domain = "tanji/result-salt@v1\n";

std::string read_bucket(JsonReader& in, std::string_view name) {
    std::string bucket = in.text(name, 64);
    if (!is_word(bucket)) {
        in.error(name, "is not a bucket");
    }
    return bucket;
}

void write_account(InlineString& out, const std::optional<Account>& account) {
    account ? out << R"(")" << account->text() << R"(")" : out << "null";
}

std::optional<Account> read_account(JsonReader& in, std::string_view name) {
    return in.is_null(name) ? std::nullopt : std::optional(in.account(name));
}

// Reads an entry with `read`, and refuses a text that to_text would not write.
template <typename Entry>
Result<Entry> read_entry(
    ByteView text, std::string_view kind, const auto& read, std::uint64_t newest = 1
) {
    TRY_ASSIGN(auto value, parse_json(text, ErrorCode::bad_request));
    JsonErrors errors(ErrorCode::bad_request);
    JsonReader in(value, "", errors);
    in.integer(kind, 1, newest);
    Entry entry = read(in);
    in.finish();
    if (errors.any()) {
        return errors.refusal();
    }
    if (to_text(entry) != text) {
        return refuse(ErrorCode::bad_request, "a {} that is not in canonical form", kind);
    }
    return entry;
}

constexpr std::string_view beginning = R"({"erased":")";

JsonWriter begin_with(const Hash& hash) {
    JsonWriter out;
    out.open_object().member("erased", hash.hex());
    return out;
}

void write_side(JsonWriter& out, std::string_view name, const std::optional<Account>& account) {
    out.name(name);
    account ? out.string(account->text()) : out.null();
}

std::optional<Account> account_in(const JsonValue& entry, std::string_view name) {
    const std::string text = entry.text_in(name);
    return text.empty() ? std::nullopt : Account::parse(text);
}

JsonValue parsed(ByteView text) {
    auto entry = parse_json(text);
    assert(entry.has_value());
    return std::move(*entry);
}

}  // namespace

bool is_class_unit(std::string_view unit) {
    return unit.contains(':');
}

bool is_word(std::string_view text) {
    const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
    return !text.empty() && text.size() <= 64 && is_lower(text.front()) &&
           std::ranges::all_of(text, [&](char c) {
               return is_lower(c) || (c >= '0' && c <= '9') || c == '_' || c == '-';
           });
}

// No class, programme, bucket or account has a character that JSON escapes.
std::string to_text(const Line& line) {
    InlineString out;
    out << R"({"line":1,"unit":")" << line.unit << R"(","from":")" << line.from;
    write_account(out << R"(","from_account":)", line.from_account);
    write_account(out << R"(,"to":")" << line.to << R"(","to_account":)", line.to_account);
    out << R"(,"amount":")" << line.amount << R"(","salt":")" << line.salt << R"("})";
    return std::string(out.view());
}

std::string to_text(const Allocation& allocation) {
    InlineString out;
    out << R"({"allocation":1,"index":)" << allocation.index;
    out << R"(,"account":")" << allocation.account.text();
    out << R"(","ug":")" << to_decimal(allocation.ug) << R"(","grams":")" << allocation.grams;
    out << R"(","reserved":")" << allocation.reserved << R"(","held":")" << allocation.held;
    out << R"(","points":")" << allocation.points << R"(","salt":")" << allocation.salt << R"("})";
    return std::string(out.view());
}

void write_text(InlineString& out, const RecordResult& result) {
    out << (result.salt ? R"({"result":2,"index":)"sv : R"({"result":1,"index":)"sv)
        << result.index;
    out << R"(,"record":")" << result.record << R"(","outcome":")" << name_of(result.outcome);
    out << R"(","ug":")";
    const auto small = static_cast<std::int64_t>(result.ug);
    small == result.ug ? out << small : out << to_decimal(result.ug);
    if (result.salt) {
        out << R"(","salt":")" << *result.salt;
    }
    out << R"("})";
}

std::string to_text(const RecordResult& result) {
    InlineString text;
    write_text(text, result);
    return std::string(text.view());
}

std::string to_text(const Conflict& conflict) {
    return fmt::format(
        R"({{"conflict":1,"record":{},"rule":"{}","leaf":{},"first":{}}})",
        conflict.record,
        cap_rules.at(static_cast<std::size_t>(conflict.rule)),
        conflict.leaf,
        conflict.first
    );
}

std::string to_text(const Debt& debt) {
    JsonWriter out;
    out.open_object().member("debt", std::uint64_t{1}).member("unit", debt.unit);
    out.member("debtor", debt.debtor).member("creditor", debt.creditor);
    out.amount_member("points", debt.points).amount_member("value", debt.value);
    out.member("salt", debt.salt.hex()).close_object();
    return out.take();
}

Result<Line> read_line(ByteView text) {
    return read_entry<Line>(text, "line", [](JsonReader& in) {
        Line line;
        line.unit = in.text("unit", unit_bytes_max);
        line.from = read_bucket(in, "from");
        line.from_account = read_account(in, "from_account");
        line.to = read_bucket(in, "to");
        line.to_account = read_account(in, "to_account");
        line.amount = in.amount("amount");
        line.salt = in.fixed<Salt>("salt");
        return line;
    });
}

Result<Allocation> read_allocation(ByteView text) {
    return read_entry<Allocation>(text, "allocation", [](JsonReader& in) {
        Allocation allocation;
        allocation.index = in.integer("index", 0, json_integer_max);
        allocation.account = in.account("account");
        allocation.ug = in.signed_amount("ug");
        allocation.grams = in.amount_or_zero("grams");
        allocation.reserved = in.amount_or_zero("reserved");
        allocation.held = in.amount_or_zero("held");
        allocation.points = in.amount_or_zero("points");
        allocation.salt = in.fixed<Salt>("salt");
        return allocation;
    });
}

Result<RecordResult> read_result(ByteView text) {
    const bool has_salt = text.starts_with(R"({"result":2,)");
    const auto read = [&](JsonReader& in) {
        RecordResult result;
        result.index = in.integer("index", 0, json_integer_max);
        result.record = in.digest("record");
        result.outcome = static_cast<Outcome>(in.word("outcome", outcome_names));
        result.ug = in.signed_amount("ug");
        if (has_salt) {
            result.salt = in.fixed<Salt>("salt");
        }
        return result;
    };
    return read_entry<RecordResult>(text, "result", read, 2);
}

Result<Conflict> read_conflict(ByteView text) {
    return read_entry<Conflict>(text, "conflict", [](JsonReader& in) {
        Conflict conflict;
        conflict.record = in.integer("record", 0, json_integer_max);
        conflict.rule = static_cast<Conflict::Rule>(in.word("rule", cap_rules));
        conflict.leaf = in.integer("leaf", 0, json_integer_max);
        conflict.first = in.integer("first", 0, json_integer_max);
        return conflict;
    });
}

Result<Debt> read_debt(ByteView text) {
    return read_entry<Debt>(text, "debt", [](JsonReader& in) {
        Debt debt;
        debt.unit = in.text("unit", unit_bytes_max);
        debt.debtor = in.slug("debtor");
        debt.creditor = in.slug("creditor");
        debt.points = in.amount("points");
        debt.value = in.amount_or_zero("value");
        debt.salt = in.fixed<Salt>("salt");
        return debt;
    });
}

bool sorts_before(const Line& a, const Line& b) {
    return std::tie(a.unit, a.from, a.from_account, a.to, a.to_account) <
           std::tie(b.unit, b.from, b.from_account, b.to, b.to_account);
}

Salt entry_salt(std::string_view kind, const Salt& salt, LeafIndex leaf, std::uint32_t entry) {
    assert(kind == "line" || kind == "allocation" || kind == "debt");
    Bytes seed = "tanji/entry-salt@v1\n";
    seed.append(kind).push_back('\n');
    seed.append(salt.view());
    append_u64(seed, leaf);
    append_u32(seed, entry);
    return *Salt::from(sha256(seed).view().substr(0, Salt::length));
}

Salt result_salt(const Salt& record) {
    return *Salt::from(sha256(result_salt_domain, record.view()).view().substr(0, Salt::length));
}

std::vector<Salt> result_salts(std::span<const Record> records) {
    MultiHasher seeds(records.size());
    for (const Record& record : records) {
        seeds.add(result_salt_domain, record.salt.view());
    }
    std::vector<Salt> salts;
    salts.reserve(records.size());
    for (const Hash& hash : seeds.finish()) {
        salts.push_back(*Salt::from(hash.view().substr(0, Salt::length)));
    }
    return salts;
}

std::string erased_text(const Hash& hash) {
    return begin_with(hash).close_object().take();
}

bool is_erased(ByteView text) {
    return text.starts_with(beginning);
}

Hash entry_hash(ByteView text) {
    if (!is_erased(text)) {
        return leaf_hash(text);
    }
    const auto hash = Hash::from_hex(text.substr(beginning.size(), 2 * Hash::length));
    assert(hash.has_value());
    return *hash;
}

std::string erase_account(ByteView line, const Account& account) {
    auto left = visible_line(line);
    if (!left) {
        return std::string(line);
    }
    for (std::optional<Account>* side : {&left->from_account, &left->to_account}) {
        if (*side == account) {
            side->reset();
        }
    }
    const Hash hash = entry_hash(line);
    if (!left->from_account && !left->to_account) {
        return erased_text(hash);
    }
    JsonWriter out = begin_with(hash);
    out.member("unit", left->unit).member("from", left->from);
    write_side(out, "from_account", left->from_account);
    out.member("to", left->to);
    write_side(out, "to_account", left->to_account);
    return out.amount_member("amount", left->amount).close_object().take();
}

std::optional<Line> visible_line(ByteView text) {
    if (!is_erased(text)) {
        const auto line = read_line(text);
        return line ? std::optional(*line) : std::nullopt;
    }
    const JsonValue entry = parsed(text);
    if (entry.find("unit") == nullptr) {
        return std::nullopt;
    }
    return Line{
        .unit = entry.text_in("unit"),
        .from = entry.text_in("from"),
        .from_account = account_in(entry, "from_account"),
        .to = entry.text_in("to"),
        .to_account = account_in(entry, "to_account"),
        .amount = amount_of(entry, "amount"),
        .salt = {},
    };
}

std::string erase_account(const Allocation& allocation) {
    JsonWriter out = begin_with(leaf_hash(to_text(allocation)));
    out.amount_member("grams", allocation.grams).amount_member("points", allocation.points);
    return out.close_object().take();
}

GivenToErased given_to_erased(ByteView allocation) {
    const JsonValue entry = parsed(allocation);
    return {.grams = amount_of(entry, "grams"), .points = amount_of(entry, "points")};
}

}  // namespace tanji::ledger

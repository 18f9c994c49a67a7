#include "ledger/state/execution/block_run.h"

#include "ledger/base/crypto.h"
#include "ledger/base/multi_hash.h"
#include "ledger/base/rules.h"
#include "ledger/carbon/activities/issue.h"
#include "ledger/carbon/credits/book.h"
#include "ledger/carbon/parties/account.h"
#include "ledger/carbon/parties/account_keys.h"
#include "ledger/carbon/parties/custody.h"
#include "ledger/carbon/parties/permission.h"
#include "ledger/carbon/points/offer.h"
#include "ledger/carbon/points/points_book.h"
#include "ledger/carbon/points/programme.h"
#include "ledger/declarations/objection.h"
#include "ledger/erasure/erased_history.h"
#include "ledger/governance/genesis.h"
#include "ledger/governance/membership_decide.h"
#include "ledger/governance/rules_version.h"
#include "ledger/governance/successor_state.h"
#include "ledger/history/horizon.h"
#include "ledger/history/sales_pruning.h"
#include "ledger/log/merkle.h"
#include "ledger/older_rules/exact_sums.h"
#include "ledger/state/execution/parsed_command.h"
#include "ledger/state/store/schema.h"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>
#include <utility>

namespace tanji::ledger {
namespace {

Status check_not_after(const ParsedCommand& command, TimeMs now) {
    if (command.head.not_after < now) {
        return refuse(
            ErrorCode::command_expired,
            "not_after {} is before ledger time {}",
            command.head.not_after,
            now
        );
    }
    if (command.head.not_after > now + not_after_max_ms) {
        return refuse(
            ErrorCode::not_after_too_far,
            "not_after {} is more than seven days after {}",
            command.head.not_after,
            now
        );
    }
    return {};
}

JsonValue text_value(std::string text) {
    return {.value = std::move(text)};
}

// Unit, source bucket and target bucket.
using MoveKey = std::tuple<std::string_view, std::string_view, std::string_view>;

// Issuance posts in the order of accounts, so its postings are sorted once they are grouped.
std::vector<Line> sum_postings(std::vector<Line> postings) {
    if (postings.size() <= 1) {
        return postings;
    }
    std::map<MoveKey, std::vector<std::reference_wrapper<Line>>> groups;
    for (Line& posting : postings) {
        groups[{posting.unit, posting.from, posting.to}].emplace_back(posting);
    }
    std::vector<std::reference_wrapper<Line>> order;
    for (const auto& [key, group] : groups) {
        order.insert(order.end(), group.begin(), group.end());
    }
    if (!std::ranges::is_sorted(order, sorts_before)) {
        std::ranges::sort(order, sorts_before);
    }
    std::vector<Line> lines;
    lines.reserve(order.size());
    for (Line& posting : order) {
        if (!lines.empty() && !sorts_before(lines.back(), posting)) {
            lines.back().amount += posting.amount;  // no overflow: below the total of its unit
        } else {
            lines.push_back(std::move(posting));
        }
    }
    return lines;
}

// The moves of either credits or points.
std::vector<Move> total_moves(const std::vector<Line>& lines, bool credits) {
    std::map<MoveKey, Amount> totals;
    for (const Line& line : lines) {
        if (is_class_unit(line.unit) == credits) {
            totals[{line.unit, line.from, line.to}] += line.amount;
        }
    }
    std::vector<Move> moves;
    for (const auto& [key, amount] : totals) {
        const auto& [unit, from, to] = key;
        moves.push_back({std::string(unit), std::string(from), std::string(to), amount});
    }
    return moves;
}

// Leaves show only the moves of retirements and redemptions. Any other amount could be subtracted
// from a figure.
void hide_moves(Effects& effects) {
    const auto is_spending = [](std::string_view bucket) {
        return bucket == name_of(PointsBucket::held) || bucket == name_of(PointsBucket::redeemed);
    };
    std::erase_if(effects.points, [&](const Move& move) {
        return !is_spending(move.from) && !is_spending(move.to);
    });
    std::erase_if(effects.credits, [](const Move& move) {
        return move.to != name_of(CreditBucket::retired);
    });
}

// The salt of the command that opened the user's account. Zero if the account is a member, a venue
// or missing.
Salt account_salt(const Reader& reader, const std::optional<Account>& account) {
    if (!account || account->is_member()) {
        return {};
    }
    const auto row = load_object<AccountRow>(reader, schema::account(account->text()));
    return row && row->kind == AccountKind::user ? row->salt : Salt{};
}

// Two people can be on one line. Both have to be known to guess what its hash stands for, so that
// either of them can be erased.
Salt salt_of(const Execution& execution, const Line& line) {
    if (older_rules::lacks_erasure(execution.rules) || !line.from_account || !line.to_account ||
        *line.from_account == *line.to_account) {
        return account_salt(
            execution.state, line.from_account ? line.from_account : line.to_account
        );
    }
    Salt both = account_salt(execution.state, line.from_account);
    const Salt other = account_salt(execution.state, line.to_account);
    for (std::size_t i = 0; i < both.bytes.size(); ++i) {
        both.bytes[i] ^= other.bytes[i];
    }
    return both;
}

// Advances the ledger's entry secret: a hash chain over users' salts, which outsiders never see.
// It starts from the first accounts, because a leaf can lack any entry of a user.
Salt next_entry_secret(State& state, ByteView salts) {
    constexpr std::size_t first_accounts = 1'000;
    Bytes before = state.get(schema::entry_secret()).value_or("");
    if (before.empty()) {
        const ByteView all = schema::all_accounts;
        state.scan(all, schema::end_of(all), [&](ByteView, ByteView row) {
            before.append(decoded<AccountRow>(row).salt.view());
            return before.size() < first_accounts * Salt::length;
        });
    }
    const Hash hash = sha256("tanji/entry-secret@v1\n", before.append(salts));
    const ByteView secret = hash.view().substr(0, Salt::length);
    state.put(schema::entry_secret(), Bytes(secret));
    return *Salt::from(secret);
}

// An entry without a user account has no secret of its own. The leaf hides its amount, which anyone
// could find by trial against the root or a neighbour's hash.
void salt_entries(Execution& execution, std::vector<Line>& lines) {
    struct Unowned {
        Salt* salt;
        std::string_view kind;
        std::uint32_t position;
    };
    std::vector<Unowned> unowned;
    Bytes salts(execution.salt.view());
    const auto add = [&](std::string_view kind, std::uint32_t at, const Salt& secret, Salt& salt) {
        if (!older_rules::has_exact_sums(execution.rules) && secret == Salt{}) {
            unowned.push_back({.salt = &salt, .kind = kind, .position = at});
        } else {
            salt = entry_salt(kind, secret, execution.leaf, at);
            salts.append(salt.view());
        }
    };
    std::uint32_t position = 0;
    for (Line& line : lines) {
        add("line", position++, salt_of(execution, line), line.salt);
    }
    position = 0;
    for (Allocation& each : execution.allocations) {
        add("allocation", position++, account_salt(execution.state, each.account), each.salt);
    }
    const Salt secret = unowned.empty() ? Salt{} : next_entry_secret(execution.state, salts);
    for (const Unowned& each : unowned) {
        *each.salt = entry_salt(each.kind, secret, execution.leaf, each.position);
    }
}

template <typename Entry>
std::vector<std::string> texts_of(const std::vector<Entry>& entries) {
    std::vector<std::string> texts;
    texts.reserve(entries.size());
    for (const Entry& entry : entries) {
        texts.push_back(to_text(entry));
    }
    return texts;
}

std::optional<CountRoot> root_of(const std::vector<std::string>& texts) {
    if (texts.empty()) {
        return std::nullopt;
    }
    MultiHasher hashes(texts.size());
    for (const std::string& text : texts) {
        hashes.add(leaf_prefix, text);
    }
    return CountRoot{.count = texts.size(), .root = tree_root(hashes.finish())};
}

// Whether the command is business between members. Its public leaf names neither them nor what was
// sold.
bool is_business(const Execution& execution, const ParsedCommand& command) {
    return !older_rules::shows_business(execution.rules) &&
           std::visit(
               [](const auto& body) { return requires { body.is_business; }; }, command.body
           );
}

// What a sealed leaf shows. That is nothing for commands without write_public().
JsonValue public_part(const Execution& execution, const ParsedCommand& command) {
    if (is_business(execution, command)) {
        return {.value = JsonValue::Object()};
    }
    JsonWriter out;
    out.open_object();
    std::visit(
        [&](const auto& body) {
            const Salt& salt = command.head.salt;
            const Reader& reader = execution.state;
            if constexpr (requires { body.write_public(out, reader, salt, execution.rules); }) {
                body.write_public(out, reader, salt, execution.rules);
            } else if constexpr (requires { body.write_public(out, reader, salt); }) {
                body.write_public(out, reader, salt);
            }
        },
        command.body
    );
    out.close_object();
    auto value = parse_json(out.text());
    assert(value.has_value());
    return std::move(*value);
}

// The leaf has only the root of the debts.
std::vector<Debt> hidden_debts(Execution& execution) {
    std::vector<Debt> debts;
    if (older_rules::shows_business(execution.rules)) {
        return debts;
    }
    for (const ClearingEffect& each : execution.effects.clearing) {
        const auto position = static_cast<std::uint32_t>(debts.size());
        debts.push_back({
            .unit = each.unit,
            .debtor = each.debtor,
            .creditor = each.creditor,
            .points = each.points,
            .value = each.value,
            .salt = entry_salt("debt", execution.salt, execution.leaf, position),
        });
    }
    execution.effects.clearing.clear();
    return debts;
}

}  // namespace

BlockRun::BlockRun(
    State& state, const Head& before, const BlockHeader& header, const ActivityTools& tools
)
    : state_(state),
      header_(header),
      tools_(tools),
      tree_(state, before.size, before.edge),
      size_before_(before.size),
      rules_(before.rules) {}

Execution BlockRun::begin(const CommandId& id, const Salt& salt, std::uint32_t position) {
    return {
        .state = state_,
        .now = header_.time_ms,
        .block = header_.index,
        .position = position,
        .leaf = tree_.size(),
        .rules = rules_,
        .id = id,
        .salt = salt,
    };
}

void BlockRun::add_leaf(const std::string& text, const LeafEntries& entries) {
    store_leaf(state_, tree_.size(), text, entries, rules_);
    tree_.append(leaf_hash(text));
}

Leaf BlockRun::system_leaf(std::string_view type) const {
    Leaf leaf;
    leaf.leaf_class = LeafClass::system;
    leaf.block = header_.index;
    leaf.pos = tree_.size() - size_before_;
    leaf.time = header_.time_ms;
    leaf.type = type;
    return leaf;
}

void BlockRun::apply_genesis(ByteView genesis_file) {
    const auto genesis = read_genesis(genesis_file);
    assert(genesis.has_value());
    store_genesis(state_, *genesis);
    rules_ = genesis->rules;
    add_first_leaf(
        *genesis,
        "ledger.genesis",
        {
            {.name = "ledger", .value = text_value(genesis->ledger.hex())},
            {.name = "genesis", .value = text_value(std::string(genesis_file))},
        }
    );
}

void BlockRun::begin_successor(ByteView successor_file) {
    const auto genesis = read_genesis(successor_file);
    assert(genesis.has_value());
    reset_for_successor(state_, *genesis, tree_.size());
    // Nobody could object after the cut, so this includes recoveries that were due since then.
    const SuccessorPlan& plan = genesis->succession->plan;
    Execution at_cut{.state = state_, .now = plan.cut.time, .rules = rules_};
    for (const KeyId& key : plan.revoked) {
        cancel_recoveries_by(at_cut, key);
    }
    state_.put(schema::decided_leaf(tree_.size()), {});
    add_first_leaf(*genesis, continues_type, public_succession(*genesis));
}

void BlockRun::add_first_leaf(
    const Genesis& genesis, std::string_view type, JsonValue::Object public_part
) {
    Leaf leaf = system_leaf(type);
    leaf.public_part.value = std::move(public_part);
    leaf.effects.policy = PolicyEffect{.version = 1, .digest = sha256(genesis.policy())};
    add_leaf(to_text(leaf), {});
}

bool BlockRun::change_membership(const Membership& membership) {
    const MembershipHistory before = read_membership_history(state_);
    const MembershipRow row = {
        .membership = membership,
        .block = header_.index,
        .leaf = tree_.size(),
        .time = header_.time_ms,
    };
    MembershipHistory after = before;
    if (!ledger::add_membership(after, row)) {
        return false;
    }
    store_change(state_, before, after);
    Leaf leaf = system_leaf("membership.change");
    leaf.public_part = public_change(after, row);
    leaf.effects.membership = membership.number;
    leaf.effects.policy =
        PolicyEffect{.version = membership.number, .digest = sha256(after.policy(row))};
    add_leaf(to_text(leaf), {});
    return true;
}

// The sweep of one kind may have changed what is due of the next ones.
bool BlockRun::is_due(schema::Due kind, NextDue& stored) const {
    const Bytes until = schema::due_until(kind, header_.time_ms);
    const bool has_changed =
        std::ranges::any_of(state_.changes(schema::all_due(kind)), [&](const ChangedRow& row) {
            return row.key < until;
        });
    return has_changed || stored.of(kind).value_or(time_never) <= header_.time_ms;
}

void BlockRun::sweep(NextDue& stored) {
    SweepBudget left;
    for (const SweepKind& kind : sweep_kinds) {
        bool is_more = is_due(kind.due, stored);
        while (is_more) {
            Execution execution = begin({}, {}, 0);
            const Swept swept = ledger::sweep(execution, tools_, kind, left);
            if (swept.items > 0) {
                close_sweep(execution, kind, swept);
            }
            is_more = swept.is_leaf_full;
        }
    }
    if (!older_rules::lacks_erasure(rules_) && is_due(schema::Due::erase, stored)) {
        Execution execution = begin({}, {}, 0);
        erased_ = erase_due(execution, tools_);
    }
    if (const auto due = stored.of(schema::Due::history); due && *due <= header_.time_ms) {
        prune_history(begin({}, {}, 0), *due);
    }
    if (is_due(schema::Due::sales, stored)) {
        prune_due_sales(state_, header_.time_ms);
    }
}

void BlockRun::close_sweep(Execution& execution, const SweepKind& kind, const Swept& swept) {
    JsonValue::Array objects;
    for (const CommandId& each : swept.objects) {
        objects.push_back(text_value(each.hex()));
        if (kind.due == schema::Due::lapse) {
            record_decided(execution, each);
        }
    }
    const LeafEntries entries = close_entries(execution);
    Leaf leaf = system_leaf(kind.type);
    leaf.public_part.value = JsonValue::Object{
        {.name = "objects", .value = {.value = std::move(objects)}},
    };
    leaf.effects = execution.effects;
    if (kind.due == schema::Due::proposal) {
        state_.put(schema::decided_leaf(tree_.size()), {});
    }
    add_leaf(to_text(leaf), entries);
}

Result<std::vector<Signer>> BlockRun::signers_of(
    const ParsedCommand& command, const VerifiedKeys& verified
) const {
    const auto& signatures = command.envelope.signatures;
    std::vector<std::optional<KeyRow>> rows;
    bool are_valid = !signatures.empty() || !signatures_checked_;
    for (std::size_t i = 0; i < signatures.size(); ++i) {
        const auto& row = rows.emplace_back(signing_key(state_, command, signatures[i].keyid));
        are_valid = are_valid && row && i < verified.size() && verified[i] == row->key;
    }
    TRY(are_valid ? Status() : check_signatures(state_, command));
    std::vector<Signer> signers;
    for (const EnvelopeSignature& signature : signatures) {
        std::optional<KeyRow>& row = rows[signers.size()];
        // The new keys of a recovery only show who holds them. If one is known already, the command
        // is refused for that, or for the recovery that has brought it.
        if (recovers_with(command, signature.keyid)) {
            row->from = 0;
            row->until = time_never;
        }
        signers.push_back({.id = signature.keyid, .row = std::move(*row)});
    }
    return signers;
}

// The values in a refusal can name an account or tell what it had. So they go with its other data.
void BlockRun::record_refused(const ParsedCommand& command, const Error& refused) {
    if (older_rules::lacks_erasure(rules_)) {
        return;
    }
    const std::string account = std::visit(
        [](const auto& body) {
            if constexpr (requires { body.account.is_member(); }) {
                return body.account.text();
            } else {
                return std::string();
            }
        },
        command.body
    );
    std::vector<std::string> named = refused.values;
    named.push_back(account);
    Bytes listed;
    for (const std::string& each : named) {
        if (const auto user = UserId::from_hex(each); user && find_account(state_, each)) {
            state_.put(schema::refused_command(each, command.head.id), {});
            listed.append(user->view());
        }
    }
    if (!older_rules::has_exact_sums(rules_) && is_prunable(command.head.type) && !listed.empty()) {
        state_.put(schema::refusal_accounts(tree_.size()), std::move(listed));
    }
}

// Does checks 5 and 6 of docs/rules.md, "Checks for every command". The command itself does checks
// 7 to 9.
Status BlockRun::run(Execution& execution, const ParsedCommand& command) const {
    TRY(check_not_after(command, execution.now));
    TRY(check_signers(execution));
    if (const auto* attest = std::get_if<ActivityAttest>(&command.body)) {
        TRY(check_objections(execution, *attest));
        if (simulates_attestations_) {
            return simulate_attestation(*attest, execution, tools_);
        }
    }
    return std::visit(
        [&](const auto& body) {
            Status done;
            if constexpr (requires { body.apply(execution, tools_); }) {
                done = body.apply(execution, tools_);
            } else {
                done = body.apply(execution);
            }
            // The custodian signs for an account without keys, within its limits.
            if constexpr (requires { body.instructed, body.account, body.offer; }) {
                done =
                    done ? limit_custodian(execution, body.account, merchant_of(body.offer)) : done;
            } else if constexpr (requires { body.instructed, body.account; }) {
                done = done ? limit_custodian(execution, body.account) : done;
            }
            return done;
        },
        command.body
    );
}

Result<CommandOutcome> BlockRun::execute(
    const ParsedCommand& command, std::uint32_t position, const VerifiedKeys& verified
) {
    const CommandId& id = command.head.id;
    if (command.head.not_after < header_.time_ms) {
        TRY(check_outcome_kept(state_, command.head, command.envelope));
    }
    if (const auto row = load<CommandRow>(state_, schema::command(id))) {
        if (row->digest != command.digest) {
            return refuse_at(ErrorCode::id_reused, "/id", "leaf {} already has this id", row->leaf);
        }
        return recorded_outcome(state_, id, *row);
    }
    TRY_ASSIGN(auto signers, signers_of(command, verified));
    const bool sealed = is_sealed(state_, command, rules_);
    state_.savepoint();
    Execution execution = begin(id, command.head.salt, position);
    execution.digest = command.digest;
    execution.signers = std::move(signers);
    execution.assume_signed = !signatures_checked_;
    Status done = run(execution, command);
    if (done) {
        if (const auto* attest = std::get_if<ActivityAttest>(&command.body)) {
            record_decided(execution, attest->batch);
        } else if (const auto* use = std::get_if<VoucherUse>(&command.body)) {
            schedule_used_voucher(state_, use->voucher, header_.time_ms);
        }
        state_.release();
    } else {
        // A refusal leaves nothing but conflict receipts.
        state_.roll_back();
        execution.effects = {};
        execution.postings.clear();
        execution.allocations.clear();
        if (done.error().code != ErrorCode::activity_conflict) {
            execution.conflicts.clear();
        }
    }
    const LeafEntries entries = close_entries(execution);
    Leaf leaf = make_leaf(
        execution, tree_.size() - size_before_, command, sealed, done ? nullptr : &done.error()
    );
    std::string text = to_text(leaf);
    CommandRow row = {
        .digest = command.digest,
        .type = command.head.type,
        .leaf = execution.leaf,
        .block = header_.index,
        .position = position,
        .time = header_.time_ms,
        .applied = done.has_value(),
    };
    if (!done) {
        store_refusal(row, done.error(), rules_);
        record_refused(command, done.error());
    }
    save(state_, schema::command(id), row);
    // The step to rules 2 is itself a command of rules 1.
    const bool is_listed =
        !older_rules::has_fixed_members(rules_) || command.head.type == "rules.activate";
    if (done && is_listed && is_decision(command)) {
        state_.put(schema::decided_leaf(execution.leaf), {});
    }
    add_leaf(text, entries);
    CommandOutcome outcome = make_outcome(id, row, std::move(text));
    outcome.content = std::make_shared<const Leaf>(std::move(leaf));
    return outcome;
}

Head BlockRun::close(const Hash& block_hash) {
    const BlockRow row = {
        .hash = block_hash,
        .time = header_.time_ms,
        .first = size_before_,
        .count = static_cast<std::uint32_t>(tree_.size() - size_before_),
        .size = tree_.size(),
        .root = tree_.root(),
    };
    save(state_, schema::block(header_.index), row);
    tree_.store();
    const std::uint64_t rules_next = rules_after(state_, rules_, header_.index);
    const Head head = {
        .ledger = header_.ledger,
        .block = header_.index,
        .block_hash = block_hash,
        .time = header_.time_ms,
        .size = row.size,
        .root = row.root,
        .rules = rules_next,
        .edge = tree_.edge(),
    };
    save(state_, schema::head(), head);
    return head;
}

bool is_sealed(const Reader& reader, const ParsedCommand& command, std::uint64_t rules) {
    return std::visit(
        [&](const auto& body) {
            if constexpr (requires { body.is_sealed(reader, rules); }) {
                return body.is_sealed(reader, rules);
            } else {
                return body.is_sealed(reader);
            }
        },
        command.body
    );
}

LeafEntries close_entries(Execution& execution) {
    LeafEntries entries;
    entries.lines = sum_postings(std::move(execution.postings));
    salt_entries(execution, entries.lines);
    entries.line_texts = texts_of(entries.lines);
    entries.allocations = texts_of(std::exchange(execution.allocations, {}));
    entries.conflicts = texts_of(std::exchange(execution.conflicts, {}));
    entries.debts = texts_of(hidden_debts(execution));
    execution.effects.credits = total_moves(entries.lines, true);
    execution.effects.points = total_moves(entries.lines, false);
    if (older_rules::has_exact_sums(execution.rules)) {
        older_rules::hide_transfers(execution);
    } else {
        count_programme_activity(execution, execution.effects.points);
        hide_moves(execution.effects);
    }
    execution.effects.lines = root_of(entries.line_texts);
    execution.effects.allocations = root_of(entries.allocations);
    execution.effects.conflicts = root_of(entries.conflicts);
    execution.effects.debts = root_of(entries.debts);
    return entries;
}

void store_leaf(
    State& state,
    LeafIndex index,
    const std::string& text,
    const LeafEntries& entries,
    std::uint64_t rules
) {
    state.put(schema::leaf(index), text);
    const bool is_chunked = !older_rules::lacks_erasure(rules);
    put_entries(state, schema::lines(index), entries.line_texts, is_chunked);
    put_entries(state, schema::allocations(index), entries.allocations, is_chunked);
    put_entries(state, schema::conflicts(index), entries.conflicts, false);
    put_entries(state, schema::debts(index), entries.debts, false);
    std::uint32_t position = 0;
    for (const Line& line : entries.lines) {
        for (const auto* side : {&line.from_account, &line.to_account}) {
            if (const std::optional<Account>& account = *side) {
                Bytes balance;
                append_u64(
                    balance, static_cast<std::uint64_t>(balance_of(state, *account, line.unit))
                );
                state.put(schema::history(account->text(), index, position), std::move(balance));
            }
        }
        ++position;
    }
}

Leaf make_leaf(
    const Execution& execution,
    std::uint64_t pos,
    const ParsedCommand& command,
    bool sealed,
    const Error* refused
) {
    Leaf leaf;
    leaf.leaf_class = sealed ? LeafClass::sealed : LeafClass::open;
    leaf.block = execution.block;
    leaf.pos = pos;
    leaf.time = execution.now;
    leaf.type = command.head.type;
    leaf.id = command.head.id;
    leaf.digest = command.digest;
    const bool hides_members = is_business(execution, command);
    for (const Signer& signer : execution.signers) {
        const bool blind = sealed && (hides_members || !signer.row.of_member());
        leaf.signers.push_back(
            blind ? commit("key", command.head.salt, signer.id.view()).hex() : signer.id.hex()
        );
    }
    if (sealed) {
        leaf.public_part = public_part(execution, command);
    } else {
        put_envelope(leaf, command.envelope);
    }
    leaf.applied = refused == nullptr;
    if (refused != nullptr) {
        leaf.code = std::string(name_of(refused->code));
        leaf.reason = refused->reason.empty() ? std::nullopt : std::optional(refused->reason);
        leaf.index = refused->index;
    }
    leaf.effects = execution.effects;
    return leaf;
}

}  // namespace tanji::ledger

#include "tools/lib/audit/contract_reader.h"

#include "ledger/anchor/evm_encoding.h"
#include "ledger/governance/successor.h"
#include "tools/lib/audit/anchor_check.h"
#include "tools/lib/base/files.h"

#include <algorithm>
#include <limits>
#include <sstream>
#include <string>
#include <utility>

namespace tanji::tools {
namespace {

using ledger::ContractHead;
using ledger::ContractKind;
using ledger::LocatedAnchor;

// A consortium moves to a new contract every few years at most. A lying node could show a cycle.
constexpr int contracts_max = 16;

// How many leaves of that ledger the audited one still has.
std::optional<TreeSize> retained_leaves(const ledger::Genesis& genesis, const Hash& ledger) {
    TreeSize kept = std::numeric_limits<TreeSize>::max();
    for (const ledger::Genesis* one = &genesis; one->ledger != ledger;) {
        if (one->succession == nullptr) {
            return std::nullopt;
        }
        kept = std::min(kept, one->succession->plan.cut.size);
        one = &one->succession->before;
    }
    return kept;
}

// The anchors of one block after the other. Each has to be older than the one before, so that a
// lying node cannot keep the reader busy forever.
class AnchorSteps {
public:
    AnchorSteps(ledger::EvmClient& node, const ledger::ChainAddress& contract, std::uint64_t newest)
        : node_(node),
          contract_(contract),
          below_(newest + 1) {}

    Result<std::vector<LocatedAnchor>> in(std::uint64_t block) {
        if (block >= std::exchange(below_, block)) {
            return refuse(
                ErrorCode::bad_request, "{} shows the anchors in a wrong order", node_.host()
            );
        }
        auto found = node_.anchors_in(contract_, block);
        if (found && found->empty()) {
            return refuse(
                ErrorCode::not_found, "{} does not show the anchor in block {}", node_.host(), block
            );
        }
        return found;
    }

private:
    ledger::EvmClient& node_;
    const ledger::ChainAddress& contract_;
    std::uint64_t below_;
};

constexpr std::string_view memory_format = "tanji/contract@v1";
constexpr std::string_view no_former = "-";

std::string_view name_of(ContractKind kind) {
    return kind == ContractKind::counts_leaves ? "counts_leaves" : "proves_growth";
}

// `tanji/contract@v1 KIND LEDGER FORMER`
std::optional<ContractCache> read_first_line(std::istream& file) {
    std::string word;
    std::string kind;
    std::string ledger;
    std::string former;
    file >> word >> kind >> ledger >> former;
    const auto id = Hash::from_hex(ledger);
    const auto address = ledger::parse_chain_address(former);
    const bool is_known = kind == name_of(ContractKind::counts_leaves) ||
                          kind == name_of(ContractKind::proves_growth);
    if (!file || word != memory_format || !is_known || !id || (!address && former != no_former)) {
        return std::nullopt;
    }
    return ContractCache{
        .kind = kind == name_of(ContractKind::counts_leaves) ? ContractKind::counts_leaves
                                                             : ContractKind::proves_growth,
        .ledger = *id,
        .former = address ? std::optional(*address) : std::nullopt,
        .anchors = {},
    };
}

}  // namespace

ContractReader::ContractReader(
    const CheckContext& tool,
    const TrustedChain& trusted,
    const ledger::Genesis& genesis,
    TreeSize size
)
    : tool_(tool),
      trusted_(trusted),
      genesis_(genesis),
      size_(size),
      node_(chain_node_of(tool, trusted)) {}

Result<std::vector<ContractHistory>> ContractReader::read() {
    constexpr int attempts_max = 3;
    for (int attempt = 1;; ++attempt) {
        TRY(check_chain());
        auto all = read(ledger::parse_chain_address(trusted_.contract).value(), 0);
        if (all || all.error().code != ErrorCode::behind || attempt == attempts_max) {
            return all;
        }
    }
}

// Finds out what is newest and what is final, and that this is the chain that the user means.
Status ContractReader::check_chain() {
    TRY(node_.check_chain(trusted_.id));
    TRY_ASSIGN(const auto newest, node_.block("latest"));
    TRY_ASSIGN(const auto last, node_.final_block(trusted_.final_blocks, newest.number));
    newest_ = newest.number;
    final_ = std::min(last.number, newest_);
    // Anybody can run another chain with the same id.
    const auto known = trusted_.headers.upper_bound(newest_);
    if (known == trusted_.headers.begin()) {
        return {};
    }
    const auto& [number, hash] = *std::prev(known);
    TRY_ASSIGN(const auto shown, node_.block(ledger::to_chain_quantity(number)));
    if (shown.hash != hash) {
        return refuse(
            ErrorCode::bad_request,
            "{} is a node of another chain: its block {} is not the one in your file `headers`",
            node_.host(),
            number
        );
    }
    return {};
}

Result<std::vector<ContractHistory>> ContractReader::read(
    const ledger::ChainAddress& address, int contracts_after
) {
    if (contracts_after == contracts_max) {
        return refuse(ErrorCode::bad_request, "more than {} contracts continue one", contracts_max);
    }
    ContractHistory contract{.place = {.chain = trusted_.id, .contract = address}};
    auto known = identify(contract.place);
    if (!known) {
        return tanji::refusal(known);
    }
    contract.kind = known->kind;
    contract.ledger = known->ledger;
    contract.kept = retained_leaves(genesis_, known->ledger);
    if (!contract.kept) {
        return std::vector{std::move(contract)};
    }
    auto all = known->former ? read(*known->former, contracts_after + 1)
                             : Result<std::vector<ContractHistory>>(std::in_place);
    auto head = all ? head_of(contract.place) : tanji::refusal(all);
    if (!head) {
        return tanji::refusal(head);
    }
    contract.head = *head;
    auto anchors = contract.kind == ContractKind::counts_leaves
                       ? every_anchor(contract, *known)
                       : newest_anchors(contract, all->empty() ? 0 : all->back().head.anchors);
    if (!anchors) {
        return tanji::refusal(anchors);
    }
    contract.anchors = std::move(*anchors);
    skip_open(contract);
    all->push_back(std::move(contract));
    return all;
}

// What never changes about a contract.
Result<ContractCache> ContractReader::identify(const ledger::ContractLocation& place) {
    if (auto known = load_contract_cache(place)) {
        return std::move(*known);
    }
    TRY_ASSIGN(const auto code, node_.code_hash(place.contract));
    const auto kind = ledger::contract_kind_of(code);
    if (!kind) {
        return refuse(
            ErrorCode::bad_request,
            "what {} has at {} is not a contract of Tanji",
            node_.host(),
            to_text(place.contract)
        );
    }
    const std::string at = ledger::to_chain_quantity(newest_);
    const auto slot = [&](ledger::ContractSlot which) {
        return node_.storage(place.contract, ledger::slot_key(which), at);
    };
    const auto ledger = slot(ledger::ContractSlot::ledger);
    TRY_ASSIGN(
        const auto former,
        ledger && *kind == ContractKind::proves_growth ? slot(ledger::ContractSlot::former) : ledger
    );
    ContractCache found{.kind = *kind, .ledger = *ledger, .former = {}, .anchors = {}};
    if (*kind == ContractKind::proves_growth && !former.is_zero()) {
        constexpr std::size_t unused = Hash::length - ledger::ChainAddress::length;
        found.former = ledger::ChainAddress::from(former.view().substr(unused));
    }
    return found;
}

Result<ContractHead> ContractReader::head_of(const ledger::ContractLocation& place) {
    auto head = node_.head(place.contract, ledger::to_chain_quantity(newest_));
    if (head && (head->threshold == 0 || head->chain != place.chain)) {
        return refuse(
            ErrorCode::bad_request,
            "{} does not show the state of the contract {}",
            node_.host(),
            to_text(place.contract)
        );
    }
    if (head && head->block > newest_) {  // its words may be those of two anchors
        return refuse(
            ErrorCode::behind, "the contract got an anchor while it was read: repeat the audit"
        );
    }
    return head;
}

Result<ContractReader::Anchors> ContractReader::anchors_after(
    const ContractHistory& contract, const Start& start
) {
    const ContractHead& head = contract.head;
    const auto wanted = std::uint64_t{head.anchors} - std::min(head.anchors, start.count);
    if (head.anchors < start.count || (wanted == 0 && head.running != start.running)) {
        return refuse(
            ErrorCode::bad_request,
            "the contract {} does not have the {} anchors that were there before",
            to_text(contract.place.contract),
            start.count
        );
    }
    AnchorSteps steps(node_, contract.place.contract, newest_);
    const OnProgress progress = tool_.begin_job("chain", "anchors", wanted);
    std::uint64_t done = 0;
    return ledger::anchors_since(
        head,
        start.count,
        start.running,
        [&](std::uint64_t block) {
            auto found = steps.in(block);
            progress(done += found ? found->size() : 0);
            return found;
        },
        std::numeric_limits<std::uint32_t>::max()
    );
}

// Of a contract that only counts leaves, each anchor could be that of another history.
Result<ContractReader::Anchors> ContractReader::every_anchor(
    const ContractHistory& contract, ContractCache& remembered
) {
    Start start{
        .count = static_cast<std::uint32_t>(remembered.anchors.size()),
        .running = remembered.ledger,
    };
    for (const LocatedAnchor& one : remembered.anchors) {
        start.running = next_running(start.running, one.anchor);
    }
    auto later = anchors_after(contract, start);
    if (!later && start.count > 0 && later.error().code == ErrorCode::bad_request) {
        later.error().detail += fmt::format(
            ". If your file names a node of another chain now, remove {}",
            memory_of(contract.place).string()
        );
    }
    if (!later) {
        return later;
    }
    Anchors& all = remembered.anchors;
    all.insert(all.end(), later->begin(), later->end());
    Anchors found = all;
    std::erase_if(all, [&](const LocatedAnchor& one) { return one.block > final_; });
    if (all.size() > start.count) {
        if (const auto kept =
                try_call([&] { return save_contract_cache(contract.place, remembered); });
            !kept) {
            tool_.log_info(kept.error().message);
        }
    }
    return found;
}

// A contract that proves growth has compared each anchor with the one before. So the newest one
// stands for all, if it is final and the log has all its leaves. A successor may have lost some.
Result<ContractReader::Anchors> ContractReader::newest_anchors(
    const ContractHistory& contract, std::uint32_t before
) {
    const ContractHead& head = contract.head;
    if (head.anchors <= before) {
        return Anchors();
    }
    const TreeSize covered = std::min(size_, *contract.kept);
    const auto is_enough = [&](const LocatedAnchor& one) {
        return one.block <= final_ && one.anchor.size <= covered;
    };
    Anchors found{{.anchor = head.anchor, .block = head.block, .previous = head.block}};
    if (is_enough(found.front())) {
        return found;
    }
    found.clear();
    AnchorSteps steps(node_, contract.place.contract, newest_);
    for (std::uint64_t block = head.block;
         found.size() < head.anchors - before && (found.empty() || !is_enough(found.back()));
         block = found.back().previous) {
        TRY_ASSIGN(auto here, steps.in(block));
        found.insert(found.end(), here.rbegin(), here.rend());
    }
    std::ranges::reverse(found);
    return found;
}

void ContractReader::skip_open(ContractHistory& contract) const {
    contract.open =
        static_cast<std::uint32_t>(std::erase_if(contract.anchors, [&](const LocatedAnchor& one) {
            return one.block > final_;
        }));
}

Result<std::vector<LocatedAnchor>> ContractReader::all_anchors(
    const ContractHistory& contract, const ContractHistory* former
) {
    ContractHistory all = contract;
    TRY_ASSIGN(
        auto anchors,
        anchors_after(
            contract,
            former != nullptr
                ? Start{.count = former->head.anchors, .running = former->head.running}
                : Start{.count = 0, .running = contract.ledger}
        )
    );
    all.anchors = std::move(anchors);
    skip_open(all);
    return std::move(all.anchors);
}

void ContractReader::remember(const ContractHistory& contract, const ContractHistory* former)
    const {
    if (contract.kind != ContractKind::proves_growth || load_contract_cache(contract.place)) {
        return;
    }
    const auto kept = try_call([&] {
        return save_contract_cache(
            contract.place,
            {.kind = contract.kind,
             .ledger = contract.ledger,
             .former = former != nullptr ? std::optional(former->place.contract) : std::nullopt,
             .anchors = {}}
        );
    });
    if (!kept) {
        tool_.log_info(kept.error().message);
    }
}

Result<std::optional<ledger::ChainAddress>> ContractReader::successor_of(
    const ContractHistory& contract
) {
    const ContractHead& head = contract.head;
    if (head.threshold != 1 || head.signer_set == 1) {
        return std::nullopt;  // several sign for it, or still the first ones
    }
    std::uint64_t from = head.block;
    std::uint64_t to = newest_;
    if (contract.kind == ContractKind::proves_growth) {
        auto block = node_.storage(
            contract.place.contract,
            ledger::slot_key(ledger::ContractSlot::signers_block),
            ledger::to_chain_quantity(newest_)
        );
        if (!block) {
            return tanji::refusal(block);
        }
        from = read_u64(block->view().substr(Hash::length - sizeof(from)));
        to = from;
    }
    return node_.successor(contract.place.contract, from, to);
}

Result<TimeMs> ContractReader::time_of(std::uint64_t block) {
    const auto shown = node_.block(ledger::to_chain_quantity(block));
    return shown ? Result<TimeMs>(shown->time) : std::unexpected(shown.error());
}

std::filesystem::path memory_of(const ledger::ContractLocation& place) {
    return state_folder() / "contracts" /
           fmt::format("{}-{}", place.chain, to_text(place.contract));
}

std::optional<ContractCache> load_contract_cache(const ledger::ContractLocation& place) {
    std::error_code error;
    const auto path = memory_of(place);
    const auto text = std::filesystem::exists(path, error) ? try_read_file(path) : std::string();
    if (!text) {
        return std::nullopt;
    }
    std::istringstream file(*text);
    auto contract = read_first_line(file);
    std::string root;
    std::string note;
    // A line of each anchor: `BLOCK SIZE ROOT NOTE`
    for (ledger::LocatedAnchor one;
         contract && file >> one.block >> one.anchor.size >> root >> note;) {
        const auto root_hash = Hash::from_hex(root);
        const auto note_hash = Hash::from_hex(note);
        if (!root_hash || !note_hash) {
            return std::nullopt;
        }
        one.anchor.root = *root_hash;
        one.anchor.note = *note_hash;
        contract->anchors.push_back(one);
    }
    return file.eof() ? contract : std::nullopt;
}

void save_contract_cache(const ledger::ContractLocation& place, const ContractCache& contract) {
    std::string text = fmt::format(
        "{} {} {} {}\n",
        memory_format,
        name_of(contract.kind),
        contract.ledger.hex(),
        contract.former ? to_text(*contract.former) : std::string(no_former)
    );
    for (const ledger::LocatedAnchor& one : contract.anchors) {
        text += fmt::format(
            "{} {} {} {}\n",
            one.block,
            one.anchor.size,
            one.anchor.root.hex(),
            one.anchor.note.hex()
        );
    }
    save_file(memory_of(place), text);
}

}  // namespace tanji::tools

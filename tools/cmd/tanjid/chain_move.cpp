// `tanjid chain move`: migrates to a new anchor contract that continues the old one and demands
// consistency proofs. The old contract's signers approve it one after another. Each checks the new
// contract's code, ledger, signers and threshold first. An interrupted move can be run again.

#include "ledger/anchor/anchor_contract.h"
#include "tools/cmd/tanjid/chain_account.h"
#include "tools/cmd/tanjid/chain_commands.h"

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace tanji::node {

using ledger::ContractKind;
using ledger::ContractSlot;

namespace {

// A move must neither add nor remove a signer. `next` are the signers of the new contract.
Status check_same_signers(
    ChainAccount& account,
    const ledger::ChainAddress& old,
    const ledger::ContractHead& head,
    const ledger::ContractSigners& next
);

// The new contract has the signers and the threshold of the old one.
Result<ledger::ContractSigners> signers_to_keep(
    ChainAccount& account,
    const ledger::ChainAddress& old,
    std::uint16_t threshold,
    const std::vector<std::string>& named
) {
    if (!named.empty()) {
        return read_signers(named, threshold);
    }
    const auto kind = account.kind_of(old);
    auto present = kind ? present_signers(account.chain(), old, *kind)
                        : Result<ledger::ContractSigners>(std::unexpected(kind.error()));
    if (!present) {
        present.error().detail += ". Name them: --signers 0x… 0x…";
    }
    return present;
}

// Makes a contract that continues the old one, with its signers and its threshold. They are
// searched on the chain, unless they are named. Waits up to `wait_s` seconds for its block.
Result<ledger::ChainAddress> make_successor(
    ChainAccount& account,
    const ledger::ChainAddress& old,
    const std::vector<std::string>& named,
    std::int64_t wait_s
) {
    TRY_ASSIGN(const auto head, account.chain().head(old, "latest"));
    TRY_ASSIGN(const auto signers, signers_to_keep(account, old, head.threshold, named));
    TRY(check_same_signers(account, old, head, signers));
    return deploy_contract(
        account.chain(),
        account.settings(),
        account.key(),
        creation_data(account.ledger(), signers, old),
        wait_s
    );
}

Result<Hash> slot_of(
    ChainAccount& account, const ledger::ChainAddress& contract, ContractSlot slot
) {
    return account.chain().storage(contract, slot_key(slot), "latest");
}

// Refuses a contract that runs other code, belongs to another ledger or does not continue the old
// one.
Status check_successor(
    ChainAccount& account, const ledger::ChainAddress& old, const ledger::ChainAddress& successor
) {
    TRY_ASSIGN(const auto kind, account.kind_of(successor));
    if (kind != ContractKind::proves_growth) {
        return refuse(
            ErrorCode::bad_request,
            "{} is a contract TanjiAnchors. The new one has to be a TanjiAnchors2",
            to_text(successor)
        );
    }
    const auto ledger = slot_of(account, successor, ContractSlot::ledger);
    TRY_ASSIGN(
        const auto former,
        ledger ? slot_of(account, successor, ContractSlot::former) : std::unexpected(ledger.error())
    );
    if (*ledger != account.ledger()) {
        return refuse(
            ErrorCode::bad_request, "{} is the contract of another ledger", to_text(successor)
        );
    }
    if (former.view().substr(12) != old.view()) {
        return refuse(
            ErrorCode::bad_request,
            "{} does not continue {}, which is `chain.contract` of this node",
            to_text(successor),
            to_text(old)
        );
    }
    return {};
}

Status check_same_signers(
    ChainAccount& account,
    const ledger::ChainAddress& old,
    const ledger::ContractHead& head,
    const ledger::ContractSigners& next
) {
    if (next.threshold != head.threshold) {
        return refuse(
            ErrorCode::bad_request,
            "the new contract wants {} signatures, and the old one {}",
            next.threshold,
            head.threshold
        );
    }
    for (const ledger::ChainAddress& signer : next.signers) {
        TRY_ASSIGN(
            const auto was_one, is_in_signer_set(account.chain(), old, signer, head.signer_set)
        );
        if (!was_one) {
            return refuse(
                ErrorCode::bad_request,
                "{} signs for the new contract, but not for the old one",
                to_text(signer)
            );
        }
    }
    // Not every node of a chain finds the old signers. Then each member looks for its own key.
    const auto kind = account.kind_of(old);
    const auto before = kind ? present_signers(account.chain(), old, *kind)
                             : Result<ledger::ContractSigners>(std::unexpected(kind.error()));
    if (before && before->signers.size() != next.signers.size()) {
        return refuse(
            ErrorCode::bad_request,
            "the new contract has {} signers, and the old one {}",
            next.signers.size(),
            before->signers.size()
        );
    }
    const auto& own = account.key().address();
    const auto is_signer = is_in_signer_set(account.chain(), old, own, head.signer_set);
    if (is_signer && *is_signer && !std::ranges::binary_search(next.signers, own)) {
        return refuse(
            ErrorCode::bad_request, "the new contract leaves out this node's key {}", to_text(own)
        );
    }
    return is_signer ? Status() : std::unexpected(is_signer.error());
}

struct MoveOptions {
    ConfigSelection choice;
    bool begin = false;
    std::vector<std::string> signers;  // for --begin; none: those of the old contract
    std::string contract;              // the new one
    std::vector<std::string> given;    // signatures of other members
    std::int64_t wait_s = 600;
};

int finish_move(
    ChainAccount& account, const ledger::ChainAddress& successor, const MoveOptions& options
) {
    auto head = account.chain().head(successor, "latest");
    if (head && head->running.is_zero()) {
        const Status taken = account.call(
            successor,
            ledger::take_over_data(),
            options.wait_s,
            [](const ledger::ContractHead& now) { return !now.running.is_zero(); }
        );
        if (!taken) {
            std::cout << fmt::format(
                "The old contract is left. Any member can finish the move:\n\n"
                "tanjid chain move {}\n",
                to_text(successor)
            );
            return print_chain_error(taken.error());
        }
        head = account.chain().head(successor, "latest");
    }
    if (!head) {
        return print_chain_error(head.error());
    }
    std::cout << fmt::format(
        "# Moved with {} anchors, the newest has {} leaves.\n"
        "# Each member sets this in node.toml and restarts its node:\n"
        "[chain]\ncontract = \"{}\"\n",
        head->anchors,
        head->anchor.size,
        to_text(successor)
    );
    return 0;
}

int sign_move(
    ChainAccount& account,
    const ledger::ContractLocation& old,
    const ledger::ChainAddress& successor,
    const MoveOptions& options
) {
    const auto head = account.chain().head(old.contract, "latest");
    const auto next = head
                          ? present_signers(account.chain(), successor, ContractKind::proves_growth)
                          : Result<ledger::ContractSigners>(std::unexpected(head.error()));
    if (!next) {
        return print_chain_error(next.error());
    }
    if (const auto checked = check_same_signers(account, old.contract, *head, *next); !checked) {
        return print_chain_error(checked.error());
    }
    std::cout << fmt::format(
        "new        {}, a TanjiAnchors2 of this ledger\n"
        "continues  {}, with {} anchors now\n"
        "signers    {} of {}, all of them sign for the old contract\n",
        to_text(successor),
        to_text(old.contract),
        head->anchors,
        next->threshold,
        next->signers.size()
    );
    SignerChange change(old, *head, ledger::left_to(successor));
    Status added = change.add(account.chain(), options.given);
    const auto is_signed = added ? change.sign(account.chain(), account.key())
                                 : Result<bool>(std::unexpected(added.error()));
    if (!is_signed) {
        return print_chain_error(is_signed.error());
    }
    if (!*is_signed) {
        std::cout << "This node's key does not sign for the old contract, so it did not sign.\n";
    }
    const std::string handed_on =
        fmt::format("tanjid chain move {}{}", to_text(successor), change.signatures());
    if (change.missing() > 0) {
        std::cout << fmt::format(
            "Signatures that are missing: {}. Another member runs:\n\n{}\n",
            change.missing(),
            handed_on
        );
        return 0;
    }
    if (const auto sent = change.send(account, options.wait_s); !sent) {
        std::cout << "All signatures are there. Any member can send them:\n\n" << handed_on << "\n";
        return print_chain_error(sent.error());
    }
    return finish_move(account, successor, options);
}

// The contract in the settings. If a member has set the new one there already, the one before it.
Result<ledger::ContractLocation> contract_to_leave(
    ChainAccount& account, const MoveOptions& options
) {
    auto place = account.contract();
    const auto named = ledger::parse_chain_address(options.contract);
    if (!place || !named || *named != place->contract) {
        return place;
    }
    TRY_ASSIGN(
        const auto former,
        account.chain().storage(place->contract, slot_key(ledger::ContractSlot::former), "latest")
    );
    if (former.is_zero()) {
        return refuse(
            ErrorCode::bad_request,
            "`chain.contract` is this contract already, and it continues no other one"
        );
    }
    place->contract = *ledger::ChainAddress::from(former.view().substr(12));
    return place;
}

int run_chain_move(const MoveOptions& options) {
    auto account = ChainAccount::open(options.choice);
    if (!account) {
        return account.error();
    }
    const auto old = contract_to_leave(*account, options);
    if (!old) {
        return print_chain_error(old.error());
    }
    if (const std::string found = account->contradiction(*old); !found.empty()) {
        return log_message(
            exit_refused, found + ". The new contract would go on with that history"
        );
    }
    const auto successor =
        options.begin ? make_successor(*account, old->contract, options.signers, options.wait_s)
                      : ledger::parse_chain_address(options.contract);
    if (!successor) {
        return print_chain_error(successor.error());
    }
    if (const auto checked = check_successor(*account, old->contract, *successor); !checked) {
        return print_chain_error(checked.error());
    }
    const auto head = account->chain().head(old->contract, "latest");
    const auto is_left =
        head ? is_in_signer_set(account->chain(), old->contract, *successor, head->signer_set)
             : Result<bool>(std::unexpected(head.error()));
    if (!is_left) {
        return print_chain_error(is_left.error());
    }
    return *is_left ? finish_move(*account, *successor, options)
                    : sign_move(*account, *old, *successor, options);
}

}  // namespace

void add_chain_move(CLI::App& chain, int& status) {
    const auto options = std::make_shared<MoveOptions>();
    auto* sub = chain.add_subcommand(
        "move",
        "go on in a new contract, which accepts one history only. Enough members have to sign"
    );
    auto* begin = sub->add_flag(
        "--begin", options->begin, "make the new contract, with the signers of the old one"
    );
    sub->add_option(
           "--signers",
           options->signers,
           "with --begin: addresses of the signers, if the chain's node does not find them"
    )
        ->needs(begin);
    auto* contract = sub->add_option("CONTRACT", options->contract, "address of the new contract")
                         ->excludes(begin);
    sub->add_option("SIGNATURES", options->given, "what the members before have signed")
        ->needs(contract);
    sub->add_option("--wait", options->wait_s, "seconds to wait for each block")
        ->capture_default_str();
    add_config_options(*sub, options->choice);
    sub->callback([&status, options] {
        if (!options->begin && options->contract.empty()) {
            throw CLI::RequiredError("CONTRACT or --begin");
        }
        status = run_chain_move(*options);
    });
}

}  // namespace tanji::node

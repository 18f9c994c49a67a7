#include "tools/cmd/tanjid/chain_commands.h"

#include "ledger/anchor/anchor_contract.h"
#include "node/anchors/chain_contract.h"
#include "node/anchors/chain_files.h"
#include "node/base/file.h"
#include "tools/cmd/tanjid/chain_account.h"
#include "tools/cmd/tanjid/commands.h"
#include "tools/cmd/tanjid/config_commands.h"

#include <cassert>
#include <iostream>
#include <memory>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace tanji::node {
namespace {

constexpr std::uint64_t anchor_gas = 100'000;  // of an anchor that some members signed
constexpr double wei_per_coin = 1e18;
constexpr double wei_per_gwei = 1e9;

void print_contract(const ledger::ContractLocation& place, const ContractState& look) {
    std::cout << fmt::format(
        "chain      {}, block {}, final up to {}\n"
        "contract   {}, wants {} signatures\n"
        "anchors    {}, the newest has {} leaves\n"
        "final      {}, the newest has {} leaves\n",
        place.chain,
        look.block,
        look.final_block,
        to_text(place.contract),
        look.newest.threshold,
        look.newest.anchors,
        look.newest.anchor.size,
        look.settled.anchors,
        look.settled.anchor.size
    );
    if (!look.unproven.empty()) {
        std::cout << fmt::format(
            "proofs     none, so readers check receipts online. The chain's node says: {}\n",
            look.unproven
        );
    }
}

void print_signing_key(
    RpcContract& contract, const ledger::ChainAddress& account, const ContractState& look
) {
    const auto signs = contract.is_signer(account, look.newest.signer_set);
    if (!signs) {
        return;
    }
    std::cout << fmt::format(
        "key        {}, {}\n",
        to_text(account),
        *signs ? "one of the contract's signers" : "NOT one of the contract's signers"
    );
}

// The coins of an account, and for how many anchors they last.
std::string money_of(
    ledger::EvmClient& chain, const ledger::ChainAddress& account, const ContractState& look
) {
    const auto balance = chain.balance(account);
    if (!balance) {
        return "unknown: " + balance.error().detail;
    }
    std::string lasts;
    if (const std::uint64_t price = look.price.base + look.price.tip; price != 0) {
        const std::uint64_t anchors = *balance / price / anchor_gas;
        lasts = anchors == 0 ? ", too little for an anchor"
                             : fmt::format(", for about {} anchors", anchors);
    }
    return fmt::format(
        "{}{:.4f}{}",
        *balance == UINT64_MAX ? "more than " : "",
        static_cast<double>(*balance) / wei_per_coin,
        lasts
    );
}

void print_accounts(
    ledger::EvmClient& chain,
    const ledger::ChainAddress& own,
    const ChainAccounts& accounts,
    const ContractState& look
) {
    const std::uint64_t price = look.price.base + look.price.tip;
    std::cout << fmt::format(
        "balance    {}\n"
        "fee        {:.3f} gwei per gas\n",
        money_of(chain, own, look),
        static_cast<double>(price) / wei_per_gwei
    );
    for (const auto& [node, account] : accounts.all()) {
        if (account != own) {
            std::cout << fmt::format(
                "{:<10} {}, balance {}\n",
                fmt::format("node {}", node),
                to_text(account),
                money_of(chain, account, look)
            );
        }
    }
}

void print_contradiction(const ChainJournal& memory) {
    std::cout << fmt::format("ALARM      {}\n", memory.contradicts);
    if (!memory.false_anchor) {
        return;
    }
    const FalseAnchor& found = *memory.false_anchor;
    std::cout << fmt::format(
        "\n"
        "The first {} leaves have these roots:\n"
        "contract   {}, in block {}\n"
        "this node  {}\n"
        "\n"
        "This node signs and sends no anchors. Compare both roots with the other members:\n"
        "- If only this node differs, replace it.\n"
        "- If all nodes have the same root as this one, look for the missing leaves, or agree on a "
        "new contract.\n"
        "docs/operating/anchors.md, \"A contradiction\", says more.\n",
        found.anchor.size,
        found.anchor.root.hex(),
        found.block,
        found.own_root.hex()
    );
}

// `tanjid chain status`: prints the contract, the members' accounts, and what contradicts the
// ledger. Returns the exit status.
int run_chain_status(const ConfigSelection& choice) {
    const auto loaded = configured(choice);
    if (!loaded) {
        return loaded.error();
    }
    const Config& config = loaded->config;
    const auto identity = read_chain_identity(config.chain);
    const auto ledger = read_ledger_id(config.node.genesis);
    if (!identity || !ledger) {
        return log_message(
            exit_configuration, (identity ? ledger.error() : identity.error()).detail
        );
    }
    auto chain = open_chain(config.chain);
    if (!chain) {
        return print_chain_error(chain.error());
    }
    assert(identity->has_value());  // there is a URL, so there is a contract
    const ledger::ContractLocation& place = (*identity)->place;
    const ledger::ChainAddress& account = (*identity)->key.address();
    RpcContract contract({
        .chain = *chain,
        .place = place,
        .account = account,
        .ledger = *ledger,
        .final_blocks = static_cast<std::uint64_t>(config.chain.final_blocks),
    });
    const auto look = contract.look(PollTarget::sending);
    if (!look) {
        return print_chain_error(look.error());
    }
    const std::string& data_dir = config.node.data_dir;
    print_contract(place, *look);
    if (const auto next = look->newest.threshold == 1 ? contract.successor() : std::nullopt) {
        std::cout << fmt::format(
            "left to    {}. Set `chain.contract` to it, and restart this node\n", to_text(*next)
        );
    } else if (look->kind == ledger::ContractKind::counts_leaves) {
        std::cout << fmt::format("ALARM      {}\n", first_contract_alarm(place.contract));
    }
    print_signing_key(contract, account, *look);
    print_accounts(*chain, account, ChainAccounts(chain_accounts_file(data_dir)), *look);
    if (const auto memory = load_chain_journal(chain_journal_file(data_dir, place))) {
        std::cout << fmt::format("this node  {}\n", name_of(memory->stage));
        if (!memory->contradicts.empty()) {
            print_contradiction(*memory);
        }
    }
    return 0;
}

struct ChainOptions {
    ConfigSelection choice;
    std::vector<std::string> signers;  // addresses of the members' keys
    std::uint16_t threshold = 0;       // signatures that the contract wants; 0: as for certificates
    std::int64_t wait_s = 600;         // for a block with the contract
};

int run_chain_key(const ChainOptions& options) {
    const auto loaded = configured(options.choice);
    if (!loaded) {
        return loaded.error();
    }
    const std::string& file = loaded->config.chain.key;
    if (!exists(file)) {
        const std::string secret = ledger::ChainKey::generate().to_secret_text();
        Status made = make_directory(folder_of(file));
        made = made ? write_file(file, secret, secret_mode, Existing::refuse) : made;
        if (!made) {
            return log_message(exit_configuration, made.error().detail);
        }
        std::cerr << "wrote " << file << "\n";
    }
    const auto key = read_chain_key(file);
    if (!key) {
        return log_message(exit_configuration, key.error().detail);
    }
    std::cout << to_text(key->address()) << "\n";
    return 0;
}

int run_chain_deploy(const ChainOptions& options) {
    const auto loaded = configured(options.choice);
    if (!loaded) {
        return loaded.error();
    }
    const Config& config = loaded->config;
    const auto ledger = read_ledger_id(config.node.genesis);
    const auto signers = read_signers(options.signers, options.threshold);
    const auto key = read_chain_key(config.chain.key);
    for (const Error* wrong :
         {ledger ? nullptr : &ledger.error(),
          signers ? nullptr : &signers.error(),
          key ? nullptr : &key.error()}) {
        if (wrong != nullptr) {
            return log_message(exit_configuration, wrong->detail);
        }
    }
    auto chain = open_chain(config.chain);
    if (!chain) {
        return print_chain_error(chain.error());
    }
    const auto contract = deploy_contract(
        *chain, config.chain, *key, creation_data(*ledger, *signers), options.wait_s
    );
    if (!contract) {
        return print_chain_error(contract.error());
    }
    if (Status found = check_signer(*chain, *contract, signers->signers.front()); !found) {
        return print_chain_error(found.error());
    }
    std::cout << fmt::format(
        "# {} of {} members have to sign an anchor. Each member needs this in node.toml:\n"
        "[chain]\nid = {}\ncontract = \"{}\"\n",
        signers->threshold,
        signers->signers.size(),
        config.chain.id,
        to_text(*contract)
    );
    return 0;
}

struct SignersOptions {
    ConfigSelection choice;
    std::vector<std::string> signers;  // addresses; none: show the present ones
    std::uint16_t threshold = 0;       // 0: as for certificates
    std::vector<std::string> given;    // signatures of other members
    std::int64_t wait_s = 600;
};

std::string text_of(const ledger::ContractSigners& signers, const ledger::ChainAddress& own) {
    std::string text =
        fmt::format("{} of {} have to sign\n", signers.threshold, signers.signers.size());
    for (const ledger::ChainAddress& signer : signers.signers) {
        text += fmt::format("  {}{}\n", to_text(signer), signer == own ? ", this node" : "");
    }
    return text;
}

// What the next member has to run, without the signatures.
std::string next_command(const ledger::ContractSigners& next) {
    std::string text = "tanjid chain signers";
    for (const ledger::ChainAddress& signer : next.signers) {
        text += " " + to_text(signer);
    }
    return text + fmt::format(" --threshold {} --signed", next.threshold);
}

int replace_signers(
    ChainAccount& account, const ledger::ContractLocation& place, const SignersOptions& options
) {
    const auto next = read_signers(options.signers, options.threshold);
    if (!next) {
        return log_message(exit_configuration, next.error().detail);
    }
    const auto head = account.chain().head(place.contract, "latest");
    if (!head) {
        return print_chain_error(head.error());
    }
    SignerChange change(place, *head, *next);
    if (const auto added = change.add(account.chain(), options.given); !added) {
        return print_chain_error(added.error());
    }
    const auto is_signed = change.sign(account.chain(), account.key());
    if (!is_signed) {
        return print_chain_error(is_signed.error());
    }
    std::cout << "new        " << text_of(*next, account.key().address());
    if (!*is_signed) {
        std::cout << "This node's key is not one of the present signers, so it did not sign.\n";
    }
    const std::string handed_on = next_command(*next) + change.signatures();
    if (change.missing() > 0) {
        std::cout << fmt::format(
            "Signatures that are missing: {}. Another member checks the list and runs:\n\n{}\n",
            change.missing(),
            handed_on
        );
        return 0;
    }
    if (const auto sent = change.send(account, options.wait_s); !sent) {
        std::cout << "All signatures are there. Any member can send them:\n\n" << handed_on << "\n";
        return print_chain_error(sent.error());
    }
    std::cout << "The contract has the new signers. Nodes notice it by themselves.\n";
    return 0;
}

int run_chain_signers(const SignersOptions& options) {
    auto account = ChainAccount::open(options.choice);
    if (!account) {
        return account.error();
    }
    const auto place = account->contract();
    if (!place) {
        return print_chain_error(place.error());
    }
    const auto kind = account->kind_of(place->contract);
    if (!kind) {
        return print_chain_error(kind.error());
    }
    const auto present = present_signers(account->chain(), place->contract, *kind);
    const auto successor = present ? successor_in(*present) : std::nullopt;
    if (successor && account->kind_of(*successor)) {
        return log_message(
            exit_refused,
            fmt::format(
                "the members have left the contract {} to {}. Set `chain.contract` to the new one",
                to_text(place->contract),
                to_text(*successor)
            )
        );
    }
    if (present) {
        std::cout << "now        " << text_of(*present, account->key().address());
    } else if (options.signers.empty()) {
        return print_chain_error(present.error());
    }
    return options.signers.empty() ? 0 : replace_signers(*account, *place, options);
}

}  // namespace

void add_chain(CLI::App& app, int& status) {
    const auto options = std::make_shared<ChainOptions>();
    auto* sub = app.add_subcommand("chain", "write checkpoints to a blockchain");
    sub->require_subcommand(1);
    auto* key = sub->add_subcommand("key", "make this node's key, and print its address");
    key->callback([&status, options] { status = run_chain_key(*options); });
    auto* deploy = sub->add_subcommand(
        "deploy", "put the ledger's contract on the chain, and print the settings for it"
    );
    deploy
        ->add_option(
            "SIGNERS", options->signers, "addresses of the members' keys, from `tanjid chain key`"
        )
        ->required();
    deploy->add_option(
        "--threshold",
        options->threshold,
        "how many of them have to sign an anchor; default: as many as certify a checkpoint"
    );
    deploy->add_option("--wait", options->wait_s, "seconds to wait for a block with the contract")
        ->capture_default_str();
    deploy->callback([&status, options] { status = run_chain_deploy(*options); });
    auto* shown = sub->add_subcommand("status", "show the chain, the contract and this node's key");
    shown->callback([&status, options] { status = run_chain_status(options->choice); });
    add_chain_signers(*sub, status);
    add_chain_move(*sub, status);
    for (auto* each : {key, deploy, shown}) {
        add_config_options(*each, options->choice);
    }
}

void add_chain_signers(CLI::App& chain, int& status) {
    const auto options = std::make_shared<SignersOptions>();
    auto* sub = chain.add_subcommand(
        "signers", "show who signs for the contract, or replace them. Enough members have to sign"
    );
    auto* signers =
        sub->add_option("SIGNERS", options->signers, "addresses of all signers from now on");
    sub->add_option(
           "--threshold",
           options->threshold,
           "how many of them have to sign an anchor; default: as many as certify a checkpoint"
    )
        ->needs(signers);
    sub->add_option("--signed", options->given, "what the members before have signed")
        ->needs(signers);
    sub->add_option("--wait", options->wait_s, "seconds to wait for a block with the new signers")
        ->capture_default_str();
    add_config_options(*sub, options->choice);
    sub->callback([&status, options] { status = run_chain_signers(*options); });
}

}  // namespace tanji::node

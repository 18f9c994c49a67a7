#include "tools/cmd/demo/story.h"

#include "ledger/base/json.h"
#include "tools/cmd/demo/waiting.h"

#include <filesystem>
#include <fstream>
#include <iostream>
#include <regex>
#include <sstream>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;  // NOLINT(readability-identifier-naming): POSIX calls it so

namespace tanji::node {
namespace {

using Words = std::vector<std::string>;

constexpr int rows_rejected = 8;  // the exit status of an import of the demo's file

struct Finished {
    int status = 0;
    std::string output;
};

// Runs a program without a shell and returns its exit status and output. The program has its own
// pins and outbox in `home`, because those of the user may belong to a real ledger.
Finished run(const Words& words, const std::string& output_file, const std::string& home) {
    Words own{"XDG_CONFIG_HOME=" + home + "/config", "XDG_STATE_HOME=" + home + "/state"};
    std::vector<char*> variables{own[0].data(), own[1].data()};
    for (char** each = environ; *each != nullptr; ++each) {
        if (!std::string_view(*each).starts_with("XDG_")) {
            variables.push_back(*each);
        }
    }
    variables.push_back(nullptr);
    std::vector<char*> arguments;
    for (const std::string& word : words) {
        arguments.push_back(const_cast<char*>(word.c_str()));
    }
    arguments.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(
        &actions, STDOUT_FILENO, output_file.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600
    );
    posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO);
    pid_t child = 0;
    const int spawned = posix_spawn(
        &child, words.front().c_str(), &actions, nullptr, arguments.data(), variables.data()
    );
    posix_spawn_file_actions_destroy(&actions);
    if (spawned != 0) {
        return {.status = 127, .output = words.front() + " cannot be run\n"};
    }
    int status = 0;
    waitpid(child, &status, 0);
    std::ostringstream output;
    output << std::ifstream(output_file).rdbuf();
    return {.status = WIFEXITED(status) ? WEXITSTATUS(status) : 128, .output = output.str()};
}

class Story {
public:
    explicit Story(const StorySetup& setup) : setup_(setup) {}

    int run_all();

private:
    // Runs a `tanji` command. Returns whether it ended with the expected status.
    bool step(Words words, int expected = 0);
    std::string file(const std::string& name) const { return setup_.folder + "/" + name; }
    std::string home() const { return std::filesystem::absolute(file("story")).string(); }
    const std::string& url() const { return setup_.urls.front(); }
    std::string key(const std::string& name) const { return file("keys/" + name); }
    bool import_rides(const std::string& provider);
    bool find_batches();
    bool read_holder();
    bool retire(const std::string& amount, const std::string& receipt);
    bool retire_and_verify();
    bool verify_anchor();
    bool restart();
    bool go_on_without_one();
    bool redeem_and_refund();
    bool shop(Words words, int expected = 0);
    bool flip_a_byte();

    const StorySetup& setup_;
    std::string tanji_ = path_of_program("tanji");
    std::string output_;
    std::string submitted_batch_;
    std::string account_;
    std::string credit_class_;
};

bool Story::step(Words words, int expected) {
    std::cout << "$ tanji";
    for (const std::string& word : words) {
        std::cout << " " << word;
    }
    std::cout << "\n";
    words.insert(words.begin(), tanji_);
    Finished finished = run(words, file("story.out"), home());
    output_ = std::move(finished.output);
    std::cout << output_ << std::flush;
    if (finished.status != expected) {
        std::cout << "demo: FAILED: exit " << finished.status << ", expected " << expected << "\n";
        return false;
    }
    return true;
}

bool Story::import_rides(const std::string& provider) {
    const Words words = {
        "import",
        file("rides.csv"),
        "--map",
        "citibike",
        "--node",
        url(),
        "--demo",
        "--methodology",
        "bike-demo@1",
        "--region",
        "440300",
        "--key",
        key(provider + ".key"),
        "--operator-key",
        key("wallet.key"),
        "--open-accounts",
        "--account-salt",
        key("account-salt.hex"),
        "--event-key",
        key("event-" + std::to_string(setup_.event_year) + ".hex"),
        "--out",
        file("import-" + provider),
        "--until",
        "certified",
        "--yes",
    };
    return step(words, rows_rejected);
}

// Finds a batch that is not attested yet.
bool Story::find_batches() {
    if (!step({"list", "batch", "--node", url(), "--filter", "state=submitted", "--json"})) {
        return false;
    }
    // One object per line. Any batch will do, so take the first.
    const auto value = parse_tolerant_json(output_.substr(0, output_.find('\n')));
    const auto* id = value ? value->find("id") : nullptr;
    if (id == nullptr || id->string() == nullptr) {
        std::cout << "demo: FAILED: no batch waits for a verdict\n";
        return false;
    }
    submitted_batch_ = *id->string();
    return true;
}

bool Story::flip_a_byte() {
    std::ostringstream content;
    content << std::ifstream(file("receipt.json")).rdbuf();
    std::string text = content.str();
    text.at(text.find("\\\"amount\\\":\\\"10\\\"") + 14) = '9';
    std::ofstream(file("forged.json")) << text;
    return step({"verify", file("forged.json"), "--policy", file("policy.txt")}, 4);
}

bool Story::read_holder() {
    const std::string facts_file = file("demo.json");
    std::ostringstream facts;
    facts << std::ifstream(facts_file).rdbuf();
    const auto value = parse_tolerant_json(facts.str());
    const auto& holder = value->find("accounts")->array()->front();
    account_ = *holder.find("account")->string();
    credit_class_ = *holder.find("class")->string();
    return true;
}

// Runs a command with the shop's key.
bool Story::shop(Words words, int expected) {
    for (const std::string& word :
         {std::string("--node"), url(), std::string("--key"), key("shop.key")}) {
        words.push_back(word);
    }
    words.insert(words.end(), {"--until", "certified", "-y"});
    return step(std::move(words), expected);
}

// Points from metro trips buy a coffee. A quarter of them is refunded. A refund of more than the
// rest must fail.
bool Story::redeem_and_refund() {
    const bool reserved = step({
        "redeem",
        "shop.coffee",
        "--node",
        url(),
        "--account",
        account_,
        "--key",
        key("wallet-1.key"),
        "--until",
        "certified",
        "--save",
        file("reservation.json"),
        "-y",
    });
    std::smatch id;
    if (!reserved || !std::regex_search(output_, id, std::regex(R"(\b[0-9a-f]{32}\b)"))) {
        return false;
    }
    const std::string redemption = id.str();
    const Amount price = setup_.coffee_points;
    const std::string too_many = std::to_string(price - price / 4 + 1);
    return shop(
               {"confirm",
                redemption,
                "--points",
                std::to_string(price),
                "--voucher-file",
                file("voucher.json")}
           ) &&
           shop({"refund", redemption, "--points", std::to_string(price / 4), "--reason", "cold"}
           ) &&
           shop({"refund", redemption, "--points", too_many, "--reason", "colder"}, 1) &&
           step({"verify", file("reservation.json"), "--policy", file("policy.txt")});
}

bool Story::retire(const std::string& amount, const std::string& receipt) {
    return step({
        "retire",    "--node",      url(),      "--account",   account_,
        "--class",   credit_class_, "--amount", amount,        "--purpose",
        "voluntary", "--person",    "me",       "--key",       key("wallet-1.key"),
        "--until",   "certified",   "--save",   file(receipt), "-y",
    });
}

bool Story::retire_and_verify() {
    return retire("10g", "receipt.json") &&
           step({"verify", file("receipt.json"), "--policy", file("policy.txt")}) && flip_a_byte();
}

// Waits until the chain has an anchor that covers leaf 1.
bool Story::verify_anchor() {
    const std::string saved = file("anchored.json");
    const Words fetch = {tanji_, "receipt", "1", "--node", url(), "--anchored", "--save", saved};
    await_demo("the chain has no anchor", [&] {
        return run(fetch, file("story.out"), home()).status == 0;
    });
    return step({"verify", saved, "--policy", file("policy.txt"), "--anchors", file("anchors.toml")}
    );
}

bool Story::restart() {
    std::cout << "(the node is stopped and started)\n";
    setup_.stop(0);
    setup_.start(0);
    return step({"verify", file("receipt.json"), "--policy", file("policy.txt")}) &&
           step({"audit", url(), "--policy", file("genesis.json")});
}

// The other nodes commit and certify while one is stopped. Started again, it catches up, and its
// receipt for their command is valid.
bool Story::go_on_without_one() {
    std::cout << "(node 2 is stopped)\n";
    setup_.stop(1);
    if (!retire("5g", "receipt-without.json")) {
        return false;
    }
    std::smatch id;
    if (!std::regex_search(output_, id, std::regex(R"(\b[0-9a-f]{32}\b)"))) {
        std::cout << "demo: FAILED: no retirement was named\n";
        return false;
    }
    const std::string retirement = id.str();
    const std::string& other = setup_.urls.at(1);
    const std::string policy = file("policy.txt");
    std::cout << "(node 2 is started)\n";
    setup_.start(1);
    return step({"verify", file("receipt-without.json"), "--policy", policy}) &&
           step(
               {"receipt",
                retirement,
                "--node",
                other,
                "--upgrade",
                "--save",
                file("receipt-2.json")}
           ) &&
           step({"verify", file("receipt-2.json"), "--policy", policy}) &&
           step({"audit", other, "--policy", file("genesis.json")});
}

int Story::run_all() {
    const bool told = step({"status", "--node", url()}) && import_rides("ev") &&
                      import_rides("wallet") && find_batches() &&
                      step({
                          "attest",
                          submitted_batch_,
                          "--node",
                          url(),
                          "--accept",
                          "--key",
                          key("verico.key"),
                          "--token-file",
                          key("verico.token"),
                          "-y",
                      }) &&
                      read_holder() && redeem_and_refund() && retire_and_verify();
    if (!told || (setup_.is_anchored && !verify_anchor())) {
        return 1;
    }
    if (!(setup_.urls.size() > 2 ? go_on_without_one() : restart())) {
        return 1;
    }
    setup_.finish();
    std::cout << "demo: ok\n";
    return 0;
}

}  // namespace

std::string path_of_program(const std::string& name) {
    const auto folder = std::filesystem::read_symlink("/proc/self/exe").parent_path();
    const auto beside = folder / name;
    return (std::filesystem::exists(beside) ? beside : folder / "../../bin" / name).string();
}

int run_story(const StorySetup& setup) {
    return Story(setup).run_all();
}

}  // namespace tanji::node

#include "tests/model/match.h"

#include "tests/model/child.h"
#include "tests/model/facts.h"
#include "tests/model/target.h"

#include <algorithm>

#include <fmt/format.h>

namespace tanji::model {
namespace {

constexpr std::uint64_t blocks_between_full_comparisons = 50;

class Match {
public:
    explicit Match(Report& report) : report_(report) {}

    // False if model and ledger differ.
    bool play(const Model& model, const Generator::Block& block) {
        ++report_.blocks;
        report_.outcomes["sweep full"] += model.books().sweep_room == 0 ? 1U : 0U;
        for (const auto& [what, count] : model.books().cases) {
            report_.outcomes["case " + what] += count;
        }
        const std::vector<std::string> outcomes = target_.apply(block.at, block.acts);
        std::size_t next = 0;
        for (const Act& act : block.acts) {
            if (act.is_tick()) {
                continue;
            }
            const std::string& expected = block.expected[next];
            const std::string outcome = next < outcomes.size() ? outcomes[next] : "nothing";
            ++next;
            ++report_.commands;
            ++report_.outcomes[type_of(act) + " " + outcome];
            if (outcome != expected) {
                return differs(
                    act.block,
                    fmt::format("{}: ledger {}", type_of(act), outcome),
                    fmt::format(
                        "at {}\n{}\n    model   {}\n    ledger  {}\n",
                        time_text(act.at),
                        row_of(act),
                        expected,
                        outcome
                    )
                );
            }
        }
        const bool all = report_.blocks % blocks_between_full_comparisons == 0;
        return compare(model, block, all);
    }

    bool compare(const Model& model, const Generator::Block& block, bool all) {
        const Books& books = model.books();
        Facts expected = balances(books);
        Facts found = balances(*target_.view(), books);
        expected.merge(party_facts(books));
        found.merge(party_facts(target_.store(), books));
        expected.merge(inventory_facts(books));
        found.merge(inventory_facts(target_.store(), books));
        for (const auto& [name, batch] : books.batches) {
            if (all || books.touched_batches.contains(name)) {
                expected.merge(batch_facts(books, name));
                found.merge(batch_facts(target_.store(), books, name));
            }
        }
        for (const auto& [name, redemption] : books.redemptions) {
            if (all || books.touched_redemptions.contains(name)) {
                expected.merge(redemption_facts(books, name));
                found.merge(redemption_facts(target_.store(), books, name));
            }
        }
        if (books.rules >= 4) {
            expected.merge(figure_facts(books, all));
            found.merge(figure_facts(*target_.view(), books, all));
        }
        expected.merge(sale_facts(books, all));
        found.merge(sale_facts(*target_.view(), books, all));
        if (all) {
            expected.merge(erasure_facts(books));
            found.merge(erasure_facts(*target_.view(), books));
        }
        const std::uint64_t number = block.acts.empty() ? 0 : block.acts.front().block;
        const std::string text = difference(expected, found);
        if (!text.empty()) {
            return differs(
                number,
                "balance: " + text.substr(0, text.find_first_of(" \n")),
                fmt::format("after the block of {}\n{}", time_text(block.at), text)
            );
        }
        if (std::string fault = reaches_rules_5() ? check_accounts(*target_.view(), books) : "";
            !fault.empty()) {
            return differs(number, "account: " + fault.substr(0, fault.find(':')), fault);
        }
        for (const std::string& violation :
             all ? target_.violations() : std::vector<std::string>()) {
            return differs(number, "recount", violation);
        }
        return true;
    }

private:
    bool differs(std::uint64_t block, std::string kind, std::string text) {
        report_.difference =
            Difference{.block = block, .kind = std::move(kind), .text = std::move(text)};
        return false;
    }

    Target target_;
    Report& report_;
};

// The end of the block that begins at `at`.
std::size_t end_of_block(const std::vector<Act>& acts, std::size_t at) {
    std::size_t end = at;
    while (end < acts.size() && acts[end].block == acts[at].block) {
        ++end;
    }
    return end;
}

// Removes the acts [begin, end). If a version of a programme is removed, later versions are
// renumbered.
std::vector<Act> without(const std::vector<Act>& acts, std::size_t begin, std::size_t end) {
    std::vector<Act> fewer;
    std::map<std::string, std::uint32_t> less;  // versions of a programme
    for (std::size_t i = 0; i < acts.size(); ++i) {
        const auto* publish = std::get_if<PublishProgramme>(&acts[i].body);
        if (begin <= i && i < end) {
            less[publish != nullptr ? publish->terms.slug : ""] += 1;
            continue;
        }
        fewer.push_back(acts[i]);
        if (auto* kept = std::get_if<PublishProgramme>(&fewer.back().body)) {
            kept->terms.version -= std::min(less[kept->terms.slug], kept->terms.version - 1);
        }
    }
    return fewer;
}

// Removes acts as long as the same kind of difference remains.
class Shrinking {
public:
    Shrinking(std::vector<Act> acts, const Difference& difference, Mistake mistake)
        : acts_(std::move(acts)),
          difference_(difference),
          mistake_(mistake) {
        end_at(difference);
    }

    std::vector<Act> shortest() {
        for (std::size_t chunk = acts_.size() / 2; chunk > 1; chunk /= 2) {
            drop_chunks(chunk);
        }
        drop_single_acts();
        drop_events();
        drop_single_acts();
        return std::move(acts_);
    }

private:
    // Removes what comes after the difference.
    void end_at(const Difference& difference) {
        if (difference.block != 0) {
            std::erase_if(acts_, [&](const Act& act) { return act.block > difference.block; });
        }
    }

    // Continues with these acts if they show the same kind of difference. Only a ledger that stops
    // needs a process of its own, which takes longer.
    bool keep_if_it_remains(std::vector<Act> fewer) {
        const Report report =
            difference_.stopped() ? play_apart(fewer, mistake_) : play(fewer, mistake_);
        if (!report.difference || report.difference->kind != difference_.kind) {
            return false;
        }
        acts_ = std::move(fewer);
        end_at(*report.difference);
        return true;
    }

    // Starts at the end, because later acts need earlier ones. Returns whether any could be
    // removed.
    bool drop_chunks(std::size_t chunk) {
        bool dropped = false;
        for (std::size_t end = acts_.size(); end > 0;) {
            const std::size_t begin = end > chunk ? end - chunk : 0;
            std::vector<Act> plain = acts_;
            plain.erase(
                plain.begin() + static_cast<std::ptrdiff_t>(begin),
                plain.begin() + static_cast<std::ptrdiff_t>(end)
            );
            std::vector<Act> renumbered = without(acts_, begin, end);
            const bool differ = chunk == 1 && plain != renumbered;
            if ((!plain.empty() && keep_if_it_remains(std::move(plain))) ||
                (differ && keep_if_it_remains(std::move(renumbered)))) {
                dropped = true;
            }
            end = std::min(begin, acts_.size());
        }
        return dropped;
    }

    void drop_single_acts() {
        while (drop_chunks(1)) {
        }
    }

    // Removes records from batches.
    void drop_events() {
        for (std::size_t i = 0; i < acts_.size(); ++i) {
            const auto* submit = std::get_if<Submit>(&acts_[i].body);
            for (std::size_t event = submit != nullptr ? submit->events.size() : 0; event-- > 0;) {
                std::vector<Act> fewer = acts_;
                auto& events = std::get<Submit>(fewer[i].body).events;
                events.erase(events.begin() + static_cast<std::ptrdiff_t>(event));
                if (!events.empty()) {
                    keep_if_it_remains(std::move(fewer));
                }
            }
        }
    }

    std::vector<Act> acts_;
    const Difference difference_;
    const Mistake mistake_;
};

}  // namespace

Report play_seed(std::uint64_t seed, std::uint64_t commands, Mistake mistake) {
    return in_child([&](Report& report) {
        Model model(mistake);
        Generator generator(seed, model);
        Match match(report);
        Generator::Block block;
        while (report.commands < commands) {
            block = generator.next();
            if (!match.play(model, block)) {
                return;
            }
        }
        match.compare(model, block, true);
    });
}

Report play(const std::vector<Act>& acts, Mistake mistake) {
    Report report;
    Model model(mistake);
    Match match(report);
    for (std::size_t at = 0; at < acts.size();) {
        const std::size_t end = end_of_block(acts, at);
        Generator::Block block;
        block.at = acts[at].at;
        model.begin(block.at);
        for (; at < end; ++at) {
            block.acts.push_back(acts[at]);
            state_figures(block.acts.back(), model.books());
            if (!acts[at].is_tick()) {
                block.expected.push_back(model.apply(block.acts.back()));
            }
        }
        if (!match.play(model, block) ||
            (at == acts.size() && !match.compare(model, block, true))) {
            break;
        }
    }
    return report;
}

Report play_apart(const std::vector<Act>& acts, Mistake mistake) {
    return in_child([&](Report& report) { report = play(acts, mistake); });
}

std::vector<Act> acts_of_seed(std::uint64_t seed, std::uint64_t commands, Mistake mistake) {
    Model model(mistake);
    Generator generator(seed, model);
    std::vector<Act> acts;
    for (std::uint64_t played = 0; played < commands;) {
        Generator::Block block = generator.next();
        played += block.expected.size();
        std::ranges::move(block.acts, std::back_inserter(acts));
    }
    return acts;
}

std::vector<Act> shrunk(std::vector<Act> acts, const Difference& difference, Mistake mistake) {
    return Shrinking(std::move(acts), difference, mistake).shortest();
}

std::string scenario_of(const std::vector<Act>& acts, Mistake mistake) {
    Model model(mistake);
    std::string text;
    for (std::size_t at = 0; at < acts.size();) {
        const std::size_t end = end_of_block(acts, at);
        model.begin(acts[at].at);
        text += fmt::format("at {}\n", time_text(acts[at].at));
        for (; at < end; ++at) {
            Act act = acts[at];
            state_figures(act, model.books());
            text += fmt::format("    {}", row_of(act));
            text += act.is_tick() ? "\n" : fmt::format("  → {}\n", model.apply(act));
        }
    }
    return text;
}

}  // namespace tanji::model

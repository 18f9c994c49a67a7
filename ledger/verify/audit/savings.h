// Monthly totals of emission reductions, by methodology, region and day: grams issued, less those
// taken back in that month, or from rules 4 on the figures published in it. They are a
// deterministic aggregate of the public leaves, so every member and auditor gets the same canonical
// text. A quorum of members signs it, so that a light client such as a browser need not replay the
// log.

#pragma once

#include "ledger/base/amount.h"
#include "ledger/base/bytes.h"
#include "ledger/base/ids.h"
#include "ledger/base/time.h"
#include "ledger/governance/genesis.h"
#include "ledger/log/leaf.h"
#include "ledger/log/policy.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tanji::ledger {

// The sums of a log as canonical text (docs/formats.md §21).
struct SavingsTexts {
    std::string sums;  // what members sign. It has the digest of each text below
    // The parts of each month, such as 2026-12.
    std::map<std::string, std::shared_ptr<const std::string>, std::less<>> months;
};

// Adds up the leaves. Only the newest month can still change, so of the others only the texts are
// kept.
class Savings {
public:
    // What leaves do not repeat about earlier ones.
    struct Earlier {
        // The class of an issued batch.
        std::function<std::string(const CommandId& batch)> credit_class;
        // The text of a published methodology.
        std::function<std::string(const std::string& ref)> methodology;
    };
    // Keeps a reference to `genesis`.
    Savings(const Genesis& genesis, Earlier earlier);

    // False if a leaf with this text changes no sum.
    static bool may_change(std::string_view leaf);
    // Takes the next leaf. Leaves that change no sum may be left out.
    void add(const Leaf& leaf);

    // The sums of the first `size` leaves. `time` is that of the last one.
    SavingsTexts texts(TreeSize size, TimeMs time) const;

private:
    using Sums = std::map<std::string, Int128, std::less<>>;
    struct Month {
        std::string name;
        Int128 grams = 0;
        Sums methodologies = {};
        Sums regions = {};
        Sums days = {};
        std::shared_ptr<const std::string> text = nullptr;  // set once the month is over
    };

    Int128 raise_debt(const Effects& effects);
    void change(TimeMs time, std::string_view credit_class, Int128 grams);
    Month& month_of(const std::string& name);
    static std::string text_of(const Month& month);

    const Genesis& genesis_;
    Earlier earlier_;
    std::vector<Month> months_;
    Sums methodologies_;                                          // over all months
    std::map<std::pair<std::string, std::string>, Amount> owed_;  // by provider and scheme
};

// Sums that members have added up and signed (docs/formats.md §21).
struct SignedSavings {
    TreeSize size = 0;  // of the log that was added up
    SavingsTexts texts;
    std::map<std::string, Signature, std::less<>> signatures;  // by the witness of the policy
};

// The bytes that a cosign key signs for these sums.
Bytes savings_message(std::string_view sums);

// Whether enough members have signed, by the policy for that size. Other signatures are ignored.
bool has_quorum(const SignedSavings& savings, const Pinned& pinned);

// The answer of `/log/savings`. It has the parts of one month, or of none if `month` is null.
std::string to_text(const SignedSavings& savings, const std::string* month);
// Reads such an answer without the parts of its month. Nothing if it is none.
std::optional<SignedSavings> read_signed_savings(std::string_view answer);

}  // namespace tanji::ledger

// The commands of a batch's life cycle, which is the ledger's measurement, reporting and
// verification (MRV). A provider submits records (submit.cpp), a verifier attests them and so
// issues credits (attest.cpp, issue.h), and a revocation takes credits back (revoke.cpp).

#pragma once

#include "ledger/base/json.h"
#include "ledger/base/result.h"
#include "ledger/base/vrf.h"
#include "ledger/carbon/activities/account_cache.h"
#include "ledger/carbon/methodology/catalogue.h"
#include "ledger/carbon/parties/execution.h"
#include "ledger/log/batch.h"
#include "ledger/log/sample.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace tanji::ledger {

// The records of a batch with their leaf hashes and root. Computed from the attachment alone, on
// any thread.
struct DecodedBatch {
    std::vector<Record> records;
    std::vector<Hash> hashes;
    Hash root;
    std::vector<Salt> salts_of_results;  // empty unless they were asked for
};
enum class ResultSalts : std::uint8_t { later, now };
Result<std::shared_ptr<const DecodedBatch>> decode_batch(
    ByteView attachment, ResultSalts salts = ResultSalts::later
);

// What the commands in this folder need besides the state.
struct ActivityTools {
    MethodCache& methods;
    AccountCache& accounts;
    // Returns the records of the batch that was submitted as this command of this block. They are
    // stored only in their block. Null only in a dry run, if the block is pruned meanwhile.
    // REQUIRES: there is such a batch.
    std::function<std::shared_ptr<const DecodedBatch>(BlockIndex block, std::uint32_t position)>
        records;
};

using IndexRanges = std::vector<std::pair<std::uint32_t, std::uint32_t>>;

// A provider submits a batch. Each record gets its outcome, but nothing is issued yet.
struct ActivitySubmit {
    BatchHeader header;
    std::shared_ptr<const DecodedBatch> batch;  // set once the attachment has been decoded

    static ActivitySubmit read(JsonReader& body);
    static ActivitySubmit read_2(JsonReader& body);
    static ActivitySubmit read_3(JsonReader& body);
    // From rules 3 on, the sums in version 1 are not public.
    bool is_sealed(const Reader&, std::uint64_t rules) const;
    void write_public(JsonWriter& out, const Reader& reader, const Salt&) const;
    Status apply(Execution& execution, const ActivityTools& tools) const;
};

// A verifier accepts a batch, and grams are issued, or rejects it, and its events are freed.
struct ActivityAttest {
    enum class Verdict : std::uint8_t { accept, accept_except, reject };

    CommandId batch;
    Verdict verdict = Verdict::accept;
    IndexRanges except;
    std::string level;          // limited, reasonable
    std::uint64_t sampled = 0;  // version 1: so many, as the verifier says
    // Version 2: the checked records. Those in `except` were wrong, the others right.
    std::optional<IndexRanges> looked;
    std::optional<AttestationMethod> method;  // version 3
    std::optional<VrfProof> draw;             // from version 2 on, by the verifier's draw key
    Hash report;

    static ActivityAttest read(JsonReader& body);
    static ActivityAttest read_2(JsonReader& body);
    static ActivityAttest read_3(JsonReader& body);
    bool is_version_1() const { return !looked && !method; }
    // Whether a program made it. No other attestation may be signed by a service key.
    bool is_by_program() const { return method == AttestationMethod::program; }
    bool is_sealed(const Reader&) const { return false; }
    Status apply(Execution& execution, const ActivityTools& tools) const;
};

// Takes back what was issued for some or all records of a batch.
struct ActivityRevoke {
    CommandId batch;
    std::optional<IndexRanges> records;  // not set: all records that still count
    std::string reason;
    bool free = false;

    static ActivityRevoke read(JsonReader& body);
    bool is_sealed(const Reader&) const { return false; }
    Status apply(Execution& execution, const ActivityTools& tools) const;
};

}  // namespace tanji::ledger

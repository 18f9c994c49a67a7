// Crash-loop detection for a poison block: a committed block whose execution kills the node at
// every restart. A small file records which block is being executed, and a signal handler records a
// crash. After two crashes, or five ends of any kind, in the same block, the node does not execute
// it again until the program changes or an operator clears the marker.

#pragma once

#include "ledger/base/ids.h"
#include "node/storage/log_store.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace tanji::node {

// A block, and how far its execution has come (`step` as in Ledger::apply).
struct ExecutionPoint {
    BlockIndex block = 0;  // 0: none
    Hash hash;
    std::uint32_t step = 0;
    bool crashed = false;  // the execution itself ended the process, not an outside kill

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(block, hash, step, crashed);
    }
};

// What a node has executed, and at which block it ended.
struct CrashRecord {
    BlockIndex executed = 0;  // the newest block that was executed to its end
    ExecutionPoint now;
    // The block whose execution the node did not survive. None once it, or another block in its
    // place, is executed.
    ExecutionPoint fatal;
    std::uint32_t ends = 0;  // how often the node ended there
    std::uint32_t crashes = 0;
    Hash program;  // the one that has ended there

    template <typename Archive>
    void serialize(Archive& archive) {
        archive(executed, now, fatal, ends, crashes, program);
    }

    // The node does not execute the fatal block again. A process that is killed from outside may
    // have been in any block, and a large one takes seconds. So that has to happen more often.
    bool is_stopped() const { return crashes >= 2 || ends >= 5; }
    // The same after the process has ended: then `now` counts as fatal.
    CrashRecord after_end() const;
};

// Writes the marker file. The page cache keeps it when the process ends. It is never synced,
// because it says nothing about a machine that failed. Only one thread may use it, except for
// give_up().
class CrashMarker {
public:
    // Counts the end of the last process. If `program` is another one now, it gets tries of its
    // own. Without a usable file, nothing is noted.
    explicit CrashMarker(
        const std::string& path, const std::function<Hash()>& program = program_hash
    );
    ~CrashMarker();
    CrashMarker(const CrashMarker&) = delete;
    CrashMarker& operator=(const CrashMarker&) = delete;

    const CrashRecord& current() const { return noted_; }

    void begin(BlockIndex block, const Hash& hash);
    void step(std::uint32_t step);
    void done();
    // The block was not executed after all, because it waits for something.
    void put_off();
    // The execution never ends, so the process is ended. That counts as a crash.
    void give_up() const;
    // The fatal block may be executed again.
    void forgive();

    // From now on, a crash of a thread that executes a block is noted. For the whole process.
    static void install_crash_handler();
    // SHA-256 of the file of this program.
    static Hash program_hash();

private:
    void write();

    int file_ = -1;
    char* mapped_ = nullptr;   // the start of the file, so that a step needs no system call
    bool is_written_ = false;  // whether the last write succeeded
    CrashRecord noted_;
};

// What a node has noted. Nothing if there is no readable file. Any process may call.
std::optional<CrashRecord> read_crash_marker(const std::string& path);
// The block that the node does not execute again, if its log still has it.
std::optional<ExecutionPoint> find_poison_block(const CrashRecord& noted, const LogStore& log);
// Whether a later block in the log shows that its leader had executed this one.
bool has_leader_executed(const LogStore& log, BlockIndex block);
// Lets a stopped node execute the fatal block again at its next start.
void clear_poison_block(const std::string& path);

}  // namespace tanji::node

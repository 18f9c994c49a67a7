// The event loop of a node. It owns the Replica, which is not thread-safe, and runs tasks on it one
// at a time (a serial executor, as in the actor model). The replica runs once after each burst of
// tasks, so that their effects are batched. Any thread may post a task.

#pragma once

#include "api/service/service.h"
#include "ledger/base/result.h"
#include "ledger/log/envelope.h"
#include "node/base/work_thread.h"
#include "node/replica/replica.h"

#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <stop_token>
#include <utility>

namespace tanji::node {

class ReplicaLoop {
public:
    using Task = std::function<void(Replica&)>;

    // Runs the replica after each burst of tasks, and then `after_run`.
    explicit ReplicaLoop(
        std::unique_ptr<Replica> replica, Task after_run = [](Replica&) {}
    )
        : replica_(std::move(replica)),
          thread_([this, after_run = std::move(after_run)] {
              replica_->run();
              after_run(*replica_);
          }) {}

    void post(Task task) {
        thread_.post([this, task = std::move(task)] { task(*replica_); });
    }
    // For the steps of a command, which would otherwise wake the loop's thread a dozen times.
    // REQUIRES: as WorkThread::run_or_post().
    void run_or_post(Task task) {
        thread_.run_or_post([this, task = std::move(task)] { task(*replica_); });
    }
    // Returns the answer to a question. Empty if there is none in time. Not for the loop's thread.
    template <typename Question>
    auto ask(Question question, std::chrono::milliseconds timeout)
        -> std::optional<decltype(question(std::declval<Replica&>()))> {
        using Answer = decltype(question(std::declval<Replica&>()));
        const auto answer = std::make_shared<std::promise<Answer>>();
        std::future<Answer> answered = answer->get_future();
        post([answer, question = std::move(question)](Replica& replica) {
            answer->set_value(question(replica));
        });
        return answered.wait_for(timeout) == std::future_status::ready
                   ? std::optional(answered.get())
                   : std::nullopt;
    }
    // Runs the waiting tasks, then ends the thread.
    void stop() { thread_.stop(); }

private:
    std::unique_ptr<Replica> replica_;
    WorkThread thread_;  // last, because it uses the replica
};

// Executes a command that this node signed itself, and waits for the outcome or a stop request.
// Returns the error, if there is one.
Status execute_own(api::Service& service, ledger::Envelope envelope, const std::stop_token& stop);

}  // namespace tanji::node

// Many HTTP/1.1 connections on one event loop, for load generators. TLS, deadlines and the size
// limit of replies are those of Client, with which it shares client.cpp. All handlers run on the
// thread that calls run().

#pragma once

#include "api/client/client.h"

#include <chrono>
#include <functional>

namespace tanji::api {

class ClientPool {
public:
    using Handler = std::function<void(Result<ClientReply>)>;

    ClientPool();
    ~ClientPool();

    // Sends the request on an idle connection to that server, or on a new one. The reply comes
    // without its header fields. REQUIRES: Client::open() accepts the settings.
    void send(const ClientSettings& server, const ClientRequest& request, Handler done);
    void call_at(std::chrono::steady_clock::time_point time, std::function<void()> call);
    // Returns when no request or timer is left.
    void run();

private:
    struct Loop;
    std::unique_ptr<Loop> loop_;
};

}  // namespace tanji::api

// `tanjid demo --lan`: opens the demo to phones in the local network. Browsers allow the camera and
// offline use only over HTTPS, so this finds the machine's address, issues an X.509 certificate for
// it from a throw-away certificate authority, and serves a guide over plain HTTP that explains it.
// The guide hands out demo keys to the whole network.

#pragma once

#include "api/http/router.h"
#include "api/server/admission_control.h"
#include "api/server/rate_limits.h"
#include "api/server/server.h"
#include "ledger/base/result.h"
#include "ledger/base/time.h"
#include "tools/cmd/demo/data.h"
#include "tools/cmd/demo/nodes.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace tanji::node {

// A certificate for HTTPS at the addresses of one machine, and the authority that signed it. The
// authority's key is not kept, so it can never sign a second certificate. A phone that trusts the
// authority therefore trusts this one certificate and nothing else.
struct LanCertificate {
    std::string authority;              // PEM, for the phone to install
    std::string authority_fingerprint;  // SHA-256, `AB:CD:…`
    std::string certificate;            // PEM
    std::string fingerprint;
    std::string key;  // PEM, secret
};

inline constexpr TimeMs lan_certificate_ms = 30 * ms_per_day;

// A certificate for the address and, if browsers can use it, for the name of the machine. Valid for
// 30 days from `now`, and one day before it, because clocks differ. REQUIRES: `address` is an IP
// address.
Result<LanCertificate> make_lan_certificate(
    const std::string& address, const std::string& machine, TimeMs now
);

// The first page that a phone opens. It comes without TLS, so that there is no warning yet. It
// explains the warning of the next one, offers the authority for installation, and has links to a
// wallet and a till of the demo.
class PhoneGuide {
public:
    struct Content {
        LanCertificate certificate;
        std::string pages;   // where the first node serves its pages, over HTTPS
        std::string wallet;  // what stands behind `#` in the address of an open wallet
        std::string till;
    };

    static Result<std::unique_ptr<PhoneGuide>> start(
        const std::string& address, std::uint16_t port, const Content& content
    );

private:
    explicit PhoneGuide(const Content& content);

    api::Observer observer_;  // notes nothing
    api::RateLimits rate_limits_;
    api::Router router_;
    api::AdmissionControl admission_control_;
    std::unique_ptr<api::Server> server_;
};

// The first node's HTTPS listener, and the guide. Failures are thrown as StartError.
class DemoLan {
public:
    // Writes certificate and key into the demo's folder, and lets the first
    // node listen at `options.lan_address` from its next start on.
    DemoLan(const DemoOptions& options, DemoNodes& nodes);

    // REQUIRES: the nodes are running.
    void start_guide(const DemoNodes& nodes, const DemoData& data);

    // For the terminal, with the guide's address as a QR code. `colored` is as in qr_code.h.
    std::string banner(bool colored) const;
    // Where the guide and the pages are.
    std::string guide_url() const;
    std::string pages_url() const;
    const std::string& authority_file() const { return authority_file_; }

private:
    std::string address_;
    std::uint16_t port_;  // of the pages; the next one is that of the guide
    std::string authority_file_;
    LanCertificate certificate_;
    std::unique_ptr<PhoneGuide> guide_;
};

// An address of this machine at which other devices of its network can reach it.
struct LanAddress {
    std::string address;  // an IPv6 address has no brackets
    std::string interface;
    bool is_tunnel = false;          // a point-to-point link, such as that of a VPN
    bool has_default_route = false;  // this interface leads to the internet

    bool operator==(const LanAddress&) const = default;
};

// All addresses of this machine but loopback and link-local ones, the most likely one first.
std::vector<LanAddress> lan_addresses();

// The most likely one first: IPv4 before IPv6, no tunnels, and the interface with the default
// route.
void sort_by_likelihood(std::vector<LanAddress>& found);

// The interface with the default route in the text of /proc/net/route. Empty if there is none.
std::string default_interface(std::string_view routes);

// The address that was asked for, or the most likely one if `wanted` is empty. Refuses if this
// machine does not have it.
Result<std::string> choose_lan_address(
    const std::string& wanted, const std::vector<LanAddress>& found
);

// `http://192.168.1.5:8464`, or `http://[2001:db8::5]:8464`.
std::string url_of(std::string_view scheme, const std::string& address, std::uint16_t port);

}  // namespace tanji::node

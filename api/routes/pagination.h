// Cursor-based (keyset) pagination of lists. The cursor holds the sort key of the last element, or
// the number of the next, so the server keeps no state between pages. Each page is read from its
// own view; Walk says whether a client can miss elements. Replies link to the next page (RFC 8288).

#pragma once

#include "api/http/exchange.h"
#include "ledger/base/bytes.h"
#include "ledger/base/json.h"
#include "ledger/view.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tanji::api {

// Whether reading a list page by page finds every element. It may miss some if the list is filtered
// by something that changes meanwhile.
enum class Walk : std::uint8_t { stable, changing };

// One page of a list: what the request asks for, and the reply. There are three kinds of lists.
//
// The ledger reads only this page:
//
//     for (const auto& [id, offer] : find_offers(view, page.after(), page.limit(), wanted)) {
//         page.add(offer_json(view, id, offer), id);
//     }
//
// The whole list is in memory, sorted by key:
//
//     for (const Scheme& scheme : find_schemes(view)) {
//         if (page.wants(scheme.scheme)) {
//             page.add(scheme_json(view, scheme));
//         }
//     }
//
// The elements have numbers: see first() and part_of().
class Page {
public:
    // Refuses an invalid limit or cursor. Keeps the references.
    Page(const Request& request, const ledger::View& view);

    std::size_t limit() const { return limit_; }
    bool is_full() const { return size_ >= limit_; }
    // The sort key of the last element on the page before. Empty if there is none.
    const Bytes& after() const { return after_; }

    // Whether the next element of the list is on this page.
    bool wants(ByteView sort_key);
    void add(std::string_view json);
    // The same for an element that the ledger read for this page. If there are `limit` of them,
    // more may follow.
    void add(std::string_view json, ByteView sort_key);

    // The number with which the page begins: on the first one, `otherwise`.
    std::uint64_t first(std::uint64_t otherwise) const;
    // The same, but a query parameter can name the first leaf.
    LeafIndex first(std::string_view parameter, LeafIndex otherwise) const;
    // The numbers that are on this page, from 0 to `count` − 1 in all.
    struct Part {
        std::size_t first = 0;
        std::size_t end = 0;
    };
    Part part_of(std::size_t count);
    // Puts the whole list on one page.
    void take_all() { limit_ = SIZE_MAX; }

    // Says that there may be another page, and where it begins.
    void set_next_index(std::uint64_t number);
    void set_next_key(ByteView sort_key);
    // Says that elements up to this time may be missing. 0: the list is complete.
    void set_pruned_until(TimeMs time) { pruned_until_ = time; }

    // {"data":[…],"next":"…"}, or null for `next` on the last page.
    Response reply(Walk walk = Walk::stable);
    // The page in another format than JSON.
    Response reply_as(std::string_view type, std::string body) const;

private:
    void add_link(Response& response) const;

    const Request& request_;
    const ledger::View& view_;
    std::size_t limit_;
    Bytes after_;
    JsonWriter out_;
    std::size_t size_ = 0;
    Bytes last_;        // the sort key of the last element
    std::string next_;  // the cursor, or empty
    TimeMs pruned_until_ = 0;
};

}  // namespace tanji::api

#include "api/routes/pagination.h"

#include "api/http/conditions.h"
#include "api/routes/handlers.h"

#include <algorithm>

#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

namespace tanji::api {

Page::Page(const Request& request, const ledger::View& view)
    : request_(request),
      view_(view),
      limit_(or_refuse(page_limit(request))),
      after_(or_refuse(decode_cursor(request))) {
    out_.open_object().name("data").open_array();
}

bool Page::wants(ByteView sort_key) {
    if (sort_key <= ByteView(after_)) {
        return false;
    }
    if (is_full()) {
        if (next_.empty()) {
            set_next_key(last_);
        }
        return false;
    }
    last_ = sort_key;
    return true;
}

void Page::add(std::string_view json) {
    out_.raw(json);
    ++size_;
}

void Page::add(std::string_view json, ByteView sort_key) {
    add(json);
    if (is_full()) {
        set_next_key(sort_key);
    }
}

std::uint64_t Page::first(std::uint64_t otherwise) const {
    return after_.size() == sizeof(std::uint64_t) ? read_u64(after_) : otherwise;
}

LeafIndex Page::first(std::string_view parameter, LeafIndex otherwise) const {
    const auto named = number_parameter(request_, parameter, 0, ledger::tree_size_max);
    return first(named.value_or(otherwise));
}

Page::Part Page::part_of(std::size_t count) {
    const std::size_t begin = std::min<std::size_t>(first(0), count);
    const std::size_t end = begin + std::min(limit_, count - begin);
    if (end < count) {
        set_next_index(end);
    }
    return {.first = begin, .end = end};
}

void Page::set_next_index(std::uint64_t number) {
    Bytes sort_key;
    append_u64(sort_key, number);
    set_next_key(sort_key);
}

void Page::set_next_key(ByteView sort_key) {
    next_ = encode_cursor(request_, sort_key);
}

Response Page::reply(Walk walk) {
    out_.close_array().name("next");
    if (next_.empty()) {
        out_.null();
    } else {
        out_.string(next_);
    }
    if (pruned_until_ != 0) {
        out_.member("pruned_until", static_cast<std::uint64_t>(pruned_until_));
    }
    if (walk == Walk::changing) {
        out_.member("stable", false);
    }
    Response response = json_reply(view_, out_.close_object().take());
    add_link(response);
    return response;
}

Response Page::reply_as(std::string_view type, std::string body) const {
    Response response = json_reply(view_, std::move(body));
    response.content_type = type;
    add_link(response);
    return response;
}

// Adds a Link field with the address of the next page.
void Page::add_link(Response& response) const {
    if (next_.empty()) {
        return;
    }
    std::string link = "<" + request_.path + "?";
    for (const Parameter& parameter : request_.query) {
        if (parameter.name != "cursor") {
            link += parameter.name + "=" +
                    boost::urls::encode(parameter.value, boost::urls::unreserved_chars) + "&";
        }
    }
    response.with("Link", link + "cursor=" + next_ + ">; rel=\"next\"");
}

}  // namespace tanji::api

#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "src/simulator/api/request.hpp"

namespace clio::api {

/// The client stops reading a larger response, and the outcome of its operation is unknown.
inline constexpr std::size_t kResponseBytesMax = std::size_t{16} * 1024;

/// What has come back for a request.
struct Response {
  enum class State : std::uint8_t {
    unsent,      ///< the request has certainly not reached the server
    incomplete,  ///< more bytes are needed
    malformed,
    unframed,  ///< only silence or the end of the connection delimits it, so it may be truncated
    framed
  };
  State state = State::incomplete;
  std::string text = {};  ///< one line of UTF-8: the response as rules see it, or why there is none
  std::size_t lines = 0;  ///< of the protocol `lines`: how many it has, or 0 if the last one is not terminated

  [[nodiscard]] bool has_arrived() const { return state == State::unframed || state == State::framed; }
};

/// Parses the bytes that have been received so far. `is_closed`: the server has closed the connection after them.
///
/// The text of an HTTP response is its status, its unusual headers in parentheses, and its body. JSON gets sorted members and no spaces.
[[nodiscard]] Response parse_response(Protocol protocol, std::string_view bytes, bool is_closed);

/// Says how long to wait for more after these lines of text.
using Silence = std::function<std::chrono::milliseconds(const Response& so_far)>;

/// Sends the request once, on a new connection, and waits for the response. It takes at most `timeout`.
[[nodiscard]] Response send_request(const Api& api, const Request& request, const std::string& address, std::chrono::milliseconds timeout,
                                    const Silence& silence);

}  // namespace clio::api

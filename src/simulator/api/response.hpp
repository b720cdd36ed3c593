#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "src/simulator/api/request.hpp"

namespace clio::api {

/// The maximum size of a response. The client stops reading at this size, and the operation's outcome is then unknown.
inline constexpr std::size_t kResponseBytesMax = std::size_t{16} * 1024;

/// The response to a request, or the reason why there is none.
struct Response {
  enum class State : std::uint8_t {
    unsent,      ///< the request has certainly not reached the server
    incomplete,  ///< more bytes are needed
    malformed,
    unframed,  ///< the response ended only because no more data arrived or the connection closed, so it may be truncated
    framed
  };
  State state = State::incomplete;
  std::string text = {};  ///< one line of UTF-8: the text that rules are matched against, or the reason why there is no response
  std::size_t lines = 0;  ///< for the protocol `lines`: the number of lines, or 0 if the last line is not terminated

  [[nodiscard]] bool has_arrived() const { return state == State::unframed || state == State::framed; }
};

/// Parses the bytes received so far. `is_closed` is true if the server closed the connection after sending them.
///
/// For HTTP, Response::text consists of the status code, the headers in parentheses, and the body. Headers that web frameworks add by
/// themselves are omitted. A JSON body is normalised: its fields are sorted and its whitespace is removed.
[[nodiscard]] Response parse_response(Protocol protocol, std::string_view bytes, bool is_closed);

/// A callback that returns how long to wait for more data before the lines received so far count as the complete response.
using Silence = std::function<std::chrono::milliseconds(const Response& so_far)>;

/// Sends the request once, on a new connection, and waits up to `timeout` for the response.
[[nodiscard]] Response send_request(const Api& api, const Request& request, const std::string& address, std::chrono::milliseconds timeout,
                                    const Silence& silence);

}  // namespace clio::api

#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/api/request.hpp"

namespace clio::api {

/// In a simulated run, the client's wall clock is simulated too.
using WallTime = std::chrono::sys_time<std::chrono::milliseconds>;
[[nodiscard]] inline WallTime wall_time() { return std::chrono::floor<WallTime::duration>(std::chrono::system_clock::now()); }

/// The maximum size of a response. The client stops reading at this size, and the operation's outcome is then unknown.
inline constexpr std::size_t kResponseBytesMax = std::size_t{16} * 1024;

/// The response to a request, or the reason why there is none.
struct Response {
  enum class State : std::uint8_t {
    unsent,      ///< the request has certainly not reached the server
    incomplete,  ///< more bytes are needed
    malformed,
    too_long,  ///< it has more than kResponseBytesMax bytes, and may have been a result
    unframed,  ///< the response ended only because no more data arrived or the connection closed, so it may be truncated
    framed
  };
  State state = State::incomplete;
  std::string text = {};            ///< one line of UTF-8: the text that rules are matched against, or the reason why there is no response
  std::size_t lines = 0;            ///< for the protocol `lines`: the number of lines, or 0 if the last line is not terminated
  std::string without_errors = {};  ///< for a command that wrote to its standard error: `text` without that part
  std::string body = {};            ///< the HTTP body, the lines or the command's output, as received
  std::vector<std::pair<std::string, std::string>> headers = {};  ///< all HTTP headers, as names and values
  std::optional<std::string> token = {};  ///< the value of Api::token as JSON, unless it is absent or null; kNoToken for a deleted cookie
  WallTime token_expiry = WallTime::max();

  [[nodiscard]] bool has_arrived() const { return state == State::unframed || state == State::framed; }
};

/// Returns the bytes as they appear in Response::text. JSON is normalised, and whitespace becomes single spaces. Control characters and
/// bytes that are not UTF-8 are written like <00>.
[[nodiscard]] std::string one_line(std::string_view bytes);

/// Parses the bytes received so far. `is_closed` is true if the server closed the connection after sending them.
///
/// For HTTP, Response::text consists of the status code, the headers in parentheses, and the body. Headers that web frameworks add by
/// themselves are omitted. A JSON body is normalised: its fields are sorted and its whitespace is removed.
[[nodiscard]] Response parse_response(Protocol protocol, std::string_view bytes, bool is_closed);

/// Returns the response of a command, such as "exit 0 OK".
[[nodiscard]] Response response_of_command(int exit_status, const std::string& output, const std::string& errors);

/// The number of tokens with which a response of this protocol states its status: the HTTP status code, or "exit" and the exit status.
[[nodiscard]] std::size_t status_length(Protocol protocol);

}  // namespace clio::api

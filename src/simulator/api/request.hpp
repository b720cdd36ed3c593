#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "src/simulator/api/api.hpp"
#include "src/support/text/secrets.hpp"

namespace clio::api {

/// The client adds this offset to each value that it writes, because nine digits are easy to distinguish from versions and status codes.
inline constexpr std::int64_t kValueBase = 731'000'000;
inline constexpr std::int64_t kValueMax = 8'999'999;
inline constexpr const char* kNoToken = "null";

/// A read, a write or a compare-and-set. Values range from 1 to kValueMax; `value` and `expected` are 0 if the operation does not use them.
struct Request {
  Kind kind = Kind::read;
  std::string key;
  std::int64_t value = 0, expected = 0;
  std::uint64_t id = 1;  ///< unique within a run, and higher than that of the client's earlier requests
  std::size_t client = 1;
  std::string token = kNoToken;  ///< as JSON, from the client's last response that had one
};

/// The node that gets a request, as an index into the addresses of all nodes.
struct Target {
  std::span<const std::string> addresses;
  std::size_t node = 0;

  [[nodiscard]] const std::string& address() const { return addresses[node]; }
};

/// Returns the node's name as in reports, or "" if its address does not say which node it belongs to.
[[nodiscard]] std::string name_of_node(const Api& api, const Target& target);
/// Its placeholders {env.NAME:raw} are already filled in.
[[nodiscard]] std::string template_for(const Api& api, Kind kind);
/// Returns the secrets of the templates and headers, which a response may repeat.
[[nodiscard]] Secrets secrets_of_requests(const Api& api);
/// Returns nullopt if the request template for `kind` is valid. Otherwise returns what was expected, such as "a template with {key}".
[[nodiscard]] std::optional<std::string> lack_of_template(const Api& api, Kind kind);
/// True if the template for `kind`, or a header, contains {token}.
[[nodiscard]] bool sends_token(const Api& api, Kind kind);
[[nodiscard]] inline bool sends_token(const Api& api) { return sends_token(api, Kind::read) || sends_token(api, Kind::write); }
/// False if a command leaves the choice of the node to the client program.
[[nodiscard]] bool chooses_node(const Api& api);
/// Returns the bytes to send, or the command to run. Returns nullopt if the protocol cannot encode the key (for example, Protocol::lines
/// cannot encode a key that contains a space).
[[nodiscard]] std::optional<std::string> bytes_of(const Api& api, const Request& request, const Target& target);

}  // namespace clio::api

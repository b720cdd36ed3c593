#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/json/members.hpp"

namespace clio::api {

enum class Protocol : std::uint8_t { http, lines, resp };
inline constexpr std::array kProtocols{Protocol::http, Protocol::lines, Protocol::resp};
[[nodiscard]] std::string_view name_of(Protocol protocol);

/// What a response means if it matches a rule.
enum class Meaning : std::uint8_t {
  acknowledged,  ///< the write has taken effect
  value,         ///< the read has returned the value in the place of {value}
  missing,       ///< the key has no value
  swapped,       ///< the compare-and-set has succeeded
  mismatch,      ///< the compare-and-set has found another value
  rejected,      ///< nothing is known; it only marks a response as expected
  unknown        ///< nothing is known, even if another rule matches too
};
inline constexpr std::array kMeanings{Meaning::acknowledged, Meaning::value,    Meaning::missing, Meaning::swapped,
                                      Meaning::mismatch,     Meaning::rejected, Meaning::unknown};
[[nodiscard]] std::string name_of(Meaning meaning);

/// How the built-in client talks to a key-value store (docs/try.md).
struct Api {
  Protocol protocol = Protocol::http;
  std::string write = {}, read = {}, cas = {};  ///< request templates; `cas` may be empty
  std::vector<std::string> headers = {};        ///< each is "Name: value"
  std::string addresses = {};                   ///< a placeholder for the nodes that serve clients; empty: all
  std::chrono::milliseconds timeout{1000};      ///< of one operation
  std::map<Meaning, std::vector<std::string>> rules = {};

  [[nodiscard]] std::vector<std::string> rules_for(Meaning meaning) const;
};

/// The variable in which the built-in client gets its Api as JSON.
inline constexpr const char* kApiVariable = "CLIO_API";

/// Before the probe, the rules for acknowledgements and values may be missing.
enum class Rules : std::uint8_t { required, optional };
/// Reads and validates the member `api` of a gate's subject. Throws WrongMember.
[[nodiscard]] Api api_in(Members members, Rules rules = Rules::required);
/// The inverse of api_in(). It omits default values.
[[nodiscard]] nlohmann::ordered_json json_of(const Api& api);

}  // namespace clio::api

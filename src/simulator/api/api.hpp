#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "src/support/json/members.hpp"

namespace clio::api {

/// With `command`, a request is a shell command, and its response is the exit status with the output.
enum class Protocol : std::uint8_t { http, lines, resp, command };
inline constexpr std::array kProtocols{Protocol::http, Protocol::lines, Protocol::resp, Protocol::command};
[[nodiscard]] std::string_view name_of(Protocol protocol);

/// What to do if the built-in client cannot speak a store's protocol.
inline constexpr const char* kOtherProtocols =
    "For gRPC or a binary protocol, run the store's client program with --api command (docs/try.md), or write a client "
    "(docs/own-server.md)";

/// Which nodes get the reads. The primary is a node that acknowledges a write just before and just after the read. A sticky client stays
/// at one node.
enum class Readers : std::uint8_t { any, primary, sticky };
inline constexpr std::array kReaders{Readers::any, Readers::primary, Readers::sticky};
[[nodiscard]] std::string_view name_of(Readers readers);

/// What a response means if it matches a rule. A rule is a pattern for the text of a response (pattern.hpp).
enum class Meaning : std::uint8_t {
  acknowledged,  ///< the write has taken effect
  value,         ///< the read returned a value, which the rule's {value} placeholder matches
  missing,       ///< the key has no value
  swapped,       ///< the compare-and-set has succeeded
  mismatch,      ///< the compare-and-set found a different value
  rejected,      ///< an expected error: the outcome is unknown, as if no rule matched, but Clio does not warn about it
  wrong_node,    ///< like `rejected`, but the node does not serve such requests at all, so a sticky client tries another
  unknown        ///< the outcome is unknown, even if another rule also matches
};
inline constexpr std::array kMeanings{Meaning::acknowledged, Meaning::value,    Meaning::missing,    Meaning::swapped,
                                      Meaning::mismatch,     Meaning::rejected, Meaning::wrong_node, Meaning::unknown};
[[nodiscard]] std::string name_of(Meaning meaning);

inline constexpr std::chrono::milliseconds kTimeoutMax{60'000};

/// How the built-in client talks to a key-value store (docs/try.md).
struct Api {
  Protocol protocol = Protocol::http;
  std::string write = {}, read = {}, cas = {};  ///< request templates; `cas` may be empty
  std::vector<std::string> headers = {};        ///< each is "Name: value"
  std::string addresses = {};                   ///< where to send requests, such as "{ROLE.addresses}"; empty means all nodes
  std::chrono::milliseconds timeout{1000};      ///< the timeout of each operation
  std::map<Meaning, std::vector<std::string>> rules = {};
  Readers reads = Readers::any;
  std::string token = {};                ///< the field of a response that the client sends back as {token} (response_fields.hpp)
  std::vector<std::string> varies = {};  ///< further fields that are removed from a response before the rules see it

  [[nodiscard]] std::vector<std::string> rules_for(Meaning meaning) const;
};

/// The environment variable that passes the Api, as JSON, to the built-in client.
inline constexpr const char* kApiVariable = "CLIO_API";

/// Selects whether api_in() rejects an Api that has no rules for recognising a successful read or update. Pass `optional` if Clio has yet
/// to learn the rules from sample responses (learning.hpp).
enum class Rules : std::uint8_t { required, optional };
/// Throws WrongMember if a template, header or rule is invalid. `spelt` turns the name of a field into the user's name for it.
void expect_valid(const Api& api, Rules rules, const std::function<std::string(const std::string& field)>& spelt);
/// Reads and validates the field `api` of a subject (a store under test) in a gate file. Throws WrongMember.
[[nodiscard]] Api api_in(Members members, Rules rules = Rules::required);
/// The inverse of api_in(). It omits default values.
[[nodiscard]] nlohmann::ordered_json json_of(const Api& api);

}  // namespace clio::api

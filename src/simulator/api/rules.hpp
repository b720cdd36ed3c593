#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/response.hpp"

namespace clio::api {

/// The result of matching a response against the rules.
struct Interpretation {
  std::optional<Meaning> meaning = {};  ///< nullopt if no rule matches
  std::int64_t value = 0;               ///< set only for Meaning::value
  /// The response, written as a rule pattern. Set only if the response might mean success: it matches no rule, but does not look like an
  /// error either.
  std::string unmatched = {};
  /// If the response would match a rule except for its numbers or node names, this is the name of a field that differs. It is "{value}" if
  /// the response contains an empty value, or a value that no client wrote.
  std::string changed_field = {};
};

/// True for an error, a redirect, or a deferred result such as "202" or "queued". Such a response never acknowledges a write.
[[nodiscard]] bool looks_like_error(Protocol protocol, const Tokens& response);

/// The rules of an Api, ready to be matched.
class RuleSet {
 public:
  explicit RuleSet(const Api& api);

  [[nodiscard]] Interpretation interpret(const Request& request, const Response& response) const;
  /// Returns how long to wait for more data (see Silence in response.hpp). A response is complete at the end of a line, unless some rule
  /// expects more text.
  [[nodiscard]] std::chrono::milliseconds silence_after(const Request& request, const Response& so_far) const;

 private:
  struct Rule {
    Meaning meaning;
    Tokens pattern;
  };
  /// Returns the rules that apply to responses to this kind of request, in order of precedence.
  [[nodiscard]] const std::vector<Rule>& of_kind(Kind kind) const { return rules_.at(kind); }

  Protocol protocol_;
  std::map<Kind, std::vector<Rule>> rules_;
};

}  // namespace clio::api

#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/response.hpp"

namespace clio::api {

/// What the rules make of a response.
struct Interpretation {
  std::optional<Meaning> meaning = {};  ///< nothing: no rule matches
  std::int64_t value = 0;               ///< with Meaning::value
  /// If no rule matches and the response does not look like an error: a pattern for it. Such a response may hide a success.
  std::string unmatched = {};
  /// If that response differs from a rule only in numbers or node names: the field of the first one. It is "{value}" for a value that
  /// nobody wrote, or an empty one.
  std::string changed_field = {};
};

/// True for an error, a redirect, or a promise such as "202" or "queued". Such a response never acknowledges a write.
[[nodiscard]] bool looks_like_error(Protocol protocol, const Tokens& response);

/// The rules of an Api, ready to be matched.
class RuleSet {
 public:
  explicit RuleSet(const Api& api);

  [[nodiscard]] Interpretation interpret(const Request& request, const Response& response) const;
  /// As Silence. A line of text ends a response unless some rule expects more.
  [[nodiscard]] std::chrono::milliseconds silence_after(const Request& request, const Response& so_far) const;

 private:
  struct Rule {
    Meaning meaning;
    Tokens pattern;
  };
  /// The rules that apply to the responses to a kind of request, in their order of precedence.
  [[nodiscard]] const std::vector<Rule>& of_kind(Kind kind) const { return rules_.at(kind); }

  Protocol protocol_;
  std::map<Kind, std::vector<Rule>> rules_;
};

}  // namespace clio::api

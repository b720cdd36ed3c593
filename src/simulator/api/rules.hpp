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
  /// If the response matches no rule but might mean success, this is a pattern that Clio can suggest as a new rule. Otherwise it is empty.
  std::string unmatched = {};
  /// Says why an unmatched response prevents a pass; empty if it does not. This is kOtherValue, kLikeSuccess, kLikeMissing, kNotAnError,
  /// kTooLong, or the name of a field, such as "term", whose number or node name differs from a rule.
  std::string changed_field = {};
  std::optional<Meaning> resembled = {};  ///< the meaning of the rule to which `changed_field` refers
};

/// The rules of an Api, ready to be matched.
class RuleSet {
 public:
  explicit RuleSet(const Api& api);

  [[nodiscard]] Interpretation interpret(const Request& request, const Response& response) const;
  /// Returns how long to wait for more data (see Silence in exchange.hpp). There is a wait if the text so far is the beginning of a longer
  /// response that would match a rule. There is also a short wait if the text matches no rule and does not end with a complete line.
  [[nodiscard]] std::chrono::milliseconds silence_after(const Request& request, const Response& so_far) const;
  /// True if the response resembles an acknowledgement or contains a value. A rule for Meaning::rejected does not apply to it.
  [[nodiscard]] bool may_be_success(Kind kind, const Tokens& tokens, const Response& response) const;

 private:
  struct Rule {
    Meaning meaning;
    Tokens pattern;
  };
  [[nodiscard]] std::optional<Interpretation> as_near_match(const Rule& rule, const Tokens& tokens, bool may_be_cut) const;
  [[nodiscard]] std::optional<Meaning> success_resembled_by(Kind kind, const Tokens& tokens) const;
  [[nodiscard]] Interpretation of_unmatched(Kind kind, const Tokens& tokens, const Response& response) const;
  /// Returns the rules that apply to responses to this kind of request, in order of precedence.
  [[nodiscard]] const std::vector<Rule>& of_kind(Kind kind) const { return rules_.at(kind); }

  Protocol protocol_;
  std::map<Kind, std::vector<Rule>> rules_;
};

}  // namespace clio::api

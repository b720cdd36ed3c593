#pragma once

#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/api/probe.hpp"

namespace clio::api {

/// Why no rules were learnt.
struct Question {
  std::string text;           ///< several lines, which quote the responses and name the option that settles it
  bool has_read_back = true;  ///< false: no value that was written could be read
};

/// What is known about the responses, other than rules.
struct Hints {
  std::vector<std::string> addresses;  ///< of the nodes
  std::vector<std::string> varying_fields;
  bool no_missing = false;  ///< no response is trusted to mean that a key is missing
};

/// Completes the rules of `api` from the observations of a probe. Rules that `api` already has for a meaning are kept, and none are added
/// to them. It never guesses: if two meanings cannot be told apart, it returns a question.
[[nodiscard]] Result<Api, Question> learn_rules(Api api, const std::vector<Observation>& observations, const Hints& hints);

}  // namespace clio::api

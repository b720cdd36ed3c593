#pragma once

#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/api/probe.hpp"

namespace clio::api {

/// The error of learn_rules(): a message for the user that explains why the rules could not be inferred, and what to do about it.
struct Question {
  std::string text;           ///< the message; it quotes the responses and says which option resolves the ambiguity
  bool has_read_back = true;  ///< false if none of the written values could be read back
};

/// Additional information that helps learn_rules() interpret the responses.
struct Hints {
  std::vector<std::string> addresses;  ///< the addresses of the nodes
  std::vector<std::string> varying_fields;
  bool no_missing = false;  ///< if true, no rule is learnt for responses that mean "key not found"
};

struct Learnt {
  Api api;
  std::string likely_token;  ///< a field of the responses that may be a token, if the Api has none
};

/// Infers response rules from the observations that probe() returned, and adds them to `api`. If `api` already has rules for a Meaning,
/// they are kept and none are added. The function never guesses: if a response is ambiguous, it returns a Question.
[[nodiscard]] Result<Learnt, Question> learn_rules(Api api, std::vector<Observation> observations, const Hints& hints);

}  // namespace clio::api

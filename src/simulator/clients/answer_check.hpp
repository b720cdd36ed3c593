#pragma once

#include <memory>
#include <string>

#include "checker/history/user_object.hpp"
#include "src/simulator/clients/client_protocol.hpp"

namespace clio {

/// Detects responses that are valid in the client protocol, but that the checker could not interpret for the run's type of object.
class AnswerCheck {
 public:
  /// `script` (borrowed) defines the type of object under test; it is null for plain registers. `built_in` is false for a user's type.
  AnswerCheck(const UserObject* script, bool built_in) : script_(script), built_in_(built_in) {}

  /// Returns an error message, or an empty string if the response is usable. Precondition: the response's status is ok.
  [[nodiscard]] std::string objection(const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  [[nodiscard]] std::string objection_to_step(const Value& request, const Value& answer);
  [[nodiscard]] bool script_answers(const Value& request);

  const UserObject* script_;
  bool built_in_;
  std::unique_ptr<UserObject::Server> server_;
};

}  // namespace clio

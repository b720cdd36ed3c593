#pragma once

#include <memory>
#include <string>

#include "checker/history/user_object.hpp"
#include "src/simulator/clients/client_protocol.hpp"

namespace clio {

/// Finds the answers that follow the clients' protocol, but that nobody could judge for the run's object.
class AnswerCheck {
 public:
  /// Borrows the object's script, which is null for plain registers.
  AnswerCheck(const UserObject* script, bool built_in) : script_(script), built_in_(built_in) {}

  /// What was found and what was expected, or an empty string. Precondition: the answer is ok.
  [[nodiscard]] std::string objection(const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  [[nodiscard]] std::string objection_to_step(const Value& request, const Value& answer);
  [[nodiscard]] bool script_answers(const Value& request);

  const UserObject* script_;
  bool built_in_;
  std::unique_ptr<UserObject::Server> server_;
};

}  // namespace clio

#pragma once

#include <string>
#include <vector>

#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// Describes a `clio check` command with which the user can check a run's history again.
struct CheckLine {
  std::vector<const Model*> models{};  ///< if empty, all applicable models are checked
  std::string history{};               ///< the path of the history, quoted for the shell
  std::string object{};                ///< the name or script path of the object type that the case tests, if it has one
  /// True if the history is still in the subject's own format; false if the gate has converted it to Clio's native format.
  bool as_the_subject_wrote = false;
  const TestLimits* limits = nullptr;  ///< if null, the command sets no limits
};

/// Returns the arguments ("check -m ... FILE", quoted for the shell) that make clio check the history as the gate does.
[[nodiscard]] std::string check_arguments(const Case& one, const CheckLine& line);

}  // namespace clio::gate

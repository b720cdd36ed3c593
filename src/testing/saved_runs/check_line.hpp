#pragma once

#include <string>
#include <vector>

#include "checker/check.hpp"
#include "src/testing/record/description.hpp"

namespace clio {

/// Describes a `clio check` command with which the user can check a run's history again.
struct CheckLine {
  std::vector<const Model*> models{};  ///< if empty, all applicable models are checked
  std::string history{};               ///< the path of the history, quoted for the shell
  std::string object{};                ///< the value for --object (a data type's name or a script's path); may be empty
  /// True if the history file is as the subject wrote it; false if the gate has converted the file to Clio's native format.
  bool as_the_subject_wrote = false;
  const TestLimits* limits = nullptr;  ///< if null, the command sets no limits
};

/// Returns the arguments ("check -m ... FILE", quoted for the shell) that make clio check the history as the gate does.
[[nodiscard]] std::string check_arguments(const TestDescription& one, const CheckLine& line);
/// Returns the same for a check in this process.
[[nodiscard]] CheckOptions check_options(const TestDescription& one, bool explain);

}  // namespace clio

#pragma once

#include <string>
#include <vector>

#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// A run's history that is to be judged again by hand.
struct CheckLine {
  std::vector<const Model*> models{};  ///< empty: all that apply
  std::string history{};               ///< its path, as a word of the shell
  std::string object{};                ///< the path or name of the case's object, if it has one
  bool as_the_subject_wrote = false;   ///< false: the gate has kept it in the native format
  const TestLimits* limits = nullptr;  ///< null: the command sets none
};

/// "check -m ... FILE": the arguments with which clio judges the history as the gate does, quoted for the shell.
[[nodiscard]] std::string check_arguments(const Case& one, const CheckLine& line);

}  // namespace clio::gate

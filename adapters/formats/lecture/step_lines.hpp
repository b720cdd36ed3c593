#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/diagram.hpp"

namespace clio::lecture {

/// True if the text looks like steps from top to bottom: most lines begin with a client and an operation, and none is shifted in time.
[[nodiscard]] bool lists_steps(std::string_view text);

/// Reads the steps of a bug report, such as "1. Client A: put x 1 -> OK", into a diagram. The time of a step is its line.
class StepLines {
 public:
  StepLines(Diagram& diagram, const Header& header) : diagram_(diagram), header_(header) {}

  /// Returns what is wrong with the line, or an empty string. Precondition: valid UTF-8.
  [[nodiscard]] std::string add(std::string_view line, std::size_t number);
  /// Chooses the object unless it is fixed. Returns the errors that only all steps together show.
  [[nodiscard]] std::vector<InputError> finish();

 private:
  void settle_dotted_names();

  Diagram& diagram_;
  const Header& header_;
  std::int64_t last_number_ = -1;
  bool all_dotted_ = true;  ///< every step has the form x.write(4): one name, and no other client or key
};

}  // namespace clio::lecture

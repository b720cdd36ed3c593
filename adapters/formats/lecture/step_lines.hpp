#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/diagram.hpp"

namespace clio::lecture {

/// True if the text is a top-to-bottom list of steps: most lines begin with a client and an operation. Unnumbered lines whose operations
/// are indented by different amounts form a diagram, not a list.
[[nodiscard]] bool lists_steps(std::string_view text);

/// Reads the steps of a bug report, such as "1. Client A: put x 1 -> OK", into a diagram. A step's line number serves as its time.
class StepLines {
 public:
  StepLines(Diagram& diagram, const Header& header) : diagram_(diagram), header_(header) {}

  /// Adds one step. Returns an error message, or an empty string on success. Precondition: the line is valid UTF-8.
  [[nodiscard]] std::string add(std::string_view line, std::size_t number);
  /// Infers the object type from the steps, unless the type is already set. Returns the errors that can only be detected once all steps are
  /// known.
  [[nodiscard]] std::vector<InputError> finish();

 private:
  void settle_dotted_names();

  Diagram& diagram_;
  const Header& header_;
  std::int64_t last_number_ = -1;
  bool all_dotted_ = true;  ///< every step has the form x.write(4), so x may be either the client or the key
};

}  // namespace clio::lecture

#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

namespace clio::lecture {

/// A history in which some reads have no answer yet.
struct Program {
  History history;               ///< each open read is a completed read of its key's initial value; an open dequeue or pop found nothing
  std::vector<OpId> open_reads;  ///< ascending
  std::string initial_spelling;  ///< how the text writes the initial value, such as "NIL" or "0"; empty if it never does
};

/// Reads lecture notation in which reads may lack their answers: `A: W(x)1 R(y)`, `R(y)?` or `R(y)=?`.
[[nodiscard]] Result<Program, std::vector<InputError>> read_program(std::string_view text, const ReadOptions& options = {});

}  // namespace clio::lecture

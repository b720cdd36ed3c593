#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

namespace clio::lecture {

/// The input of `clio outcomes`: a history in which the results of some reads are left open. These reads are called open reads.
struct Program {
  /// Contains a placeholder result for each open read: the initial value, or for a dequeue or pop, an empty result.
  History history;
  std::vector<OpId> open_reads;  ///< ascending
  std::string initial_spelling;  ///< how the text writes the initial value, such as "NIL" or "0"; empty if it never does
};

/// Reads lecture notation in which reads may omit their results: `A: W(x)1 R(y)`, `R(y)?` or `R(y)=?`.
[[nodiscard]] Result<Program, std::vector<InputError>> read_program(std::string_view text, const ReadOptions& options = {});

}  // namespace clio::lecture

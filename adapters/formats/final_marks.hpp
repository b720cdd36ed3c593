#pragma once

#include "checker/history/history.hpp"

namespace clio {

/// True if the file marks any operation as a final read, whatever the operation's status. Use final_reads() to find the marked operations
/// that count as final reads.
[[nodiscard]] inline bool has_final_marks(const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.marked_final(id_at<OpId>(i))) return true;
  }
  return false;
}

}  // namespace clio

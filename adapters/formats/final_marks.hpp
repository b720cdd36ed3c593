#pragma once

#include "checker/history/history.hpp"

namespace clio {

/// True if the file marks any operation as a final read. Unlike final_reads(), this also counts a read that failed or came too early.
[[nodiscard]] inline bool has_final_marks(const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.marked_final(id_at<OpId>(i))) return true;
  }
  return false;
}

}  // namespace clio

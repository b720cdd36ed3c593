#pragma once

#include "checker/history/history.hpp"

namespace clio {

/// Whether some operation is marked final, whatever its status. final_reads() says which of them are final reads.
[[nodiscard]] inline bool has_final_marks(const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.marked_final(id_at<OpId>(i))) return true;
  }
  return false;
}

}  // namespace clio

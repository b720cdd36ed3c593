#pragma once

#include "checker/history/history.hpp"

namespace clio {

/// True if the history has transactions that come from its file, and that Clio did not create by grouping operations. Explanations use this
/// to choose their wording.
[[nodiscard]] inline bool has_transactions_in_file(const History& history) { return history.transactional() && !history.header().grouped; }

}  // namespace clio

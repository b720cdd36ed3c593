#pragma once

#include <cstddef>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"

namespace clio {

/// A history in which nothing changed the store satisfies every model, and says little about that store.
struct UpdateCount {
  std::size_t tried = 0;      ///< operations that ask for a change
  std::size_t succeeded = 0;  ///< those that are ok, without compare-and-sets that did not match and dequeues or pops that found nothing
};

[[nodiscard]] inline UpdateCount count_updates(const History& history) {
  UpdateCount count;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Kind kind = history.kind(op);
    if (kind == Kind::read || kind == Kind::contains || only_reads_user_object(history, op)) continue;
    ++count.tried;
    if (history.status(op) != Status::ok) continue;
    const bool takes = kind == Kind::dequeue || kind == Kind::pop;
    if (takes ? history.value(op) != kNull : kind != Kind::cas || history.success(op)) ++count.succeeded;
  }
  return count;
}

}  // namespace clio

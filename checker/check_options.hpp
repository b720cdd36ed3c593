#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// What check() does if a model holds only because some read returns a write that was called after the read had returned. Models without
/// real time allow that, but no store does it.
enum class FutureReads : std::uint8_t {
  allowed,    ///< nothing
  told,       ///< it sets Verdict::future_read, and spends little time on that
  forbidden,  ///< the model is violated; if that cannot be decided, it is unknown
};

/// What check() does beyond deciding.
struct CheckOptions {
  Limits limits;
  bool explain = true;   ///< shrink and explain violations; without it a counterexample holds the engine's operations only
  bool witness = false;  ///< a witness for sequential also where it follows from linearizable, which costs O(n log n)
  std::optional<std::chrono::nanoseconds> ahead_after;    ///< where limits.jobs allows: when later models are begun before their turn;
                                                          ///< without it, once the classification takes longer than easy ones do
  std::function<void(const Verdict&)> decided = nullptr;  ///< told of each verdict as soon as it is known, by the calling thread; what a
                                                          ///< limit left open may still follow from a later one
  bool keep_witnesses =
      true;  ///< hand out the witnesses found, 4 bytes an operation each; without it they are validated and let go (unless `witness`)
  FutureReads future_reads = FutureReads::allowed;
  /// If true, all other models share a few seconds once one model is violated (SharedTime). Ignored if Limits::time is set.
  bool hurries_after_violation = false;
};

/// Decides one model for another history. The caller passes it to a part of the checker that reduces its question to another one.
using Recheck = std::function<Verdict(const History&, const Model&, const CheckOptions&)>;

}  // namespace clio

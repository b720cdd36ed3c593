#pragma once

#include <map>
#include <optional>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/verify/definition.hpp"

namespace clio::certificate {

/// The orders that causal and pram ask of each process, once the sources of all reads are chosen. For registers without transactions.
/// Lifetime: borrows `facts`.
class ProcessOrders {
 public:
  using Index = verify::Index;

  /// `sources`: by reading. `base`: what each order extends, causal order or session order.
  ProcessOrders(const verify::Facts& facts, const std::map<Index, Index>& sources, Base base);

  /// An order of all units that took effect, in which each read of the process follows its source with no write of its key in between.
  /// Nothing if there is none. Cost: O(n), and for each of its reads one step for each session.
  [[nodiscard]] std::optional<std::vector<Index>> of(Index process) const;

 private:
  class Walk;
  struct Event {
    Index process = 0;
    Index previous = verify::kNone;  ///< in its session
    Index source = verify::kNone;
    Index cell = 0;
    bool reads = false, writes = false, effective = false;
  };

  std::vector<Event> events_;  ///< by unit
  std::size_t cells_;
  bool causal_;
};

}  // namespace clio::certificate

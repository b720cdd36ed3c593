#pragma once

#include <functional>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/methods.hpp"
#include "checker/engines/stage.hpp"

namespace clio::sequential {

/// Decides sequential or cache consistency part by part and stage by stage. A part that one stage has settled is not judged again.
///
/// The parts are single keys for cache, and the groups of independent_keys() for sequential. They are judged on as many threads as the
/// budget allows, and the answer does not depend on their number. Lifetime: borrows `relations`.
class Parts {
 public:
  Parts(const BaseRelations& relations, Scope scope, UnknownCas unknown_cas = UnknownCas::found_expected);

  /// Precondition of both: every earlier answer was unknown.
  [[nodiscard]] Finding decide(Stage stage, Budget& budget);
  [[nodiscard]] Finding decide_by_general_search(Budget& budget);

 private:
  /// Judges the open parts until one is violated, and returns its finding. Otherwise it joins the findings of all.
  [[nodiscard]] Finding judge(unsigned jobs, bool contract, const std::function<Finding(const Part&)>& decide_part);
  [[nodiscard]] Finding joined();

  const BaseRelations* relations_;
  Scope scope_;
  UnknownCas unknown_cas_;
  std::vector<std::vector<KeyId>> keys_;  // by part, in the order of their first keys
  std::vector<Finding> findings_;         // by part
  std::vector<std::size_t> open_;         // parts, in the order in which they are judged
};

}  // namespace clio::sequential

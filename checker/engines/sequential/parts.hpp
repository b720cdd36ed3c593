#pragma once

#include <functional>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/methods.hpp"
#include "checker/engines/stage.hpp"

namespace clio::sequential {

/// Decides sequential or cache consistency by splitting the history into independent parts. Each stage checks only the parts that the
/// earlier stages left undecided.
///
/// For cache consistency, each key is a part. For sequential consistency, the parts are groups of keys that can be ordered independently
/// (independent_keys()). Parts are checked on as many threads as the budget allows, and the result does not depend on the number of
/// threads. Lifetime: borrows `relations`.
class Parts {
 public:
  Parts(const BaseRelations& relations, Scope scope, UnknownCas unknown_cas = UnknownCas::found_expected);

  /// decide() and decide_by_general_search() check the parts that are still undecided. Precondition: all earlier calls returned unknown.
  [[nodiscard]] Finding decide(Stage stage, Budget& budget);
  [[nodiscard]] Finding decide_by_general_search(Budget& budget);

 private:
  /// Checks the undecided parts until one is violated, and returns its finding. If none is violated, joins the findings of all parts.
  [[nodiscard]] Finding judge(unsigned jobs, bool contract, const std::function<Finding(const Part&)>& decide_part);
  [[nodiscard]] Finding joined();

  const BaseRelations* relations_;
  Scope scope_;
  UnknownCas unknown_cas_;
  std::vector<std::vector<KeyId>> keys_;  // by part, in the order of their first keys
  std::vector<Finding> findings_;         // by part
  std::vector<std::size_t> open_;         // the undecided parts, in the order in which they are checked
};

}  // namespace clio::sequential

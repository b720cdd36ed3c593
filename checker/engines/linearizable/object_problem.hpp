#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/linearizable/key_finding.hpp"
#include "checker/engines/linearizable/timeline.hpp"
#include "checker/engines/linearizable/trace.hpp"
#include "checker/limits.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::linearizable {

/// The linearizability of one key's object by its sequential specification alone: some of the key's participants, and when they stay.
struct ObjectProblem {
  struct Item {
    OpId op{};
    Time call = 0;
    Time settled = kNever;       ///< kNever for optional ones only
    bool optional = false;
    bool observes = false;       ///< changes nothing wherever it is legal
    std::uint32_t alike = 0;     ///< items with equal numbers ask the same, so that they may change places
  };
  const BaseRelations* relations = nullptr;
  KeyId key{};
  std::vector<Item> items;
  mutable ObjectSpace::Known known = {};  ///< of the object, by all who ask for a space
  Budget* budget = nullptr;               ///< borrowed; what the spaces keep to, as ObjectSpace::of() says

  /// The key's object, for one search.
  [[nodiscard]] std::unique_ptr<ObjectSpace> space() const { return ObjectSpace::of(*relations, key, &known, budget); }
};

/// The key's participants, without the unknown ones that need not be tried.
[[nodiscard]] ObjectProblem object_problem(const BaseRelations& relations, KeyId key);

/// Each item from its call until it settles.
[[nodiscard]] Timeline timeline_of(const ObjectProblem& problem);

/// From the choices of a search over these layers, operations that changed something, to the order that they stand for.
[[nodiscard]] std::vector<OpId> order_of(const ObjectProblem& problem, const Timeline& times, std::span<const Chosen> choices);

/// Of a violated queue or stack: values whose operations are violated on their own, as `violated` tells of a part; those of the operations called last before the layer that nothing
/// passed, ever more of them. All operations of a value go together, and unknown dequeues and pops always: then the rest can be taken out of any order.
[[nodiscard]] std::vector<OpId> core_by_values(const ObjectProblem& problem, const Timeline& times, std::uint32_t last_layer, const std::function<bool(const ObjectProblem&)>& violated);

/// Decides it by search; complete for every object, up to kOpenAtMost operations open at once. Cost: see object_search.cpp.
[[nodiscard]] KeyFinding search_object(const ObjectProblem& problem, Budget& budget);

/// The eager search (eager.hpp) in two parts, so that another method can be tried between them. Each answers nothing if it leaves the key to others.
class EagerSearch {
 public:
  virtual ~EagerSearch() = default;
  /// Searches for about as many steps as order_by_insertion() would take.
  [[nodiscard]] virtual std::optional<KeyFinding> begin() = 0;
  /// Goes on until it has an answer or holds a gigabyte.
  [[nodiscard]] virtual std::optional<KeyFinding> finish() = 0;
};
/// Lifetime: borrows both.
[[nodiscard]] std::unique_ptr<EagerSearch> eager_search(const ObjectProblem& problem, Budget& budget);

}  // namespace clio::linearizable

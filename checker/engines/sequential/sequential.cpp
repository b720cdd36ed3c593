// Sequential consistency (Lamport 1979): one order of everything that extends every session's and in which each read returns the last write.
//
// Deciding it is NP-complete, also where it is known which write each read saw (Gibbons and Korach 1997; Cantin, Lipasti and Smith 2005), so this is
// a ladder of steps, cheap ones first, each sound by itself, the last one complete:
//   1. what is linearizable is sequential, where session order lies within real time;
//   2. groups of keys that have at most one session in common are judged apart (blocks.cpp), on as many threads as the budget allows;
//   3. each group is serializable transactions of one operation (transactional/), or searched by the object's specification (specification_search.cpp).
// Tested by tests/sequential/.

#include <algorithm>
#include <chrono>
#include <optional>

#include "checker/engines/decide_part.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/merged_order.hpp"
#include "checker/engines/sequential/blocks.hpp"
#include "checker/engines/sequential/decide_keys.hpp"
#include "checker/engines/specification_search.hpp"
#include "checker/support/first_false.hpp"
#include "checker/support/name_list.hpp"

namespace clio {

Finding sequential::decide_keys(const BaseRelations& relations, std::span<const KeyId> keys, Budget& budget, Path path, UnknownCas unknown_cas) {
  const Object object = relations.history().object();
  const bool versioned = path == Path::automatic && (object == Object::list || object == Object::set);
  if (object != Object::register_ && !versioned) {
    return path == Path::fast ? Finding::unknown("search by specification", "only a search decides it") : decide_by_specification(relations, keys, {}, budget);
  }
  const auto decide = [&](const BaseRelations& of) {
    Finding finding = TransactionalEngine(of, unknown_cas).decide_from_sources(kSerializable, budget, path);
    finding.sources.clear();
    return finding;
  };
  std::vector<OpId> operations;
  for (const KeyId key : keys) operations.insert(operations.end(), relations.on_key(key).begin(), relations.on_key(key).end());
  if (operations.size() == relations.participant_count()) return decide(relations);
  std::sort(operations.begin(), operations.end());
  return decide_part(relations.history(), operations, decide);
}

namespace {

using namespace sequential;

/// The witness of linearizability, key by key: nothing where the history has none, where session order does not lie within real time, or where it is not settled soon. The attempt has a budget
/// of its own: the search behind it may be hopeless where the session orders alone are easy.
std::optional<std::vector<OpId>> linearizable_witness(const BaseRelations& relations, Budget& budget) {
  if (!relations.history().timed() || !relations.gaps()) return std::nullopt;
  constexpr std::chrono::nanoseconds kPatience = std::chrono::seconds(2);
  Limits limits = budget.limits();
  limits.memory_bytes = limits.memory_bytes == 0 ? 0 : std::max<std::size_t>(budget.memory_left() / 2, 1);
  Budget attempt(limits, std::min(kPatience, budget.time_left().value_or(4 * kPatience) / 4));
  Finding finding = decide_linearizable(relations, attempt);
  if (finding.answer != Answer::satisfied || (finding.witness.empty() && relations.participant_count() != 0)) return std::nullopt;
  return std::move(finding.witness);
}

}  // namespace

Finding decide_sequential(const BaseRelations& relations, Budget& budget, Path path, UnknownCas unknown_cas) {
  if (path == Path::automatic) {
    budget.phase("looking for a linearization");
    if (const std::optional<std::vector<OpId>> witness = linearizable_witness(relations, budget)) {
      return Finding::satisfied("linearizable", merged_order(relations.history(), *witness));
    }
  }
  const std::vector<std::vector<KeyId>> groups = independent_keys(relations);
  std::vector<Finding> findings(groups.size());
  const std::size_t violated = first_false(groups.size(), budget.jobs(), [&](std::size_t i) {
    findings[i] = decide_keys(relations, groups[i], budget, path, unknown_cas);
    return findings[i].answer != Answer::violated;
  });
  if (violated < groups.size()) return std::move(findings[violated]);
  const auto open = std::find_if(findings.begin(), findings.end(), [](const Finding& finding) { return finding.answer == Answer::unknown; });
  if (open != findings.end()) return std::move(*open);
  if (findings.empty()) return Finding::satisfied("no operations", merged_orders(relations, {}));
  std::string engine;
  for (const Finding& finding : findings) add_names(engine, finding.engine);
  if (findings.size() == 1) return Finding::satisfied(std::move(engine), std::move(findings.front().witness));
  std::vector<std::vector<OpId>> orders;
  for (Finding& finding : findings) orders.push_back(std::move(finding.witness));
  return Finding::satisfied(std::move(engine), merged_orders(relations, orders));
}

}  // namespace clio

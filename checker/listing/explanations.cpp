// Explains the entries of a list. A long list has few different shapes of counterexample, and each shape is named only once.
//
// Tested by tests/oracle/anomalous_reads_test.cpp.

#include <algorithm>
#include <exception>
#include <limits>
#include <map>

#include "checker/listing/anomalous_reads.hpp"
#include "checker/listing/part_checks.hpp"
#include "checker/listing/settled_versions.hpp"
#include "checker/minimise/explaining_time.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

constexpr std::uint64_t kAnyNumberOfOperations = std::numeric_limits<std::uint64_t>::max();
constexpr std::size_t kShapeOperationsMax = 8;

/// Describes plain reads and writes without their names and times. Empty if anything else may affect the name of the anomaly.
std::vector<int> shape_of(const History& history, const std::vector<OpId>& operations) {
  const bool is_plain = history.object() == Object::register_ && !history.transactional() && !history.header().version_order;
  if (!is_plain || operations.size() == 1 || operations.size() > kShapeOperationsMax) return {};
  std::vector<int> shape;
  for (const OpId a : operations) {
    if (history.kind(a) == Kind::cas) return {};
    shape.insert(shape.end(), {static_cast<int>(history.kind(a)), static_cast<int>(history.status(a)), history.marked_final(a) ? 1 : 0,
                               history.value(a) == history.initial(history.key(a)) ? 1 : 0});
    for (const OpId b : operations) {
      int relations = 0;
      for (const bool holds :
           {history.process(a) == history.process(b), history.key(a) == history.key(b), history.value(a) == history.value(b),
            history.node(a) == history.node(b), earlier_in_program(history, a, b), in_real_time_order(history, a, b)}) {
        relations = 2 * relations + (holds ? 1 : 0);
      }
      shape.push_back(relations);
    }
  }
  return shape;
}

/// Returns nothing after a limit. A failure, such as a script's error in a state that the verdict never reached, loses only this entry.
template <class Explain>
auto within_limits(const listing::PartChecks& checks, const Explain& explain) -> decltype(explain()) try {
  return checks.used() < 1 ? explain() : std::nullopt;
} catch (const std::exception&) {
  return std::nullopt;
}

}  // namespace

std::vector<std::optional<Counterexample>> explain_anomalies(const BaseRelations& relations, const Model& model,
                                                             std::span<const AnomalousOperation> operations, const CheckOptions& options) {
  const listing::SettledVersions settled(relations, model);
  const listing::Windows windows(settled.relations(), model);
  listing::PartChecks checks(settled.relations().history(), model, windows, options, kAnyNumberOfOperations);
  std::vector<std::optional<Counterexample>> explained;
  for (const AnomalousOperation& one : operations)
    explained.push_back(within_limits(checks, [&] { return checks.explained(one.counterexample); }));
  return explained;
}

std::vector<std::optional<Anomaly>> anomaly_names(const BaseRelations& relations, const AnomalyList& list, const CheckOptions& options) {
  const listing::SettledVersions settled(relations, *list.model);
  const listing::Windows windows(settled.relations(), *list.model);
  CheckOptions briefly = options;
  briefly.limits.explain_time = ExplainingTime::kStepMin;
  listing::PartChecks checks(settled.relations().history(), *list.model, windows, briefly, kAnyNumberOfOperations);
  std::map<std::vector<int>, Anomaly> of_shape;
  std::vector<std::optional<Anomaly>> names;
  for (const AnomalousOperation& one : list.operations) {
    std::vector<int> shape = shape_of(relations.history(), one.counterexample);
    if (const auto known = of_shape.find(shape); known != of_shape.end()) {
      names.emplace_back(known->second);
      continue;
    }
    names.push_back(within_limits(checks, [&] { return checks.anomaly_of(one.counterexample); }));
    if (names.back() && !shape.empty()) of_shape.emplace(std::move(shape), *names.back());
  }
  return names;
}

}  // namespace clio

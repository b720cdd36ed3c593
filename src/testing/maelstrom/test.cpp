// Tested by tests/testing/maelstrom/scenario_file_test.cpp.
#include "src/testing/maelstrom/test.hpp"

#include <algorithm>
#include <utility>

#include "src/simulator/scenario/fault_table.hpp"

namespace clio::maelstrom {

std::string_view nemesis_name(Fault::Kind kind) { return kind == Fault::Kind::crash ? "kill" : name_of(kind); }

std::vector<Fault::Kind> nemeses() {
  std::vector<Fault::Kind> kinds = run::scheduled_kinds(run::kOfNodes);
  std::ranges::sort(kinds, {}, [](Fault::Kind kind) { return type_of(kind).nemesis; });
  return kinds;
}

std::vector<std::string_view> nemesis_names() {
  std::vector<std::string_view> names;
  for (const Fault::Kind kind : nemeses()) names.push_back(nemesis_name(kind));
  return names;
}

std::optional<Fault::Kind> nemesis_named(std::string_view name) {
  const run::FaultType* const type = run::fault_type_named(run::in_table_words(name));
  return type != nullptr && type->nemesis != 0 ? type->kind : std::nullopt;
}

Call call_of(Micros at, Invocation invocation) {
  const Value::Array* const items = invocation.value.as_array();
  const bool has_items = items != nullptr && !items->empty(), transaction = invocation.f == "txn";
  const auto is_read = [](const Value& step) {
    return step.as_array() != nullptr && !step.as_array()->empty() && step.as_array()->front() == "r";
  };
  const bool reads = transaction && has_items ? std::ranges::all_of(*items, is_read) : invocation.f == "read" || invocation.f == "poll";

  Value::Members request{{"op", invocation.f}};
  if (has_items && !transaction) {  // lin-kv has [key, value], and kafka's send [["send", key, message]]
    const Value::Array* const step = items->front().as_array();
    if (items->front().as_int() != nullptr) request.emplace_back("key", items->front());
    if (step != nullptr && step->size() == 3) request.emplace_back("key", (*step)[1]);
  }
  request.emplace_back(transaction ? "txn" : "value", std::move(invocation.value));
  return {.session = invocation.worker,
          .operation = reads ? run::Operation::read : run::Operation::write,
          .at = at,
          .request = Value::object(std::move(request)),
          .node = invocation.node};
}

Invocation invocation_of(const Call& call) {
  const std::string& f = *call.request.member("op")->as_string();
  return {.worker = call.session, .f = f, .value = *call.request.member(f == "txn" ? "txn" : "value"), .node = call.node};
}

Scenario Test::as_scenario() const {
  Scenario made = scenario.value_or(Scenario{.duration = time_limit});
  made.seed = seed;
  made.nodes = nodes.size();
  made.workload.sessions = concurrency;
  made.workload.final_reads = false;  // the workload decides on its final phase
  return made;
}

}  // namespace clio::maelstrom

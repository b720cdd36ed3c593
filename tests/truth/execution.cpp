#include "tests/truth/execution.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "src/store/run/settling.hpp"
#include "src/testing/record/settings.hpp"

namespace clio::truth {
namespace {

using run::index;
using What = run::TraceEvent::What;

/// Updates, by their values, in the order in which a replica applied them.
using Log = std::vector<std::int64_t>;

/// What the replicas had applied, and when.
class Replicas {
 public:
  Replicas(const store::RunConfig& config, const store::RunResult& run) : has_primary_(!config.protocol->any_writer) {
    std::map<std::tuple<run::Session, std::uint64_t, run::Node>, Log> at_answer;
    bool has_failed_over = false;
    for (const run::TraceEvent& event : run.trace) {
      if (event.what == What::noted && event.note.what == run::Note::What::applied) apply(event.node, event.note);
      if (event.what == What::noted && event.note.what == run::Note::What::view && event.note.version > 1) has_failed_over = true;
      if (event.what == What::answered) at_answer[{event.token.session, event.token.request, event.node}] = logs_[event.node];
      if (event.what != What::completed || run.operations[event.operation].command.operation != run::Operation::read) continue;
      const store::Recorded& read = run.operations[event.operation];
      Log& log = before_read[event.operation] = std::move(at_answer[{event.token.session, event.token.request, read.node}]);
      // The trace may show the answer after later updates. A read's version is its replica's position only until a failover.
      log.resize(has_failed_over ? last_position_with_version(log, read) : read.version);
    }
  }

  std::map<std::size_t, Log> before_read;     ///< by operation
  std::map<std::int64_t, Log> before_update;  ///< by value, at the first replica that applied it
  /// By value. Primaries order updates as they come, and the causal store by Lamport time and node.
  std::map<std::int64_t, std::pair<std::size_t, run::Node>> stamps;
  bool ordered_twice = false;

 private:
  /// The length of the longest prefix in which the read's key still has the version that the read returned.
  std::size_t last_position_with_version(const Log& log, const store::Recorded& read) const {
    if (read.value && read.version == 0) return log.size();  // the replica did not know the version
    std::size_t position = read.version % store::kVersionsPerView;
    while (position < log.size() && key_of_.at(log[position]) != read.command.key) ++position;
    return position;
  }

  void apply(run::Node node, const run::Note& note) {
    Log& log = logs_[node];
    if (!note.value) log = logs_[note.node];  // a snapshot of that node
    log.resize(note.version - (note.value ? 1 : 0));
    if (!note.value) return;
    key_of_[*note.value] = note.key;
    if (before_update.emplace(*note.value, log).second) {
      std::size_t time = has_primary_ ? stamps.size() : 0;
      for (const std::int64_t earlier : log) time = std::max(time, stamps.at(earlier).first);
      stamps[*note.value] = {time + 1, node};
    }
    ordered_twice = ordered_twice || (has_primary_ && before_update[*note.value] != log);
    log.push_back(*note.value);
  }

  const bool has_primary_;
  std::map<run::Node, Log> logs_;
  std::map<std::int64_t, store::Key> key_of_;  ///< by value
};

/// The value of the newest update of its key that its replica had applied; 0 if there is none.
std::int64_t newest_for(const Execution& execution, const Event& read) {
  const Event* newest = nullptr;
  for (std::size_t i = read.applied.find_first(); i != Events::npos; i = read.applied.find_next(i)) {
    if (execution[i].key == read.key && (newest == nullptr || execution[i].version > newest->version)) newest = &execution[i];
  }
  return newest == nullptr ? 0 : newest->update;
}

}  // namespace

std::optional<Execution> execution_of(store::RunConfig config) {
  config.trace = true;
  config.stop_when_broken = false;
  const store::RunResult run = store::simulate(config);
  Replicas replicas(config, run);
  if (replicas.ordered_twice) return std::nullopt;

  Execution execution;
  std::vector<std::size_t> operations, event_of(run.plan.size() + 1);  // the second is by value
  for (std::size_t i = 0; i < run.operations.size(); ++i) {
    const store::Recorded& one = run.operations[i];
    const bool ok = one.status == store::Completed::Status::ok;
    if (!ok && (one.status == store::Completed::Status::fail || !one.command.value)) continue;
    event_of[static_cast<std::size_t>(one.command.value.value_or(0))] = execution.size();
    operations.push_back(i);
    execution.push_back({.session = index(one.session),
                         .key = one.command.key,
                         .update = one.command.value.value_or(0),
                         .call = one.call,
                         .response = one.response,
                         .ok = ok,
                         .final = one.final_read && store::has_final_reads(config)});
  }

  std::map<std::pair<std::size_t, run::Node>, std::size_t> in_order;
  for (const auto& [value, stamp] : replicas.stamps) in_order[stamp] = event_of[static_cast<std::size_t>(value)];
  std::size_t version = 0;
  for (const auto& [stamp, event] : in_order) execution[event].version = ++version;

  for (std::size_t i = 0; i < execution.size(); ++i) {
    Event& event = execution[i];
    event.applied.resize(execution.size());
    for (const std::int64_t value : event.update != 0 ? replicas.before_update[event.update] : replicas.before_read[operations[i]])
      event.applied.set(event_of[static_cast<std::size_t>(value)]);
    if (event.update != 0) continue;
    EXPECT_EQ(newest_for(execution, event), run.operations[operations[i]].value.value_or(0))
        << "operation " << operations[i] << " of clio record " << options_of(config);
  }
  return execution;
}

}  // namespace clio::truth

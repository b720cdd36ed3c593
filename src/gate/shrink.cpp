// Making a failing run small.
//
// First the run is made independent of how it was drawn: its plan and schedule are written down, and each operation is asked not before the
// moment at which it was asked, so that leaving one out does not move those behind it. Chance comes from streams that are named by what they
// decide (src/store/sim/random.hpp), so a run with something less differs from the whole only by what follows from that.
//
// Then parts are taken away for as long as the run still fails: delta debugging (src/record/leave_out.hpp)
// over faults, sessions and operations; and single simplifications: no loss, no duplication; no final reads; keys that nobody
// asks for; faults of half their length; the end right behind the last operation. A whole pass without a change is the end.
//
// A try of other people's servers costs a second, and their runs have thousands of operations. So there the counterexample leads: the run is
// cut after it, and its operations are tried alone, before anything else. Final reads stay until the faults are few, because they show a lost
// write however a failover has moved. Tries that did not fail are remembered. Those of the last pass show which faults are needed.
//
// Cost: one run and one decision for each try, at most O(n^2) tries of n parts, in practice about n log n.
//
// Tested by tests/gate/shrink_test.cpp and tests/gate/shrink_servers_test.cpp.

#include "src/gate/shrink.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "src/gate/result.hpp"
#include "src/record/history_of_run.hpp"
#include "src/record/leave_out.hpp"

namespace clio::gate {
namespace {

using store::RunConfig, store::RunResult, store::Planned, store::Fault;
using Clock = std::chrono::steady_clock;

/// A kind of fault of servers that is in no schedule, and how it is turned off.
struct ChanceFault {
  std::string_view name;
  void (*calm)(RunConfig&);
};
constexpr ChanceFault kChanceFaults[] = {
    {"delay", [](RunConfig& config) {
       config.faults.delay_min = std::min(config.faults.delay_min, store::Faults().delay_min);
       config.faults.delay_mean = std::min(config.faults.delay_mean, store::Faults().delay_mean);
     }},
    {"loss", [](RunConfig& config) { config.faults.loss = 0; }},
    {"duplication", [](RunConfig& config) { config.faults.duplication = 0; }},
    {"reordering", [](RunConfig& config) { config.faults.reordering = 0; }},
    {"clock (skew and drift)", [](RunConfig& config) { config.faults.skew_max = 0, config.faults.drift_ppm = 0; }},
    {"disk", [](RunConfig& config) {
       config.faults.forgets = 0, config.faults.torn = 0, config.faults.sync = store::Faults().sync;
       for (Fault& fault : *config.schedule) fault.torn = false;
     }},
};

/// Compares what shrinking changes.
bool same_run(const RunConfig& a, const RunConfig& b) { return a.schedule == b.schedule && a.faults == b.faults && a.workload == b.workload && a.plan == b.plan; }

class Shrinker {
 public:
  Shrinker(const RunConfig& config, const Replayer& replay, std::chrono::milliseconds limit, const std::atomic<int>* stop)
      : replay_(replay), limit_(limit), deadline_(Clock::now() + limit), stop_(stop) { shrunk_.config = config; }

  Shrunk shrink_protocol() {
    if (!write_down()) return std::move(shrunk_);
    for (bool changed = true; changed && !late();) {
      changed = false;
      changed |= fewer_faults();
      changed |= calmer();
      changed |= fewer_sessions();
      changed |= fewer_operations();
      changed |= fewer_keys();
      changed |= shorter_faults(2 * store::kMillisecond);
      changed |= earlier_end();
    }
    return finished();
  }

  Shrunk shrink_servers(const Replayed& original) {
    of_servers_ = true;
    failing_ = original;
    shrunk_.operations_before = operations(shrunk_.config);
    shrunk_.faults_before = shrunk_.config.schedule->size();
    deadline_ -= limit_ / 5;  // the rest is for naming the faults of a run that could not be finished
    if (!try_out(focused(shrunk_.config, failing_, Focus::everything))) cut_after_failure();
    for (bool changed = true; changed && !late();) {
      changed = focus();
      changed |= fewer_faults();
      changed |= calmer_servers();
      changed |= focus();
      changed |= without_final_reads();
      changed |= fewer_sessions();
      changed |= fewer_operations();
      changed |= without_idle_sessions();
      changed |= fewer_keys();
      changed |= try_change([&](RunConfig& config) { config.schedule = faults_as_they_were(*config.schedule, failing_); });
      if (!changed) changed = shorter_faults(400 * store::kMillisecond);
    }
    const bool cut_short = late();
    deadline_ += limit_ / 5;
    while (name_faults()) {
    }
    if (cut_short) deadline_ = Clock::now();
    return finished();
  }

 private:
  Shrunk finished() {
    if (late()) shrunk_.unfinished = stopped() ? "the gate was interrupted" : "the limit for shrinking was reached";
    shrunk_.operations_after = operations(shrunk_.config);
    shrunk_.faults_after = shrunk_.config.schedule->size();
    return std::move(shrunk_);
  }

  [[nodiscard]] bool stopped() const { return stop_ != nullptr && stop_->load() != 0; }
  [[nodiscard]] bool late() const { return stopped() || Clock::now() >= deadline_; }
  static std::size_t operations(const RunConfig& config) {
    std::size_t count = 0;
    for (const auto& session : *config.plan) count += session.size();
    return count;
  }

  /// Takes the candidate over if it still fails.
  bool try_out(RunConfig candidate) {
    if (late() || (of_servers_ && (same_run(candidate, shrunk_.config) || known_outcome(candidate)))) return false;
    ++shrunk_.tried;
    Replayed replayed = replay_(candidate);
    if (replayed.outcome != Replayed::Outcome::fails) {
      if (of_servers_) refuted_.emplace_back(std::move(candidate), replayed.outcome);
      return false;
    }
    shrunk_.config = std::move(candidate);
    failing_ = std::move(replayed);
    return true;
  }
  [[nodiscard]] std::optional<Replayed::Outcome> known_outcome(const RunConfig& candidate) const {
    for (const auto& [config, outcome] : refuted_) {
      if (same_run(config, candidate)) return outcome;
    }
    return std::nullopt;
  }
  template <class Change>
  bool try_change(const Change& change) {
    RunConfig candidate = shrunk_.config;
    change(candidate);
    return try_out(std::move(candidate));
  }

  /// Plan and schedule as data, and each operation at its moment.
  bool write_down() {
    RunConfig drawn = shrunk_.config;
    const RunResult original = store::simulate(drawn);
    drawn.plan = original.plan;
    drawn.schedule = original.schedule;
    shrunk_.config = drawn;
    shrunk_.operations_before = shrunk_.operations_after = operations(drawn);
    shrunk_.faults_before = shrunk_.faults_after = drawn.schedule->size();
    std::vector<std::size_t> next(drawn.plan->size());
    for (const store::Recorded& operation : original.operations) {
      if (operation.final_read) continue;  // its session may have no plan
      auto& session = (*drawn.plan)[store::index(operation.session)];
      std::size_t& mine = next[store::index(operation.session)];
      if (mine == session.size()) continue;
      session[mine].at = operation.call;
      session[mine++].think = 0;
    }
    if (!try_out(drawn) && replay_(shrunk_.config).outcome != Replayed::Outcome::fails) {
      shrunk_.unfinished = "the run does not fail again";
      return false;
    }
    return true;
  }

  /// Delta debugging over `parts` parts: `without(config, gone)` takes away those that are marked. What is left is 1-minimal unless time ran out.
  template <class Without>
  bool fewer(std::size_t parts, const Without& without) {
    const RunConfig whole = shrunk_.config;
    return leave_out(parts, [&](const std::vector<bool>& gone) { return try_out(without(whole, gone)); }, [&] { return late(); });
  }

  bool fewer_faults() {
    return fewer(shrunk_.config.schedule->size(), [](RunConfig config, const std::vector<bool>& gone) {
      std::vector<Fault> kept;
      for (std::size_t i = 0; i < gone.size(); ++i) {
        if (!gone[i]) kept.push_back((*config.schedule)[i]);
      }
      config.schedule = kept;
      return config;
    });
  }
  bool fewer_sessions() {
    std::vector<std::size_t> asking;
    for (std::size_t i = 0; i < shrunk_.config.plan->size(); ++i) {
      if (!(*shrunk_.config.plan)[i].empty()) asking.push_back(i);
    }
    return fewer(asking.size(), [&](RunConfig config, const std::vector<bool>& gone) {
      for (std::size_t i = 0; i < gone.size(); ++i) {
        if (gone[i]) (*config.plan)[asking[i]].clear();
      }
      return config;
    });
  }
  bool fewer_operations() {
    return fewer(operations(shrunk_.config), [](RunConfig config, const std::vector<bool>& gone) {
      std::size_t i = 0;
      for (auto& session : *config.plan) std::erase_if(session, [&](const Planned&) { return gone[i++]; });
      return config;
    });
  }

  /// Less chance, and fewer final reads.
  bool calmer() {
    bool changed = false;
    const auto lower = [&](auto store::Faults::* member) {
      if (shrunk_.config.faults.*member == 0) return;
      changed |= try_change([&](RunConfig& config) { config.faults.*member = 0; });
    };
    lower(&store::Faults::loss), lower(&store::Faults::duplication), lower(&store::Faults::reordering), lower(&store::Faults::torn);
    lower(&store::Faults::skew_max), lower(&store::Faults::drift_ppm), lower(&store::Faults::sync);
    if (shrunk_.config.faults.delay_mean > 0) changed |= try_change([](RunConfig& config) { config.faults.delay_mean = 0; });
    if (shrunk_.config.workload.final_reads) changed |= try_change([](RunConfig& config) { config.workload.final_reads = false; });
    return changed;
  }

  /// Keys that are asked for become the first ones, the others go; then all in one.
  bool fewer_keys() {
    std::map<store::Key, store::Key> names;
    for (const auto& session : *shrunk_.config.plan) {
      for (const Planned& planned : session) names.emplace(planned.key, 0);
    }
    store::Key next = 0;
    for (auto& [old, name] : names) name = next++;
    bool changed = false;
    const auto renamed = [&](const auto& name) {
      return [&](RunConfig& config) {
        for (auto& session : *config.plan) {
          for (Planned& planned : session) planned.key = name(planned.key);
        }
        config.workload.keys = 1;
        for (const auto& session : *config.plan) {
          for (const Planned& planned : session) config.workload.keys = std::max<std::size_t>(config.workload.keys, planned.key + 1);
        }
      };
    };
    if (next < shrunk_.config.workload.keys) changed |= try_change(renamed([&](store::Key key) { return names.at(key); }));
    if (next > 1) changed |= try_change(renamed([](store::Key) { return store::Key{0}; }));
    return changed;
  }

  /// Faults that begin later and end earlier. One that is shorter than `length_min` is not halved.
  bool shorter_faults(store::Time length_min) {
    bool changed = false;
    for (std::size_t i = 0; i < shrunk_.config.schedule->size(); ++i) {
      const auto halve = [&](bool front) {
        const Fault& fault = (*shrunk_.config.schedule)[i];
        if (fault.until - fault.at < length_min) return false;
        return try_change([&](RunConfig& config) {
          Fault& shortened = (*config.schedule)[i];
          const store::Time middle = shortened.at + (shortened.until - shortened.at) / 2;
          (front ? shortened.at : shortened.until) = middle;
        });
      };
      while (halve(false)) changed = true;
      while (halve(true)) changed = true;
    }
    return changed;
  }
  bool earlier_end() {
    const store::Time end = last_moment();
    return end < shrunk_.config.duration && try_change([&](RunConfig& config) { config.duration = end; });
  }
  [[nodiscard]] store::Time last_moment() const {
    store::Time last = 0;
    for (const auto& session : *shrunk_.config.plan) {
      for (const Planned& planned : session) last = std::max(last, planned.at);
    }
    for (const Fault& fault : *shrunk_.config.schedule) last = std::max(last, fault.until);
    return last + store::kMillisecond;
  }

  // Steps for servers only.

  /// Drops what was invoked after the failure, and leaves the rest as it was drawn.
  void cut_after_failure() {
    std::vector<std::size_t> before(shrunk_.config.plan->size());
    for (const Invoked& one : failing_.operations) before[one.session] += !one.final_read && one.planned.at <= failing_.failed_at ? 1U : 0U;
    try_change([&](RunConfig& config) {
      for (std::size_t session = 0; session < before.size(); ++session) (*config.plan)[session].resize(before[session]);
      config.schedule = faults_as_they_were(*config.schedule, failing_);
    });
  }

  /// The counterexample alone, or with a little around it.
  bool focus() {
    for (const Focus kept : {Focus::core, Focus::turning, Focus::neighbourhood}) {
      RunConfig candidate = focused(shrunk_.config, failing_, kept);
      if (operations(candidate) < operations(shrunk_.config) && try_out(std::move(candidate))) return true;
    }
    return false;
  }

  /// All kinds at once, or else one by one.
  bool calmer_servers() {
    bool changed = try_change([](RunConfig& config) {
      for (const ChanceFault& kind : kChanceFaults) kind.calm(config);
    });
    for (const ChanceFault& kind : kChanceFaults) changed |= try_change(kind.calm);
    return changed;
  }

  /// The final reads that the failure needs become planned reads.
  bool without_final_reads() {
    if (!shrunk_.config.workload.final_reads) return false;
    for (const Focus kept : {Focus::core, Focus::turning, Focus::everything}) {
      RunConfig candidate = focused(shrunk_.config, failing_, kept);
      candidate.workload.final_reads = false;
      if (try_out(std::move(candidate))) return true;
    }
    return false;
  }

  bool without_idle_sessions() {
    return try_change([](RunConfig& config) {
      std::erase_if(*config.plan, [](const std::vector<Planned>& session) { return session.empty(); });
      if (config.plan->empty()) config.plan->emplace_back();
      config.workload.sessions = config.plan->size();
    });
  }

  /// Replays the run without each of its faults, unless that was done before. True if one could go: then the others must be tested again.
  bool name_faults() {
    shrunk_.needed.clear(), shrunk_.untested.clear();
    std::vector<std::pair<std::string, RunConfig>> replays;
    for (std::size_t i = 0; i < shrunk_.config.schedule->size(); ++i) {
      RunConfig& without = replays.emplace_back(fault_in_words((*shrunk_.config.schedule)[i]), shrunk_.config).second;
      without.schedule->erase(without.schedule->begin() + static_cast<std::ptrdiff_t>(i));
    }
    for (const ChanceFault& kind : kChanceFaults) kind.calm(replays.emplace_back(kind.name, shrunk_.config).second);
    for (const auto& [name, without] : replays) {
      if (same_run(without, shrunk_.config)) continue;
      if (try_out(without)) return true;
      (known_outcome(without) == Replayed::Outcome::passes ? shrunk_.needed : shrunk_.untested).push_back(name);
    }
    return false;
  }

  const Replayer& replay_;
  const std::chrono::milliseconds limit_;
  Clock::time_point deadline_;
  const std::atomic<int>* stop_;
  Shrunk shrunk_;
  bool of_servers_ = false;
  Replayed failing_;  ///< of servers: what the run of shrunk_.config showed
  std::vector<std::pair<RunConfig, Replayed::Outcome>> refuted_;  ///< of servers: the tries that did not fail
};

}  // namespace

Shrunk shrink_run(const RunConfig& config, const StillFails& fails, std::chrono::milliseconds limit, const std::atomic<int>* stop) {
  const Replayer replay = [&](const RunConfig& candidate) {
    return Replayed{.outcome = fails(candidate, store::simulate(candidate)) ? Replayed::Outcome::fails : Replayed::Outcome::passes};
  };
  return Shrinker(config, replay, limit, stop).shrink_protocol();
}

Shrunk shrink_run(const RunConfig& config, const Replayed& original, const Replayer& replay, std::chrono::milliseconds limit, const std::atomic<int>* stop) {
  return Shrinker(config, replay, limit, stop).shrink_servers(original);
}

void note_sizes(const Shrunk& shrunk, Failure& failure) {
  failure.operations_before = shrunk.operations_before, failure.operations_after = shrunk.operations_after;
  failure.faults_before = shrunk.faults_before, failure.faults_after = shrunk.faults_after;
  failure.shrinking = shrunk.unfinished;
  failure.history = "smallest.jsonl";
}

}  // namespace clio::gate

// A run with the user's clients, in real or in virtual time. The sessions first probe their keys (opening_reads.hpp). Then the history
// begins, and store::PlanRunner leads them through their plans and their closing reads.
//
// An invocation is in the recording before its request is in the pipe, and the time of a completion is taken after the answer was read.
// So a recorded interval holds the real one. The recording's clock is the runtime's. The recorder waits until that clock has passed a
// session's last completion; in virtual time it would wait for ever, so PlanRunner begins each operation at least a microsecond later.
//
// Tested by tests/store/client_run_test.cpp, client_plan_test.cpp and tests/cli/transcripts_test.cpp.
#include "src/record/client_run.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <system_error>
#include <utility>

#include "adapters/text/utf8.hpp"
#include "checker/support/assert.hpp"
#include "src/record/client_sessions.hpp"
#include "src/record/closing_reads.hpp"
#include "src/record/opening_reads.hpp"
#include "src/record/operation_log.hpp"
#include "src/record/time_units.hpp"
#include "src/store/client/plan_runner.hpp"

namespace clio {
namespace {

constexpr store::Time kClientEndingMax = store::kSecond;  // after its input is closed

/// What a plan may change.
struct PlannedUpdates {
  explicit PlannedUpdates(const store::Plan& plan) {
    for (const std::vector<store::Planned>& own : plan) {
      for (const store::Planned& planned : own) {
        if (planned.operation == store::Operation::read) continue;
        ++count;
        value_max = std::max(value_max, planned.value);
        keys.insert(planned.key);
      }
    }
  }

  std::size_t count = 0;
  std::int64_t value_max = 0;
  std::set<std::size_t> keys;
};

/// The part of a run that is recorded. Its times count from its construction.
class RecordedClients final : private store::PlanRunner::Sessions {
 public:
  RecordedClients(ClientSessions& sessions, Runtime& runtime, const store::RunConfig& config, const ClientRunHooks& hooks,
                  const store::Plan& plan, const FoundBefore& found, ClientRunResult& result)
      : sessions_(sessions),
        config_(config),
        hooks_(hooks),
        began_(runtime.now()),
        now_([&runtime, began = began_] { return runtime.now() - began; }),
        log_(hooks.record(initial_state(found), now_), now_, config, result),
        requests_(sessions, config, hooks, result.values_after),
        closing_(requests_, config, hooks.random_replicas, PlannedUpdates(plan).count),
        runner_(config, plan, *this),
        healing_(runtime) {
    sessions_.begin_history();
    record_writes_under_way(found);
    runner_.start(now_());
  }

  [[nodiscard]] bool finished() const { return runner_.finished(); }
  /// Servers may listen and yet serve nobody. Empty if they have answered.
  [[nodiscard]] std::string unavailable() const {
    const std::optional<std::size_t> key = finished() ? closing_.silent_key() : std::nullopt;
    if (!key) return "";
    return "no read of " + sessions_.name_of_key(*key) + " was answered for " + milliseconds_text(config_.liveness) +
           " after the faults had healed; if the servers need more time, raise --liveness";
  }
  /// Ends the history, and returns its length.
  store::Time close() {
    log_.close();
    if (const std::optional<std::size_t> nodes = closing_.too_few_nodes(); nodes && hooks_.of_system && hooks_.said) {
      hooks_.said("clio: warning: only " + std::to_string(*nodes) + " of " + std::to_string(hooks_.random_replicas) +
                  " servers answered the final reads, so the history says nothing about whether the others converge");
    }
    return now_();
  }

 private:
  [[nodiscard]] Journal::Initial initial_state(const FoundBefore& found) const {
    Journal::Initial initial;
    for (const auto& [key, value] : found.initial()) initial.emplace_back(sessions_.name_of_key(key), recorded_value(value));
    return initial;
  }

  void record_writes_under_way(const FoundBefore& found) {
    for (const auto& [key, value] : found.under_way()) {
      const std::size_t name = sessions_.new_name();
      const ClientRequestLine write{.kind = Kind::write, .key = sessions_.name_of_key(key), .value = value};
      log_.invoke(name, write);
      log_.complete(name, write, {.status = Status::unknown});
      sessions_.note("before the run some sessions read " + shortened(value.to_json(), 40) + " of " + write.key +
                     ", others did not: recorded as a write of session " + std::to_string(name) +
                     ", of which nobody knows where it has arrived");
    }
  }

  void call_next_at(store::Session session, store::Time at) override {
    sessions_.alarm(index(session)).at(began_ + at, [this, session] { runner_.next(now_(), session); });
  }

  void begin_planned(store::Time now, store::Session session, const store::Planned& planned) override {
    std::optional<ClientRequestLine> request = requests_.planned(index(session), planned);
    if (!request) return runner_.completed(now, session);
    begin(session, planned.key, std::move(*request), false);
  }

  void heal(store::Time now) override {
    // A shrunk plan may end long before the faults that make its final reads fail.
    store::Time faults_end = 0;
    if (config_.schedule) {
      for (const store::Fault& fault : *config_.schedule) faults_end = std::max(faults_end, std::min(fault.until, config_.duration));
    }
    if (now < faults_end) return healing_.at(began_ + faults_end, [this] { heal(now_()); });
    if (hooks_.healed && !hooks_.healed()) return healing_.after(ClientSessions::kRetryAfter, [this] { heal(now_()); });
    const bool marks_final = hooks_.transaction_max == 1 && (!hooks_.recovered || hooks_.recovered());
    closing_.begin(now + config_.settle, marks_final);
    if (marks_final && hooks_.recovered && has_answered_) closing_.await_answers(now + config_.settle + config_.liveness);
    runner_.healed(now);
  }

  bool begin_final_read(store::Time now, store::Session session, store::Key key, int tries) override {
    std::optional<ClosingReads::Read> read = closing_.next(now, index(session), key, tries);
    if (read) begin(session, key, std::move(read->request), read->final);
    return read.has_value();
  }

  void begin(store::Session session, store::Key key, ClientRequestLine request, bool final) {
    const std::size_t place = index(session);
    sessions_.when_ready(place, key, [this, session, place, key, final, request = std::move(request)]() mutable {
      if (request.kind == Kind::cas && request.call.is_null()) request.expected = sessions_.seen(place, key);
      const std::size_t name = sessions_.name(place);
      log_.invoke(name, request);
      if (final) log_.mark_final(name);
      sessions_.ask(place, request, [this, session, key, final, name](const ClientRequestLine& asked, const ClientAnswerLine& answer) {
        log_.complete(name, asked, answer);
        const bool ok = answer.status == Status::ok;
        if (ok) take_answer(session, key, final, asked, answer);
        const bool retries = !ok && runner_.reading_finally() && closing_.lacks_answer(key);
        runner_.completed(now_(), session, retries ? ClientSessions::kRetryAfter : 0);
      });
    });
  }

  void take_answer(store::Session session, store::Key key, bool final, const ClientRequestLine& request, const ClientAnswerLine& answer) {
    has_answered_ = true;
    requests_.answered(index(session), key, request, answer);
    if (!runner_.reading_finally()) {
      if (!requests_.only_reads(request)) closing_.updated(key);
    } else if (final) {
      closing_.read(now_(), key, answer.node);
    } else if (request.kind == Kind::dequeue) {
      const Value* const taken = sessions_.seen(index(session), key).member("result");
      if (closing_.dequeued(now_(), key, taken == nullptr ? Value() : *taken)) runner_.forget_tries(session);
    }
  }

  ClientSessions& sessions_;
  const store::RunConfig& config_;
  const ClientRunHooks& hooks_;
  store::Time began_;  ///< on the runtime's clock
  Journal::Clock now_;
  OperationLog log_;
  ClientRequests requests_;
  ClosingReads closing_;
  store::PlanRunner runner_;
  Alarm healing_;
  bool has_answered_ = false;  ///< whether any operation was ok
};

/// Warns of keys that may hold somebody's data. Returns how long the user gets to interrupt the run.
store::Time warn_of_overwriting(const ClientSessions& sessions, const ClientRunHooks& hooks, const FoundBefore& found,
                                const PlannedUpdates& updates) {
  if (hooks.workload != nullptr || !hooks.overwrites) return 0;  // other objects have new keys in each run
  const Overwritten overwritten = overwritten_by_run(found, updates.keys, [&](std::size_t key) { return sessions.name_of_key(key); });
  return overwritten.empty() ? 0 : hooks.overwrites(overwritten).count() * store::kSecond;
}

Result<ClientRunResult, std::string> probe_and_record(Runtime& runtime, const store::RunConfig& config, const std::string& command,
                                                      const ClientRunHooks& hooks) {
  const store::Plan plan = plan_of_clients(config);
  CLIO_ASSERT(plan.size() == config.workload.sessions);
  const PlannedUpdates updates(plan);
  ClientRunResult result;
  using Accepts = SessionClient::Accepts;
  ClientSessions sessions(runtime, config, command, hooks, result,
                          OpeningReads::need_values(config, plan, hooks) ? Accepts::answers : Accepts::any_line);
  const auto reaches = [&](const std::function<bool()>& done) {
    result.stopped = runtime.run_until([&] { return sessions.failure() || done(); }).value_or("");
    return result.stopped.empty() && !sessions.failure();
  };

  OpeningReads opening(sessions, config, plan, hooks);
  bool begins = reaches([&] { return opening.finished(); });
  if (const store::Time wait = begins ? warn_of_overwriting(sessions, hooks, opening.found(), updates) : 0; wait > 0) {
    bool waited = false;
    Alarm alarm(runtime);
    alarm.after(wait, [&waited] { waited = true; });
    begins = reaches([&] { return waited; });
  }
  if (!begins) {
    sessions.end(0);
    if (const std::optional<std::string>& failure = sessions.failure()) return Unexpected(*failure);
    return result;
  }

  result.found = opening.found().initial().size();
  result.values_after = opening.found().fresh_after(static_cast<std::size_t>(updates.value_max));
  {
    RecordedClients clients(sessions, runtime, config, hooks, plan, opening.found(), result);
    if (!reaches([&] { return clients.finished(); })) result.stopped = sessions.failure().value_or(result.stopped);
    result.unavailable = clients.unavailable();
    result.ended = clients.close();
  }
  sessions.end(kClientEndingMax);
  return result;
}

}  // namespace

store::Plan plan_of_clients(const store::RunConfig& config) {
  return config.plan ? *config.plan : draw_plan(config.workload, store::Random(config.seed).fork(2));
}

Result<ClientRunResult, std::string> run_clients(Runtime& runtime, const store::RunConfig& config, const std::string& command,
                                                 const ClientRunHooks& hooks) {
  try {
    return probe_and_record(runtime, config, command, hooks);
  } catch (const std::system_error& error) {
    ClientRunResult result;
    result.stopped = std::string("the recording cannot be written: ") + error.what();
    return result;
  }
}

Result<ClientRunResult, std::string> run_clients(const store::RunConfig& config, const std::string& command, const ClientRunHooks& hooks) {
  return run_clients(*real_runtime(""), config, command, hooks);
}

}  // namespace clio

#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/servers/traced_events.hpp"

namespace clio {

/// Provides the clock of a run's history, and records server events with their times. Events are recorded in three forms: as lines for the
/// user, as annotations of the history, and as a trace.
class RunEvents {
 public:
  /// Borrows both arguments.
  RunEvents(Runtime& runtime, const run::Scenario& config) : runtime_(runtime), config_(config) {}

  /// Records the current time as the start of the history.
  void begin() { began_ = runtime_.now(); }
  /// Ends the run. After this, events are neither reported nor traced, and callbacks wrapped by guarded() do nothing.
  void end() { is_over_ = true; }
  [[nodiscard]] bool is_over() const { return is_over_; }
  /// Returns the start of the history on the runtime's clock.
  [[nodiscard]] std::optional<run::Time> began() const { return began_; }
  [[nodiscard]] std::optional<run::Time> time_in_history() const { return began_ ? std::optional(now()) : std::nullopt; }
  /// Returns the time since the start of the history, or 0 before the history has begun.
  [[nodiscard]] run::Time now() const { return began_ ? runtime_.now() - *began_ : 0; }
  /// Returns a text such as " at 120 ms", or an empty string before the history has begun.
  [[nodiscard]] std::string at_time() const;

  /// Wraps a callback so that it does nothing once the run is over.
  [[nodiscard]] std::function<void()> guarded(std::function<void()> then);
  /// Schedules a callback that does nothing once the run is over. `when` is on the runtime's clock.
  void at(run::Time when, std::function<void()> then) { runtime_.at(when, guarded(std::move(then))); }

  /// Adds a line to the list of events that the user sees, and returns the line's index. Pass an empty line to reserve a position for
  /// fill_in(). Lines that stay empty are omitted.
  std::size_t list(std::string line);
  void fill_in(std::size_t place, std::string line) { lines_[place] = std::move(line); }
  void annotate(Annotation annotation) { annotations_.push_back(std::move(annotation)); }
  /// Reports the outcome of a fault to the user, and adds it to the trace as a fault event without duration.
  void tell(run::Node node, const std::string& what) { tell_as("outcome", node, what); }
  /// Reports why a node's process exited, in the same way as tell().
  void tell_end(run::Node node, const std::string& what) { tell_as("end", node, what); }

  void trace(run::TraceEvent event);
  void log(run::Node node, const std::string& line, bool claims_lead);
  /// Logs an output line of a fault's command. Unlike a server's log line, it is never treated as announcing a new leader.
  void log_command(run::Node node, const std::string& line) { add_line({.node = node, .text = line}); }
  /// Adds the beginning or the end of a fault to the trace. The two calls for one fault must pass the same `id`.
  void trace_fault(const run::Fault& fault, bool begins, std::size_t id, std::size_t round);
  /// Like trace_fault(), for a fault that Clio injects as part of a check at the end of the run. The fault's end time need not be known.
  /// `because` gives the reason, such as "to check that the other nodes have rejoined", and must have static lifetime.
  void trace_check(const run::Fault& fault, bool begins, std::string_view because);
  /// Adds a node's membership state or version to the trace, if it has changed. `kind` is "member" or "version".
  void trace_state(run::Node node, std::string_view kind, const std::string& value);

  /// Stores the recorded events in `result`: the lines for the user in `result.events`, the annotations in `result.losses`, and the trace
  /// events in `result.trace`.
  void hand_over(ClientRunResult& result);

 private:
  void tell_as(std::string_view kind, run::Node node, const std::string& what);
  void add_line(run::TraceEvent event);

  Runtime& runtime_;
  const run::Scenario& config_;
  const std::shared_ptr<bool> alive_ = std::make_shared<bool>();
  std::optional<run::Time> began_;
  bool is_over_ = false;
  std::vector<std::string> lines_;
  std::vector<Annotation> annotations_;
  TracedEvents traced_;
  std::map<run::Node, std::string> claims_;  ///< the log line by which each node announced its leadership
  std::map<std::pair<run::Node, std::string_view>, std::string> states_;
};

}  // namespace clio

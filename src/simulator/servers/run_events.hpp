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

/// The clock of a run's history, and what has happened to its servers by that clock: as lines for people, as annotations and as a trace.
class RunEvents {
 public:
  /// It borrows both.
  RunEvents(Runtime& runtime, const run::Scenario& config) : runtime_(runtime), config_(config) {}

  /// The history begins now.
  void begin() { began_ = runtime_.now(); }
  /// From now on nothing is told or traced, and no guarded call comes.
  void end() { is_over_ = true; }
  [[nodiscard]] bool is_over() const { return is_over_; }
  /// On the runtime's clock.
  [[nodiscard]] std::optional<run::Time> began() const { return began_; }
  [[nodiscard]] std::optional<run::Time> time_in_history() const { return began_ ? std::optional(now()) : std::nullopt; }
  /// On the history's clock; 0 before it has begun.
  [[nodiscard]] run::Time now() const { return began_ ? runtime_.now() - *began_ : 0; }
  /// " at 120 ms", or nothing before the history.
  [[nodiscard]] std::string at_time() const;

  /// It does nothing once the run is over.
  [[nodiscard]] std::function<void()> guarded(std::function<void()> then);
  /// `when` is on the runtime's clock.
  void at(run::Time when, std::function<void()> then) { runtime_.at(when, guarded(std::move(then))); }

  /// Returns the line's place. An empty line is left out, unless fill_in() gives it a text.
  std::size_t list(std::string line);
  void fill_in(std::size_t place, std::string line) { lines_[place] = std::move(line); }
  void annotate(Annotation annotation) { annotations_.push_back(std::move(annotation)); }
  /// Lists something that has come of a fault, and traces it as one that takes no time.
  void tell(run::Node node, const std::string& what) { tell_as("outcome", node, what); }
  /// The same for why a node's process has ended.
  void tell_end(run::Node node, const std::string& what) { tell_as("end", node, what); }

  void trace(run::TraceEvent event);
  void log(run::Node node, const std::string& line, bool claims_lead);
  /// A line of a fault's command, which says nothing of the node's role.
  void log_command(run::Node node, const std::string& line) { add_line({.node = node, .text = line}); }
  /// `id` is the same at its beginning and its end.
  void trace_fault(const run::Fault& fault, bool begins, std::size_t id, std::size_t round);
  /// A fault of a closing check, which has no planned end. `because` is a constant.
  void trace_check(const run::Fault& fault, bool begins, std::string_view because);
  /// Traces whether the node is a "member", or its "version", if that has changed.
  void trace_state(run::Node node, std::string_view kind, const std::string& value);

  /// Gives the result its events, losses and trace.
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
  std::map<run::Node, std::string> claims_;  ///< the lines by which nodes took the lead
  std::map<std::pair<run::Node, std::string_view>, std::string> states_;
};

}  // namespace clio

// Tested by tests/simulator/servers/ and tests/testing/gate/story_test.cpp.
#include "src/simulator/servers/run_events.hpp"

#include <algorithm>

#include "src/simulator/faults/signs.hpp"
#include "src/simulator/scenario/time_units.hpp"

namespace clio {

std::string RunEvents::at_time() const { return began_ ? " at " + milliseconds_text(now()) : ""; }

std::function<void()> RunEvents::guarded(std::function<void()> then) {
  return [this, alive = std::weak_ptr(alive_), then = std::move(then)] {
    if (!alive.expired() && !is_over_) then();
  };
}

std::size_t RunEvents::list(std::string line) {
  lines_.push_back(std::move(line));
  return lines_.size() - 1;
}

void RunEvents::tell_as(std::string_view kind, run::Node node, const std::string& what) {
  if (is_over_) return;
  list("at " + milliseconds_text(now()) + ", " + what);
  const std::string text = what + " at " + std::to_string(now());
  trace({.what = run::TraceEvent::What::fault,
         .text = text,
         .kind = kind,
         .nodes = std::vector(node == run::kNobody ? 0 : 1, node),
         .label = what});
  trace({.what = run::TraceEvent::What::healed, .text = text});
}

void RunEvents::trace(run::TraceEvent event) {
  if (!config_.trace || !began_ || is_over_) return;
  event.at = now();
  traced_.add(std::move(event));
}

void RunEvents::log(run::Node node, const std::string& line, bool claims_lead) {
  if (claims_lead) claims_[node] = line;
  const auto claim = config_.trace && !claims_lead ? claims_.find(node) : claims_.end();
  const bool steps_down = claim != claims_.end() && run::gives_up_lead(line, claim->second);
  if (steps_down) claims_.erase(claim);
  add_line({.node = node, .text = line, .leads = claims_lead, .steps_down = steps_down});
}

void RunEvents::add_line(run::TraceEvent event) {
  if (is_over_) return;
  traced_.sample(event.node, event.text);
  if (!config_.trace || !began_) return;
  event.what = run::TraceEvent::What::logged;
  event.at = std::max<run::Time>(0, runtime_.time_of_output() - *began_);
  traced_.add(std::move(event));
}

void RunEvents::trace_fault(const run::Fault& fault, bool begins, std::size_t id, std::size_t round) {
  if (!config_.trace) return;
  if (!begins) return trace({.what = run::TraceEvent::What::healed, .operation = id, .text = text_of(fault, config_.roles)});
  trace({.what = run::TraceEvent::What::fault,
         .message = round,
         .operation = id,
         .text = text_of(fault, config_.roles),
         .kind = name_of(fault.kind),
         .nodes = nodes_hit(fault, config_.nodes),
         .label = label_of(fault, config_.roles)});
}

void RunEvents::trace_check(const run::Fault& fault, bool begins, std::string_view because) {
  const std::string label = label_of(fault, config_.roles), text = label + ", " + std::string(because);
  if (!begins) return trace({.what = run::TraceEvent::What::healed, .text = text});
  trace({.what = run::TraceEvent::What::fault,
         .text = text,
         .kind = name_of(fault.kind),
         .nodes = nodes_hit(fault, config_.nodes),
         .label = label,
         .because = because});
}

void RunEvents::trace_state(run::Node node, std::string_view kind, const std::string& value) {
  if (began_ && std::exchange(states_[{node, kind}], value) != value)
    trace({.what = run::TraceEvent::What::state, .node = node, .text = value, .kind = kind});
}

void RunEvents::hand_over(ClientRunResult& result) {
  std::erase(lines_, "");
  result.events = lines_;
  result.losses = annotations_;
  traced_.hand_over(result);
}

}  // namespace clio

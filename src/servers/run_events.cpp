// Tested by tests/servers/ and tests/gate/story_test.cpp.
#include "src/servers/run_events.hpp"

#include "src/run/time_units.hpp"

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
  trace({.what = run::TraceEvent::What::fault, .text = text, .kind = kind, .nodes = std::vector(node == run::kNobody ? 0 : 1, node)});
  trace({.what = run::TraceEvent::What::healed, .text = text});
}

void RunEvents::trace(run::TraceEvent event) {
  if (!config_.trace || !began_ || is_over_) return;
  event.at = now();
  traced_.add(std::move(event));
}

void RunEvents::log(run::Node node, const std::string& line, bool claims_lead) {
  if (!is_over_) traced_.sample(line);
  if (config_.trace) trace({.what = run::TraceEvent::What::logged, .node = node, .text = line, .leads = claims_lead});
}

void RunEvents::trace_fault(const run::Fault& fault, bool begins, std::string text, std::size_t round) {
  if (!begins) return trace({.what = run::TraceEvent::What::healed, .text = std::move(text)});
  trace({.what = run::TraceEvent::What::fault,
         .message = round,
         .text = std::move(text),
         .kind = name_of(fault.kind),
         .nodes = nodes_hit(fault, config_.nodes)});
}

void RunEvents::hand_over(ClientRunResult& result) {
  std::erase(lines_, "");
  result.events = lines_;
  result.losses = annotations_;
  traced_.hand_over(result);
}

}  // namespace clio

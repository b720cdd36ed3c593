// The trace does not say where a node's step begins, so RunConfig::watch_nodes marks where each ends. A step begins with the message or
// request that causes it. A timer leaves no event; its step has the node's last effects before the mark. Effects that wait for the disk
// come later in the trace, but they belong to the same episode, because a node takes no step while it waits.
//
// Tested by tests/apps/playground/story_test.cpp.
#include "src/apps/playground/timeline.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <tuple>
#include <utility>

#include "src/store/manager/membership.hpp"
#include "src/store/protocols/chosen_values.hpp"

namespace clio {
namespace {

using EventKind = run::TraceEvent::What;

struct StepMark {
  store::Node node{};
  std::size_t traced = 0;
  std::optional<std::vector<store::Fact>> facts;
  std::string why;
};

class TimelineCutter {
 public:
  TimelineCutter(RunTimeline& timeline, const store::RunConfig& config)
      : timeline_(timeline), trace_(timeline.run.trace), chosen_(config) {}

  void cut(std::vector<StepMark>& marks) {
    for (StepMark& mark : marks) {
      const auto begin = trace_.begin() + static_cast<std::ptrdiff_t>(next_),
                 end = trace_.begin() + static_cast<std::ptrdiff_t>(mark.traced);
      if (std::none_of(begin, end, causes_step)) add_timer(mark);
      take_until(mark.traced);
      RunTimeline::Episode& episode = timeline_.episodes[latest_.at(mark.node)];
      episode.facts = std::move(mark.facts);
      episode.why = std::move(mark.why);
      episode.traced = mark.traced;
    }
    take_until(trace_.size());
  }

 private:
  static bool causes_step(const run::TraceEvent& event) {
    return event.what == EventKind::delivered || event.what == EventKind::asked || event.what == EventKind::started;
  }
  static bool is_effect(const run::TraceEvent& event) {
    return event.what == EventKind::sent || event.what == EventKind::dropped || event.what == EventKind::noted ||
           event.what == EventKind::answered;
  }

  void add_timer(const StepMark& mark) {
    const store::Time at = mark.traced == 0 ? 0 : trace_[mark.traced - 1].at;
    const auto is_own = [&](const run::TraceEvent& event) { return is_effect(event) && event.node == mark.node && event.at == at; };
    std::size_t begin = mark.traced;
    while (begin > next_ && is_own(trace_[begin - 1])) --begin;
    take_until(begin);
    latest_[mark.node] = timeline_.episodes.size();
    RunTimeline::Episode& episode = timeline_.episodes.emplace_back();
    episode.at = at, episode.node = mark.node;
  }

  void take_until(std::size_t end) {
    for (; next_ < end; ++next_) {
      const run::TraceEvent& event = trace_[next_];
      if (event.what != EventKind::dropped && is_effect(event))
        add_effect(event, latest_.at(event.node));
      else
        add_episode(event);
    }
  }

  void add_effect(const run::TraceEvent& event, std::size_t of) {
    RunTimeline::Episode& episode = timeline_.episodes[of];
    if (event.what == EventKind::answered && event.is_ok) episode.answers = true;
    if (event.what == EventKind::noted && event.note.what == store::Note::What::view) episode.view = event.note.version;
    if (event.what == EventKind::noted && event.note.what == store::Note::What::leads) episode.leads = true;
    if (event.what == EventKind::noted) chosen_.watch(event.node, event.note, episode.chosen);
    if (event.what != EventKind::sent) return;
    RunTimeline::Message& message = timeline_.messages[sent_];
    message.from = event.node;
    message.to = event.peer;
    message.number = event.message;
    message.name = event.text.substr(0, event.text.find(' '));
    message.sent = of;
    by_link_[{event.node, event.peer, event.message}] = sent_;
    episode.sent.push_back(sent_++);
  }

  void add_episode(const run::TraceEvent& event) {
    RunTimeline::Episode episode{.event = next_, .traced = next_ + 1, .at = event.at};
    if (event.what == EventKind::delivered) episode.message = by_link_.at({event.peer, event.node, event.message});
    if (event.what == EventKind::dropped) episode.message = by_link_.at({event.node, event.peer, event.message});
    if (episode.message != RunTimeline::kNone) timeline_.messages[episode.message].ended = timeline_.episodes.size();
    if (causes_step(event)) {
      episode.node = event.node;
      latest_[event.node] = timeline_.episodes.size();
    }
    timeline_.episodes.push_back(std::move(episode));
  }

  RunTimeline& timeline_;
  const std::vector<run::TraceEvent>& trace_;
  store::ChosenValues chosen_;
  std::size_t next_ = 0, sent_ = 0;
  std::map<store::Node, std::size_t> latest_;  ///< each node's last step
  std::map<std::tuple<store::Node, store::Node, std::uint64_t>, std::size_t> by_link_;
};

}  // namespace

RunTimeline timeline_of(store::RunConfig config) {
  RunTimeline timeline;
  std::vector<StepMark> marks;
  std::vector<std::vector<store::Fact>> known(store::node_count(config));
  const std::unique_ptr<store::Protocol> reader = config.protocol->replica(store::node_at(0), config.protocol_options());
  std::string why;
  config.explanation = &why;
  config.trace = true;
  config.stop_when_broken = false;  // as in `clio record`
  config.watch_messages = [&](std::string_view bytes) {
    const bool membership = config.protocol->managed && store::membership::is_ours(bytes);
    timeline.messages.push_back({.gist = membership ? "" : reader->gist(bytes), .membership = membership});
  };
  config.watch_nodes = [&](store::Node node, const store::Protocol& protocol, std::size_t traced) {
    if (marks.size() == RunTimeline::kStepsMax)
      throw std::length_error("this run is too long for the page; use clio record --scenario FILE");
    marks.push_back({.node = node, .traced = traced, .facts = {}, .why = std::exchange(why, {})});
    std::vector<store::Fact> facts = protocol.facts();
    if (facts != known[store::index(node)]) marks.back().facts = known[store::index(node)] = std::move(facts);
  };
  timeline.run = store::simulate(config);
  TimelineCutter(timeline, config).cut(marks);
  return timeline;
}

}  // namespace clio

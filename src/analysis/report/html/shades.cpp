// What was wrong during a run, as bands behind the lines of its plots.
//
// Tested by tests/analysis/report/trace_test.cpp.

#include "src/analysis/report/html/shades.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "src/analysis/draw/measures.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

void sort_by_begin(std::vector<draw::Shade>& shades) {
  std::stable_sort(shades.begin(), shades.end(), [](const draw::Shade& a, const draw::Shade& b) { return a.from < b.from; });
}

}  // namespace

std::vector<draw::Shade> shades_of(const Trace& trace, const History& history) {
  const Time last = draw::end_of(history);
  std::vector<draw::Shade> shades;
  const auto add = [&](Time from, Time until, std::string name) {
    shades.push_back({static_cast<double>(from), static_cast<double>(until == kNever ? std::max(last, from) : until), std::move(name)});
  };
  for (const Trace::Fault& fault : trace.faults) add(fault.from, fault.until, printable(trace.texts[fault.label != 0 ? fault.label : fault.text]));
  std::map<std::uint32_t, Time> down;  // since when a node is
  const auto node_is_down = [&](std::uint32_t node, Time from, Time until) { add(from, until, (trace.named || trace.nodes[node] != "n" + std::to_string(node) ? printable(trace.nodes[node]) : "node " + std::to_string(node)) + " down"); };
  for (const Trace::Note& note : trace.notes) {
    const std::string& what = trace.texts[note.what];
    if (what == "stopped") down.try_emplace(note.node, note.at);
    if (what != "started") continue;
    const auto since = down.find(note.node);
    if (since == down.end()) continue;
    node_is_down(note.node, since->second, note.at);
    down.erase(since);
  }
  for (const auto& [node, since] : down) node_is_down(node, since, kNever);
  sort_by_begin(shades);
  return shades;
}

std::vector<draw::Shade> shades_of(const std::optional<Trace>& trace, const History& history) {
  std::vector<draw::Shade> shades = draw::faults_of_annotations(history);
  if (!trace || !history.timed()) return shades;
  if (trace->named) return shades_of(*trace, history);  // the annotations say the same in other words
  std::set<std::string> annotated;
  for (const draw::Shade& shade : shades) annotated.insert(shade.name);
  for (draw::Shade& shade : shades_of(*trace, history)) {  // `clio record` writes its faults into both files
    if (!annotated.contains(shade.name)) shades.push_back(std::move(shade));
  }
  sort_by_begin(shades);
  return shades;
}

}  // namespace clio

// Which annotations a violation shows, and in which words.
//
// Jepsen records a fault as two steps of its nemesis, and only their names say that they belong together. The pairs here are those of
// jepsen.nemesis and jepsen.nemesis.combined. A name may end in what it is about, as in start-partition or kill-pd. A step is paired only
// if the history has its counterpart, and not with a step about other nodes. The end of a nemesis's step is only when the step returned.
// The end of an annotation in plain words, such as "pause of n1", is that of the fault, and it stands.
//
// Tested by tests/analysis/report/annotations_test.cpp.

#include "src/analysis/judgement/annotations.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <tuple>

#include "checker/explain/cause.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/words.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

using StepNames = std::set<std::string_view, std::less<>>;

std::string_view step_name(const Annotation& annotation) { return std::string_view(annotation.text).substr(0, annotation.text.find(' ')); }

/// A nemesis writes a name, and perhaps data: "kill", "stop-partition healed", "start Cut off {:n1 #{:n2}}".
bool looks_like_nemesis(const Annotation& annotation) {
  const std::string_view name = step_name(annotation);
  return name == annotation.text || name.contains('-') || annotation.text.find_first_of("[{") != std::string::npos;
}

/// Its `node`, or else the words of its text that look like nodes: "n1", "10.0.0.7". One empty name if there are none.
std::set<std::string> nodes_named(const Annotation& annotation) {
  if (!annotation.node.is_null())
    return {annotation.node.as_string() != nullptr ? *annotation.node.as_string() : annotation.node.to_json()};
  std::set<std::string> nodes;
  std::string word;
  for (const char c : annotation.text.substr(step_name(annotation).size()) + " ") {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '-') {
      word += c;
      continue;
    }
    const bool numbered = word.find_first_of("0123456789") != std::string::npos;
    const bool address = std::count(word.begin(), word.end(), '.') > 1;
    if (numbered && (address || std::isalpha(static_cast<unsigned char>(word.front())) != 0)) nodes.insert(word);
    word.clear();
  }
  if (nodes.empty()) nodes.emplace();
  return nodes;
}

/// The name of the step that undoes this one; empty if the history has none.
std::string_view undoing_step(std::string_view name, const StepNames& names) {
  const std::size_t dash = std::min(name.find('-'), name.size());
  const std::string_view verb = name.substr(0, dash), about = name.substr(dash);
  const auto step = [&](std::string_view other) {
    const auto found = names.find(std::string(other).append(about));
    return found == names.end() ? std::string_view() : *found;
  };
  const bool about_processes = about == "-node" || !step("kill").empty();  // then "start" ends a fault
  if (verb == "kill" || (verb == "stop" && about_processes)) return step("restart").empty() ? step("start") : step("restart");
  if (verb == "start" && !about_processes) return step("stop");
  if (verb == "pause") return step("resume");
  if (verb == "bump") return step("reset");
  return {};
}

/// Jepsen lists whom each node does not hear: start-partition [:isolated {"n0" #{"n1"}, "n1" #{"n0"}}]. That becomes
/// "partition n0 | n1". Any other text stays as it is.
std::string with_partition_in_words(const std::string& text) {
  constexpr std::string_view kBeginning = "start-partition [:isolated {";
  if (!text.starts_with(kBeginning) || !text.ends_with("}]")) return text;
  std::map<std::string, std::set<std::string>> unheard;
  std::string receiver;
  bool in_set = false;
  for (std::size_t at = kBeginning.size(); at < text.size(); ++at) {
    if (text[at] == '#' || text[at] == '}') {
      in_set = text[at] == '#';
    } else if (text[at] == '"') {
      const std::size_t end = text.find('"', at + 1);
      if (end == std::string::npos) return text;
      const std::string name = text.substr(at + 1, end - at - 1);
      if (in_set) unheard[receiver].insert(name);
      if (!in_set) receiver = name;
      unheard.try_emplace(name);
      at = end;
    } else if (text[at] != '{' && text[at] != ' ' && text[at] != ',' && text[at] != ']') {
      return text;
    }
  }
  if (unheard.empty()) return "partition that disconnects no node";
  std::set<std::set<std::string>> sides;  // if nobody is in two of them
  for (const auto& node : unheard) {
    std::set<std::string> heard;
    for (const auto& other : unheard) {
      if (!node.second.contains(other.first)) heard.insert(other.first);
    }
    sides.insert(std::move(heard));
  }
  std::size_t members = 0;
  for (const std::set<std::string>& side : sides) members += side.size();
  if (members != unheard.size()) return "partition into overlapping groups";
  return "partition " + joined(sides, " | ", [](const std::set<std::string>& side) { return joined(side, " "); });
}

/// Chooses and words the annotations near the operations of one story.
class NearbySearch {
 public:
  NearbySearch(const History& history, const Counterexample& counterexample) : history_(history), operations_(counterexample.shown) {
    constexpr std::size_t kOperationsMax = 16;
    std::ranges::stable_sort(operations_, [&](OpId a, OpId b) { return history.call(a) > history.call(b); });
    std::ranges::stable_partition(operations_, [&](OpId op) { return op == counterexample.blamed; });
    operations_.resize(std::min(operations_.size(), kOperationsMax));
    for (const OpId op : operations_) {
      first_ = std::min(first_, history.call(op));
      last_ = std::max(last_, end_of(op));
      if (history.node(op) != kNoNode) replicas_.insert(whole_text(history.node_name(history.node(op))));
    }
  }

  [[nodiscard]] std::vector<NearbyAnnotation> find() const {
    constexpr std::size_t kNearbyMax = 3, kColumnsMax = 140;
    const std::vector<Annotation> all = lasting_annotations(history_);
    const WideSum earliest = first_ - shortly();
    std::vector<std::tuple<int, WideSum, std::size_t>> ranked;
    for (std::size_t i = 0; i < all.size() && all[i].begin <= last_; ++i) {
      if (all[i].end < earliest) continue;
      ranked.emplace_back(rank_by_replica(all[i]), distance(all[i], operations_.front()), all.size() - i);  // of equal ones, the later
    }
    std::ranges::sort(ranked);
    std::vector<NearbyAnnotation> nearby;
    std::size_t used = 0;
    for (const auto& rank : ranked) {
      const Annotation& annotation = all[all.size() - std::get<2>(rank)];
      const auto repeats = [&](const NearbyAnnotation& one) {
        return one.annotation.text == annotation.text && one.annotation.node == annotation.node;
      };
      if (std::ranges::any_of(nearby, repeats)) continue;
      std::string phrase = what(annotation) + ", " + when(annotation);
      used += columns(phrase) + 2;
      if (nearby.size() == kNearbyMax || (!nearby.empty() && used > kColumnsMax)) break;
      nearby.push_back({annotation, std::move(phrase)});
    }
    return nearby;
  }

 private:
  /// An operation that timed out counts at its call.
  [[nodiscard]] Time end_of(OpId op) const { return history_.response(op) == kNever ? history_.call(op) : history_.response(op); }

  /// How long before the story a fault may have ended: as long as the story takes, or a twentieth of the history, but at most 10 s.
  [[nodiscard]] WideSum shortly() const {
    Time begin = first_, end = last_;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      begin = std::min(begin, history_.call(id_at<OpId>(i)));
      end = std::max(end, history_.call(id_at<OpId>(i)));
    }
    const WideSum span = std::max(WideSum{last_} - first_, (WideSum{end} - begin) / 20);
    const std::optional<int> exponent = history_.header().time_unit.exponent;
    return exponent ? std::min(span, static_cast<WideSum>(std::min(1e18, std::pow(10.0, 1 - *exponent)))) : span;
  }

  /// 0 if they overlap. Without an end, only the begin of an annotation is certain.
  [[nodiscard]] WideSum distance(const Annotation& annotation, OpId op) const {
    const Time end = annotation.end == kNever ? annotation.begin : annotation.end;
    return std::max({WideSum{0}, WideSum{annotation.begin} - end_of(op), WideSum{history_.call(op)} - end});
  }

  /// 0 if it names a replica of the story, 2 if it is about another replica, else 1.
  [[nodiscard]] int rank_by_replica(const Annotation& annotation) const {
    if (replicas_.empty()) return 1;
    if (!annotation.node.is_null() && replicas_.contains(whole_text(annotation.node))) return 0;
    if (std::ranges::any_of(replicas_, [&](const std::string& name) { return mentions(annotation.text, name); })) return 0;
    return annotation.node.is_null() ? 1 : 2;
  }

  [[nodiscard]] static std::string what(const Annotation& annotation) {
    constexpr std::size_t kTextColumns = 60, kNodeColumns = 20;
    std::string text = annotation.text.empty() ? "an annotation" : with_partition_in_words(annotation.text);
    if (step_name(annotation) == "start" && looks_like_nemesis(annotation)) {  // this word says nothing
      text = text == "start" ? "nemesis start" : "nemesis:" + text.substr(text.find(' '));
    }
    text = clipped(printable(text), kTextColumns);
    if (annotation.node.is_null()) return text;
    const std::string node = clipped(printable(whole_text(annotation.node)), kNodeColumns);
    const std::string* const name = annotation.node.as_string();  // `node` has quotes around such as volume-2
    return mentions(text, node) || (name != nullptr && mentions(text, *name)) ? text : text + " at " + node;
  }

  /// "the read", with its line if the story has another read.
  [[nodiscard]] std::string named(OpId op) const {
    const std::string noun = noun_of(history_, op);
    const bool alone = std::ranges::none_of(operations_, [&](OpId other) {
      return history_.transaction(other) != history_.transaction(op) && noun_of(history_, other) == noun;
    });
    if (alone) return "the " + noun;
    const std::string place = Words(history_, operations_).place(op);
    return place.empty() ? printable(describe(history_, history_.process(op))) + "'s " + noun : "the " + noun + place;
  }

  [[nodiscard]] std::string when(const Annotation& annotation) const {
    const OpId op =
        *std::ranges::min_element(operations_, [&](OpId a, OpId b) { return distance(annotation, a) < distance(annotation, b); });
    if (distance(annotation, op) == 0) {
      if (annotation.begin >= history_.call(op)) return "during " + named(op);
      return "ongoing since " + gap_text(history_, annotation.begin, history_.call(op)) + "before " + named(op);
    }
    const bool lasts = annotation.end != kNever && annotation.end != annotation.begin;
    if (annotation.begin > end_of(op))
      return (lasts ? "began " : "") + gap_text(history_, end_of(op), annotation.begin) + "after " + named(op);
    return (lasts ? "ended " : "") + gap_text(history_, lasts ? annotation.end : annotation.begin, history_.call(op)) + "before " +
           named(op);
  }

  const History& history_;
  std::vector<OpId> operations_;  // the blamed one first, then the latest
  std::set<std::string> replicas_;
  Time first_ = kNever, last_ = std::numeric_limits<Time>::min();
};

}  // namespace

std::vector<Annotation> lasting_annotations(const History& history) {
  if (!history.timed()) return {};
  std::vector<const Annotation*> steps;
  StepNames names;
  for (const Annotation& annotation : history.annotations()) {
    steps.push_back(&annotation);
    names.insert(step_name(annotation));
  }
  std::ranges::stable_sort(steps, [](const Annotation* a, const Annotation* b) { return a->begin < b->begin; });
  std::vector<Annotation> faults;
  std::map<std::string_view, std::multimap<std::string, std::size_t>> open;  // by the step that undoes them, then by node
  for (const Annotation* step : steps) {
    if (const auto waiting = open.find(step_name(*step)); waiting != open.end()) {
      auto& of_node = waiting->second;
      const std::size_t were_open = of_node.size();
      const auto close = [&](auto range) {
        for (auto fault = range.first; fault != range.second; ++fault) {
          faults[fault->second].end = step->end == kNever ? step->begin : step->end;
        }
        of_node.erase(range.first, range.second);
      };
      const std::set<std::string> nodes = nodes_named(*step);
      close(nodes.contains("") ? std::pair(of_node.begin(), of_node.end()) : of_node.equal_range(""));
      for (const std::string& node : nodes) close(of_node.equal_range(node));
      if (of_node.size() < were_open || (step->node.is_null() && looks_like_nemesis(*step))) continue;
    }
    faults.push_back(*step);
    if (step->end != kNever && step->end != step->begin && !looks_like_nemesis(*step)) continue;
    if (const std::string_view undoing = undoing_step(step_name(*step), names); !undoing.empty()) {
      faults.back().end = kNever;
      for (const std::string& node : nodes_named(*step)) open[undoing].emplace(node, faults.size() - 1);
    }
  }
  return faults;
}

std::vector<NearbyAnnotation> annotations_near(const History& history, const Counterexample& counterexample) {
  if (!history.timed() || history.annotations().empty() || counterexample.shown.empty()) return {};
  return NearbySearch(history, counterexample).find();
}

std::string meanwhile_text(const History& history, const Counterexample& counterexample) {
  return joined(annotations_near(history, counterexample), "; ", [](const NearbyAnnotation& one) { return one.phrase; });
}

}  // namespace clio

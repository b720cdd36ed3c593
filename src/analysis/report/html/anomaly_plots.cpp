// A plot has a fixed number of bins, so a page stays small however many reads are anomalous. A click on a bin shows its first read. These
// reads therefore get their counterexamples first.
//
// Tested by tests/browser/anomalies_test.py.

#include "src/analysis/report/html/anomaly_plots.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <numeric>

#include "base/text/utf8.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/user_object.hpp"
#include "checker/listing/windows.hpp"
#include "src/analysis/draw/measures.hpp"
#include "src/analysis/report/anomaly_summary.hpp"
#include "src/analysis/report/html/shades.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr std::size_t kPlotColumns = 100, kPlotLanesMax = 5;
constexpr std::int64_t kOtherLanes = -1;
constexpr std::size_t kFaultCharactersMax = 120;
constexpr std::size_t kExplainedMax = 200;              // of all models together
constexpr std::chrono::milliseconds kExplainTime{500};  // for each model
constexpr std::size_t kDetailedMax = 1000;              // for each model
constexpr std::size_t kUnminimisedOperationsMax = 20;   // on average

std::int64_t position_in_history(OpId op) { return static_cast<std::int64_t>(index(op)); }

/// The time of the responses, or the order of the file if there are no times. As in anomalies_text(), times count from the first call
/// unless they already begin near 0.
class PlotAxis {
 public:
  explicit PlotAxis(const History& history) : history_(history), length_(static_cast<double>(history.size())) {
    if (!history.timed()) return;
    const std::span<const Time> calls = history.columns().call.all();
    const auto [earliest, latest] = std::ranges::minmax_element(calls);
    origin_ = *earliest >= 0 && *earliest <= *latest / 2 ? 0 : static_cast<double>(*earliest);
    length_ = std::max(1.0, static_cast<double>(draw::end_of(history)) - origin_);
  }

  [[nodiscard]] double position(double time) const { return std::clamp((time - origin_) / length_, 0.0, 1.0); }
  [[nodiscard]] double position(OpId op) const {
    if (!history_.timed()) return position(static_cast<double>(index(op)));
    return position(static_cast<double>(history_.response(op) == kNever ? history_.call(op) : history_.response(op)));
  }
  [[nodiscard]] static std::size_t column(double position) {
    return std::min(kPlotColumns - 1, static_cast<std::size_t>(position * kPlotColumns));
  }

  /// Faults that begin in the same column become one band.
  [[nodiscard]] OrderedJson json(const std::vector<draw::Shade>& shades) const {
    std::map<std::size_t, std::vector<const draw::Shade*>> by_column;
    for (const draw::Shade& shade : shades) by_column[column(position(shade.from))].push_back(&shade);
    OrderedJson faults = OrderedJson::array();
    for (const auto& [begin, band] : by_column) {
      double end = band.front()->to;
      for (const draw::Shade* shade : band) end = std::max(end, shade->to);
      const std::string others = band.size() > 1 ? ", and " + std::to_string(band.size() - 1) + " more" : "";
      faults.push_back({position(band.front()->from), position(end), shortened(band.front()->name, kFaultCharactersMax) + others});
    }
    return {{"columns", kPlotColumns}, {"length", length_}, {"fromZero", origin_ == 0}, {"faults", std::move(faults)}};
  }

 private:
  const History& history_;
  double origin_ = 0, length_;
};

/// The node of an operation, or its process if the history has no nodes.
std::int64_t plot_group_of(const History& history, OpId op) {
  if (history.node_count() == 0) return static_cast<std::int64_t>(index(history.process(op)));
  return history.node(op) == kNoNode ? kOtherLanes : static_cast<std::int64_t>(index(history.node(op)));
}

/// The anomalies in each lane. If there are too many groups, those with the fewest anomalies share a lane.
std::map<std::int64_t, std::size_t> plot_lanes(const History& history, const AnomalyList& list) {
  std::vector<std::size_t> counts(history.node_count() == 0 ? history.process_count() : history.node_count());
  std::map<std::int64_t, std::size_t> lanes;
  for (const AnomalousOperation& one : list.operations) {
    const std::int64_t group = plot_group_of(history, one.op);
    ++(group == kOtherLanes ? lanes[kOtherLanes] : counts[static_cast<std::size_t>(group)]);
  }
  std::vector<std::size_t> groups(counts.size());
  std::iota(groups.begin(), groups.end(), std::size_t{0});  // NOLINT(modernize-use-ranges)
  std::ranges::stable_sort(groups, [&](std::size_t a, std::size_t b) { return counts[a] > counts[b]; });
  const std::size_t own_lanes = groups.size() <= kPlotLanesMax ? groups.size() : kPlotLanesMax - 1;
  for (std::size_t i = 0; i < groups.size(); ++i)
    lanes[i < own_lanes ? static_cast<std::int64_t>(groups[i]) : kOtherLanes] += counts[groups[i]];
  return lanes;
}

/// The position of the first read that was not decided.
double first_undecided_position(const History& history, const AnomalyList& list, const PlotAxis& axis) {
  std::vector<double> positions;
  for (const OpId op : all_operations(history)) {
    if (listing::is_answered_read(history, op)) positions.push_back(axis.position(op));
  }
  if (list.decided_reads >= positions.size()) return 1;
  const auto first = positions.begin() + static_cast<std::ptrdiff_t>(list.decided_reads);
  std::nth_element(positions.begin(), first, positions.end());
  return *first;
}

/// Adds the plot to `json`. Returns the indices of the anomalies that get details, the first of each bin before the others.
std::vector<std::size_t> add_plot(OrderedJson& json, const History& history, const AnomalyList& list, const PlotAxis& axis) {
  struct Bin {
    std::size_t count = 0, first = 0;
  };
  const std::map<std::int64_t, std::size_t> lanes = plot_lanes(history, list);
  std::map<std::pair<std::int64_t, std::size_t>, Bin> bins;
  std::vector<std::int64_t> differences;
  std::vector<std::size_t> detailed, others;
  for (std::size_t i = 0; i < list.operations.size(); ++i) {
    const OpId op = list.operations[i].op;
    differences.push_back(position_in_history(op) - (i == 0 ? 0 : position_in_history(list.operations[i - 1].op)));
    const std::int64_t group = plot_group_of(history, op);
    const std::pair place(lanes.contains(group) ? group : kOtherLanes, PlotAxis::column(axis.position(op)));
    Bin& bin = bins.try_emplace(place, Bin{.first = i}).first->second;
    (++bin.count == 1 ? detailed : others).push_back(i);
  }
  json["operations"] = differences;
  json["lanes"] = lanes;
  json["bins"] = OrderedJson::array();
  for (const auto& [place, bin] : bins) json["bins"].push_back({place.first, place.second, bin.count, bin.first});
  if (list.extent == AnomalyList::Extent::first_reads) json["countedTo"] = first_undecided_position(history, list, axis);
  detailed.insert(detailed.end(), others.begin(), others.end());
  detailed.resize(std::min(detailed.size(), kDetailedMax));
  return detailed;
}

/// Explains the first `count` of the `detailed` anomalies.
std::vector<std::optional<Counterexample>> first_explained(const BaseRelations& relations, const AnomalyList& list,
                                                           const std::vector<std::size_t>& detailed, std::size_t count,
                                                           const Limits& limits) try {
  std::vector<AnomalousOperation> chosen;
  for (std::size_t i = 0; i < count; ++i) chosen.push_back(list.operations[detailed[i]]);
  CheckOptions options;
  options.limits = limits.at_most(kExplainTime);
  return explain_anomalies(relations, *list.model, chosen, options);
} catch (const UserObjectError&) {  // the script fails in an order that no model has tried
  return {};
}

OrderedJson anomaly_details(const ModelAnomalies& anomalies, const std::vector<std::size_t>& detailed,
                            std::vector<std::optional<Counterexample>> explained, const StoryOfViolation& story_of) {
  OrderedJson details = OrderedJson::object();
  Verdict verdict;
  verdict.model = anomalies.list.model;
  explained.resize(detailed.size());
  std::size_t operations_left = kDetailedMax * kUnminimisedOperationsMax;
  for (std::size_t i = 0; i < detailed.size(); ++i) {
    const AnomalousOperation& one = anomalies.list.operations[detailed[i]];
    OrderedJson& detail = details[std::to_string(detailed[i])] = OrderedJson::object();
    if (const CauseCode code = anomalies.causes[detailed[i]].code; code != CauseCode::unknown) detail["cause"] = in_words(code);
    if (explained[i]) {
      detail["story"] = story_of({.counterexample = &*explained[i], .verdicts = {&verdict}, .implied = {}, .headline = verdict.model});
    } else if (one.counterexample.size() <= operations_left) {
      operations_left -= one.counterexample.size();
      for (const OpId op : one.counterexample) detail["counterexample"].push_back(position_in_history(op) - position_in_history(one.op));
    }
  }
  return details;
}

}  // namespace

OrderedJson anomaly_plots(const Judgement& judgement, const PageExtras& extras, const StoryOfViolation& story_of) {
  const History& history = judgement.history();
  const std::vector<ModelAnomalies>& all = judgement.anomalies;
  OrderedJson json{{"lists", OrderedJson::array()}};
  for (const ModelAnomalies& one : all) {
    json["lists"].push_back({{"model", one.list.model->id},
                             {"text", anomalies_text(history, one)},
                             {"count", one.list.operations.size()},
                             {"exact", one.list.extent == AnomalyList::Extent::exact}});
  }
  const auto has_several = [](const ModelAnomalies& one) { return one.list.operations.size() > 1; };
  if (history.size() < kFiguresFrom || std::ranges::none_of(all, has_several)) return json;
  const PlotAxis axis(history);
  json["plot"] = axis.json(shades_of(extras.trace, history));
  const BaseRelations relations(history);
  // The weakest models come last and have the shortest lists. They leave the rest of their share to the others.
  std::size_t explained_left = kExplainedMax;
  for (std::size_t i = all.size(); i-- > 0;) {
    OrderedJson& list = json["lists"][i];
    const std::vector<std::size_t> detailed = add_plot(list, history, all[i].list, axis);
    const std::size_t count = std::min(detailed.size(), explained_left / (i + 1));
    explained_left -= count;
    list["details"] = anomaly_details(all[i], detailed, first_explained(relations, all[i].list, detailed, count, extras.limits), story_of);
  }
  return json;
}

}  // namespace clio

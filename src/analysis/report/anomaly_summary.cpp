// Tested by tests/apps/cli/anomalies_test.cpp.

#include "src/analysis/report/anomaly_summary.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <vector>

#include "adapters/load/moved_times.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/phrases.hpp"
#include "src/analysis/report/json.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kNodeColumnsMax = 24;

std::string with_commas(std::size_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t end = digits.size(); end > 3; end -= 3) digits.insert(end - 3, ",");
  return digits;
}

/// Never rounds to 0 or to 100 unless that is exact.
std::string percentage(std::size_t part, std::size_t whole) {
  const double percent = 100.0 * static_cast<double>(part) / static_cast<double>(whole);
  if (percent < 0.05) return "under 0.1 %";
  if (part < whole && percent >= 99.5) return "over 99 %";
  return (percent < 10 ? short_decimals(percent, 1) : decimals(percent, 0)) + " %";
}

std::string amount_text(const History& history, const AnomalyList& list) {
  const std::string count = with_commas(list.operations.size());
  switch (list.extent) {
    case AnomalyList::Extent::exact:
      return count + " of " + with_commas(list.reads) + (list.reads == 1 ? " read (" : " reads (") +
             percentage(list.operations.size(), list.reads) + ")";
    case AnomalyList::Extent::first_reads:
      if (list.operations.empty()) return "at least 1 read; the list was stopped before it was found";
      return "at least " + count + " of " + with_commas(list.reads) + " reads (the first " + with_commas(list.decided_reads) +
             " were decided)";
    case AnomalyList::Extent::disjoint:
    case AnomalyList::Extent::first_disjoint: break;
  }
  return "at least " + count + (history.transactional() ? " transaction" : " operation") + (list.operations.size() == 1 ? "" : "s");
}

std::string node_text(const History& history, const AnomalyCounts& counts, std::size_t total) {
  if (counts.by_node.empty()) return {};
  const auto [node, count] = counts.by_node.front();
  const std::string at = "at " + clipped(printable(describe(history.node_name(node))), kNodeColumnsMax);
  if (count == total) return (total == 1 ? ", " : ", all ") + at;
  return ", " + with_commas(count) + " of them " + at;
}

Time end_of(const History& history, OpId op) { return history.response(op) == kNever ? history.call(op) : history.response(op); }

/// Times count from the first call, unless the file's times already begin near 0.
std::string period_text(const History& history, const AnomalyList& list) {
  const std::optional<int> exponent = history.header().time_unit.exponent;
  if (list.operations.empty() || !history.timed() || !exponent || !history.header().order_for_times.empty()) return {};
  const std::span<const Time> calls = history.columns().call.all();
  const auto [earliest, latest] = std::ranges::minmax_element(calls);
  const bool begins_near_zero = *earliest >= 0 && *earliest <= *latest / 2;
  const auto moment = [&, origin = begins_near_zero ? 0 : *earliest](const AnomalousOperation& one) {
    return rounded_duration(origin, end_of(history, one.op), *exponent);
  };
  const std::string first = moment(list.operations.front()), last = moment(list.operations.back());
  return (first == last ? ", at " + first : ", from " + first + " to " + last) + (begins_near_zero ? "" : " into the run");
}

std::string causes_text(const AnomalyCounts& counts) {
  std::vector<std::string> known;
  std::string unknown;
  for (const auto& [code, count] : counts.by_cause) {
    if (code == CauseCode::unknown) {
      unknown = ", " + with_commas(count) + " of unknown cause";
    } else {
      known.push_back(with_commas(count) + " " + std::string(in_words(code)));
    }
  }
  return known.empty() ? "" : "; " + joined(known, ", ") + unknown;
}

}  // namespace

std::string anomalies_text(const History& history, const ModelAnomalies& anomalies) {
  const AnomalyList& list = anomalies.list;
  const AnomalyCounts counts = counts_of(history, anomalies);
  return amount_text(history, list) + node_text(history, counts, list.operations.size()) + period_text(history, list) + causes_text(counts);
}

nlohmann::ordered_json anomalies_json(const History& history, const ModelAnomalies& anomalies) {
  const AnomalyList& list = anomalies.list;
  const std::size_t at_least = std::max<std::size_t>(list.operations.size(), 1);  // the model is violated
  nlohmann::ordered_json json{{"count", at_least}, {"exact", list.extent == AnomalyList::Extent::exact}};
  if (list.decided_reads > 0) json["reads"] = list.reads;
  if (list.decided_reads > 0) json["decided_reads"] = list.decided_reads;
  if (history.timed() && !list.operations.empty()) {
    for (const auto& [name, one] : {std::pair("first", &list.operations.front()), std::pair("last", &list.operations.back())}) {
      const std::optional<Time> time = recorded_time(history.header(), end_of(history, one->op));
      if (time) json[name] = time_as_in_file(history, *time);
    }
  }
  const AnomalyCounts counts = counts_of(history, anomalies);
  for (const auto& [node, count] : counts.by_node) json["nodes"].push_back({{"node", json_of(history.node_name(node))}, {"count", count}});
  for (const auto& [code, count] : counts.by_cause) json["causes"][std::string(name_of(code))] = count;
  return json;
}

nlohmann::ordered_json time_as_in_file(const History& history, Time time) {
  const int decimals = history.header().time_unit.decimals;
  if (decimals == 0) return time;
  return static_cast<double>(time) / std::pow(10.0, decimals);
}

}  // namespace clio

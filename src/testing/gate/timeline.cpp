// Tested by tests/testing/gate/timeline_test.cpp.
#include "src/testing/gate/timeline.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "checker/explain/words.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kOperationsShown = 8, kFaultsShown = 6;

struct TimelineRow {
  run::Time begin = 0, end = 0;
  std::string who, what = {}, place = {};
};

/// Values with blanks are always in quotes, so this changes only the checker's own words.
std::string replaced_outside_quotes(std::string_view text, const Regex& pattern, const std::string& replacement) {
  std::string result;
  while (!text.empty()) {
    const std::size_t open = std::min(text.find('"'), text.size());
    std::size_t close = open + 1;
    while (close < text.size() && text[close] != '"') close += text[close] == '\\' ? 2 : 1;
    close = std::min(close + 1, text.size());
    result += pattern.replaced_in(std::string(text.substr(0, open)), replacement);
    result += text.substr(open, close - open);
    text.remove_prefix(close);
  }
  return result;
}

/// " at n1". If several nodes have responded, the last one comes last.
std::string serving_nodes(const Words& words, OpId op, const run::Contacts& contacts, const run::Roles& roles) {
  const auto name = [&](run::Node node) { return node_name(node, roles); };
  if (!words.node(op).empty() || contacts.asked.empty()) return words.at_node(op);
  if (contacts.heard.empty()) return " to " + joined(contacts.asked, ", ", name);
  const std::string earlier = joined(contacts.heard.without(contacts.last_heard), ", ", name);
  return " at " + earlier + (earlier.empty() ? "" : ", ") + name(contacts.last_heard);
}

TimelineRow row_of(const History& history, const Words& words, OpId op, const Course& course, const std::string& file) {
  const auto time = [&](Time at) { return run::microseconds_of(at, history.header().time_unit); };
  const std::size_t first = index(history.first_of(history.transaction(op)));
  const run::Contacts contacts = first < course.contacts.size() ? course.contacts[first] : run::Contacts();
  const Status status = history.status(op);
  return {.begin = time(history.call(op)),
          .end = time(status == Status::unknown ? history.call(op) : history.response(op)),
          .who = with_clients(words.process(op)) + serving_nodes(words, op, contacts, course.roles),
          .what = status == Status::ok     ? words.did(op)
                  : status == Status::fail ? "failed: " + words.did(op)
                                           : "may have" + words.had_done(op).substr(std::string_view("had").size()),
          .place = history.line(op) == 0 ? "" : file + ":" + std::to_string(history.line(op))};
}

std::string fault_text(const run::Fault& fault, const Course& course) {
  if (fault.kind == run::Fault::Kind::round && fault.side.size() > 1)
    return "round in which only " + joined(fault.side, ", ", [&](run::Node node) { return node_name(node, course.roles); }) + " can talk";
  const bool loses_power = fault.kind == run::Fault::Kind::crash && !fault.kill && course.has_power_failures;
  return label_of(fault, course.roles) + (loses_power ? " (power failure)" : "") + lost_messages_text(fault, course.roles);
}

/// All faults if there are few, or else those that overlap the operations, if these are few.
void add_faults(std::vector<TimelineRow>& rows, const Course& course) {
  std::vector<run::Fault> faults = course.faults;
  if (faults.size() > kFaultsShown && !rows.empty()) {
    const run::Time begin = std::ranges::min(rows, {}, &TimelineRow::begin).begin, end = std::ranges::max(rows, {}, &TimelineRow::end).end;
    std::erase_if(faults, [&](const run::Fault& fault) { return fault.at > end || std::max(fault.at, fault.until) < begin; });
  }
  if (faults.size() > kFaultsShown) {
    const run::Time first = std::ranges::min(faults, {}, &run::Fault::at).at;
    if (!rows.empty())
      rows.push_back({first, first, counted(faults.size(), "fault") + " occur in this interval, starting here; see the report"});
    return;
  }
  for (const run::Fault& fault : faults) rows.push_back({fault.at, fault.is_instant() ? fault.at : fault.until, fault_text(fault, course)});
}

}  // namespace

std::vector<std::string> timeline_of(const History& history, std::span<const OpId> operations, const Course& course,
                                     const std::string& file) {
  if (!history.timed() || !history.header().time_unit.exponent || operations.size() > kOperationsShown) return {};
  const Words words = Words(history, operations).with_keys();
  std::vector<TimelineRow> rows;
  std::set<run::Time> moments, milliseconds;
  std::array<std::size_t, 2> widths{};
  for (const OpId op : operations) {
    const TimelineRow& row = rows.emplace_back(row_of(history, words, op, course, file));
    moments.insert({row.begin, row.end});
    milliseconds.insert({(row.begin + 500) / 1000, (row.end + 500) / 1000});
    widths = {std::max(widths[0], columns(row.who)), std::max(widths[1], columns(row.what))};
  }
  add_faults(rows, course);
  std::ranges::stable_sort(rows, {}, &TimelineRow::begin);

  const int digits = moments.size() == milliseconds.size() ? 3 : 6;  // the order of the operations must show
  const auto seconds = [&](run::Time time) { return decimals(static_cast<double>(time) / run::kSecond, digits); };
  const std::size_t width = rows.empty() ? 0 : seconds(std::ranges::max(rows, {}, &TimelineRow::end).end).size();
  const auto aligned = [&](run::Time time) { return std::string(width - std::min(width, seconds(time).size()), ' ') + seconds(time); };
  std::vector<std::string> lines;
  for (const TimelineRow& row : rows) {
    std::string line = padded(aligned(row.begin) + (row.end == row.begin ? "" : " to " + aligned(row.end)) + " s", 2 * width + 8);
    line += padded(row.who, widths[0] + 2) + padded(row.what, widths[1] + 2) + row.place;
    lines.push_back(line.erase(line.find_last_not_of(' ') + 1));
  }
  return lines;
}

std::string with_clients(std::string_view explanation) {
  static const Regex kLower(R"(\bprocess (?=-?\d))"), kUpper(R"(\bProcess (?=-?\d))");
  return replaced_outside_quotes(replaced_outside_quotes(explanation, kLower, "client "), kUpper, "Client ");
}

std::string with_file(std::string_view explanation, const std::string& file) {
  static const Regex kLine(R"( \(line (\d+)\))");
  return replaced_outside_quotes(explanation, kLine, file.empty() ? "" : " (" + file + ":$1)");
}

}  // namespace clio::gate

// Tested by tests/testing/gate/timeline_test.cpp.
#include "src/testing/gate/reports/timeline.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "base/text/utf8.hpp"
#include "checker/wording/words.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/words.hpp"

namespace clio::gate {
namespace {

constexpr std::size_t kOperationsShown = 8, kFaultsShown = 6;

struct TimelineRow {
  run::Time begin = 0, end = 0;
  std::string who, what = {}, place = {};
  std::vector<std::string> details = {};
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
std::string serving_nodes(const Words& words, OpId op, const run::Contacts& contacts, const Course& course) {
  const auto name = [&](run::Node node) {
    return index(node) < course.node_names.size() ? course.node_names[index(node)] : node_name(node, course.roles);
  };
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
          .who = with_clients(words.process(op)) + serving_nodes(words, op, contacts, course),
          .what = status == Status::ok     ? words.did(op)
                  : status == Status::fail ? "failed: " + words.did(op)
                                           : "may have" + words.had_done(op).substr(std::string_view("had").size()),
          .place = history.line(op) == 0 ? "" : file + ":" + std::to_string(history.line(op)),
          .details = course.received.contains(op) ? course.received.at(op) : std::vector<std::string>()};
}

std::string fault_text(const run::Fault& fault, const Course& course) {
  if (fault.kind == run::Fault::Kind::round && fault.side.size() > 1)
    return "round in which only " + joined(fault.side, ", ", [&](run::Node node) { return node_name(node, course.roles); }) + " can talk";
  const bool loses_power = fault.kind == run::Fault::Kind::crash && !fault.kill && course.has_power_failures;
  const std::string label = label_of(fault, course.roles);
  return (loses_power ? run::as_power_failure(label) : label) + lost_messages_text(fault, course.roles);
}

/// All faults if there are few, or else those that overlap the operations, if these are few.
void add_faults(std::vector<TimelineRow>& rows, const Course& course) {
  std::vector<run::WordedFault> faults = course.worded_faults;
  for (const run::Fault& fault : course.faults) {
    if (std::ranges::count(course.shown_by_messages, fault) > 0) continue;
    faults.push_back({fault.at, fault.is_instant() ? fault.at : fault.until, fault_text(fault, course)});
  }
  if (faults.size() > kFaultsShown && !rows.empty()) {
    const run::Time begin = std::ranges::min(rows, {}, &TimelineRow::begin).begin, end = std::ranges::max(rows, {}, &TimelineRow::end).end;
    std::erase_if(faults, [&](const run::WordedFault& fault) { return fault.at > end || std::max(fault.at, fault.until) < begin; });
  }
  if (faults.size() > kFaultsShown) {
    const run::Time first = std::ranges::min(faults, {}, &run::WordedFault::at).at;
    if (!rows.empty())
      rows.push_back({first, first, counted(faults.size(), "fault") + " occur in this interval, starting here; see the report"});
    return;
  }
  for (const run::WordedFault& fault : faults) rows.push_back({fault.at, fault.until, fault.text});
}

std::optional<MessageWindow> window_of(const run::Fault& fault) {
  using How = StruckMessage::How;
  if (!fault.is_message_fault() || fault.nodes.empty() || fault.side.empty()) return std::nullopt;
  MessageWindow window{.from = static_cast<std::uint32_t>(index(fault.node())),
                       .to = static_cast<std::uint32_t>(index(fault.receiver())),
                       .at = fault.at,
                       .until = fault.until,
                       .is_of_arrival = fault.repeats_old_datagrams()};
  if (fault.kind == run::Fault::Kind::duplication) window.how = How::repeated;
  if (fault.kind == run::Fault::Kind::reordering) window.how = How::late;
  return window;
}

std::string gist_of(std::string text) {
  constexpr std::size_t kGistMax = 110;
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, ' ');
  return shortened(text.erase(text.find_last_not_of(' ') + 1), kGistMax);
}

std::string gist_of(const Trace& trace, const Trace::Message& message) {
  const std::string& body = trace.bodies[message.body];
  return gist_of(body.empty() || message.is_binary ? trace.texts[message.text] : body);
}

run::Time in_run(const Trace& trace, Time at) { return (at - trace.from) / trace.microsecond; }

MessageNote note_on(const Trace& trace, const StruckMessage& struck) {
  const Trace::Message& message = trace.messages[struck.message];
  const std::string link = "message from " + trace.nodes[message.from] + " to " + trace.nodes[message.to];
  const std::string end = " (the run passes without this): " + gist_of(trace, message);
  if (struck.how == StruckMessage::How::lost) return {in_run(trace, message.sent), link + " is lost" + end};
  const std::string sent = message.line == message.arrival_line
                               ? "before the run"
                               : "at " + decimals(static_cast<double>(in_run(trace, message.sent)) / run::kSecond, 3) + " s";
  return {in_run(trace, message.arrived),
          link + ", sent " + sent + (struck.how == StruckMessage::How::late ? ", arrives late" : ", arrives as a duplicate") + end};
}

std::vector<std::string> lines_on(const Trace& trace, const Clues::Receipt& receipt) {
  const auto name = [&](std::uint32_t node) { return trace.nodes[node]; };
  const std::string start = "while handling it, " + name(receipt.node) + " received ";
  std::vector<std::string> lines;
  for (const auto& [place, times, others] : receipt.senders) {
    const Trace::Message& message = trace.messages[place];
    std::string& line = lines.emplace_back(start + "from " + name(message.from));
    if (times > 1) line += ", " + counted(times, "time");
    if (others > 0) line += " (and " + counted(others, "other message") + ")";
    line += ": " + gist_of(trace, message);
  }
  if (!receipt.silent.empty()) lines.push_back(start + "nothing from " + joined(receipt.silent, ", ", name));
  return lines;
}

}  // namespace

void add_wording(Course& course, const run::Subject& subject, const run::Scenario& scenario, const run::RunRecord& record) {
  for (std::size_t node = 0; node < scenario.nodes; ++node) course.node_names.push_back(subject.node_name(scenario, node));
  std::optional<std::vector<run::WordedFault>> worded = subject.worded_faults(scenario, record);
  if (!worded) return;
  course.faults.clear();
  course.worded_faults = *std::move(worded);
}

std::vector<OpId> operations_to_show(const run::Finding& finding, const run::Subject& subject, const run::RunRecord& record) {
  const std::size_t count = record.history->size();
  std::vector<OpId> operations;
  for (std::size_t i = 0; i < count; ++i) {
    const std::optional<std::size_t> call = subject.invocation_of(record, id_at<OpId>(i));
    const bool is_named = call && std::ranges::count(finding.calls, *call) > 0;
    if (is_named || count <= kOperationsShown) operations.push_back(id_at<OpId>(i));
  }
  return operations;
}

ProvenFaults needed_faults(const run::Shrunk& shrunk, const run::Subject& subject) {
  ProvenFaults needed;
  for (const run::Fault& fault : *shrunk.smallest.schedule) {
    if (std::ranges::count(shrunk.needed, subject.fault_text(shrunk.smallest, fault)) == 0) continue;
    if (const std::optional<MessageWindow> window = window_of(fault)) needed.messages.push_back(*window);
    if (fault.takes_node_down()) needed.stops.push_back({static_cast<std::uint32_t>(index(fault.node())), fault.at});
  }
  return needed;
}

void add_clues(Course& course, const Trace& trace, const Clues& clues) {
  for (const StruckMessage& one : clues.struck) course.messages.push_back(note_on(trace, one));
  for (const run::Fault& fault : course.faults) {
    const std::optional<MessageWindow> window = window_of(fault);
    if (window && std::ranges::any_of(clues.struck, [&](const StruckMessage& one) { return is_hit_by(*window, trace, one); }))
      course.shown_by_messages.push_back(fault);
  }
  std::map<std::size_t, std::string> remarks;  // by line
  for (const Clues::Restart& restart : clues.restarts) {
    for (const std::size_t line : restart.before) remarks.emplace(line, " before its restart");
    remarks[restart.after] = " after its restart";
  }
  for (const Trace::Disagreement& pair : clues.disagreements)
    remarks[pair.first_line] = remarks[pair.second_line] = " (the nodes disagree)";
  for (const Trace::Note& note : trace.notes) {
    if (!remarks.contains(note.line)) continue;
    course.messages.push_back(
        {in_run(trace, note.at), trace.nodes[note.node] + " logs" + remarks[note.line] + ": " + gist_of(trace.texts[note.text])});
  }
  for (const Clues::Receipt& receipt : clues.receipts) course.received[receipt.operation] = lines_on(trace, receipt);
}

void add_losses(Course& course, const Trace& trace, Time until) {
  constexpr std::size_t kLossesShown = 3;
  for (const Trace::Note& note : trace.notes) {
    const std::string& lost = trace.texts[note.text];
    if (trace.texts[note.what] != "power-failed" || lost.empty() || note.at > until) continue;
    course.losses.push_back({in_run(trace, note.at), trace.nodes[note.node] + " loses data that it had not synced: " + gist_of(lost)});
    if (course.losses.size() == kLossesShown) return;
  }
}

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
  for (const MessageNote& note : course.messages) rows.push_back({note.at, note.at, note.text});
  for (const MessageNote& note : course.losses) rows.push_back({note.at, note.at, note.text});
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
    for (const std::string& detail : row.details) lines.push_back(std::string(2 * width + 10, ' ') + detail);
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

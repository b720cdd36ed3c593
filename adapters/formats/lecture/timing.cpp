// What real time is in a diagram. Columns are time in a picture, but in a list they are an accident of typing, and in a table or a
// schedule something else orders the operations. Where the layout says nothing the history gets no times, so linearizability is not judged.
//
// Tested by tests/adapters/lecture_spellings_test.cpp.
#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "adapters/formats/lecture/diagram.hpp"

namespace clio::lecture {
namespace {

constexpr const char* kByBars = "the bars: operations whose bars share a column are concurrent";

/// True if two neighbours in a line satisfy the condition.
template <class Condition>
bool any_neighbours(const std::vector<Entry>& entries, Condition condition) {
  return std::adjacent_find(entries.begin(), entries.end(),
                            [&](const Entry& a, const Entry& b) { return a.line == b.line && condition(a, b); }) != entries.end();
}

/// True if some line was indented on purpose: it begins later than another, behind a gap.
bool is_staggered(const std::vector<Entry>& entries, bool by_tabs) {
  const auto start = [&](const Entry& entry) { return by_tabs ? entry.tabs : entry.on_screen.begin; };
  std::size_t leftmost = start(entries.front());
  for (const Entry& entry : entries) leftmost = std::min(leftmost, start(entry));
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const Entry& entry = entries[i];
    if (i > 0 && entries[i - 1].line == entry.line) continue;
    if (by_tabs ? start(entry) > leftmost : (entry.indented || entry.after_tab) && start(entry) > leftmost + 2) return true;
  }
  return false;
}

/// True unless each process has one line of its own.
bool is_schedule(const std::vector<Entry>& entries) {
  if (any_neighbours(entries, [](const Entry& a, const Entry& b) { return a.process != b.process; })) return true;
  std::map<Value, std::size_t> lines;
  return std::ranges::any_of(entries,
                             [&](const Entry& entry) { return lines.emplace(entry.process, entry.line).first->second != entry.line; });
}

/// Entries with the same step are concurrent. Steps count from 1.
template <class Step>
Timing by_steps(std::vector<Entry>& entries, const std::string& how, Step step) {
  for (Entry& entry : entries) {
    entry.response = 2 * static_cast<Time>(step(entry));
    entry.call = entry.response - 1;
  }
  return {.columns = false, .note = "real time was inferred from " + how};
}

/// True if some operation stands between two vertical lines, unless these lines are the frame of the whole diagram.
bool has_padded_bars(const Diagram& diagram) {
  const OperationPlace::Columns first = diagram.entries.front().bar;
  const auto is_padded = [](const Entry& entry) { return entry.cell > 0 && entry.bar.end != 0; };
  const auto is_like_first = [&](const Entry& entry) { return entry.bar.begin == first.begin && entry.bar.end == first.end; };
  const bool is_frame = diagram.time_lines.empty() && std::ranges::all_of(diagram.entries, is_like_first);
  return !is_frame && std::ranges::any_of(diagram.entries, is_padded);
}

Timing by_bars(std::vector<Entry>& entries) {
  for (Entry& entry : entries) {
    entry.call = static_cast<Time>(entry.bar.begin);
    entry.response = static_cast<Time>(entry.bar.end) - 1;
  }
  return {.note = std::string("real time was inferred from ") + kByBars};
}

Timing without_times(const std::string& why) {
  return {.timed = false,
          .columns = false,
          .note = "real time is ignored, because " + why + "; to show time, use columns or bars such as |--W(x)1--|"};
}

/// If some row is drawn on a time line, so is every row without a gap. Its dashes are then not durations.
void shorten_on_time_lines(Diagram& diagram) {
  if (diagram.time_lines.empty() || diagram.bars) return;
  std::set<std::size_t> with_gaps;
  const Entry* previous = nullptr;
  for (const Entry& entry : diagram.entries) {
    const bool after_duration = previous != nullptr && previous->line == entry.line && previous->trail.end == previous->on_screen.end;
    if (after_duration || (entry.indented && entry.on_screen.begin > diagram.leftmost + 2)) with_gaps.insert(entry.line);
    previous = &entry;
  }
  for (Entry& entry : diagram.entries) {
    if (entry.trail.begin != 0 && (diagram.time_lines.contains(entry.line) || !with_gaps.contains(entry.line)))
      entry.response = std::min(entry.response, static_cast<Time>(entry.trail.begin) - 1);
  }
}

/// Reads the dashes that were durations as separators, and the other way round.
void reverse_lines(std::vector<Entry>& entries) {
  for (Entry& entry : entries) {
    const auto begin = static_cast<Time>(entry.trail.begin), end = static_cast<Time>(entry.trail.end);
    if (begin != 0) entry.response = (entry.response >= begin ? begin : end) - 1;
  }
}

/// Reports the first line that could be either a duration or a separator, if another operation begins within its columns.
Warning ambiguous_line(const Diagram& diagram) {
  if (!diagram.connected && diagram.time_lines.empty()) return {};
  std::set<std::size_t> calls;
  for (const Entry& entry : diagram.entries) calls.insert(entry.on_screen.begin);
  for (const Entry& entry : diagram.entries) {
    const auto call = calls.lower_bound(entry.trail.begin);
    if (entry.status == Status::unknown || call == calls.end() || *call >= entry.trail.end) continue;
    const std::string place = "line " + std::to_string(entry.line) + ", column " + std::to_string(entry.trail.begin) + ": ";
    if (entry.response >= static_cast<Time>(entry.trail.begin)) {
      return {
          "ambiguous-line",
          place +
              "the dashes were read as the duration of the operation before them; if they only draw a timeline, replace them with spaces",
          place + "the dashes were read as a duration; use spaces for idle time"};
    }
    return {"ambiguous-line",
            place + "the drawn line was not read as the duration of the operation before it; to draw a duration, use a bar: |--W(x)1--|",
            place + "the drawn line was not read as a duration; to show one, use |--W(x)1--|"};
  }
  return {};
}

}  // namespace

Timing assign_times(Diagram& diagram) {
  std::vector<Entry>& entries = diagram.entries;
  for (Entry& entry : entries) {
    entry.call = static_cast<Time>(entry.on_screen.begin);
    entry.response = static_cast<Time>(entry.on_screen.end) - 1;
  }
  if (entries.empty() || diagram.plain) return {};
  const auto all = [&](auto condition) { return std::all_of(entries.begin(), entries.end(), condition); };
  const bool cells = diagram.framed || !all([&](const Entry& entry) { return entry.cell == entries.front().cell; });
  if (diagram.shared_line) return without_times("several processes share a line");
  if (diagram.empty_bars || (diagram.dotted && diagram.time_lines.empty())) {
    const std::string why = diagram.empty_bars ? "a bar has no operation in it" : "dots follow an operation";
    return {.timed = false, .columns = false, .note = "real time is ignored, because " + why + "; draw operations as |--W(x)1--|"};
  }
  if (diagram.by_head) {
    if (any_neighbours(entries, [](const Entry& a, const Entry& b) { return a.process == b.process; }))
      return without_times("a cell contains several operations");
    return by_steps(entries, "the rows of the table: operations in one row are concurrent", [](const Entry& entry) { return entry.line; });
  }
  const bool padded = has_padded_bars(diagram);
  if (padded && all([](const Entry& entry) { return entry.bar.end != 0; })) return by_bars(entries);
  if (padded && !cells && !diagram.time_lines.empty()) return without_times("only some operations have a bar of their own");
  if (cells) {
    if (any_neighbours(entries, [](const Entry& a, const Entry& b) { return a.cell == b.cell; }))
      return without_times("a cell contains several operations");
    if (diagram.bars || diagram.outside_table) return without_times("only part of the diagram is a table");
    return by_steps(entries, "the cells of the table: operations in one column are concurrent",
                    [](const Entry& entry) { return entry.cell + 1; });
  }
  if (diagram.by_subscript && !diagram.bars && is_schedule(entries)) {
    std::size_t step = 0;
    Timing timing =
        by_steps(entries, "the order of the text: each operation ends before the next begins", [&](const Entry&) { return ++step; });
    timing.by_text = true;
    return timing;
  }
  const bool by_tabs = !diagram.bars && all([](const Entry& entry) { return entry.after_tab; });
  const bool listed = diagram.listed || (diagram.connected && !diagram.to_scale);
  if (listed && !diagram.bars && !is_staggered(entries, by_tabs))
    return without_times("the operations are listed rather than positioned in time");
  if (by_tabs)
    return by_steps(entries, "the tabs: operations after the same number of tabs are concurrent",
                    [](const Entry& entry) { return entry.tabs; });
  if (diagram.indented_line != 0 &&
      (diagram.indented_line > diagram.leftmost + 2 || !all([&](const Entry& entry) { return diagram.time_lines.contains(entry.line); })))
    return without_times("indented dashes may be either a timeline or an operation's duration");
  shorten_on_time_lines(diagram);
  if (diagram.other_reading == "ambiguous-line") reverse_lines(diagram.entries);
  const char* const how = diagram.tabs   ? "the columns, with a tab stop every 8 columns"
                          : diagram.bars ? kByBars
                                         : "the columns: operations that share a column are concurrent";
  return {.note = std::string("real time was inferred from ") + how, .ambiguity = ambiguous_line(diagram)};
}

}  // namespace clio::lecture

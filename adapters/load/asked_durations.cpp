// Tested by tests/adapters/final_marks_test.cpp.
#include "adapters/load/asked_durations.hpp"

#include <algorithm>
#include <utility>

#include "adapters/lint.hpp"
#include "adapters/load/moved_times.hpp"
#include "adapters/load/partial_logs.hpp"
#include "adapters/load/single_times.hpp"
#include "adapters/versions/declared_versions.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/relations/assumed_writes.hpp"
#include "checker/wording/rounded_time.hpp"

namespace clio {
namespace {

/// How a file of this format can say what its times count.
std::string how_to_state_unit(const Format* format) {
  const std::string_view id = format != nullptr ? format->id : "";
  if (id == "native" || id == "recording") return R"(add "time_unit":"ms" (or ns, us, s) to its header, or )";
  if (id == "csv" || id == "json") return "add the unit to the column mapping, as in --columns call_ms=Start,return_ms=End, or ";
  return format != nullptr && format->takes_columns ? "add --columns time_ns=time (or time_us, time_ms, time_s), or " : "";
}

/// The duration in steps of the history's time, or what is wrong.
Result<Time, std::string> steps_of(const Duration& duration, Rounding rounding, const History& history, const Format* format) {
  if (!history.timed()) return Unexpected(std::string("the history has no times"));
  if (const std::string_view note = moved_times(history.header()); !note.empty()) return Unexpected(std::string(note));
  // Where a file writes its times, a call may equal its line number by chance.
  const bool written = format != nullptr && (format->id == "native" || format->id == "recording" || format->id == "columnar");
  if (!written && times_are_places(history)) {
    const std::string& why = history.header().order_for_times;
    return Unexpected("the history has no clock times, only the order of its events" + (why.empty() ? why : " (" + why + ")"));
  }
  const TimeUnit& unit = history.header().time_unit;
  Result<Time, std::string> steps = time_of(duration, unit, rounding);
  if (!steps) {
    return Unexpected("the history does not specify its time unit; " + how_to_state_unit(format) +
                      "pass a plain number in the history's unit");
  }
  // A bound that becomes 0, or a fraction without a unit, was most likely meant in another unit.
  const bool rounded = *time_of(duration, unit, Rounding::down) != *time_of(duration, unit, Rounding::up);
  if (!rounded || (duration.in_seconds && *steps != 0)) return steps;
  const std::string finer = "the value is more precise than the history's times, whose resolution is " + duration_text(1, unit) + "; ";
  if (duration.in_seconds) return Unexpected(finer + "use 0, or a value no smaller than the resolution");
  return Unexpected(finer + (unit.exponent ? "add a unit, as in 0.5s or 500ms" : "use a multiple of the resolution"));
}

/// Why settled_reads() finds nothing with `after`, and the longest duration with which it would.
Warning why_none_settled(const History& history, Time after) {
  const std::string code = "no-settled-read", none = "--settled-after marks no read as final";
  if (history.transactional()) return {code, none + ": reads in transactions are never final"};
  if (settled_reads(history, 0).empty()) return {code, none + ": no read was called after the last ok update of its key had returned"};
  Time marks_some = 0;
  for (Time marks_none = after; marks_none - marks_some > 1;) {
    const Time middle = marks_some + (marks_none - marks_some) / 2;
    (settled_reads(history, middle).empty() ? marks_none : marks_some) = middle;
  }
  const TimeUnit& unit = history.header().time_unit;
  const std::string longest = "; lower the option to " + typable_time(marks_some, unit, Rounding::down) + " to mark a read";
  return {
      code,
      none + ": no read was called " + duration_text(after, unit) + " or more after the last ok update of its key had returned" + longest,
      none + longest};
}

HistoryOrErrors with_durations(History history, const Format* format, const ReadOptions& options) {
  const auto refuse = [](const char* flag, const std::string& why) {
    return Unexpected(std::vector<InputError>{{0, std::string(flag) + " cannot be applied: " + why}});
  };
  if (options.staleness) {
    const Result<Time, std::string> bound = history.empty() ? Time{0} : steps_of(*options.staleness, Rounding::down, history, format);
    if (!bound) return refuse("--staleness", bound.error());
    history = with_staleness(std::move(history), *bound);
  } else if (const Header& header = history.header(); header.staleness && !history.empty()) {
    const std::string why = header.order_for_times + std::string(moved_times(header));  // at most one of them is there
    if (!why.empty()) return refuse("the file's staleness bound", why);
  }
  if (!options.settled_after || history.empty()) return history;
  const Result<Time, std::string> after = steps_of(*options.settled_after, Rounding::up, history, format);
  if (!after) return refuse("--settled-after", after.error());
  if (const TimeUnit unit = history.header().time_unit; unit.exponent && !options.settled_after->in_seconds && *after != 0) {
    history =
        with_reader_note(history, {"duration-without-unit", "--settled-after has no unit, so it is read in the history's time unit, as " +
                                                                duration_text(*after, unit)});
  }
  if (history.header().partial == Partial::writes) return refuse("--settled-after", "the last update of a key may be missing from the log");
  const Time in_progress = history.header().partial == Partial::start ? std::min(longest_latency(history), kNever - *after) : 0;
  const std::vector<OpId> reads = settled_reads(history, *after + in_progress);
  if (!reads.empty()) return with_final_marks(std::move(history), reads);
  return with_reader_note(history, why_none_settled(history, *after));
}

}  // namespace

History with_reader_note(const History& history, Warning note) {
  Header header = history.header();
  add_note(header, std::move(note));
  return copy_with_header(history, all_operations(history), std::move(header));
}

HistoryOrErrors with_asked_durations(History history, const Format* format, const ReadOptions& options) {
  return with_request_bounds(std::move(history), options, [&](History bounded) {
    HistoryOrErrors timed = with_declared_gaps(std::move(bounded), format, options);
    if (timed) timed = with_durations(*std::move(timed), format, options);
    if (!timed) return timed;
    return with_declared_versions(*std::move(timed), options);
  });
}

}  // namespace clio

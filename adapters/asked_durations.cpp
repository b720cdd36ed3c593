// Tested by tests/adapters/final_marks_test.cpp.
#include "adapters/asked_durations.hpp"

#include <utility>

#include "adapters/lint.hpp"
#include "adapters/moved_times.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"

namespace clio {
namespace {

/// The duration in steps of the history's time, or what is wrong.
Result<Time, std::string> steps_of(const Duration& duration, Rounding rounding, const History& history, const Format* format) {
  if (!history.timed()) return Unexpected(std::string("the history has no times"));
  if (const std::string_view note = moved_times(history.header()); !note.empty()) return Unexpected(std::string(note));
  // Where a file writes its times, a call may equal its line number by chance.
  const bool written = format != nullptr && (format->id == "native" || format->id == "recording" || format->id == "columnar");
  if (!written && times_are_places(history)) {
    const std::string& why = history.header().order_for_times;
    return Unexpected("the history has only the order of its events, and no times of a clock" + (why.empty() ? why : " (" + why + ")"));
  }
  return time_of(duration, history.header().time_unit, rounding);
}

}  // namespace

HistoryOrErrors with_asked_durations(History history, const Format* format, const ReadOptions& options) {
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
  const std::vector<OpId> reads = settled_reads(history, *after);
  if (!reads.empty()) return with_final_marks(std::move(history), reads);
  const std::string why = history.transactional() ? "reads in transactions are never final"
                                                  : "none was called " + duration_text(*after, history.header().time_unit) +
                                                        " or more after the last ok update of its key had returned";
  Header header = history.header();
  header.notes.push_back("--settled-after marks no read: " + why);
  return copy_with_header(history, all_operations(history), std::move(header));
}

}  // namespace clio

// Readers of events move a call one step behind an answer of the same time (events::OrderedTimes). These steps add up where the clock
// ticks more slowly than operations follow each other. The times then run ahead of the clock, and the next pause looks shorter than it was.
// Tested by tests/adapters/final_marks_test.cpp.
#include "adapters/load/moved_times.hpp"

#include <algorithm>
#include <string>

#include "checker/history/duration.hpp"

namespace clio {
namespace {

constexpr std::string_view kMovedCode = "moved-times";
constexpr Duration kMovedMin{.digits = 10, .exponent = -3, .in_seconds = true};
constexpr Time kMovedStepsMin = 10;  // where the unit is unknown

}  // namespace

void keep_shifts(const events::OrderedTimes& times, Header& header) {
  if (!times.shifted().empty()) header.shifted_times.pairs = std::make_shared<const ShiftedTimes::Pairs>(times.shifted());
}

std::optional<Time> recorded_time(const Header& header, Time time) {
  if (const auto& pairs = header.shifted_times.pairs) {
    const auto found = std::partition_point(pairs->begin(), pairs->end(), [&](const auto& pair) { return pair.first < time; });
    if (found != pairs->end() && found->first == time) time = found->second;
  }
  return time == kNever || !header.order_for_times.empty() ? std::nullopt : std::optional(time);
}

void note_moved_times(Time furthest, Header& header) {
  const Result<Time, std::string> least = time_of(kMovedMin, header.time_unit);
  if (furthest < (least ? std::max<Time>(*least, 2) : kMovedStepsMin)) return;
  const std::string moved = "shifted times by up to " + duration_text(furthest, header.time_unit);
  add_note(header,
           {std::string(kMovedCode),
            "many events have the same time; to preserve their order, Clio " + moved +
                ", so durations cannot be measured; record with a finer clock or, if the file is a table, add --columns ties=concurrent",
            "to order events with equal times, Clio " + moved + "; for a table add --columns ties=concurrent"});
  header.time_unit.exponent.reset();
}

std::string_view moved_times(const Header& header) {
  const Warning* const note = find_note(header, kMovedCode);
  return note == nullptr ? std::string_view() : std::string_view(note->text);
}

}  // namespace clio

// Readers of events move a call one step behind an answer of the same time (events::OrderedTimes). These steps add up where the clock
// ticks more slowly than operations follow each other. The times then run ahead of the clock, and the next pause looks shorter than it was.
// Tested by tests/adapters/final_marks_test.cpp.
#include "adapters/moved_times.hpp"

#include <algorithm>
#include <string>

#include "checker/history/duration.hpp"

namespace clio {
namespace {

constexpr std::string_view kMovedNote = "many events share a time, and keeping their order moved times by up to ";
constexpr Duration kMovedMin{.digits = 10, .exponent = -3, .in_seconds = true};
constexpr Time kMovedStepsMin = 10;  // where the unit is unknown

}  // namespace

void note_moved_times(Time furthest, Header& header) {
  const Result<Time, std::string> least = time_of(kMovedMin, header.time_unit);
  if (furthest < (least ? std::max<Time>(*least, 2) : kMovedStepsMin)) return;
  header.notes.push_back(std::string(kMovedNote) + duration_text(furthest, header.time_unit) +
                         ", so durations cannot be measured; record with a finer clock, or read a table with --columns ties=concurrent");
  header.time_unit.exponent.reset();
}

std::string_view moved_times(const Header& header) {
  const auto note = std::find_if(header.notes.begin(), header.notes.end(), [](const auto& one) { return one.starts_with(kMovedNote); });
  return note == header.notes.end() ? std::string_view() : std::string_view(*note);
}

}  // namespace clio

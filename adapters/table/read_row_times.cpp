// Reads the times of one row: a call and a return, one of them with a duration, or a single timestamp.
// Tested by tests/adapters/table_test.cpp.
#include <algorithm>
#include <limits>

#include "adapters/load/single_times.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table_reader.hpp"

namespace clio::table {
namespace {

/// Describes the expected format, for the error about a time that cannot be parsed.
std::string a_time_for(std::string_view text) {
  const std::string expected = "a number or a date with a time of day, such as 2024-05-31T12:00:00Z";
  const bool without_hours = std::count(text.begin(), text.end(), ':') == 1;  // 15:01.1
  return without_hours ? expected + " (a spreadsheet may have hidden the hours: format the column as hh:mm:ss.000 before saving)"
                       : expected;
}

}  // namespace

/// Reads a row that has a duration, and either a call time or a return time.
std::string TableReader::read_span(Operation& row) {
  const Field field = columns_.has(Field::call) ? Field::call : Field::response;
  const auto given_time = times_.of(cell(field).text);
  if (!given_time)
    return "found the " + std::string(names::name_of(field)) + " " + shown(cell(field).text) + "; expected " + a_time_for(cell(field).text);
  row.call = *given_time;
  if (!given(Field::duration)) {
    if (field == Field::response) return "found only a return time; expected a call time or a duration as well";
    row.status = Status::unknown;
    return {};
  }
  const auto took = times_.duration(cell(Field::duration).text, duration_unit_, times_unit_);
  if (!took || *took < 0 || *took > kNever / 4 || *given_time > kNever / 2 || *given_time < -(kNever / 2))
    return "found the duration " + shown(cell(Field::duration).text) + "; expected a number, such as 2.5 or 2.5ms";
  row.response = *given_time + (field == Field::call ? *took : 0);
  row.call = row.response - *took;
  // Rounding can make the call appear to precede the process's previous response.
  const std::size_t slot = index(row.process);
  if (slot >= last_point_.size()) last_point_.resize(slot + 1, std::numeric_limits<Time>::min());
  if (row.call < last_point_[slot] && row.call >= last_point_[slot] - builder_.header().clock_uncertainty) {
    row.call = last_point_[slot];
    row.response = std::max(row.response, row.call);
  }
  last_point_[slot] = row.response;
  return {};
}

std::string TableReader::read_times(Operation& row) {
  row.status = Status::ok;
  if (point_) return read_point(row);
  if (spans_) return read_span(row);
  if (!timed_) return {};
  const auto call = time(Field::call);
  if (!call) return "found the call time " + shown(cell(Field::call).text) + "; expected " + a_time_for(cell(Field::call).text);
  row.call = *call;
  if (!given(Field::response)) {
    row.status = Status::unknown;
    return {};
  }
  const auto response = time(Field::response);
  if (!response || *response == kNever)
    return "found the return time " + shown(cell(Field::response).text) + "; expected an empty cell, or " +
           a_time_for(cell(Field::response).text);
  if (*call > 0 && (*response == 0 || cell(Field::response).text == "-1")) {  // the field was never set
    row.status = Status::unknown;
    return {};
  }
  row.response = *response;
  return {};
}

/// True if the history gets times from the only time column. Precondition: point_ is set.
bool TableReader::uses_single_time() const {
  if (options_.doubts == nullptr) return false;  // a bare reader, whose caller does not call with_request_bounds()
  if (columns_[*point_].filled < columns_[Field::op].filled) return false;
  if (point_ == Field::time) return !columns_.has(Field::duration) && may_try_both_times(options_);
  if (!names_.columns_of(*point_).empty()) return true;
  const auto may_have_returns = [&](std::size_t c) { return !columns_[c].words.empty() && Times().look(columns_[c].words.front()); };
  return std::ranges::none_of(unknown_, may_have_returns);
}

void TableReader::note_single_time() {
  if (builder_.size() == 0) return;
  const std::string& name = columns_[*point_].name;
  if (timed_) {
    const SingleTime known = point_ == Field::call ? SingleTime::call : SingleTime::response;
    return mark_single_time(builder_.header(), point_ == Field::time ? SingleTime::either : known, name);
  }
  std::string advice = "add " + columns_option(options_, {{"return", name}}) + " or " + columns_option(options_, {{"call", name}});
  if (point_ == Field::call) advice = "map the return times with " + columns_option(options_, {{"call", name}, {"return", "COLUMN"}});
  if (columns_[*point_].filled < columns_[Field::op].filled) advice = "log the time of every request";
  add_note(builder_.header(),
           {"no-time-columns", "the column " + shown(name) + " has only one time per operation, so real time is ignored: " + advice,
            "real time is ignored; " + advice});
}

/// The rows must be sorted by a single timestamp, because their order is the session order.
std::string TableReader::read_point(Operation& row) {
  if (!timed_ && !given(*point_)) return {};
  const auto now = time(*point_);
  if (!now || *now == kNever)
    return "found the time " + shown(cell(*point_).text) + "; expected a number or a date with a time of day, such as 2024-05-31T12:00:00Z";
  if (timed_) row.call = row.response = *now;
  Value process;
  if (!read_name(cell(Field::process), process).empty()) return {};
  const std::size_t slot = index(builder_.process(process));
  if (slot >= last_point_.size()) last_point_.resize(slot + 1, std::numeric_limits<Time>::min());
  if (*now < last_point_[slot]) {
    const std::string& name = columns_[*point_].name;
    return "found the time " + shown(cell(*point_).text) + " in the column " + shown(name) +
           ", which is earlier than the time in the process's previous row; expected rows sorted by time." +
           offer(options_, {{"the column contains something else, such as a duration, and the rows are in order", {{"ignore", name}}}}) +
           choice("Otherwise sort the rows by " + shown(name));
  }
  last_point_[slot] = *now;
  return {};
}

}  // namespace clio::table

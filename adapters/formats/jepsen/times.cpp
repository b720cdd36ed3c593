// Times where the clock ticks too slowly, where there is none, and where a file leaves out calls.
//
// The idea: the moments of a file have an order, by :time and then by position. Going through them in that order, the time only stands
// still or grows, and it grows by one where a call follows an answer: then the closed intervals of a history are ordered exactly where the
// file orders the events. Cost: linear where the file is sorted by time but for a few events, as recordings are. Memory: 48 bytes an
// operation while it runs, and nothing where the times of the file will do. Tested by tests/adapters/jepsen_times_test.cpp.
#include "adapters/formats/jepsen/times.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "adapters/events/pairing.hpp"
#include "adapters/load/moved_times.hpp"

namespace clio::jepsen {
namespace {

struct Moment {
  Time time;
  std::uint32_t position;
  std::uint32_t operation;
  bool answer;

  friend bool operator<(const Moment& a, const Moment& b) { return a.time != b.time ? a.time < b.time : a.position < b.position; }
};

/// In the order of the file. At one position, as where a drain took out several elements, operations follow one after the other.
std::vector<Moment> moments_of(const Log& log, bool positions) {
  std::vector<std::uint32_t> begin;
  const auto visit = [&](auto&& take) {
    for (std::uint32_t i = 0; i < log.operations.size(); ++i) {
      const Recorded& recorded = log.operations[i];
      take(Moment{positions ? Time{recorded.called_at} : recorded.call, recorded.called_at, i, false});
      const bool answered = recorded.outcome == Outcome::ok || recorded.outcome == Outcome::fail;
      if (answered) take(Moment{positions ? Time{recorded.returned_at} : recorded.response, recorded.returned_at, i, true});
    }
  };
  visit([&](const Moment& moment) {
    if (begin.size() < moment.position + std::size_t{2}) begin.resize(moment.position + std::size_t{2}, 0);
    ++begin[moment.position + 1];
  });
  for (std::size_t i = 1; i < begin.size(); ++i) begin[i] += begin[i - 1];
  std::vector<Moment> moments(begin.empty() ? 0 : begin.back());
  visit([&](const Moment& moment) { moments[begin[moment.position]++] = moment; });
  return moments;
}

/// Sorts by time what nearly is: whatever stands behind a later moment is taken out, sorted alone and merged.
void sort_by_time(std::vector<Moment>& moments) {
  std::vector<Moment> late;
  std::size_t kept = 0;
  for (const Moment& moment : moments) {
    if (kept != 0 && moment < moments[kept - 1])
      late.push_back(moment);
    else
      moments[kept++] = moment;
  }
  if (late.empty()) return;
  moments.resize(kept);
  std::ranges::stable_sort(late, std::less());
  std::vector<Moment> all;
  all.reserve(kept + late.size());
  std::ranges::merge(moments, late, std::back_inserter(all), std::less());
  moments = std::move(all);
}

/// False where the times would grow beyond what a time holds.
bool give(Log& log, const std::vector<Moment>& moments, bool order_alone, events::OrderedTimes& times) {
  times = {};
  for (const Moment& moment : moments) {
    Recorded& recorded = log.operations[moment.operation];
    (moment.answer ? recorded.response : recorded.call) = times.next(order_alone ? 0 : moment.time, moment.answer);
  }
  return !times.exhausted();
}

/// An operation without an invocation was called at some time after the answer before it in its process, or after the beginning of the
/// file.
std::size_t place_missing_calls(Log& log) {
  std::map<std::pair<Recorded::By, std::int64_t>, const Recorded*> before;
  std::size_t missing = 0;
  for (Recorded& recorded : log.operations) {
    if (recorded.called) continue;
    ++missing;
    const Recorded*& last = before[{recorded.by, recorded.process}];
    recorded.call = last ? last->response : log.earliest;
    recorded.called_at = last ? last->returned_at : 0;
    last = &recorded;
  }
  return missing;
}

std::string why_positions(const Log& log, const std::string& field) {
  const std::size_t missing = log.events - log.events_timed;
  const std::string of_all = " of " + std::to_string(log.events) + " events have ";
  if (log.events == 0) return {};
  if (missing == log.events) return "no event has a " + field;
  if (missing != 0) return std::to_string(missing) + of_all + "no " + field;
  if (log.minus_ones != 0 && log.earliest == -1) return std::to_string(log.minus_ones) + of_all + "the " + field + " -1 (an unknown time)";
  return log.earliest == log.latest && log.operations.size() > 1 ? "all events have the " + field + " " + std::to_string(log.latest)
                                                                 : std::string();
}

/// Jepsen counts nanoseconds, but files in its format are also typed by hand or written with other clocks. If those were taken for
/// nanoseconds, a bound such as 500ms would allow anything. So the times must be those of this century, or look like a run of Jepsen:
/// numbered events, times that count from the start, a run of a second or more, and operations that mostly take 50 microseconds or more.
bool counts_nanoseconds(const Log& log, Time operation_min = 50'000) {
  constexpr Time kSecond = 1'000'000'000;
  constexpr Time kYear2008 = 1'200'000'000 * kSecond, kYear2039 = 2'200'000'000 * kSecond, kStartMax = 1'000 * kSecond;
  if (log.earliest >= kYear2008 && log.latest < kYear2039) return true;
  if (!log.indexed || log.earliest < 0 || log.earliest > kStartMax || log.latest - log.earliest < kSecond) return false;
  std::size_t answered = 0, slow = 0;
  for (const Recorded& recorded : log.operations) {
    if (!recorded.called || recorded.outcome != Outcome::ok) continue;
    ++answered;
    slow += recorded.response - recorded.call >= operation_min ? 1 : 0;
  }
  return slow > answered / 2;
}

}  // namespace

std::string hand_out_times(Log& log, const std::string& field, events::OrderedTimes& moved) {
  std::string why = why_positions(log, field);
  const std::size_t missing = place_missing_calls(log);
  if (missing != 0) {
    add_reader_note(
        log,
        std::to_string(missing) + " of " + std::to_string(log.operations.size()) +
            " operations have no invocation: Clio assumes that each may have begun at any time after its process's previous response (or, "
            "if there is none, after the start of the history)");
  }
  const bool as_it_stands = missing == 0 && !log.drained;
  if (!why.empty() && as_it_stands) {
    for (Recorded& recorded : log.operations) recorded.call = recorded.called_at, recorded.response = recorded.returned_at;
  } else if (!why.empty() || log.ties || !log.sorted || !as_it_stands) {
    std::vector<Moment> moments = moments_of(log, !why.empty());
    sort_by_time(moments);
    if (!give(log, moments, false, moved)) give(log, moments, true, moved);
  }
  return why;
}

void vet_guessed_unit(Log& log, const ReadOptions& options) {
  constexpr Time kSureOperation = 500'000;  // half a second in microseconds, which most operations of a test do not take
  const auto has_unit = [](const std::optional<Duration>& duration) { return duration && duration->in_seconds; };
  if (log.time_unit || !(has_unit(options.staleness) || has_unit(options.settled_after))) return;
  if (!counts_nanoseconds(log, kSureOperation)) {
    log.time_unit = TimeUnit{};
  } else if (!counts_nanoseconds(log, kNever)) {  // they do not count from 1970
    add_note(log, {"assumed-unit", "times were assumed to be in nanoseconds; to confirm that, pass --columns time_ns=time"});
  }
}

void settle_times(Log& log, edn::Syntax syntax, Header& header) {
  const auto field = [&](std::string_view name) {
    return syntax == edn::Syntax::edn ? ":" + std::string(name) : Value(std::string(name)).to_json();
  };
  events::OrderedTimes moved;
  if (log.called) {
    header.order_for_times = hand_out_times(log, field("time"), moved);
    if (header.order_for_times.empty() && log.time_unit) header.time_unit = *log.time_unit;
    if (header.order_for_times.empty() && !log.time_unit && counts_nanoseconds(log)) header.time_unit.exponent = -9;
    if (!header.order_for_times.empty() && log.index_line != 0) {
      add_reader_note(log, field("index") + " does not increase from event to event (first in line " + std::to_string(log.index_line) +
                               "), so Clio ignores this field and uses the order in the file; perhaps each client numbers its own events");
    }
  } else {
    add_note(log, {"no-invocations",
                   "no operation has an invocation (" + field("type") + " " + field("invoke") +
                       "): the call times are unknown, so real time is ignored and the models that need it are skipped",
                   "no operation has an invocation, so the real-time models are skipped"});
  }
  using Times = Nemesis::Times;
  header.annotations = log.nemesis.annotations(!log.called                      ? Times::none
                                               : header.order_for_times.empty() ? Times::clock
                                                                                : Times::positions);
  header.notes = std::move(log.notes);
  if (header.order_for_times.empty()) keep_shifts(moved, header);
  // The elements of a drain take one step each. Without a unit, nothing tells whether that is long.
  if (header.order_for_times.empty() && (header.time_unit.exponent || !log.drained)) note_moved_times(moved.furthest(), header);
}

Status status_of(const Recorded& recorded, Dialect dialect) {
  switch (recorded.outcome) {
    case Outcome::ok: return Status::ok;
    case Outcome::fail: {
      const bool reads = recorded.function == Function::read;
      return dialect == Dialect::maelstrom && recorded.error == Error::indefinite && !reads ? Status::unknown : Status::fail;
    }
    case Outcome::info:
    case Outcome::open: return Status::unknown;
  }
  return Status::unknown;
}

void set_who_and_when(const Log& log, const Recorded& recorded, HistoryBuilder& builder, Operation& row) {
  row.process = recorded.by == Recorded::By::name ? builder.process(Value(log.names[static_cast<std::size_t>(recorded.process)]))
                                                  : builder.process(recorded.process);
  row.line = recorded.line;
  if (!log.called) return;
  row.call = recorded.call;
  row.response = row.status == Status::unknown ? kNever : recorded.response;
}

}  // namespace clio::jepsen

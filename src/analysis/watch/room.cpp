// What is dropped, and when.
//
// Linearizable needs little of the past (needed_later()), so what it does not need goes after each judgement, into the archive. The other
// models may need any write again: a process that has been away may read it. They keep everything until it takes half of the room.
//
// When the room is spent: what has run since long ago is taken as unknown, so that it no longer keeps everything since then. If that is not
// enough, the recent operations stay, with the writes that they read, and the values of all other writes are remembered as dropped.

#include <algorithm>
#include <utility>

#include "src/analysis/watch/closed_part.hpp"
#include "src/analysis/watch/needed_later.hpp"
#include "src/analysis/watch/watch.hpp"

namespace clio::watch {

std::size_t Watch::bytes_of(const std::vector<bool>& operations) const {
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < operations.size(); ++i) bytes += operations[i] ? text_.bytes_of(i) : 0;
  return bytes;
}

void Watch::drop(const History& history, const Moment& moment) {
  const std::size_t operations = history.size();
  if (operations <= settings_.late_operations) return;
  if (history.object() != Object::register_) {
    if (text_.bytes() <= settings_.text_max) return;
    for (Standing& standing : standings_) {
      make_unknown(standing, lines_ + 1,
                   "the memory limit was reached, and Clio can discard old operations only in histories of registers");
      standing.judged = false;
    }
    return;
  }
  std::vector<bool> open(operations, false);
  for (std::size_t i = 0; i < operations; ++i)
    open[i] = text_.completion(i).value_or(moment.lines) >= moment.lines || answer_open(history, id_at<OpId>(i), moment);
  const Time horizon = std::max(horizon_, history.call(id_at<OpId>(operations - 1 - settings_.late_operations)));
  const bool others =
      std::ranges::any_of(standings_, [](const Standing& standing) { return standing.judged && !standing.model->needs_times; });
  std::vector<bool> kept = others || real_time_limited_ ? std::vector<bool>(operations, true) : needed_later(history, open, horizon);
  horizon_ = horizon;
  if (bytes_of(kept) > settings_.text_max / 2) kept = fitting(history, std::move(open));
  keep(kept);
}

std::vector<bool> Watch::fitting(const History& history, std::vector<bool> open) {
  const std::size_t room = settings_.text_max / 2;
  std::size_t recent = history.size();  // from here on
  for (std::size_t bytes = 0; recent > 0; --recent) {
    bytes += text_.bytes_of(recent - 1);
    if (bytes > room / 2) break;
  }
  for (std::size_t i = 0; i < recent; ++i) {
    if (!text_.running(i)) continue;
    text_.make_unknown(i, history.call(id_at<OpId>(i)));
    open[i] = false;
    ends_dropped_ = true;
  }

  bool real_time = false, others = false;
  for (const Standing& standing : standings_) (standing.model->needs_times ? real_time : others) |= standing.judged;
  std::vector<bool> needed(history.size(), false);
  if (real_time && !real_time_limited_) {
    needed = needed_later(history, open, horizon_);
    if (!others && bytes_of(needed) <= room) return needed;
  }
  std::unordered_set<std::uint64_t> found;
  for (std::size_t i = recent; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (const std::optional<ValueId> value = found_by(history, op)) found.insert(packed(history.key(op), *value));
  }
  std::vector<bool> kept(history.size(), true);
  for (std::size_t i = 0; i < recent; ++i) {
    const OpId op = id_at<OpId>(i);
    const bool write = history.kind(op) != Kind::cas && written_by(history, op).has_value();
    kept[i] = write && found.contains(packed(history.key(op), history.value(op)));
  }
  std::vector<bool> left_out = kept;
  left_out.flip();
  close(history, left_out);
  for (std::size_t i = 0; i < kept.size(); ++i) kept[i] = !left_out[i] || open[i];

  std::vector<bool> both = kept;
  for (std::size_t i = 0; i < both.size(); ++i) both[i] = kept[i] || needed[i];
  const bool limits_real_time = real_time && (real_time_limited_ || bytes_of(both) > room + room / 2);
  if (!limits_real_time) kept = std::move(both);
  for (Standing& standing : standings_) {
    if (standing.model->needs_times ? limits_real_time : true)
      make_unknown(standing, lines_ + 1, "the memory limit was reached, and the verdict may depend on older operations that were dropped");
  }
  real_time_limited_ = real_time_limited_ || limits_real_time;
  others_limited_ = true;
  for (std::size_t i = 0; i < kept.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (const std::optional<ValueId> value = kept[i] ? std::nullopt : written_by(history, op))
      dropped_.add(history, history.key(op), *value);
  }
  return kept;
}

void Watch::keep(const std::vector<bool>& operations) {
  std::vector<bool> gone = operations;
  gone.flip();
  if (!std::ranges::contains(gone, true)) return;
  RecordedText kept = text_.part(operations);
  archive_.push_back({.text = std::exchange(text_, std::move(kept)), .gone = std::move(gone)});
  std::size_t bytes = 0;
  for (const Archived& archived : archive_) bytes += archived.text.bytes();
  for (; bytes > settings_.text_max / 4; archive_.pop_front(), archive_whole_ = false) bytes -= archive_.front().text.bytes();
}

}  // namespace clio::watch

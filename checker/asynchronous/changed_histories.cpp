// The engines and the validator both work on these histories, so only the reference evaluator checks this file: tests/oracle.

#include "checker/asynchronous/changed_histories.hpp"

#include <algorithm>
#include <optional>
#include <unordered_set>
#include <utility>
#include <vector>

#include "checker/history/final_reads.hpp"
#include "checker/models/declared_versions.hpp"
#include "checker/objects/small.hpp"

namespace clio::asynchronous {
namespace {

constexpr unsigned kStatusBits = 3;  // of HistoryColumns::flags

std::uint8_t with_status(std::uint8_t flags, Status status) {
  return static_cast<std::uint8_t>((flags & ~kStatusBits) | static_cast<unsigned>(status));
}

/// The columns that eventual changes. All times start as 0. A compare-and-set becomes a write, or is left out if it found another value.
class Edits {
 public:
  explicit Edits(const History& history)
      : kind_(history.columns().kind.all().begin(), history.columns().kind.all().end()),
        flags_(history.columns().flags.all().begin(), history.columns().flags.all().end()),
        call_(history.size()),
        response_(history.size()) {
    for (std::size_t i = 0; i < kind_.size(); ++i) {
      if (kind_[i] != Kind::cas) continue;
      kind_[i] = Kind::write;
      if (is_failed_cas(history, id_at<OpId>(i))) set_status(id_at<OpId>(i), Status::fail);
    }
  }

  [[nodiscard]] Status status(OpId op) const { return static_cast<Status>(flags_[index(op)] & kStatusBits); }
  void set_status(OpId op, Status status) { flags_[index(op)] = with_status(flags_[index(op)], status); }
  void keep_cas(OpId op) { kind_[index(op)] = Kind::cas, set_status(op, Status::ok); }
  void set_times(OpId op, Time call, Time response) { call_[index(op)] = call, response_[index(op)] = response; }

  [[nodiscard]] History view(const History& history, Time clock_uncertainty) && {
    return changed_view(history,
                        {.kind = std::move(kind_), .flags = std::move(flags_), .call = std::move(call_), .response = std::move(response_)},
                        clock_uncertainty);
  }

 private:
  std::vector<Kind> kind_;
  std::vector<std::uint8_t> flags_;
  std::vector<Time> call_, response_;
};

/// Says which updates can matter to the final reads. Ask once for each update.
class Relevance {
 public:
  Relevance(const History& history, std::span<const OpId> final_reads) : history_(history), other_write_(history.key_count()) {
    if (history.object() != Object::register_) return;
    for (const OpId read : final_reads) returned_.insert(packed(history.key(read), history.value(read)));
    if (!history.header().version_order) return;
    highest_.resize(history.key_count());
    for (std::size_t i = 0; i < history.size(); ++i) {
      std::optional<std::int64_t>& highest = highest_[index(history.key(id_at<OpId>(i)))];
      highest = std::max(highest, versions::of_update(history, id_at<OpId>(i)));
    }
  }

  /// Of equal ok updates of a register or set, one is enough. So is one of the writes whose value no final read returned: it overwrites
  /// the initial value, and the others can come before it. With the version order, only the highest version can be the last.
  [[nodiscard]] bool matters(OpId update) {
    const bool ok = history_.status(update) == Status::ok;
    const KeyId key = history_.key(update);
    if (const auto version = highest_.empty() ? std::nullopt : versions::of_update(history_, update))
      return version == highest_[index(key)];
    const Object object = history_.object();
    const std::uint64_t cell = packed(key, history_.value(update));
    if (object == Object::register_ && !returned_.contains(cell)) return ok && std::exchange(other_write_[index(key)], 1) == 0;
    if (!ok || (object != Object::register_ && object != Object::set)) return true;
    return (history_.kind(update) == Kind::remove ? removed_ : written_).insert(cell).second;
  }

 private:
  const History& history_;
  std::unordered_set<std::uint64_t> returned_, written_, removed_;
  std::vector<char> other_write_;                     // by key
  std::vector<std::optional<std::int64_t>> highest_;  // by key; empty without the version order
};

/// All updates have an unknown outcome.
Edits unknown_updates(const History& history) {
  Edits edits(history);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (edits.status(op) == Status::ok && !is_read(history, op)) edits.set_status(op, Status::unknown);
    const bool unknown = edits.status(op) == Status::unknown;
    edits.set_times(op, history.timed() ? history.call(op) : 0, unknown ? kNever : history.timed() ? history.response(op) : 0);
  }
  return edits;
}

}  // namespace

History with_earlier_reads(const History& history, Time bound) {
  if (bound == 0) return changed_view(history, {}, history.header().clock_uncertainty);
  std::vector<Time> calls(history.columns().call.all().begin(), history.columns().call.all().end());
  const Time first = calls.empty() ? 0 : *std::ranges::min_element(calls);  // nothing returns before it
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (!is_read(history, id_at<OpId>(i))) continue;
    const std::uint64_t room = static_cast<std::uint64_t>(calls[i]) - static_cast<std::uint64_t>(first);
    calls[i] = room < static_cast<std::uint64_t>(bound) ? first : calls[i] - bound;
  }
  return with_lagging_reads(history, std::move(calls));
}

History settled_history(const History& history, std::span<const OpId> final_reads) {
  const auto call = [&](OpId op) { return history.timed() ? history.call(op) : 0; };
  const auto end = [&](OpId op) { return history.timed() ? settled(history, op) : 0; };
  std::vector<Time> ends;                                           // of the final reads
  std::vector<std::optional<Time>> first_end(history.key_count());  // by key
  for (const OpId read : final_reads) {
    ends.push_back(end(read));
    std::optional<Time>& first = first_end[index(history.key(read))];
    first = std::min(first.value_or(kNever), end(read));
  }
  std::ranges::sort(ends);
  // Times up to the history's size are for the ok updates. After them, a time counts the final reads that have returned before it.
  const auto rank = [&](Time time) { return static_cast<Time>(history.size()) + (std::ranges::lower_bound(ends, time) - ends.begin()); };
  Edits edits(history);
  Relevance relevance(history, final_reads);
  for (std::size_t i = history.size(); i-- > 0;) {  // backwards, so that the latest of several writes stands for them
    const OpId op = id_at<OpId>(i);
    const std::optional<Time>& first = first_end[index(history.key(op))];
    if (edits.status(op) == Status::fail || !first || is_read(history, op) || !relevance.matters(op)) {
      edits.set_status(op, Status::fail);
    } else if (edits.status(op) == Status::unknown) {
      edits.set_times(op, call(op) <= *first ? 0 : rank(call(op)), kNever);
    } else if (history.object() == Object::counter) {
      edits.set_times(op, static_cast<Time>(i), static_cast<Time>(i));
    }
  }
  for (const OpId read : final_reads) {
    edits.set_status(read, Status::ok);
    edits.set_times(read, rank(call(read)), rank(end(read)));
  }
  return std::move(edits).view(history, 0);
}

History with_unknown_updates(const History& history, std::span<const OpId> left_out) {
  Edits edits = unknown_updates(history);
  for (const OpId read : left_out) edits.set_status(read, Status::fail);
  return std::move(edits).view(history, history.timed() ? history.header().clock_uncertainty : 0);
}

History with_cas_alone(const History& history, OpId cas) {
  Edits edits = unknown_updates(history);
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (is_read(history, id_at<OpId>(i))) edits.set_status(id_at<OpId>(i), Status::fail);
  }
  edits.keep_cas(cas);
  edits.set_times(cas, history.timed() ? history.call(cas) : 0, history.timed() ? history.response(cas) : 0);
  return std::move(edits).view(history, history.timed() ? history.header().clock_uncertainty : 0);
}

History with_reads_of(const History& history, std::span<const OpId> core) {
  std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
  for (std::size_t i = 0; i < flags.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) != Status::ok || !is_read(history, op) || std::ranges::binary_search(core, op)) continue;
    flags[i] = with_status(flags[i], Status::fail);
  }
  return changed_view(history, {.flags = std::move(flags)}, history.header().clock_uncertainty);
}

}  // namespace clio::asynchronous

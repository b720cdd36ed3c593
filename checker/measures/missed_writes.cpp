// For each write, the last read that certainly does not reflect it.
//
// Registers and counters: a read has a level, and it misses the earlier writes above that level. The level of a register's read is the end
// of its latest possible source, and that of a write is its call. The level of a counter's read is its value, and that of an add is the sum
// up to it. So the reads are sorted by level, each with the last called one so far, and a write finds its answer by binary search.
//
// Sets and lists: the reads are numbered in order of call, and each element keeps the runs of consecutive reads that show it. A write looks
// backward through these runs. Each element of a set is a register that holds "present" or "absent".
//
// Tested by tests/checker/measures/write_visibility_test.cpp against the definition.

#include "checker/measures/missed_writes.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "checker/engines/counter_bounds.hpp"
#include "checker/engines/elements.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio {
namespace {

__extension__ using ReadLevel = __int128;  // a time with its uncertainty, or a sum of deltas
constexpr ReadLevel kAboveAllLevels = ReadLevel{1} << 100;

/// Reads of one element that are consecutive in order of call: [begin, end).
struct ReadRun {
  std::uint32_t begin, end;
};

class MissedWrites {
 public:
  explicit MissedWrites(const History& history) : history_(history), last_(history.size(), kNoOp) {}

  /// `writes` are those of the key that did not fail.
  void of_register(KeyId key, const std::vector<OpId>& writes, const std::vector<OpId>& reads) {
    std::vector<ValueId> returned;
    returned.reserve(reads.size());
    for (const OpId read : reads) returned.push_back(history_.value(read));
    sort_and_unique(returned);

    using Start = std::pair<ValueId, ReadLevel>;
    std::vector<std::pair<Start, ReadLevel>> sources;  // by value and call: the latest end so far
    if (std::ranges::binary_search(returned, history_.initial(key))) {
      sources.push_back({{history_.initial(key), -kAboveAllLevels}, -kAboveAllLevels});
    }
    for (const OpId write : writes) {
      const ValueId value = history_.value(write);
      if (std::ranges::binary_search(returned, value)) sources.push_back({{value, call(write)}, settled(write)});
    }
    std::ranges::sort(sources);
    for (std::size_t i = 1; i < sources.size(); ++i) {
      if (sources[i].first.first == sources[i - 1].first.first) sources[i].second = std::max(sources[i].second, sources[i - 1].second);
    }

    Levels levels;
    for (const OpId read : reads) {
      const Start limit{history_.value(read), settled(read)};
      const auto later = std::ranges::partition_point(sources, [&](const auto& source) { return source.first <= limit; });
      if (later != sources.begin() && std::prev(later)->first.first == limit.first) levels.emplace_back(std::prev(later)->second, read);
    }
    prepare(levels);
    for (const OpId write : writes) note(write, last_below(levels, call(write)));
  }

  void of_counter(KeyId key, std::vector<OpId>& adds, const std::vector<OpId>& reads, int sign) {
    const auto number = [&](ValueId value) { return ReadLevel{*history_.value_at(value).as_int()} * sign; };
    Levels levels;
    for (const OpId read : reads) levels.emplace_back(number(history_.value(read)), read);
    prepare(levels);
    std::ranges::sort(adds, [&](OpId a, OpId b) { return std::pair(settled(a), a) < std::pair(settled(b), b); });
    ReadLevel sum = number(history_.initial(key));
    for (const OpId add : adds) {
      const ReadLevel delta = history_.status(add) == Status::ok ? number(history_.value(add)) : 0;
      sum += delta;
      if (delta != 0) note(add, last_below(levels, sum));
    }
  }

  void of_elements(std::vector<OpId>& writes, std::vector<OpId>& reads) {
    const auto place = [&](OpId op) { return std::tuple(history_.value(op), settled(op), op); };
    std::ranges::sort(writes, [&](OpId a, OpId b) { return place(a) < place(b); });
    std::ranges::sort(reads, [&](OpId a, OpId b) { return call(a) < call(b); });
    std::unordered_map<ValueId, Element> elements;
    for (std::uint32_t i = 0; i < writes.size(); ++i) {
      elements.try_emplace(history_.value(writes[i]), Element{.begin = i}).first->second.end = i + 1;
    }
    std::vector<OpId> whole;
    // By write. A set keeps an element's runs at its first write. A list keeps those of the n-th copy at the n-th append.
    std::vector<std::vector<ReadRun>> runs(writes.size());
    for (const OpId read : reads) {
      if (history_.kind(read) == Kind::read) {
        extend_runs(read, static_cast<std::uint32_t>(whole.size()), elements, runs);
        whole.push_back(read);
      } else if (const auto asked = elements.find(history_.value(read)); asked != elements.end()) {
        asked->second.asked[history_.success(read) ? 1 : 0].push_back(read);
      }
    }
    for (const auto& [value, element] : elements) {
      const std::span<const OpId> own = std::span<const OpId>(writes).subspan(element.begin, element.end - element.begin);
      const std::array<std::vector<ReadLevel>, 2> first_calls{first_calls_from(own, false), first_calls_from(own, true)};
      for (std::uint32_t i = element.begin; i < element.end; ++i) {
        const OpId write = writes[i];
        // A read that shows the opposite misses the write, unless it overlaps or follows an opposite write that may have come later.
        const bool shown = history_.kind(write) == Kind::remove;
        const auto open = std::ranges::partition_point(own, [&](OpId other) { return settled(other) < call(write); });
        const ReadLevel until = first_calls[shown ? 0 : 1][static_cast<std::size_t>(open - own.begin())];
        note(write, last_in_runs(whole, runs[history_.object() == Object::list ? i : element.begin], shown, until));
        note(write, last_in_runs(element.asked[shown ? 1 : 0], {}, false, until));
      }
    }
  }

  std::vector<OpId> result() && { return std::move(last_); }

 private:
  using Levels = std::vector<std::pair<ReadLevel, OpId>>;

  struct Element {
    std::uint32_t begin = 0, end = 0;             // its writes
    std::uint32_t reader = 0, copies = 0;         // how often the read with this number shows it
    std::array<std::vector<OpId>, 2> asked = {};  // `contains`, by answer
  };

  [[nodiscard]] ReadLevel call(OpId op) const { return history_.timed() ? history_.call(op) : is_read(history_, op) ? 1 : 0; }
  [[nodiscard]] ReadLevel settled(OpId op) const {
    if (history_.status(op) == Status::unknown) return kAboveAllLevels;
    return history_.timed() ? ReadLevel{history_.response(op)} + history_.header().clock_uncertainty : call(op);
  }

  void note(OpId write, OpId read) {
    OpId& last = last_[index(write)];
    if (read != kNoOp && settled(write) < call(read) && (last == kNoOp || call(last) < call(read))) last = read;
  }

  /// Sorts by level, and replaces each read by the last called one up to it.
  void prepare(Levels& levels) const {
    std::ranges::sort(levels);
    for (std::size_t i = 1; i < levels.size(); ++i) {
      if (call(levels[i].second) < call(levels[i - 1].second)) levels[i].second = levels[i - 1].second;
    }
  }

  static OpId last_below(const Levels& levels, ReadLevel level) {
    const auto above = std::ranges::partition_point(levels, [&](const auto& entry) { return entry.first < level; });
    return above == levels.begin() ? kNoOp : std::prev(above)->second;
  }

  void extend_runs(OpId read, std::uint32_t number, std::unordered_map<ValueId, Element>& elements,
                   std::vector<std::vector<ReadRun>>& runs) const {
    for (const Value& value : shown_by(history_, read)) {
      ValueId id{};
      const auto found = history_.values().find(value, id) ? elements.find(id) : elements.end();
      if (found == elements.end()) continue;
      Element& element = found->second;
      if (std::exchange(element.reader, number) != number) element.copies = 0;
      if (element.begin + element.copies == element.end) continue;
      std::vector<ReadRun>& own = runs[element.begin + element.copies++];
      if (own.empty() || own.back().end != number) own.push_back({number, number});
      ++own.back().end;
    }
  }

  /// By position, and one more: the first call among the removes from there on, or among the other writes.
  [[nodiscard]] std::vector<ReadLevel> first_calls_from(std::span<const OpId> writes, bool of_removes) const {
    std::vector<ReadLevel> first(writes.size() + 1, kAboveAllLevels);
    for (std::size_t i = writes.size(); i-- > 0;) {
      first[i] = (history_.kind(writes[i]) == Kind::remove) == of_removes ? std::min(first[i + 1], call(writes[i])) : first[i + 1];
    }
    return first;
  }

  /// The last called read that settled before `until`, among those inside the runs or among those outside.
  [[nodiscard]] OpId last_in_runs(const std::vector<OpId>& reads, const std::vector<ReadRun>& runs, bool inside, ReadLevel until) const {
    const auto called_later = std::ranges::partition_point(reads, [&](OpId read) { return call(read) < until; });
    for (auto end = static_cast<std::size_t>(called_later - reads.begin()); end > 0;) {
      const auto later = std::ranges::partition_point(runs, [&](const ReadRun& run) { return run.begin < end; });
      const ReadRun run = later == runs.begin() ? ReadRun{0, 0} : *std::prev(later);
      if ((end <= run.end) != inside) {
        end = inside ? run.end : run.begin;
      } else if (settled(reads[--end]) < until) {
        return reads[end];
      }
    }
    return kNoOp;
  }

  const History& history_;
  std::vector<OpId> last_;
};

bool may_write(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  if (history.status(op) == Status::fail || kind == Kind::dequeue || is_read(history, op)) return false;
  return kind != Kind::cas || history.success(op) || history.status(op) == Status::unknown;
}

}  // namespace

bool is_ok_write(const History& history, OpId op) { return history.status(op) == Status::ok && may_write(history, op); }

std::vector<OpId> unmatched_enqueues(const History& history) {
  const auto is_ok = [&](OpId op, Kind kind) { return history.kind(op) == kind && history.status(op) == Status::ok; };
  std::unordered_map<std::uint64_t, std::int64_t> dequeued;
  for (const OpId op : all_operations(history)) {
    if (is_ok(op, Kind::dequeue)) ++dequeued[packed(history.key(op), history.value(op))];
  }
  std::vector<OpId> unmatched;
  for (const OpId op : all_operations(history)) {
    if (is_ok(op, Kind::enqueue) && --dequeued[packed(history.key(op), history.value(op))] < 0) unmatched.push_back(op);
  }
  return unmatched;
}

std::vector<OpId> last_reads_that_miss(const History& history, std::span<const OpId> reads) {
  std::vector<std::vector<OpId>> reads_of(history.key_count()), writes_of(history.key_count());
  for (const OpId read : reads) reads_of[index(history.key(read))].push_back(read);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (may_write(history, op) && !reads_of[index(history.key(op))].empty()) writes_of[index(history.key(op))].push_back(op);
  }
  const std::vector<int> signs = history.object() == Object::counter ? signs_of_deltas(history) : std::vector<int>();
  MissedWrites missed(history);
  for (std::size_t k = 0; k < writes_of.size(); ++k) {
    if (writes_of[k].empty()) continue;
    if (history.object() == Object::register_) {
      missed.of_register(id_at<KeyId>(k), writes_of[k], reads_of[k]);
    } else if (history.object() == Object::counter) {
      missed.of_counter(id_at<KeyId>(k), writes_of[k], reads_of[k], signs[k]);
    } else {
      missed.of_elements(writes_of[k], reads_of[k]);
    }
  }
  return std::move(missed).result();
}

}  // namespace clio

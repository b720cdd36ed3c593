// A cause is told only as far as the recording proves it. It starts from a read and an earlier operation on the same key, both
// among those that the story shows.
//
// - A replica was behind if it answered the read with a lower version than that of the earlier operation.
// - A failover shows in a store with one primary at a time: after a write was acknowledged, another node hands out its version again, or an
//   older one.
// - Without versions, all that is known is that two different replicas answered.
//
// Cost: one sort of the history's writes, and a pass over the history for each write that is shown.
// Tested by tests/checker/evidence/cause_test.cpp.

#include "checker/explain/cause.hpp"

#include <algorithm>
#include <vector>

#include "checker/explain/story.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/words.hpp"

namespace clio {
namespace {

/// A replica that lags or loses writes does not explain values that should not exist.
bool is_about_missed_updates(Anomaly anomaly) {
  return anomaly != Anomaly::thin_air_read && anomaly != Anomaly::aborted_read && anomaly != Anomaly::future_read &&
         anomaly != Anomaly::intermediate_read && anomaly != Anomaly::duplicate_elements;
}

class CauseFinder {
 public:
  CauseFinder(const History& history, const Counterexample& counterexample)
      : history_(history), counterexample_(counterexample), words_(history, {}) {
    shown_ = answered(counterexample.shown);
    find_reads(shown_);
  }

  [[nodiscard]] std::optional<std::string> find() const {
    // A final read comes after the store has settled. If it misses a write, that write is lost and not just late.
    const bool settled = !reads_.empty() && history_.marked_final(reads_.front());
    const bool lost = settled || counterexample_.anomaly == Anomaly::lost_write;
    std::optional<std::string> cause = lost ? failover(shown_) : behind(shown_);
    if (!cause) cause = lost ? behind(shown_) : failover(shown_);
    return cause ? cause : different_replicas(shown_);
  }

 private:
  [[nodiscard]] std::vector<OpId> answered(std::vector<OpId> operations) const {
    std::erase_if(operations, [&](OpId op) { return history_.status(op) != Status::ok || history_.node(op) == kNoNode; });
    return operations;
  }

  /// The blamed read comes first, then the latest ones.
  void find_reads(const std::vector<OpId>& operations) {
    std::copy_if(operations.begin(), operations.end(), std::back_inserter(reads_), [&](OpId op) { return observes(op); });
    std::sort(reads_.begin(), reads_.end(), [&](OpId a, OpId b) { return earlier_in_program(history_, b, a); });
    std::stable_partition(reads_.begin(), reads_.end(), [&](OpId op) { return op == counterexample_.blamed; });
    reads_.resize(std::min(reads_.size(), kShownOperationsMax));
  }

  [[nodiscard]] bool observes(OpId op) const {
    const Kind kind = history_.kind(op);
    return kind == Kind::read || kind == Kind::contains || kind == Kind::cas;
  }
  [[nodiscard]] bool updates(OpId op) const {
    const Kind kind = history_.kind(op);
    return kind == Kind::add || kind == Kind::remove || kind == Kind::append || sets_register(history_, op);
  }
  [[nodiscard]] bool precedes(OpId earlier, OpId read) const {
    return history_.key(earlier) == history_.key(read) && history_.transaction(earlier) != history_.transaction(read) &&
           (in_real_time_order(history_, earlier, read) || in_session_order(history_, earlier, read));
  }

  /// False if the answer shows the update. A counter's sum never shows which additions it holds.
  [[nodiscard]] bool misses(OpId read, OpId update) const {
    if (!updates(update) || !precedes(update, read)) return false;
    if (history_.object() == Object::register_) return !may_observe(history_, read, history_.value(update));
    const bool removed = history_.kind(update) == Kind::remove;
    if (history_.kind(read) == Kind::contains) return history_.value(read) == history_.value(update) && history_.success(read) == removed;
    const Value answer = history_.value_at(history_.value(read)), put = history_.value_at(history_.value(update));
    if (const Value::Array* elements = answer.as_array()) {
      return (std::find(elements->begin(), elements->end(), put) != elements->end()) == removed;
    }
    return answer.as_string() == nullptr || put.as_string() == nullptr || answer.as_string()->find(*put.as_string()) == std::string::npos;
  }

  /// The line of a read that could be taken for another one. Empty for the blamed read, and for the only one.
  [[nodiscard]] std::string which(OpId read) const {
    return read == counterexample_.blamed || (reads_.size() == 1 && !blames_read()) ? "" : words_.place(read);
  }
  [[nodiscard]] bool blames_read() const { return counterexample_.blamed != kNoOp && observes(counterexample_.blamed); }

  /// Whether the write is still there after `takeover`: the new primary shows it, or the last read of its key does.
  [[nodiscard]] bool survives(OpId write, OpId takeover) const {
    OpId last = kNoOp;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!observes(op) || history_.status(op) != Status::ok || is_failed_cas(history_, op) || !precedes(write, op)) continue;
      if (history_.kind(op) == Kind::contains && history_.value(op) != history_.value(write)) continue;
      if (history_.node(op) == history_.node(takeover) && in_real_time_order(history_, takeover, op) && !misses(op, write)) return true;
      if (last == kNoOp || earlier_in_program(history_, last, op)) last = op;
    }
    return last != kNoOp && !misses(last, write);
  }

  [[nodiscard]] std::optional<std::string> behind(const std::vector<OpId>& operations) const {
    for (const OpId read : reads_) {
      const std::optional<std::int64_t> had = history_.version(read);
      if (!had) continue;
      OpId newest = read;
      for (const OpId op : operations) {
        if (precedes(op, read) && history_.version(op) > history_.version(newest)) newest = op;
      }
      // The version of a successful compare-and-set is the one that it created, not the one that it found.
      if (newest == read || updates(read)) continue;
      const std::int64_t was = *history_.version(newest);
      const std::string has = version_text(history_.header(), *had), should = version_text(history_.header(), was);
      const std::string replica = words_.node(read) + which(read);
      if (history_.node(newest) == history_.node(read)) return replica + " had gone back from version " + should + " to " + has + ".";
      // Some stores count bytes of their log, so a larger difference need not be a number of writes.
      return replica + (was - 1 == *had ? " was one version behind (" : " was behind (version ") + has + " instead of " + should + ").";
    }
    return std::nullopt;
  }

  /// The acknowledged writes that have a node and a version, by their responses. Empty unless they look like those of one primary at a
  /// time: the node changes seldom, and versions rise while it stays.
  [[nodiscard]] std::vector<OpId> writes_of_primaries() const {
    constexpr std::size_t kWritesPerFailoverMin = 4;
    std::vector<OpId> writes;
    for (std::size_t i = 0; i < history_.size() && history_.timed(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (updates(op) && history_.status(op) == Status::ok && history_.node(op) != kNoNode && history_.version(op)) writes.push_back(op);
    }
    std::stable_sort(writes.begin(), writes.end(), [&](OpId a, OpId b) { return history_.response(a) < history_.response(b); });
    std::size_t failovers = 0;
    for (std::size_t i = 1; i < writes.size(); ++i) {
      const OpId before = writes[i - 1], write = writes[i];
      if (history_.node(before) != history_.node(write)) {
        ++failovers;
      } else if (in_real_time_order(history_, before, write) && history_.version(write) < history_.version(before)) {
        return {};
      }
    }
    return failovers <= 1 + writes.size() / kWritesPerFailoverMin ? writes : std::vector<OpId>();
  }

  /// Names the last of `operations` (sorted) that a failover lost and that one of the reads misses.
  [[nodiscard]] std::optional<std::string> failover(const std::vector<OpId>& operations) const {
    if (reads_.empty() || operations.empty()) return std::nullopt;
    const std::vector<OpId> writes = writes_of_primaries();
    // Walking backwards, `lowest` is the write with the lowest version among those from `next_primary` on.
    OpId lowest = kNoOp;
    std::size_t next_primary = writes.size();
    for (std::size_t i = writes.size(); i-- > 0;) {
      const OpId write = writes[i];
      if (i + 1 < writes.size() && history_.node(writes[i + 1]) != history_.node(write)) {
        for (; next_primary > i + 1; --next_primary) {
          const OpId later = writes[next_primary - 1];
          if (lowest == kNoOp || history_.version(later) <= history_.version(lowest)) lowest = later;
        }
      }
      if (lowest == kNoOp) continue;
      // Versions that jump by more than there are operations count epochs. Only a read in the new epoch shows that the write is lost.
      const bool jumps = history_.version(lowest) > history_.version(write);
      const auto gap = static_cast<std::uint64_t>(*history_.version(lowest)) - static_cast<std::uint64_t>(*history_.version(write));
      if (jumps && gap <= std::max<std::uint64_t>(history_.size(), 1'000'000)) continue;
      const auto is_in_new_epoch = [&](OpId read) {
        return history_.version(read) >= history_.version(lowest) ||
               (history_.node(read) == history_.node(lowest) && in_real_time_order(history_, lowest, read));
      };
      const auto shows_loss = [&](OpId read) { return misses(read, write) && (!jumps || is_in_new_epoch(read)); };
      if (history_.node(lowest) == history_.node(write) || !in_real_time_order(history_, write, lowest)) continue;
      if (!std::binary_search(operations.begin(), operations.end(), write)) continue;
      if (std::none_of(reads_.begin(), reads_.end(), shows_loss)) continue;
      if (survives(write, lowest)) continue;
      const std::string version = version_text(history_.header(), *history_.version(lowest));
      return "a failover lost " + named(write) + ": " + words_.node(lowest) + " took over from " + words_.node(write) +
             (jumps                                                 ? " without that update, and continued at version "
              : history_.version(lowest) == history_.version(write) ? " and reused version "
                                                                    : " and went back to version ") +
             version + words_.line(lowest) + ".";
    }
    return std::nullopt;
  }

  /// "the write of 14"; "the write" if the value is long or there is none.
  [[nodiscard]] std::string named(OpId update) const {
    constexpr std::size_t kValueBytesMax = 16;
    const std::string value = describe(history_.value_at(history_.value(update)));
    const bool told = history_.value(update) != kNull && value.size() <= kValueBytesMax && !history_.transactional();
    return "the " + (history_.kind(update) == Kind::cas ? "write" : noun_of(history_, update)) + (told ? " of " + value : "");
  }

  [[nodiscard]] std::optional<std::string> different_replicas(const std::vector<OpId>& operations) const {
    const auto said = [&](OpId op) { return mentions(counterexample_.explanation, describe(history_.node_name(history_.node(op)))); };
    for (const OpId read : reads_) {
      if (blames_read() && read != counterexample_.blamed) continue;
      for (const OpId update : operations) {
        if (history_.node(update) == history_.node(read) || (history_.version(update) && history_.version(read))) continue;
        if (!misses(read, update)) continue;
        if (said(update) && said(read)) return std::nullopt;
        return named(update) + " went to " + words_.node(update) + ", and the " + noun_of(history_, read) + which(read) + " to " +
               words_.node(read) + ".";
      }
    }
    return std::nullopt;
  }

  const History& history_;
  const Counterexample& counterexample_;
  Words words_;
  std::vector<OpId> shown_;  // those that a replica answered, sorted
  std::vector<OpId> reads_;
};

}  // namespace

std::optional<std::string> cause_of(const History& history, const Counterexample& counterexample) {
  if (history.node_count() == 0 || !is_about_missed_updates(counterexample.anomaly)) return std::nullopt;
  return CauseFinder(history, counterexample).find();
}

bool mentions(std::string_view text, std::string_view word) {
  const auto in_word = [&](std::size_t at) {
    const char c = at < text.size() ? text[at] : ' ';
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  };
  for (std::size_t at = text.find(word); !word.empty() && at != std::string_view::npos; at = text.find(word, at + 1)) {
    if ((at == 0 || !in_word(at - 1)) && !in_word(at + word.size())) return true;
  }
  return false;
}

std::string noun_of(const History& history, OpId op) {
  if (history.length_of(history.transaction(op)) > 1) return "transaction";
  const Kind kind = history.kind(op);
  if (kind == Kind::cas) return "compare-and-set";
  return kind == Kind::contains ? "lookup" : std::string(name_of(kind));
}

}  // namespace clio

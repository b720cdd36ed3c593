// The final reads of workloads that do not mark them.
//
// Maelstrom's broadcast and counter workloads write :final? true. Its g-set workload does not: it stops the clients, heals the network,
// sleeps for 10 s and lets each client read once. Jepsen's `set` checker expects a test that only adds and then reads at the end.
// A read that merely happens to be last may be stale in a correct store, so nothing is marked without one of these two patterns.
// Tested by tests/adapters/jepsen_final_reads_test.cpp.
#include "adapters/formats/jepsen/closing_reads.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "adapters/lint/lint_tally.hpp"
#include "checker/history/duration.hpp"

namespace clio::jepsen {
namespace {

constexpr Duration kQuietMin{.digits = 5, .exponent = 0, .in_seconds = true};
constexpr std::uint64_t kQuieterBy = 3;  // than any earlier pause, so that a slow test's usual pause does not count
constexpr std::size_t kAddsMin = 10;     // a mixed workload begins with so many adds once in a thousand runs

bool is_plain_read(const Recorded& recorded) { return recorded.function == Function::read; }

class ClosingReads {
 public:
  ClosingReads(Log& log, const Form& form, std::string_view text, edn::Lexer& lexer)
      : operations_(log.operations), form_(form), text_(text), lexer_(lexer) {}

  /// Marks the reads behind the last update if no client was active for a long time before them. Returns the note.
  std::string after_a_pause(const TimeUnit& unit) {
    const Result<Time, std::string> least = time_of(kQuietMin, unit);
    const auto by_call = [](const Recorded& a, const Recorded& b) { return a.call < b.call; };
    if (!least || !std::ranges::is_sorted(operations_, by_call)) return {};
    std::uint64_t longest = 0, second = 0;
    std::size_t first = 0;  // behind the longest pause
    Time busy_until = operations_.front().call;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const Recorded& recorded = operations_[i];
      const std::uint64_t pause =
          recorded.call > busy_until ? static_cast<std::uint64_t>(recorded.call) - static_cast<std::uint64_t>(busy_until) : 0;
      second = std::max(second, std::min(pause, longest));
      if (pause > longest) longest = pause, first = i;
      busy_until = std::max(busy_until, recorded.outcome == Outcome::open ? recorded.call : std::max(recorded.call, recorded.response));
    }
    const auto begin = operations_.begin() + static_cast<std::ptrdiff_t>(first);
    if (longest < static_cast<std::uint64_t>(*least) || longest / kQuieterBy < second) return {};
    if (!std::all_of(begin, operations_.end(), is_plain_read) || std::all_of(operations_.begin(), begin, is_plain_read)) return {};
    const Time second_long = *time_of({.digits = 1, .exponent = 0, .in_seconds = true}, unit);
    return mark_from(first, "no client was active for " +
                                std::to_string(longest / static_cast<std::uint64_t>(std::max<Time>(second_long, 1))) +
                                " s, and then each client read once");
  }

  /// Marks all reads if each was called after all adds of its key. Returns the note.
  std::string after_all_adds() {
    struct Key {
      std::uint32_t added_at = 0;
      bool read = false;
    };
    std::map<std::string_view, Key> keys;
    std::size_t adds = 0;
    for (const Recorded& recorded : operations_) {
      Key& key = keys[key_of(recorded)];
      if (is_plain_read(recorded) ? recorded.called_at <= key.added_at : key.read) return {};
      key.read = key.read || is_plain_read(recorded);
      if (is_plain_read(recorded)) continue;
      ++adds;
      key.added_at = std::max(key.added_at, recorded.outcome == Outcome::ok ? recorded.returned_at : recorded.called_at);
    }
    if (adds < kAddsMin * keys.size()) return {};
    return mark_from(0, "the test only adds and then reads, as Jepsen's set test does");
  }

 private:
  std::string_view key_of(const Recorded& recorded) {
    Span key = recorded.key, value;
    if (form_.keys == Form::Keys::tuples && !split_tuple(recorded.asked, text_, lexer_, key, value)) key = {};
    return key.of(text_);
  }

  /// A client that reads a key again may be waiting for the store to settle. Then nothing is marked.
  std::string mark_from(std::size_t first, const std::string& why) {
    std::vector<Recorded*> reads;
    std::set<std::tuple<Recorded::By, std::int64_t, std::string_view>> readers;
    for (std::size_t i = first; i < operations_.size(); ++i) {
      Recorded& recorded = operations_[i];
      if (!is_plain_read(recorded) || recorded.outcome != Outcome::ok) continue;
      if (!readers.emplace(recorded.by, recorded.process, key_of(recorded)).second) return {};
      reads.push_back(&recorded);
    }
    if (reads.empty()) return {};
    for (Recorded* read : reads) read->final = true;
    return counted(reads.size(), "read is", "reads are") + " treated as final (first in line " + std::to_string(reads.front()->line) +
           "): " + why;
  }

  std::vector<Recorded>& operations_;
  const Form& form_;
  std::string_view text_;
  edn::Lexer& lexer_;
};

}  // namespace

void mark_closing_reads(Log& log, const Form& form, std::string_view text, edn::Lexer& lexer, Header& header) {
  if (log.says_final || !log.called || log.operations.empty() || form.transactional) return;
  if (form.object != Object::set && form.object != Object::counter) return;
  ClosingReads closing(log, form, text, lexer);
  std::string note = closing.after_a_pause(header.time_unit);
  if (note.empty() && form.object == Object::set) note = closing.after_all_adds();
  if (!note.empty()) add_reader_note(header, std::move(note));
}

bool may_seem_to_close(const History& history) {
  if (history.empty() || history.transactional() || (history.object() != Object::set && history.object() != Object::counter)) return false;
  const OpId last = id_at<OpId>(history.size() - 1);
  constexpr Time kSecondInNanoseconds = 1'000'000'000;
  return (history.object() == Object::set && history.size() > kAddsMin) || (history.timed() && history.call(last) > kSecondInNanoseconds);
}

}  // namespace clio::jepsen

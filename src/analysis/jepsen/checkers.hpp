#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/edn/lexer.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "checker/verdict.hpp"

/// Jepsen's checkers of single workloads, as elle-cli runs them. They read a file's events, not a History: the order of the events is real
/// time, and values are taken as they stand, without independent keys. Each takes time linear in the file, apart from sorting.
namespace clio::jepsen {

/// What a checker is given: a file's operations, and elle-cli's options.
struct CheckerInput {
  const Log& log;
  std::string_view text;  ///< what the spans of `log` lie in
  edn::Syntax syntax;
  std::size_t group_size = 0;                ///< long-fork: the number of keys in each read
  bool negative_balances = false;            ///< bank: they are allowed
  std::optional<std::int64_t> total_amount;  ///< bank: without it, the sum of the first read
  std::string_view add = "add";              ///< set-full: the :f of an add

  /// Whether the operation's :f is exactly this word. Jepsen knows no synonyms.
  [[nodiscard]] bool is(const Recorded& operation, std::string_view function) const;
  /// The ok operations that are named :read, in the order of their completions.
  [[nodiscard]] std::vector<const Recorded*> ok_reads() const;
  /// A value of the file; null if it is absent.
  [[nodiscard]] Value value(const Span& span) const;
  /// Throws Unjudgeable if an operation has no invocation.
  void require_invocations() const;
};

struct CheckerResult {
  Answer answer = Answer::unknown;
  Value::Members fields;    ///< under Jepsen's names, without valid?
  std::string explanation;  ///< why the answer is not true
};

/// The history breaks an assumption of the checker. Jepsen's checker throws there, and elle-cli prints `unknown`.
class Unjudgeable : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// What set-full finds out about an element. It points into the log.
struct SetElement {
  enum class Fate : std::uint8_t { stable, lost, never_read, never_added };
  Value value;
  Fate fate = Fate::never_added;
  std::int64_t latency_ms = 0;             ///< from `known` until it was stable or lost
  const Recorded* add = nullptr;           ///< the last one
  const Recorded* known = nullptr;         ///< the first ok operation to complete that added or showed it
  const Recorded* last_present = nullptr;  ///< of the reads that show it, the one that was called last
  const Recorded* last_absent = nullptr;   ///< likewise, of those that miss it
  const Recorded* repeated_in = nullptr;   ///< a read that shows it `most_shown` times, if that is more than once
  std::size_t most_shown = 0;
};
/// The elements that were added, in the order of their adds, and then those that were only read.
[[nodiscard]] std::vector<SetElement> follow_set(const CheckerInput& input);
/// The quantiles that set-full reports, by their names and in order. Precondition: there are latencies.
[[nodiscard]] Value::Members latency_quantiles(std::vector<std::int64_t> latencies);

/// The last read holds every acknowledged element, and only elements that somebody tried to add.
[[nodiscard]] CheckerResult check_set(const CheckerInput& input);
/// No element is lost: missing from the last read, although it had been acknowledged or read before. Stale reads are only counted.
[[nodiscard]] CheckerResult check_set_full(const CheckerInput& input);
/// Each read lies between the sum of the adds acknowledged before its call and the sum of those called before its answer.
[[nodiscard]] CheckerResult check_counter(const CheckerInput& input);
/// Each read has known accounts, the right total and no negative balance.
[[nodiscard]] CheckerResult check_bank(const CheckerInput& input);
/// Of two reads of the same keys, one sees all the writes that the other sees.
[[nodiscard]] CheckerResult check_long_fork(const CheckerInput& input);

}  // namespace clio::jepsen

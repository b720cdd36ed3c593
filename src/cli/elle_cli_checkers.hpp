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

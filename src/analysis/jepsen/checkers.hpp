#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/jepsen/log.hpp"
#include "base/edn/lexer.hpp"
#include "checker/verdict.hpp"

/// Jepsen's checkers for individual workloads, as elle-cli runs them. They read a file's events, not a History. The order of the events
/// serves as real time, and values are not split into Jepsen's independent keys. Each checker takes linear time, apart from sorting.
namespace clio::jepsen {

/// The input of a checker: a file's operations and elle-cli's options.
struct CheckerInput {
  const Log& log;
  std::string_view text;  ///< the file's contents, into which each Span of `log` points
  edn::Syntax syntax;
  std::size_t group_size = 0;                ///< long-fork: the number of keys in each read
  bool negative_balances = false;            ///< bank: true if negative balances are allowed
  std::optional<std::int64_t> total_amount;  ///< bank: defaults to the sum of the first read
  std::string_view add = "add";              ///< set-full: the :f of an add

  /// True if the operation's :f is exactly `function`. Jepsen does not accept synonyms.
  [[nodiscard]] bool is(const Recorded& operation, std::string_view function) const;
  /// The ok operations whose :f is :read, in the order of their completions.
  [[nodiscard]] std::vector<const Recorded*> ok_reads() const;
  /// Returns the value at `span` in the file, or null if it is absent.
  [[nodiscard]] Value value(const Span& span) const;
  /// Throws Unjudgeable if an operation has no invocation.
  void require_invocations() const;
};

struct CheckerResult {
  Answer answer = Answer::unknown;
  Value::Members fields;    ///< the fields of Jepsen's result map, except :valid?
  std::string explanation;  ///< the reason why :valid? is not true
};

/// Thrown if the history breaks an assumption of the checker. For such a history, Jepsen's own checker throws and elle-cli prints
/// `unknown`.
class Unjudgeable : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The result of Jepsen's set-full checker for one element of the set. The pointers point into CheckerInput::log.
struct SetElement {
  enum class Fate : std::uint8_t { stable, lost, never_read, never_added };
  Value value;
  Fate fate = Fate::never_added;
  std::int64_t latency_ms = 0;             ///< the time from `known` until the element became stable or lost
  const Recorded* add = nullptr;           ///< the last add of the element
  const Recorded* known = nullptr;         ///< the ok add or read that first proved the element to be in the set
  const Recorded* last_present = nullptr;  ///< the latest read (by call time) that returned the element
  const Recorded* last_absent = nullptr;   ///< the latest read (by call time) that did not return the element
  const Recorded* repeated_in = nullptr;   ///< the read with the most copies of the element; null if no read has duplicates
  std::size_t most_shown = 0;              ///< the largest number of copies of the element in one read
};
/// Returns the result for each element: first the added elements, in the order of their adds, then the elements that were read but never
/// added.
[[nodiscard]] std::vector<SetElement> follow_set(const CheckerInput& input);
/// Returns the quantiles that set-full reports, with their names and in order. Precondition: `latencies` is not empty.
[[nodiscard]] Value::Members latency_quantiles(std::vector<std::int64_t> latencies);

/// Checks that the last read contains every acknowledged element, and only elements that some client tried to add.
[[nodiscard]] CheckerResult check_set(const CheckerInput& input);
/// Checks that no element is lost. An element is lost if it was acknowledged or read, but is missing from the last read. Stale reads are
/// counted, but do not fail the check.
[[nodiscard]] CheckerResult check_set_full(const CheckerInput& input);
/// Checks that each read lies between two bounds. The lower bound is the sum of the adds acknowledged before the read was called. The upper
/// bound is the sum of the adds called before the read returned.
[[nodiscard]] CheckerResult check_counter(const CheckerInput& input);
/// Checks that each read has only known accounts, the correct total and no negative balance.
[[nodiscard]] CheckerResult check_bank(const CheckerInput& input);
/// Checks that no two reads of the same keys disagree on the order of writes: one of the two must see every write that the other sees.
[[nodiscard]] CheckerResult check_long_fork(const CheckerInput& input);

}  // namespace clio::jepsen

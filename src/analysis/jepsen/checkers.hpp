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

/// Jepsen's checkers for individual workloads, as elle-cli runs them. They read a file's events, not a History. The order of the events
/// serves as real time, and values are not split into Jepsen's independent keys. Each checker takes linear time, apart from sorting.
namespace clio::jepsen {

/// The input of a checker: a file's operations and elle-cli's options.
struct CheckerInput {
  const Log& log;
  std::string_view text;  ///< the text that the spans of `log` refer to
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

/// Thrown if the history breaks an assumption of the checker. Jepsen's checker throws in that case too, and elle-cli prints `unknown`.
class Unjudgeable : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The result of set-full for one element. The pointers point into the log.
struct SetElement {
  enum class Fate : std::uint8_t { stable, lost, never_read, never_added };
  Value value;
  Fate fate = Fate::never_added;
  std::int64_t latency_ms = 0;             ///< the time from `known` until the element became stable or lost
  const Recorded* add = nullptr;           ///< the last add of the element
  const Recorded* known = nullptr;         ///< of the ok operations that added or returned the element, the first to complete
  const Recorded* last_present = nullptr;  ///< the last-called read that returned the element
  const Recorded* last_absent = nullptr;   ///< the last-called read that did not return the element
  const Recorded* repeated_in = nullptr;   ///< a read that returned the element `most_shown` times; null without duplicates
  std::size_t most_shown = 0;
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
/// Checks that, for any two reads of the same keys, one of them sees all the writes that the other sees.
[[nodiscard]] CheckerResult check_long_fork(const CheckerInput& input);

}  // namespace clio::jepsen

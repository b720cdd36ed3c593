#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::gate {

/// The smallest staleness bound with which a run, or every run of a case, satisfies the consistency model bounded-staleness.
struct LeastBound {
  enum class Kind : std::uint8_t {
    exact,
    at_least,  ///< the true bound may be larger, because the measurement reached a limit or failed, or a run contained scans
    none,      ///< the model is violated however large the bound is
  };
  Kind kind = Kind::exact;
  std::string bound = "0";  ///< in the syntax that duration_of() parses; "0" if `kind` is Kind::none
  std::uint64_t seed = 0;   ///< the seed of the first run that needed this bound
  std::string read = {};    ///< the stalest read, which determines the bound; empty if there is none or it is unknown

  bool operator==(const LeastBound&) const = default;
};

/// Measures the smallest staleness bound of a run that is not linearizable. Returns `nullopt` if bounded-staleness does not apply.
[[nodiscard]] std::optional<LeastBound> least_bound(const History& history, std::uint64_t seed, const Limits& limits);

/// Merges the bound of one run into `all`, the bound of all runs so far. Runs must be added in seed order.
void add_run(std::optional<LeastBound>& all, const LeastBound& run);

/// Returns the duration `now` divided by the duration `before`. The result is 1 if they are equal, infinity if only `before` is 0, and
/// `nullopt` if only one of them has a unit. Precondition: duration_of() accepts both.
[[nodiscard]] std::optional<double> bound_ratio(const std::string& before, const std::string& now);

/// Returns the bound in microseconds, or `nullopt` if it is missing, is not exact or has no unit.
[[nodiscard]] std::optional<std::uint64_t> microseconds_of(const std::optional<LeastBound>& least);

/// Returns a text such as "12.5ms", "at least 12.5ms" or "no bound".
[[nodiscard]] std::string bound_text(const LeastBound& least);
/// Like bound_text(), but a bound other than 0 is followed by the stalest read: "12.5ms (seed 7, P2 R(k0)5, op 31)".
[[nodiscard]] std::string bound_and_read_text(const LeastBound& least);

/// least_bound_json() formats a bound as JSON for results and shards. read_least_bound() parses that JSON, and throws WrongMember.
[[nodiscard]] nlohmann::ordered_json least_bound_json(const LeastBound& least);
[[nodiscard]] LeastBound read_least_bound(const nlohmann::ordered_json& json, const std::string& where);

/// Validates a duration in a configuration or result and returns it as text. The JSON value may also be a number. Throws WrongMember.
[[nodiscard]] std::string read_duration(const nlohmann::ordered_json& json, const std::string& where);

}  // namespace clio::gate

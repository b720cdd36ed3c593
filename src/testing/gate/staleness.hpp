#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::gate {

/// The least bound with which a run, or every run of a case, satisfies bounded-staleness.
struct LeastBound {
  enum class Kind : std::uint8_t {
    exact,
    at_least,  ///< a limit ended the measuring of some run, or it had scans
    none,      ///< no bound holds
  };
  Kind kind = Kind::exact;
  std::string bound = "0";  ///< as duration_of() reads it; "0" where none holds
  std::uint64_t seed = 0;   ///< of the first run that needs it
  std::string read = {};    ///< the read of that run that needs it, in words; empty: there is none, or it is not known

  bool operator==(const LeastBound&) const = default;
};

/// Measures a run that is not linearizable. Nothing where bounded-staleness does not apply.
[[nodiscard]] std::optional<LeastBound> least_bound(const History& history, std::uint64_t seed, const Limits& limits);

/// Makes `all` hold for one more run. Runs are added in seed order.
void add_run(std::optional<LeastBound>& all, const LeastBound& run);

/// `now` divided by `before`: 1 if they are equal, infinite if only `before` is 0. Nothing if only one of them has a unit.
/// Precondition: duration_of() reads both.
[[nodiscard]] std::optional<double> bound_ratio(const std::string& before, const std::string& now);

/// "12.5ms", "at least 12.5ms" or "no bound".
[[nodiscard]] std::string bound_text(const LeastBound& least);
/// The same with its source: "12.5ms (seed 7, P2 R(k0)5, op 31)". A bound of 0 has none.
[[nodiscard]] std::string bound_and_read_text(const LeastBound& least);

/// As results and shards hold it, and back. Reading throws WrongMember.
[[nodiscard]] nlohmann::ordered_json least_bound_json(const LeastBound& least);
[[nodiscard]] LeastBound read_least_bound(const nlohmann::ordered_json& json, const std::string& where);

/// The text of a duration in a configuration or result, which JSON may give as a number. Throws WrongMember.
[[nodiscard]] std::string read_duration(const nlohmann::ordered_json& json, const std::string& where);

}  // namespace clio::gate

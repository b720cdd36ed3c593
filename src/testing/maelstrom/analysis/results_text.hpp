#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/analysis.hpp"
#include "src/testing/maelstrom/fields.hpp"

/// Helpers that assemble a run's results as one line of EDN, and then pretty-print that line or convert it to JSON.
namespace clio::maelstrom::judging {

/// Returns ":name VALUE ", which is one entry of a map.
[[nodiscard]] std::string member(std::string_view name, std::string_view edn);
[[nodiscard]] std::string member(std::string_view name, std::uint64_t count);
[[nodiscard]] std::string map_member(std::string_view name, std::string_view members);
[[nodiscard]] std::string valid_member(Validity validity);

/// Returns a list such as "(1 2 3)".
[[nodiscard]] std::string list_edn(const std::vector<std::string>& items);
/// Formats the quotient as Clojure prints a float: 2.0001233, 1.0, 5.0E-4. Precondition: `divisor` is not 0.
[[nodiscard]] std::string float_edn(std::uint64_t dividend, std::uint64_t divisor);

/// Pretty-prints EDN as Maelstrom does, except that a long list of scalars has several items per line. Precondition: `edn` is well-formed.
[[nodiscard]] std::string laid_out(std::string_view edn);
/// Converts EDN to one line of JSON. Keywords and map keys become strings, and tags are omitted.
[[nodiscard]] std::string json_of_edn(std::string_view edn);

}  // namespace clio::maelstrom::judging

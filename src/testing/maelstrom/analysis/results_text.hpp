#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/analysis.hpp"
#include "src/testing/maelstrom/fields.hpp"

/// The results are put together as one line of EDN, which is then laid out or turned into JSON.
namespace clio::maelstrom::judging {

/// ":name VALUE ", a member of a map.
[[nodiscard]] std::string member(std::string_view name, std::string_view edn);
[[nodiscard]] std::string member(std::string_view name, std::uint64_t count);
[[nodiscard]] std::string map_member(std::string_view name, std::string_view members);
[[nodiscard]] std::string valid_member(Validity validity);

/// "(1 2 3)".
[[nodiscard]] std::string list_edn(const std::vector<std::string>& items);
/// The quotient as Clojure prints a float: 2.0001233, 1.0, 5.0E-4. Precondition: `divisor` is not 0.
[[nodiscard]] std::string float_edn(std::uint64_t dividend, std::uint64_t divisor);

/// Breaks and indents a form as Maelstrom does, but fills the lines of long lists of plain values. Precondition: it is well-formed.
[[nodiscard]] std::string laid_out(std::string_view edn);
/// The same form as JSON on one line. Keywords and the keys of maps become strings, and tags are left out.
[[nodiscard]] std::string json_of_edn(std::string_view edn);

}  // namespace clio::maelstrom::judging

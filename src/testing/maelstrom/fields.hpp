#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"

namespace clio::maelstrom {

/// The fields of a JSON object. Values are kept as their original text, so numbers of any size are preserved. The parsed text must outlive
/// this object.
class Fields {
 public:
  struct Field {
    std::string name;
    std::string_view value;
  };

  /// Parses a JSON object. On failure, the error message quotes the unexpected text. Precondition: `text` is UTF-8.
  [[nodiscard]] static Result<Fields, std::string> of(std::string_view text);

  [[nodiscard]] const std::vector<Field>& all() const { return all_; }
  /// Returns the JSON text of a field. If the name appears more than once, the last value is used.
  [[nodiscard]] std::optional<std::string_view> text(std::string_view name) const;
  /// string() and integer() return `nullopt` if the field is missing or has a different type.
  [[nodiscard]] std::optional<std::string> string(std::string_view name) const;
  [[nodiscard]] std::optional<std::int64_t> integer(std::string_view name) const;

 private:
  std::vector<Field> all_;
};

// The following four functions take one well-formed JSON value, such as a value from Fields.

/// True if the value is an integer of any size. 1.0 is not an integer.
[[nodiscard]] bool is_integer(std::string_view json);
/// Returns the value as a signed 64-bit integer, or `nullopt` if it is not an integer or is out of range.
[[nodiscard]] std::optional<std::int64_t> integer_of(std::string_view json);
/// Returns the fields of an object, or an empty map for any other value.
[[nodiscard]] std::map<std::string, std::string_view> members_of(std::string_view json);
/// Returns the items of an array, or an empty vector for any other value.
[[nodiscard]] std::vector<std::string_view> items_of(std::string_view json);

/// Returns `text` as a quoted string that is valid in both JSON and EDN.
[[nodiscard]] std::string string_literal(std::string_view text);

}  // namespace clio::maelstrom

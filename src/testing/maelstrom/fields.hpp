#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"

namespace clio::maelstrom {

/// The members of a JSON object. Values stay the text that was written, so numbers of any size pass unchanged. It borrows the text.
class Fields {
 public:
  struct Field {
    std::string name;
    std::string_view value;
  };

  /// The error says what stands where the object goes wrong. Precondition: `text` is UTF-8.
  [[nodiscard]] static Result<Fields, std::string> of(std::string_view text);

  [[nodiscard]] const std::vector<Field>& all() const { return all_; }
  /// Of a name that stands twice the last counts.
  [[nodiscard]] std::optional<std::string_view> text(std::string_view name) const;
  /// Nothing if the member is missing or of another type.
  [[nodiscard]] std::optional<std::string> string(std::string_view name) const;
  [[nodiscard]] std::optional<std::int64_t> integer(std::string_view name) const;

 private:
  std::vector<Field> all_;
};

// These take one well-formed JSON value, as Fields gives it.

/// Whether it is an integer of any size. 1.0 is none.
[[nodiscard]] bool is_integer(std::string_view json);
/// Nothing unless it is an integer of 64 bits with a sign.
[[nodiscard]] std::optional<std::int64_t> integer_of(std::string_view json);
/// The members of an object. Any other value has none.
[[nodiscard]] std::map<std::string, std::string_view> members_of(std::string_view json);
/// The items of an array. Any other value has none.
[[nodiscard]] std::vector<std::string_view> items_of(std::string_view json);

/// A string in quotes, for both JSON and EDN.
[[nodiscard]] std::string string_literal(std::string_view text);

}  // namespace clio::maelstrom

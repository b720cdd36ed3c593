#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace clio::lua {

/// Decides whether a null field in a request is passed to the Lua script as Clio's constant `null` or as Lua's nil. Many programs write
/// null for an omitted argument, but null can also be a stored value. The difference matters because Lua's `if` treats `null` as true. The
/// meaning is inferred from how the script uses the field.
class NullArguments {
 public:
  enum class Meaning : std::uint8_t {
    value,   ///< null is a value: the script compares the field with `null`, or never tests whether it is present
    absent,  ///< null means omitted: the script tests whether the field is present, as in `if op.ttl then`, `op.ttl or 10`, `op.ttl == nil`
    unclear  ///< the script tests a table entry that may be a copy of the field, or compares the field with state that may be nil
  };

  NullArguments() = default;
  /// Analyses how the global function named `function` uses its request. The other functions in `operations` are ignored, because they have
  /// their own requests. `parameters` lists the variable names that the script uses for a request, such as "op".
  NullArguments(std::string_view script, std::string_view function, std::span<const std::string> operations,
                std::set<std::string_view> parameters);

  /// Returns the meaning of null in a top-level field of the request.
  [[nodiscard]] Meaning of_member(std::string_view name) const;
  /// Returns the meaning of null in a field of an object nested in the request.
  [[nodiscard]] Meaning of_inner_member(std::string_view name) const;

 private:
  std::map<std::string, Meaning, std::less<>> members_, inner_members_;
};

}  // namespace clio::lua

#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace clio::lua {

/// Decides what a null field in a request means to a Lua script. Many programs write null for an omitted argument, which the script should
/// see as nil. But null can also be a stored value, which the script should see as Clio's constant `null`. The difference matters because
/// Lua's `if` treats `null` as true. The meaning is inferred from how the script uses the field.
class NullArguments {
 public:
  enum class Meaning : std::uint8_t {
    value,   ///< null is a value: the script compares the field with `null`, or never tests whether it is present
    absent,  ///< null means omitted: the script tests whether the field is present, as in `if op.ttl then`, `op.ttl or 10`, `op.ttl == nil`
    unclear  ///< either is possible; for example, the script copies the field into a table and later tests whether that entry is present
  };

  NullArguments() = default;
  /// Analyses how the global function named `function` uses its request. `operations` lists all of the script's operations, so that the
  /// analysis can skip the unrelated ones. `parameters` lists the variable names that the script uses for a request, such as "op".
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

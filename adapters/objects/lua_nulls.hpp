#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

namespace clio::lua {

/// What a member of an operation means to a script when the history has null there. Many programs write null for an argument that was not
/// given; but null is also a value that a store can hold, and Lua's `if` takes it for true. The script says which is meant.
class NullArguments {
 public:
  enum class Meaning : std::uint8_t {
    value,   ///< the script compares it with `null`, or never tests whether it is there
    absent,  ///< the script tests whether it is there: `if op.ttl then`, `op.ttl or 10`, `op.ttl == nil`
    unclear  ///< the script tests a field that may be this member, or compares the member with a part of the state that may be nil
  };

  NullArguments() = default;
  /// The meanings for the global function `function`. What the other `operations` do with their own arguments does not count.
  /// `parameters`: the names that the script's functions give to the operation.
  NullArguments(std::string_view script, std::string_view function, std::span<const std::string> operations,
                std::set<std::string_view> parameters);

  /// Of a member of the operation itself.
  [[nodiscard]] Meaning of_member(std::string_view name) const;
  /// Of a member of an object inside the operation.
  [[nodiscard]] Meaning of_inner_member(std::string_view name) const;

 private:
  std::map<std::string, Meaning, std::less<>> members_, inner_members_;
};

}  // namespace clio::lua

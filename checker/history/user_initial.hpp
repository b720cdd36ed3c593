#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "checker/history/user_object.hpp"

namespace clio {

/// Decides how to interpret a history's `initial` when it is a JSON object. Returns true if `initial` is one initial value for all keys,
/// and false if it maps key names to initial values. The decision depends on the script that defines `object`. `initial` is one value in
/// either of these cases:
/// - The script rejects one of the fields of `initial` as an initial value.
/// - The script accepts `initial` as a whole, but ignores the given initial value if that is one of the fields of `initial` or a string.
///
/// `key` must not be the name of a field. The result does not depend on the other keys, so it is the same for all parts of a history.
[[nodiscard]] inline bool is_initial_of_all_keys(const UserObject& object, const Value& initial, const Value& key) {
  constexpr std::size_t kMembersMax = 64;  // a longer table is treated as a map of keys
  const bool has_script = object.source() != object.name();
  if (!has_script || std::get<Value::Array>(initial.data()).size() > 2 * kMembersMax) return false;
  const std::unique_ptr<UserObject::Server> server = object.serve();
  const auto state_of = [&](const Value& name, const Value& given) -> std::optional<std::string> {
    try {
      return server->initial(name, given);
    } catch (const UserObjectError&) {
      return std::nullopt;
    }
  };
  bool rejected = false, ignored = true;
  initial.each_member([&](const std::string& name, const Value& member) {
    const std::optional<std::string> state = state_of(name, member);
    rejected = rejected || (!state && !member.is_null() && !state_of(key, member));
    ignored = ignored && state == state_of(name, {});
  });
  return rejected || (ignored && state_of(key, "any string") == state_of(key, {}) && state_of(key, initial).has_value());
}

}  // namespace clio

#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "checker/history/user_object.hpp"

namespace clio {

/// Resolves an ambiguity: an `initial` such as {"a":1} may be one initial value for all keys (returns true), or may give the key "a" the
/// value 1 (returns false). The function passes trial initial values to the script that defines `object`, and returns true in two cases:
/// - The script rejects a field's value (here 1), so `initial` cannot be a map of keys.
/// - The script accepts {"a":1}, but treats 1 and an arbitrary string as if no initial value were given. So it seems to expect an object.
///
/// `key` is the key on which the script is tried, and must not be the name of a field. The result does not depend on the other keys, so it
/// is the same for all parts of a history.
[[nodiscard]] inline bool is_initial_of_all_keys(const UserObject& object, const Value& initial, const Value& key) {
  constexpr std::size_t kMembersMax = 64;  // an `initial` with more fields is treated as a map of keys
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

#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "checker/history/user_object.hpp"

namespace clio {

/// Whether a history's `initial`, a JSON object, is one table for all keys. Otherwise each member is the initial value of the key of that
/// name. The script settles it: the table is for all keys if the script rejects a member as an initial value, or ignores all of them and
/// strings in general. `key` is a key that no member names. The answer does not depend on the other keys, so parts of a history agree.
[[nodiscard]] inline bool is_initial_of_all_keys(const UserObject& object, const Value& initial, const Value& key) {
  constexpr std::size_t kMembersMax = 64;  // a longer table is a list of keys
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

#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "adapters/objects/lua_object.hpp"

namespace clio {

/// An object that ships with Clio. Histories refer to it by name in their header.
struct ShippedObject {
  std::string_view name;
  std::string_view text;  ///< the Lua script
};

/// Returns all shipped objects, sorted by name.
[[nodiscard]] std::span<const ShippedObject> shipped_objects();
/// Returns Lua versions of the built-in objects. They are needed for histories that mix built-in objects with other object types.
[[nodiscard]] std::span<const ShippedObject> built_in_texts();
/// Returns the shipped object called `name`, or null if there is none. Each object is created only once.
[[nodiscard]] std::shared_ptr<const UserObject> shipped_object(std::string_view name);
/// Like shipped_object(), but also searches built_in_texts().
[[nodiscard]] std::shared_ptr<const UserObject> object_named_or_built_in(std::string_view name);
/// If `object` is the Lua version of a built-in object (see built_in_texts()), returns that built-in object. Readers prefer the built-in
/// object, because it supports more models and is faster to check.
[[nodiscard]] std::optional<Object> built_in_object_of(const UserObject& object);
/// Returns the object that a user specified: the path of a script, the name of a shipped object, or the name of a built-in object.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, InputError> object_at(const std::string& file_or_name);

}  // namespace clio

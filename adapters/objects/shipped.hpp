#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "adapters/objects/lua_object.hpp"

namespace clio {

/// An object that ships with Clio, as histories name it in their header.
struct ShippedObject {
  std::string_view name;
  std::string_view text;  ///< Lua
};

/// All of them, by name.
[[nodiscard]] std::span<const ShippedObject> shipped_objects();
/// The built-in objects as texts, for histories that have other kinds beside them.
[[nodiscard]] std::span<const ShippedObject> built_in_texts();
/// The object of that name, made once; null where there is none.
[[nodiscard]] std::shared_ptr<const UserObject> shipped_object(std::string_view name);
/// The same, with the texts of built-in objects.
[[nodiscard]] std::shared_ptr<const UserObject> object_named_or_built_in(std::string_view name);
/// The built-in object, if object_at() answered `object` for its name. Readers then make a history of the built-in object where they can.
[[nodiscard]] std::optional<Object> built_in_object_of(const UserObject& object);
/// The object that a user names: a file, one that ships with Clio, or a built-in one.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, InputError> object_at(const std::string& file_or_name);

}  // namespace clio

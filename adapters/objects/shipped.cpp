#include "adapters/objects/shipped.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <mutex>
#include <utility>

#include "base/files/input_text.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/nearest.hpp"

namespace clio {

namespace {

/// What a user means by the name of a built-in object is kept apart from that object's text, although both have the same source.
enum class Role : std::uint8_t { script, name_of_built_in };

std::shared_ptr<const UserObject> made_of(std::span<const ShippedObject> objects, std::string_view name, Role role = Role::script) {
  static std::mutex mutex;
  static std::map<std::pair<std::string_view, Role>, std::shared_ptr<const UserObject>> made;
  const auto found = std::ranges::find_if(objects, [&](const ShippedObject& object) { return object.name == name; });
  if (found == objects.end()) return nullptr;
  const std::lock_guard lock(mutex);
  std::shared_ptr<const UserObject>& object = made[{found->name, role}];
  if (!object) {
    auto read = lua_object(std::string(found->name) + ".lua", std::string(found->text));
    if (!read) assertion_failed("the shipped object is valid: " + read.error().message, __FILE__, __LINE__);
    object = std::move(read).value();
  }
  return object;
}

}  // namespace

std::shared_ptr<const UserObject> shipped_object(std::string_view name) { return made_of(shipped_objects(), name); }

std::shared_ptr<const UserObject> object_named_or_built_in(std::string_view name) {
  std::shared_ptr<const UserObject> shipped = shipped_object(name);
  return shipped ? shipped : made_of(built_in_texts(), name);
}

std::optional<Object> built_in_object_of(const UserObject& object) {
  const std::optional<Object> named = object_named(object.name());
  return named && made_of(built_in_texts(), object.name(), Role::name_of_built_in).get() == &object ? named : std::nullopt;
}

Result<std::shared_ptr<const UserObject>, InputError> object_at(const std::string& file_or_name) {
  if (std::shared_ptr<const UserObject> shipped = shipped_object(file_or_name)) return shipped;
  if (auto built_in = made_of(built_in_texts(), file_or_name, Role::name_of_built_in)) return built_in;
  if (file_or_name.find_first_of("./\\") == std::string::npos) {
    std::vector<std::string_view> names;
    for (const ShippedObject& object : built_in_texts()) names.push_back(object.name);
    for (const ShippedObject& object : shipped_objects()) names.push_back(object.name);
    std::string known;
    for (const std::string_view name : names) known += (known.empty() ? "" : ", ") + std::string(name);
    return Unexpected(
        InputError{0, "there is no object " + Value(file_or_name).to_json() + "; expected the path of a .lua file, or one of " + known});
  }
  const Result<InputText, InputError> text = InputText::file(file_or_name);
  if (!text) return Unexpected(text.error());
  return lua_object(file_or_name, std::string(text->text()));
}

}  // namespace clio

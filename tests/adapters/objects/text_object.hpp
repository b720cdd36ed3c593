#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

#include "adapters/objects/lua_object.hpp"

namespace clio::test {

/// Returns the object that a Lua script defines. An invalid script fails the test.
inline std::shared_ptr<const UserObject> object_of(const std::string& text) {
  auto read = lua_object("thing.lua", text);
  if (read) return std::move(read).value();
  ADD_FAILURE() << read.error().message;
  return nullptr;
}

}  // namespace clio::test

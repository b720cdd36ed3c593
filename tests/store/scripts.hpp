#pragma once

#include <fstream>
#include <iterator>
#include <string>

#include "src/store/script/script.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/support/paths.hpp"

namespace clio::store::scripts {

/// Returns the text of a shipped example, such as "chain".
inline std::string example_text(const std::string& name) {
  std::ifstream file(test::source_dir() + "/recipes/lua-" + name + "/" + name + ".lua");
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Precondition: the script is valid.
inline RunConfig script_config(const std::string& text) { return default_config(*script_protocol("folder/p.lua", text).value()); }

}  // namespace clio::store::scripts

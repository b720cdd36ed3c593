// Tested by tests/store/script_errors_test.cpp.
#include "src/store/script/unused_functions.hpp"

#include <algorithm>
#include <set>
#include <vector>

namespace clio::store {
namespace {

/// The position of the name in `function a.name(` or `a.name = function`, given that of the keyword. Without a name, it is some other
/// token.
std::size_t name_position(const lua::Tokens& tokens, std::size_t keyword) {
  if (tokens[keyword + 1] == "(") return tokens[keyword - 1] == "=" ? keyword - 2 : keyword;
  std::size_t name = keyword + 1;
  while (tokens[name + 1] == "." || tokens[name + 1] == ":") name += 2;
  return name;
}

}  // namespace

std::map<std::string_view, Place> unused_functions(const lua::Tokens& tokens) {
  std::map<std::string_view, Place> functions;
  std::set<std::string_view> locals, called;
  std::vector<std::string_view> blocks;  // for each open block, the name of its function; empty if it is not a function's body
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const lua::Token& token = tokens[i];
    if (token == "local") {
      for (std::size_t name = tokens[i + 1] == "function" ? i + 2 : i + 1; name <= i + 2 || tokens[name - 1] == ","; name += 2)
        locals.insert(tokens[name].as_written);
    } else if (token == "function") {
      const std::size_t at = name_position(tokens, i);
      const std::string_view name = tokens[at].as_written;
      const bool is_field = tokens[at - 1] == "." || tokens[at - 1] == ":" || tokens[at - 1] == "{" || tokens[at - 1] == ",";
      const bool is_nested = std::ranges::any_of(blocks, [](std::string_view block) { return !block.empty(); });
      if (tokens[at].type == lua::Token::name && (is_field || is_nested || locals.contains(name)))
        functions.emplace(name, is_field ? Place::table : Place::variable);
      blocks.push_back(name);
    } else if (token == "do" || token == "if" || token == "repeat") {
      blocks.emplace_back();
    } else if ((token == "end" || token == "until") && !blocks.empty()) {
      blocks.pop_back();
    } else if (tokens[i + 1] == "(" && !std::ranges::contains(blocks, token.as_written)) {
      called.insert(token.as_written);
    }
  }
  for (const std::string_view name : called) functions.erase(name);
  return functions;
}

}  // namespace clio::store

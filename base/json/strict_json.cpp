// Trees of the tokens of edn::Lexer, for every text that fast_json.cpp did not accept. Recursion is bounded by kJsonDepthMax.
// Cost: O(n log n), the logarithm for finding a name that appears twice in one object.
// Tested by tests/adapters/strict_json_test.cpp, and against the fast reader by tests/fuzz/.
#include "base/json/strict_json.hpp"

#include <algorithm>

#include "base/edn/lexer.hpp"
#include "base/json/fast_json.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/assert.hpp"

namespace clio {
namespace {

using edn::Token;

class TreeReader {
 public:
  explicit TreeReader(std::string_view text) : text_(text), lexer_(text, edn::Syntax::json) {}

  Result<Json, JsonFault> read() {
    Json root;
    lexer_.next();
    if (!value(root, 0)) return Unexpected(std::move(fault_));
    const std::size_t rest = text_.find_first_not_of(" \t\r\n", lexer_.end());
    if (rest == std::string_view::npos) return root;
    return Unexpected(JsonFault{rest, "found " + lexer_.found(rest) + " after the end of the value; expected the end of the line"});
  }

 private:
  bool fail(std::size_t position, std::string message) {
    fault_ = {position, std::move(message)};
    return false;
  }
  /// The lexer's fault. Where the text ends too early, it speaks of a file; this is a line.
  bool faulty() {
    if (lexer_.begin() == text_.size()) return fail(text_.size(), "found the end of the line; expected " + std::string(lexer_.json_expected()));
    fault_ = {lexer_.fault().position, lexer_.fault().message, lexer_.fault().hint == edn::kCutOff};
    return false;
  }

  /// The value whose first token the lexer has handed out.
  bool value(Json& json, std::size_t depth) {
    if (depth > kJsonDepthMax) return fail(lexer_.begin(), "values are nested deeper than " + std::to_string(kJsonDepthMax) + " levels");
    switch (lexer_.token()) {
      case Token::nil: return true;
      case Token::boolean: json.type = Json::Type::boolean; json.scalar = Value(lexer_.truth()); return true;
      case Token::string: json.type = Json::Type::string; json.scalar = Value(std::string(lexer_.text())); return true;
      case Token::number: return number(json);
      case Token::open: return lexer_.bracket() == '[' ? array(json, depth) : object(json, depth);
      default: return faulty();
    }
  }

  bool number(Json& json) {
    Result<Value, std::string> number = lexer_.json_value();
    if (!number) return fail(lexer_.begin(), number.error());
    json.type = Json::Type::number;
    json.scalar = *std::move(number);
    if (lexer_.text().find_first_of(".eE") != std::string_view::npos) json.literal = lexer_.text();
    return true;
  }

  bool array(Json& json, std::size_t depth) {
    json.type = Json::Type::array;
    while (lexer_.next() != Token::close) {
      if (!value(json.items.emplace_back(), depth + 1)) return false;
    }
    return true;
  }

  bool object(Json& json, std::size_t depth) {
    json.type = Json::Type::object;
    const std::size_t begin = lexer_.begin();
    if (depth == 0) json.members.reserve(8);  // as many as an operation has
    while (lexer_.next() != Token::close) {
      if (lexer_.token() != Token::string) return faulty();
      auto& [name, member] = json.members.emplace_back();
      name = lexer_.text();
      lexer_.next();
      if (!value(member, depth + 1)) return false;
    }
    return each_name_once(json, begin);
  }

  bool each_name_once(const Json& json, std::size_t begin) {
    std::vector<std::string_view> names;
    names.reserve(json.members.size());
    for (const auto& [name, member] : json.members) names.push_back(name);
    std::sort(names.begin(), names.end());
    const auto twice = std::adjacent_find(names.begin(), names.end());
    if (twice == names.end()) return true;
    return fail(begin, "found the field " + in_quotes(*twice) + " more than once in one object; expected each field once");
  }

  std::string_view text_;
  edn::Lexer lexer_;
  JsonFault fault_;
};

}  // namespace

const Json* Json::find(std::string_view name) const {
  const auto found = std::find_if(members.begin(), members.end(), [&](const Member& member) { return member.name == name; });
  return found == members.end() ? nullptr : &found->value;
}

std::string Json::description() const {
  switch (type) {
    case Type::null: return "null";
    case Type::boolean: return scalar.to_json();
    case Type::number: return "the number " + scalar.to_json();
    case Type::string: return "the string " + in_quotes(*scalar.as_string());
    case Type::array: return "an array";
    case Type::object: return "an object";
  }
  return {};
}

Result<Json, JsonFault> parse_json_carefully(std::string_view text) { return TreeReader(text).read(); }

Result<Json, JsonFault> parse_json(std::string_view text) {
  if (Json tree; parse_json_fast(text, tree)) return tree;
  return parse_json_carefully(text);
}

Value to_value(const Json& json) {
  if (json.type == Json::Type::object) {
    Value::Members members;
    members.reserve(json.members.size());
    for (const auto& [name, member] : json.members) members.emplace_back(name, to_value(member));
    return Value::object(std::move(members));
  }
  if (json.type != Json::Type::array) return json.scalar;
  Value::Array items;
  items.reserve(json.items.size());
  for (const Json& item : json.items) items.push_back(to_value(item));
  return Value(std::move(items));
}

}  // namespace clio

// How a text shows that an object never looks at the values which it keeps, and treats all long lists alike.
//
// Everything that could tell two values apart, or a value from something else, is an operator, an index or a call. And without loops, an
// operation looks at few places of a list, near its ends. So the text may only have
// - fields by name, and list[1], list[#list], list[#list - 1];
// - comparisons with nil, and of #list with a whole number: no number and no text is nil, and a number has no length;
// - list[#list + 1] = ..., list[#list] = ..., table.insert(list, ...), table.insert(list, 1, ...), table.remove(list),
//   table.remove(list, 1): these leave no gaps.
// Who relies on it tries numbers as values, and a number in the place of a list raises an error. Tested by
// tests/adapters/objects/as_built_in_test.cpp.
#include "adapters/objects/lua_text.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string>
#include <vector>

#include "adapters/objects/lua_tokens.hpp"

namespace clio::lua {
namespace {

/// Goes through the text once. Each function answers how many tokens belong to what begins at `i`; 0: that is not allowed.
class Keeping {
 public:
  explicit Keeping(const Tokens& tokens) : t_(tokens) {}

  /// The length from which on all lists are treated alike: no two places that are counted from different ends meet. 0: not certain.
  std::size_t alike_from() {
    for (std::size_t i = 0, size = 0; i < t_.size(); i += size) {
      size = allowed(i);
      if (size == 0) return 0;
    }
    if (t_.size() == 0) return 0;
    return 2 * (largest_ + lists_) + 3;
  }

 private:
  static constexpr std::size_t kDigitsMax = 2;  // of a number that counts elements

  std::size_t allowed(std::size_t i) {
    const Token& t = t_[i];
    if (t == "#") return compared_length(i);
    if (t == "[") return index(i);
    if (t == "table") return library_call(i);
    if (t == "==" || t == "~=") return t_[i + 1] == "nil" ? 2 : 0;
    if (t == ".") return t_[i + 1].type == Token::name && t_[i - 1].type != Token::number ? 1 : 0;
    if (t == "(" || t == "{" || t.type == Token::text) return called(i) ? 0 : 1;
    if (t.type == Token::symbol) return t == ")" || t == "}" || t == "," || t == ";" || t == "=" ? 1 : 0;
    if (t == "for" || t == "while" || t == "repeat" || t == "goto") return 0;
    return t == "_ENV" || asks_more(t.as_written) ? 0 : 1;
  }

  /// Whether it names what an operation has besides its value, or may do so.
  static bool asks_more(std::string_view name) { return name.contains("key") || name.contains("process") || name.contains('\\'); }
  std::size_t number(std::size_t i) {
    if (t_[i].type != Token::number || t_[i].as_written.size() > kDigitsMax) return 0;
    largest_ = std::max(largest_, static_cast<std::size_t>(std::stoul(std::string(t_[i].as_written))));
    return 1;
  }
  /// name, name.name
  [[nodiscard]] std::size_t path(std::size_t i) const {
    if (t_[i].type != Token::name) return 0;
    std::size_t end = i + 1;
    while (t_[end] == "." && t_[end + 1].type == Token::name) end += 2;
    return end - i;
  }
  /// #list == 0, #list > 3
  std::size_t compared_length(std::size_t i) {
    const std::size_t end = i + 1 + path(i + 1);
    const auto compares = [&](std::string_view symbol) { return t_[end] == symbol; };
    const bool compared = compares("==") || compares("~=") || compares("<") || compares("<=") || compares(">") || compares(">=");
    ++lists_;
    return end > i + 1 && compared && number(end + 1) != 0 ? end + 2 - i : 0;
  }
  /// 1, #list, #list - 1: a place in the list that stands at `list`
  std::size_t place(std::size_t i, std::size_t list, std::size_t list_size) {
    ++lists_;
    if (number(i) != 0) return 1;
    if (!(t_[i] == "#") || path(i + 1) != list_size) return 0;
    for (std::size_t n = 0; n < list_size; ++n) {
      if (t_[i + 1 + n].as_written != t_[list + n].as_written) return 0;
    }
    const std::size_t end = i + 1 + list_size;
    return (t_[end] == "+" || t_[end] == "-") && number(end + 1) != 0 ? list_size + 3 : list_size + 1;
  }
  /// Whether the place that ends here is #list + 1.
  [[nodiscard]] bool behind_last(std::size_t i) const { return t_[i - 1] == "+" && t_[i] == "1"; }
  std::size_t index(std::size_t i) {
    if (t_[i + 1].type == Token::text) return t_[i + 2] == "]" && !asks_more(t_[i + 1].as_written) ? 3 : 0;
    if (i == 0 || t_[i - 1].type != Token::name) return 0;
    std::size_t list = i - 1;
    while (list >= 2 && t_[list - 1] == "." && t_[list - 2].type == Token::name) list -= 2;
    if (list > 0 && t_[list - 1] == ".") return 0;
    const std::size_t size = place(i + 1, list, i - list), end = i + 1 + size;
    if (size == 0 || !(t_[end] == "]") || t_[end + 1] == ",") return 0;  // perhaps one of several that are assigned
    const bool last = size == i - list + 1;
    return !(t_[end + 1] == "=") || last || behind_last(end - 1) ? size + 2 : 0;
  }
  /// table.insert(list, ...), table.insert(list, 1, ...), table.insert(list, #list + 1, ...), table.remove(list), table.remove(list, 1)
  std::size_t library_call(std::size_t i) {
    const bool inserts = t_[i + 2] == "insert";
    const std::size_t list = i + 4, size = path(list), end = list + size;
    const bool harmless = t_[i + 1] == "." && (inserts || t_[i + 2] == "remove") && t_[i + 3] == "(" && size != 0;
    if (!harmless || (i > 0 && (t_[i - 1] == "." || t_[i - 1] == "function"))) return 0;
    ++lists_;
    if (inserts && arguments(i + 3) == 2) return t_[end] == "," ? end + 1 - i : 0;
    const std::size_t place_size = t_[end] == "," ? place(end + 1, list, size) : 0;
    const bool at_an_end = (place_size == 1 && t_[end + 1] == "1") || (place_size == size + 3 && behind_last(end + place_size));
    if (inserts) return at_an_end && t_[end + 1 + place_size] == "," ? place_size + end + 2 - i : 0;
    const std::size_t last = place_size == 0 ? end : end + 1 + place_size;
    return t_[last] == ")" ? last + 1 - i : 0;
  }
  /// Of the call whose bracket opens at `i`.
  [[nodiscard]] std::size_t arguments(std::size_t i) const {
    std::size_t count = 1;
    for (std::size_t depth = 0; i < t_.size(); ++i) {
      if (t_[i] == "(" || t_[i] == "{" || t_[i] == "[") ++depth;
      if ((t_[i] == ")" || t_[i] == "}" || t_[i] == "]") && --depth == 0) break;
      if (t_[i] == "," && depth == 1) ++count;
    }
    return count;
  }
  /// Whether what stands before a bracket or a text is a function that gets it.
  [[nodiscard]] bool called(std::size_t i) const {
    if (i == 0) return false;
    std::size_t name = i - 1;
    if (t_[name] == ")" || t_[name] == "]" || t_[name] == "}" || t_[name].type == Token::text) return true;
    if (t_[name].type != Token::name) return false;
    while (name >= 2 && t_[name - 1] == ".") name -= 2;
    return name == 0 || !(t_[name - 1] == "function");
  }

  const Tokens& t_;
  std::size_t largest_ = 0, lists_ = 0;  // numbers that count elements; how often lists are asked or changed
};

}  // namespace

bool may_choose(std::string_view text) {
  Tokens tokens(text);
  tokens.drop("workload");
  return tokens.contain("choose") || tokens.contain("_ENV");
}

bool may_ask_who(std::string_view text) { return text.contains("process") || text.contains("pairs(op)"); }

bool only_reads_members(std::string_view text, std::string_view table) {
  Tokens t(text);
  t.drop("workload");
  std::size_t depth = 0;  // of brackets: outside of them, a comma may stand between what is assigned
  for (std::size_t i = 0; i < t.size(); ++i) {
    if (t[i] == "function") {
      if (depth != 0 || t[i + 1] == table) return false;
      while (i < t.size() && !(t[i] == ")")) ++i;
    } else if (t[i] == "(" || t[i] == "{") {
      ++depth;
    } else if (t[i] == ")" || t[i] == "}") {
      --depth;
    } else if (t[i] == table && (i == 0 || !(t[i - 1] == "."))) {
      const Token& next = t[i + 3];
      const bool changes = next == "=" || next == "." || next == "[" || next == ":" || (next == "," && depth == 0);
      if (!(t[i + 1] == ".") || t[i + 2].type != Token::name || changes) return false;
    }
  }
  return !t.contain("_ENV");
}

bool may_read_member(std::string_view text, std::string_view name) {
  Tokens t(text);
  t.drop("workload");
  for (std::size_t i = 0; i < t.size(); ++i) {
    const std::string_view written = t[i].as_written;
    if (t[i].type == Token::text ? written.substr(1, written.size() - 2) == name : written == name && t[i - 1] == ".") return true;
    if (t[i] == "pairs" && t[i + 2] == "op" && t[i + 3] == ")") return true;
  }
  return false;
}

bool may_return_value(std::string_view text, std::string_view function) {
  const Tokens t(text);
  const auto ends_block = [&](std::size_t i) {
    return t[i] == "end" || t[i] == "else" || t[i] == "elseif" || t[i] == "until" || t[i] == ";";
  };
  std::vector<std::size_t> blocks;  // for each open block, the token that begins its function
  std::size_t definitions = 0;
  const auto defines = [&](std::size_t i) {
    return t[i] == "function" && t[i + 1] == function && t[i + 2] == "(" && !(t[i - 1] == "local");
  };
  for (std::size_t i = 0; i < t.size(); ++i) {
    definitions += defines(i) ? 1 : 0;
    if (t[i] == "function" || t[i] == "if" || t[i] == "do" || t[i] == "repeat")
      blocks.push_back(t[i] == "function" || blocks.empty() ? i : blocks.back());
    if (blocks.empty()) continue;
    if (t[i] == "return" && defines(blocks.back()) && !ends_block(t[i + 1] == "blocked" ? i + 2 : i + 1)) return true;
    if (t[i] == "end" || t[i] == "until") blocks.pop_back();
  }
  return definitions != 1;
}

bool reads_member_of_op(std::string_view text, std::string_view name) {
  Tokens t(text);
  t.drop("workload");
  t.drop("describe");
  bool reads = false;
  for (std::size_t i = 0; i < t.size(); ++i) {
    if (t[i] == "op" && (t[i - 1] == "local" || t[i + 1] == "in")) return false;  // the name also stands for something else
    if (!(t[i] == "op") || t[i - 1] == "." || !(t[i + 1] == ".") || !(t[i + 2] == name)) continue;
    if (t[i + 3] == "=") return false;  // the script's own member
    reads = true;
  }
  return reads;
}

bool changes_no_table(std::string_view text, int first_line, int last_line) {
  std::size_t begin = 0, end = 0;
  for (int line = 1; line <= last_line && end < text.size(); ++line) {
    if (line == first_line) begin = end;
    end = std::min(text.find_first_of("\r\n", end), text.size());
    end += text.substr(end, 2) == "\r\n" || text.substr(end, 2) == "\n\r" ? 2 : 1;  // as Lua counts lines
  }
  const Tokens t(text);
  const auto offset = [&](std::size_t i) { return static_cast<std::size_t>(t[i].as_written.data() - text.data()); };
  std::size_t i = 0, braces = 0;
  while (i < t.size() && (offset(i) < begin || !(t[i] == "function"))) ++i;
  if (i == t.size() || offset(i) >= end) return false;
  while (i < t.size() && !(t[i] == "(")) ++i;
  for (++i; i < t.size() && offset(i) < end; ++i) {
    const Token& last = t[i - 1];
    const bool after_value = last.type == Token::name || last.type == Token::text || last == ")" || last == "]" || last == "}";
    if (t[i] == "function" || t[i] == "for" || (after_value && (t[i] == "(" || t[i] == "{" || t[i].type == Token::text))) return false;
    if (t[i] == "=" && braces == 0 && (last.type != Token::name || t[i - 2] == "." || t[i - 2] == ",")) return false;
    if (t[i] == "{") ++braces;
    if (t[i] == "}" && braces-- == 0) return false;
  }
  return true;
}

bool has_rounded_integer(std::string_view text) {
  const Tokens t(text);
  for (std::size_t i = 0; i < t.size(); ++i) {
    const std::string_view digits = t[i].as_written;
    std::uint64_t integer = 0;
    if (t[i].type == Token::number && !(t[i - 1] == ".")) std::from_chars(digits.data(), digits.data() + digits.size(), integer);
    if (integer >> 63 != 0) return true;
  }
  return false;
}

std::size_t alike_from(std::string_view text) {
  Tokens tokens(text);
  for (const std::string_view function : {"describe", "initial", "key", "workload"}) tokens.drop(function);
  return Keeping(tokens).alike_from();
}

}  // namespace clio::lua

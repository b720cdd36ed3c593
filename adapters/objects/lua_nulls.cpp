// Finds which members of an operation a script tests for presence, and which it compares with `null`.
//
// A pass over the tokens notes how each place is used, and which places are copied to which by assignments, table constructors and calls
// of the script's own functions. A place is a member of the operation, a variable of one function, or all fields of one name. A member's
// meaning follows from the places that it can reach. Tested by tests/adapters/objects/lua_values_test.cpp.
#include "adapters/objects/lua_nulls.hpp"

#include <algorithm>
#include <initializer_list>
#include <tuple>
#include <utility>
#include <vector>

#include "adapters/objects/lua_tokens.hpp"

namespace clio::lua {
namespace {

using Meaning = NullArguments::Meaning;

struct Place {
  enum Kind : std::uint8_t { member, inner_member, variable, field } kind = variable;
  std::string_view name;     ///< empty: an element that the script computes
  std::size_t function = 0;  ///< of a variable: the token at which its outermost function begins
  bool operator<(const Place& other) const { return std::tie(kind, name, function) < std::tie(other.kind, other.name, other.function); }
};

bool is_one_of(const Token& token, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return token == word; });
}

class PlaceUses {
 public:
  PlaceUses(std::string_view script, std::string_view function, std::span<const std::string> operations,
            std::set<std::string_view> parameters)
      : t_(script), parameters_(std::move(parameters)) {
    t_.drop("workload");
    if (function != "describe") t_.drop("describe");
    find_functions();
    find_other_operations(function, operations);
    do {
      note_all();
    } while (add_names_of_operation());
  }

  [[nodiscard]] const std::set<Place>& arguments() const { return arguments_; }

  [[nodiscard]] Meaning meaning_of(const Place& argument) const {
    const std::set<Place> reached = reached_from(argument, true), held = reached_from(argument, false);
    if (any_in(reached, compared_)) return Meaning::value;
    if (any_in(held, tested_)) return Meaning::absent;
    if (argument.name != "value" && any_in(held, compared_with_state_) && !t_.contain("null")) return Meaning::unclear;
    const bool data = argument.name == "value" || argument.name == "expected";  // the format says that these may hold null
    return !data && (any_in(reached, tested_) || (argument.kind == Place::inner_member && tested_elsewhere_.contains(argument.name)))
               ? Meaning::unclear
               : Meaning::value;
  }

 private:
  void note_all() {
    arguments_.clear(), tested_.clear(), compared_.clear(), compared_with_state_.clear(), tested_elsewhere_.clear(), copies_.clear();
    for (std::size_t i = 0; i < t_.size(); ++i) {
      if (t_[i] == "=") note_assignment(i);
      if (t_[i].type != Token::name || is_one_of(t_[i - 1], {".", ":", "function"})) continue;
      note_use(i);
      const std::size_t called = t_[i + 1] == "." ? i + 2 : i;
      if (t_[called + 1] == "(" && !is_one_of(t_[i], {"math", "string", "table"})) note_call(called);
    }
  }

  /// Adds the variables to which the whole operation is copied, such as a helper's parameter. False if none is new.
  bool add_names_of_operation() {
    const std::size_t known = parameters_.size();
    for (const auto& [source, target] : copies_) {
      if (source.kind == Place::variable && target.kind == Place::variable && parameters_.contains(source.name))
        parameters_.insert(target.name);
    }
    return parameters_.size() > known;
  }

  /// Notes the operations that nothing in the script calls, and what they name the state.
  void find_other_operations(std::string_view own, std::span<const std::string> operations) {
    std::map<std::string_view, std::size_t> mentions;
    for (std::size_t i = 0; i < t_.size(); ++i) mentions[t_[i].as_written] += t_[i - 1] == "." && t_[i - 2] == "table" ? 0 : 1;
    for (const std::string& name : operations) {
      const auto found = parameters_at_.find(name);
      if (found == parameters_at_.end()) continue;
      if (t_[found->second].type == Token::name) states_.insert(t_[found->second].as_written);
      const std::size_t function = function_of_[found->second - 1];
      const bool outermost = function + 2 >= found->second;
      if (name != own && mentions[name] == 1 && outermost) other_operations_.insert(function);
    }
  }

  struct Path {
    Place place;
    std::size_t end;  ///< the token behind it
  };

  static bool any_in(const std::set<Place>& places, const std::set<Place>& others) {
    return std::ranges::any_of(places, [&](const Place& place) { return others.contains(place); });
  }

  [[nodiscard]] std::set<Place> reached_from(const Place& start, bool through_fields) const {
    std::set<Place> reached{start};
    for (std::vector<Place> left{start}; !left.empty();) {
      const auto [first, last] = copies_.equal_range(left.back());
      left.pop_back();
      for (auto copy = first; copy != last; ++copy) {
        if ((through_fields || copy->second.kind != Place::field) && reached.insert(copy->second).second) left.push_back(copy->second);
      }
    }
    return reached;
  }

  void find_functions() {
    std::size_t depth = 0, function = 0, depth_outside = 0;
    for (std::size_t i = 0; i < t_.size(); ++i) {
      if (t_[i] == "function") {
        if (function == 0) function = i + 1, depth_outside = depth;
        if (t_[i + 2] == "(") parameters_at_[t_[i + 1].as_written] = i + 3;
        if (t_[i + 2] == "." && t_[i + 4] == "(") parameters_at_.emplace(t_[i + 3].as_written, i + 5);
        if (t_[i + 1] == "(" && t_[i - 1] == "=") parameters_at_[t_[i - 2].as_written] = i + 2;
      }
      function_of_.push_back(function);
      if (is_one_of(t_[i], {"function", "if", "do", "repeat"})) ++depth;
      if (is_one_of(t_[i], {"end", "until"}) && --depth == depth_outside) function = 0;
    }
  }

  [[nodiscard]] Place variable_at(std::size_t i) const { return {Place::variable, t_[i].as_written, function_of_[i]}; }

  /// The next token from `i` on that is a comma or closes a bracket which is open at `i`.
  [[nodiscard]] std::size_t end_of_item(std::size_t i) const {
    for (std::size_t depth = 0; i < t_.size(); ++i) {
      if (depth == 0 && is_one_of(t_[i], {",", ")", "]", "}"})) break;
      if (is_one_of(t_[i], {"(", "[", "{"})) ++depth;
      if (is_one_of(t_[i], {")", "]", "}"})) --depth;
    }
    return i;
  }

  /// name, name.name, name["name"], name[i].name. Precondition: a name stands at `i`.
  [[nodiscard]] Path path_at(std::size_t i) const {
    const bool of_operation = parameters_.contains(t_[i].as_written);
    Path path{variable_at(i), i + 1};
    for (bool first = true; is_one_of(t_[path.end], {".", "["}); first = false) {
      const Token& next = t_[path.end + 1];
      const bool dot = t_[path.end] == ".", quoted = next.type == Token::text && t_[path.end + 2] == "]";
      path.place = {.kind = !of_operation ? Place::field : first ? Place::member : Place::inner_member};
      if (dot || quoted) path.place.name = dot ? next.as_written : next.as_written.substr(1, next.as_written.size() - 2);
      path.end = dot ? path.end + 2 : end_of_item(path.end + 1) + 1;
    }
    if (of_operation && other_operations_.contains(function_of_[i])) path.place.name = {};
    return path;
  }

  void note_use(std::size_t i) {
    const Path path = path_at(i);
    const Place& place = path.place;
    if (is_one_of(t_[path.end], {"(", "{", ":"}) || t_[path.end].type == Token::text) return;
    if (is_one_of(t_[path.end], {"==", "~="}) && t_[path.end + 1].type == Token::name) {
      if (states_.contains(t_[i].as_written)) compared_with_state_.insert(path_at(path.end + 1).place);
      if (states_.contains(t_[path.end + 1].as_written)) compared_with_state_.insert(place);
    }
    if (place.name.empty()) return;
    // Brackets change nothing, as in `if (op.ttl) then` and `if (ready and op.ttl) then`.
    std::size_t begin = i, end = path.end;
    while (t_[begin - 1] == "(" && t_[end] == ")" && (t_[begin - 2].type == Token::word || t_[begin - 2].type == Token::symbol))
      --begin, ++end;
    while (is_one_of(t_[begin - 1], {"and", "or"}) && t_[end] == ")" && is_one_of(t_[end + 1], {")", "then"})) ++end;
    const Token &last = t_[begin - 1], &next = t_[end];
    const auto compared_with = [&](std::string_view word) {
      return (is_one_of(next, {"==", "~="}) && t_[end + 1] == word) || (is_one_of(last, {"==", "~="}) && t_[begin - 2] == word);
    };
    const bool no_operand = last.type == Token::word || is_one_of(last, {"(", "[", "{", "=", ","});
    const bool tested = compared_with("nil") || last == "not" || (no_operand && is_one_of(next, {"and", "or", "then"}));
    if (compared_with("null")) compared_.insert(place);
    if (tested) tested_.insert(place);
    if (place.kind == Place::member || place.kind == Place::inner_member) arguments_.insert(place);
    if (place.kind != Place::field || t_[i] == "state") return;
    // A variable such as `step` in `step.lease` may hold a part of the operation.
    const Place inner{Place::inner_member, place.name};
    if (tested) tested_elsewhere_.insert(place.name), arguments_.insert(inner);
    if (compared_with("null")) compared_.insert(inner);
  }

  /// Notes a copy if the whole expression at `i` is a path, or paths joined by `and` and `or`, of which the last is copied.
  void note_copy(std::size_t i, const Place& target) {
    if (t_[i].type != Token::name) return;
    const auto [source, end] = path_at(i);
    if (is_one_of(t_[end], {"and", "or"})) note_copy(end + 1, target);
    if (!source.name.empty() && (t_[end].type != Token::symbol || is_one_of(t_[end], {",", ")", "}", ";"})))
      copies_.emplace(source, target);
  }

  void note_assignment(std::size_t equals) {
    if (t_[equals - 2] == "const" && t_[equals - 1] == ">") return note_copy(equals + 1, variable_at(equals - 4));
    if (t_[equals - 1].type != Token::name) return;
    std::size_t first = equals - 1;
    while (t_[first - 1] == "," && t_[first - 2].type == Token::name) first -= 2;
    if (t_[first - 1] == "local") {
      for (std::size_t i = equals + 1; first < equals; first += 2, i = end_of_item(i) + 1) note_copy(i, variable_at(first));
    } else {
      const bool field = is_one_of(t_[equals - 2], {".", "{", ","});
      note_copy(equals + 1, field ? Place{Place::field, t_[equals - 1].as_written} : variable_at(equals - 1));
    }
  }

  void note_call(std::size_t name) {
    const auto called = parameters_at_.find(t_[name].as_written);
    if (called == parameters_at_.end()) return;
    for (std::size_t parameter = called->second, i = name + 2; t_[parameter].type == Token::name; parameter += 2) {
      note_copy(i, variable_at(parameter));
      i = end_of_item(i) + 1;
      if (!(t_[i - 1] == ",") || !(t_[parameter + 1] == ",")) break;
    }
  }

  Tokens t_;
  std::set<std::string_view> parameters_, states_;         // the names of the operation and of the state
  std::set<std::size_t> other_operations_;                 // as in function_of_
  std::vector<std::size_t> function_of_;                   // by token; 0: outside all functions
  std::map<std::string_view, std::size_t> parameters_at_;  // by the name of a function
  std::set<Place> arguments_, tested_, compared_, compared_with_state_;
  std::set<std::string_view> tested_elsewhere_;  // fields of tables that are neither the operation nor the state
  std::multimap<Place, Place> copies_;
};

Meaning looked_up(const std::map<std::string, Meaning, std::less<>>& meanings, std::string_view name) {
  const auto found = meanings.find(name);
  return found == meanings.end() ? Meaning::value : found->second;
}

}  // namespace

NullArguments::NullArguments(std::string_view script, std::string_view function, std::span<const std::string> operations,
                             std::set<std::string_view> parameters) {
  const PlaceUses uses(script, function, operations, std::move(parameters));
  for (const Place& argument : uses.arguments())
    (argument.kind == Place::member ? members_ : inner_members_).emplace(argument.name, uses.meaning_of(argument));
}

Meaning NullArguments::of_member(std::string_view name) const { return looked_up(members_, name); }

Meaning NullArguments::of_inner_member(std::string_view name) const { return looked_up(inner_members_, name); }

}  // namespace clio::lua

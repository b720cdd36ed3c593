// Finds which members of an operation a script tests for presence, and which it compares with `null`.
//
// One pass over the tokens notes how each place is used, and which places are copied to which by assignments, table constructors and calls
// of the script's own functions. A place is a member of the operation, a variable of one function, or all fields of one name. A member's
// meaning follows from the places that it can reach. Tested by tests/objects/lua_values_test.cpp.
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
  return std::any_of(words.begin(), words.end(), [&](std::string_view word) { return token == word; });
}

class PlaceUses {
 public:
  PlaceUses(std::string_view script, const std::set<std::string_view>& parameters) : t_(script), parameters_(parameters) {
    t_.drop("workload");
    t_.drop("describe");
    find_functions();
    for (std::size_t i = 0; i < t_.size(); ++i) {
      if (t_[i] == "=") note_assignment(i);
      if (t_[i].type != Token::name || is_one_of(t_[i - 1], {".", ":", "function"})) continue;
      note_use(i);
      if (t_[i + 1] == "(") note_call(i);
    }
  }

  [[nodiscard]] const std::set<Place>& arguments() const { return arguments_; }

  [[nodiscard]] Meaning meaning_of(const Place& argument) const {
    const std::set<Place> reached = reached_from(argument, true);
    if (any_in(reached, compared_)) return Meaning::value;
    if (any_in(reached_from(argument, false), tested_)) return Meaning::absent;
    const bool data = argument.name == "value" || argument.name == "expected";  // the format says that these may hold null
    return !data && (any_in(reached, tested_) || (argument.kind == Place::inner_member && tested_elsewhere_.contains(argument.name)))
               ? Meaning::unclear
               : Meaning::value;
  }

 private:
  struct Path {
    Place place;
    std::size_t end;  ///< the token behind it
  };

  static bool any_in(const std::set<Place>& places, const std::set<Place>& others) {
    return std::any_of(places.begin(), places.end(), [&](const Place& place) { return others.contains(place); });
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
    return path;
  }

  void note_use(std::size_t i) {
    const auto [place, end] = path_at(i);
    if (place.name.empty() || is_one_of(t_[end], {"(", "{", ":"}) || t_[end].type == Token::text) return;
    const Token &last = t_[i - 1], &next = t_[end];
    const auto compared_with = [&, after = end + 1](std::string_view word) {
      return (is_one_of(next, {"==", "~="}) && t_[after] == word) || (is_one_of(last, {"==", "~="}) && t_[i - 2] == word);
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

  /// Notes a copy if the whole expression at `i` is a path.
  void note_copy(std::size_t i, const Place& target) {
    if (t_[i].type != Token::name) return;
    const auto [source, end] = path_at(i);
    if (!source.name.empty() && (t_[end].type != Token::symbol || is_one_of(t_[end], {",", ")", "}", ";"})))
      copies_.emplace(source, target);
  }

  void note_assignment(std::size_t equals) {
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
  const std::set<std::string_view>& parameters_;
  std::vector<std::size_t> function_of_;                   // by token; 0: outside all functions
  std::map<std::string_view, std::size_t> parameters_at_;  // by the name of a function
  std::set<Place> arguments_, tested_, compared_;
  std::set<std::string_view> tested_elsewhere_;  // fields of tables that are neither the operation nor the state
  std::multimap<Place, Place> copies_;
};

Meaning looked_up(const std::map<std::string, Meaning, std::less<>>& meanings, std::string_view name) {
  const auto found = meanings.find(name);
  return found == meanings.end() ? Meaning::value : found->second;
}

}  // namespace

NullArguments::NullArguments(std::string_view script, const std::set<std::string_view>& parameters) {
  const PlaceUses uses(script, parameters);
  for (const Place& argument : uses.arguments())
    (argument.kind == Place::member ? members_ : inner_members_).emplace(argument.name, uses.meaning_of(argument));
}

Meaning NullArguments::of_member(std::string_view name) const { return looked_up(members_, name); }

Meaning NullArguments::of_inner_member(std::string_view name) const { return looked_up(inner_members_, name); }

}  // namespace clio::lua

// From a text to a tree, by recursive descent. What cannot be read so leaves the program without functions; what is read but not known
// becomes Op::unclear, and Lua is asked where a call comes to it. Tested by tests/objects/quick_test.cpp.
#include "adapters/objects/lua_program.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

#include "adapters/objects/lua_tokens.hpp"

namespace clio::lua {
namespace {

constexpr std::uint32_t kNothing = Program::kNothing;
constexpr int kNestingMax = 100;
constexpr std::size_t kNodesMax = 1000;  // of a function: who runs it takes stack for each

struct Unreadable {};

struct Infix {
  std::string_view symbol;
  int left, right;  // how strongly it binds
  Op op;
};
constexpr Infix kInfix[] = {
    {"or", 1, 1, Op::either},    {"and", 2, 2, Op::both},    {"<", 3, 3, Op::less},           {">", 3, 3, Op::greater},
    {"<=", 3, 3, Op::at_most},   {">=", 3, 3, Op::at_least}, {"~=", 3, 3, Op::different},     {"==", 3, 3, Op::equal},
    {"|", 4, 4, Op::unclear},    {"~", 5, 5, Op::unclear},   {"&", 6, 6, Op::unclear},        {"<<", 7, 7, Op::unclear},
    {">>", 7, 7, Op::unclear},   {"..", 9, 8, Op::join},     {"+", 10, 10, Op::add},          {"-", 10, 10, Op::subtract},
    {"*", 11, 11, Op::multiply}, {"/", 11, 11, Op::divide},  {"//", 11, 11, Op::divide_down}, {"%", 11, 11, Op::remainder},
    {"^", 14, 13, Op::unclear},
};
constexpr int kPrefixBinds = 12;

struct Known {
  std::string_view name;
  Library function;
};
constexpr Known kLibrary[] = {
    {"table.insert", Library::insert}, {"table.remove", Library::remove}, {"table.move", Library::move},
    {"math.min", Library::min},        {"math.max", Library::max},        {"type", Library::type},
    {"tostring", Library::tostring},   {"unordered", Library::unordered},
};

class Reader {
 public:
  Reader(const Tokens& tokens, Program& program) : t_(tokens), program_(program) {}

  void read() {
    if (may_change_library()) throw Unreadable();
    while (at_ < t_.size()) read_global();
    if (means_something_else("pairs") || means_something_else("ipairs")) throw Unreadable();
    for (const Call& call : calls_) resolve(call);
    for (const auto& [node, name] : variables_) {
      if (changes(name) || is_defined(name)) program_.nodes[node].op = Op::unclear;
    }
    for (std::size_t i = 0; i < defined_.size(); ++i) {
      const bool global = defined_[i].second == 0;
      if (global && !changes(defined_[i].first) && !changes("operations")) program_.functions[of_name_[i]].name = defined_[i].first;
    }
  }

 private:
  struct Call {
    Index node;
    std::string_view name;  // "table.insert"
    std::size_t at;
  };
  struct Variable {
    std::string_view name;
    Index constant;  // kNothing: not known
  };

  /// Whether the text gets hold of a table of the library, or of its globals.
  [[nodiscard]] bool may_change_library() const {
    for (std::size_t i = 0; i < t_.size(); ++i) {
      if ((t_[i] == "table" || t_[i] == "math") && !(t_[i + 1] == ".") && !(t_[i - 1] == ".")) return true;
    }
    return t_.contain("_ENV");
  }

  // Tokens.
  [[nodiscard]] bool next_is(std::string_view written) const { return t_[at_] == written; }
  bool take(std::string_view written) { return next_is(written) && ++at_ != 0; }
  void expect(std::string_view written) {
    if (!take(written)) throw Unreadable();
  }
  std::string_view name() {
    if (t_[at_].type != Token::name) throw Unreadable();
    return t_[at_++].as_written;
  }

  // The tree.
  Index add(Op op, Index a = kNothing, Index b = kNothing, Index c = kNothing) {
    program_.nodes.push_back({op, a, b, c});
    return static_cast<Index>(program_.nodes.size() - 1);
  }
  Index add_list(const std::vector<Index>& items) {
    const auto place = static_cast<Index>(program_.lists.size());
    program_.lists.push_back(static_cast<Index>(items.size()));
    program_.lists.insert(program_.lists.end(), items.begin(), items.end());
    return place;
  }
  Index constant(Datum value) {
    program_.constants.push_back(value);
    return add(Op::constant, static_cast<Index>(program_.constants.size() - 1));
  }

  // Outside of functions: only what defines something.
  void read_global() {
    if (take(";")) return;
    const bool local = take("local");
    if (take("function")) {
      const std::size_t visible_from = local ? at_ : 0;
      const std::string_view called = name();
      if (!next_is("(")) throw Unreadable();  // a function in a table
      define(called, visible_from);
    } else if (local) {
      std::vector<std::string_view> names{name()};
      while (take(",")) names.push_back(name());
      const std::size_t variables = variables_.size();
      const std::vector<Index> values = take("=") ? expressions() : std::vector<Index>();
      const bool written_out = names.size() == values.size() && variables_.size() == variables;  // a variable may have changed
      for (std::size_t i = 0; i < names.size(); ++i) {
        const Program::Node node = written_out ? program_.nodes[values[i]] : Program::Node();
        outer_.push_back({names[i], node.op == Op::constant ? node.a : kNothing});
      }
    } else {
      const std::string_view assigned = name();
      if (assigned == "operations" && (next_is("[") || next_is(".")))
        while (at_ < t_.size() && !next_is("=")) ++at_;
      changing_.push_back(assigned);
      expect("=");
      static_cast<void>(expressions());
    }
  }
  void define(std::string_view called, std::size_t visible_from) {
    if (is_defined(called)) changing_.push_back(called);
    const Index function = read_function();
    defined_.emplace_back(called, visible_from);
    of_name_.push_back(function);
  }

  /// From the bracket before the parameters to the end.
  Index read_function() {
    const std::vector<std::string_view> around = std::exchange(locals_, {});
    const std::size_t most = std::exchange(locals_max_, 0);
    Program::Function function;
    expect("(");
    while (!take(")")) {
      if (!locals_.empty()) expect(",");
      declare(name());  // "..." is none
    }
    function.parameters = static_cast<Index>(locals_.size());
    function.first = static_cast<Index>(program_.nodes.size());
    function.body = block();
    expect("end");
    function.only_asks_members = function.parameters < 2 || only_asks_members(function.first);
    if (program_.nodes.size() - function.first > kNodesMax) function.body = add(Op::unclear);
    function.locals = static_cast<Index>(locals_max_);
    locals_ = around;
    locals_max_ = most;
    program_.functions.push_back(function);
    return static_cast<Index>(program_.functions.size() - 1);
  }
  /// Whether the second local, from this node on, only stands before the name of a member that is read.
  [[nodiscard]] bool only_asks_members(std::size_t first) const {
    const auto is_second = [](const Program::Node& node) { return node.op == Op::local && node.a == 1; };
    const auto is_name = [&](const Program::Node& node) {
      return node.op == Op::constant && program_.constants[node.a].type == Datum::text;
    };
    std::ptrdiff_t other_uses = 0;
    for (const Program::Node& node : std::span(program_.nodes).subspan(first)) {
      if (is_second(node)) ++other_uses;
      if (node.op == Op::member && is_second(program_.nodes[node.a]) && is_name(program_.nodes[node.b])) --other_uses;
    }
    return other_uses == 0;
  }
  Index declare(std::string_view called) {
    locals_.push_back(called);
    locals_max_ = std::max(locals_max_, locals_.size());
    return static_cast<Index>(locals_.size() - 1);
  }

  // Statements.
  Index block() {
    const std::size_t outside = locals_.size();
    std::vector<Index> statements;
    while (!next_is("end") && !next_is("else") && !next_is("elseif") && !next_is("until")) {
      if (at_ >= t_.size()) throw Unreadable();
      if (!take(";")) read_statement(statements);
    }
    locals_.resize(outside);
    return add(Op::block, add_list(statements));
  }
  void read_statement(std::vector<Index>& statements) {
    if (++depth_ > kNestingMax) throw Unreadable();
    if (take("local")) {
      read_local(statements);
    } else if (take("if")) {
      statements.push_back(branch());
    } else if (take("while")) {
      const Index condition = expression();
      expect("do");
      statements.push_back(add(Op::repeat, condition, block()));
      expect("end");
    } else if (take("for")) {
      statements.push_back(loop());
    } else if (take("do")) {
      statements.push_back(block());
      expect("end");
    } else if (take("return")) {
      const bool nothing = next_is("end") || next_is("else") || next_is("elseif") || next_is("until") || next_is(";");
      const std::vector<Index> values = nothing ? std::vector<Index>() : expressions();
      statements.push_back(values.size() > 1 ? add(Op::unclear) : add(Op::give, values.empty() ? kNothing : values.front()));
      take(";");
    } else if (take("break")) {
      statements.push_back(add(Op::leave));
    } else {
      statements.push_back(assignment_or_call());
    }
    --depth_;
  }
  void read_local(std::vector<Index>& statements) {
    if (next_is("function")) throw Unreadable();
    std::vector<std::string_view> names{name()};
    while (take(",")) names.push_back(name());
    if (next_is("<")) throw Unreadable();
    const std::vector<Index> values = take("=") ? expressions() : std::vector<Index>();
    for (std::size_t i = 0; i < names.size(); ++i)
      statements.push_back(add(Op::set_local, declare(names[i]), i < values.size() ? values[i] : kNothing));
    for (std::size_t i = names.size(); i < values.size(); ++i) statements.push_back(values[i]);
  }
  Index branch() {
    if (++depth_ > kNestingMax) throw Unreadable();
    const Index condition = expression();
    expect("then");
    const Index then = block();
    Index otherwise = kNothing;
    if (take("elseif")) {
      otherwise = branch();
    } else {
      if (take("else")) otherwise = block();
      expect("end");
    }
    --depth_;
    return add(Op::branch, condition, then, otherwise);
  }
  Index loop() {
    const std::size_t outside = locals_.size();
    std::vector<std::string_view> names{name()};
    while (take(",")) names.push_back(name());
    Index read = kNothing;
    if (take("=")) {
      const std::vector<Index> range = expressions();
      if (range.size() < 2) throw Unreadable();
      expect("do");
      const Index number = declare(names.front());
      read = add(Op::count, number, add_list(range), block());
    } else {
      expect("in");
      const std::string_view order = t_[at_].as_written;
      const bool known = (order == "pairs" || order == "ipairs") && t_[at_ + 1] == "(" && !is_local(order);
      Index over = kNothing;
      if (known)
        at_ += 2, over = expression(), expect(")");
      else
        static_cast<void>(expressions());
      expect("do");
      const Index key = declare(names[0]);
      declare(names.size() > 1 ? names[1] : std::string_view());
      for (std::size_t i = 2; i < names.size(); ++i) declare(names[i]);
      const Index body = block();
      read = known && names.size() <= 2 ? add(Op::each, key, over, body) : add(Op::unclear);
      program_.nodes[read].d = order == "ipairs" ? 1 : 0;
    }
    expect("end");
    locals_.resize(outside);
    return read;
  }
  Index assignment_or_call() {
    std::vector<Index> targets;
    do {
      const bool own = is_local(t_[at_].as_written);
      targets.push_back(suffixed());
      if (!next_is("=") && !next_is(",")) return targets.back();
      if (!own) throw Unreadable();  // what lasts from call to call, or a function of the library
    } while (take(","));
    expect("=");
    const std::vector<Index> values = expressions();
    if (targets.size() != 1 || values.size() != 1) return add(Op::unclear);
    Program::Node& target = program_.nodes[targets.front()];
    if (target.op == Op::local) return add(Op::set_local, target.a, values.front());
    target.op = Op::set_member, target.c = values.front();
    return targets.front();
  }

  // Expressions.
  std::vector<Index> expressions() {
    std::vector<Index> all{expression()};
    while (take(",")) all.push_back(expression());
    return all;
  }
  Index expression(int binds = 0) {
    if (++depth_ > kNestingMax) throw Unreadable();
    Index left = 0;
    if (take("not"))
      left = add(Op::negation, expression(kPrefixBinds));
    else if (take("-"))
      left = add(Op::minus, expression(kPrefixBinds));
    else if (take("#"))
      left = add(Op::length, expression(kPrefixBinds));
    else if (take("~"))
      left = (static_cast<void>(expression(kPrefixBinds)), add(Op::unclear));
    else
      left = simple();
    for (;;) {
      const auto* const infix = std::find_if(std::begin(kInfix), std::end(kInfix),
                                             [&](const Infix& other) { return next_is(other.symbol) && other.left > binds; });
      if (infix == std::end(kInfix)) break;
      ++at_;
      const Index right = expression(infix->right);
      left = add(infix->op, left, right);
    }
    --depth_;
    return left;
  }
  Index simple() {
    const Token& token = t_[at_];
    if (token.type == Token::number) {
      std::int64_t number = 0;
      const char* const end = token.as_written.data() + token.as_written.size();
      const bool whole = std::from_chars(token.as_written.data(), end, number).ec == std::errc();
      if (!whole || t_[at_ + 1] == ".") throw Unreadable();
      ++at_;
      return constant(Datum(number));
    }
    if (token.type == Token::text) return ++at_, text(token.as_written);
    if (take("nil")) return constant({});
    if (next_is("true") || next_is("false")) return constant(Datum(t_[at_++] == "true"));
    if (take("{")) return table();
    if (take("function")) return read_function(), add(Op::unclear);
    return suffixed();
  }
  Index text(std::string_view written) {
    const bool plain = written.front() != '[' && written.size() >= 2 && written.find('\\') == written.npos;
    return plain ? constant(Datum(written.substr(1, written.size() - 2))) : add(Op::unclear);
  }
  Index table() {
    std::vector<Index> entries;
    while (!take("}")) {
      Index key = kNothing;
      if (t_[at_].type == Token::name && t_[at_ + 1] == "=") {
        key = constant(Datum(name()));
        expect("=");
      } else if (take("[")) {
        key = expression();
        expect("]");
        expect("=");
      }
      entries.push_back(key);
      entries.push_back(expression());
      if (!take(",") && !take(";") && !next_is("}")) throw Unreadable();
    }
    return add(Op::table, add_list(entries));
  }
  /// A name or an expression in brackets, with what follows it.
  Index suffixed() {
    std::string_view called;  // "table.insert", where it is no local
    Index node = 0;
    if (take("(")) {
      node = expression();
      expect(")");
    } else {
      const std::size_t begin = at_;
      const std::string_view first = name();
      node = variable(first);
      if (program_.nodes[node].op == Op::unclear) {
        called = first;
        if (next_is(".") && t_[at_ + 1].type == Token::name && t_[at_ + 2] == "(") {
          const std::string_view last = t_[at_ + 1].as_written;
          called = {t_[begin].as_written.data(), static_cast<std::size_t>(last.data() + last.size() - first.data())};
          at_ += 2;
        }
      }
    }
    for (;; called = {}) {
      if (take(".")) {
        node = add(Op::member, node, constant(Datum(name())));
      } else if (take("[")) {
        node = add(Op::member, node, expression());
        expect("]");
      } else if (take(":")) {
        static_cast<void>(name()), static_cast<void>(arguments());
        node = add(Op::unclear);
      } else if (next_is("(") || next_is("{") || t_[at_].type == Token::text) {
        const std::size_t at = at_;
        const Index given = add_list(arguments());
        node = add(Op::unclear, kNothing, given);
        if (!called.empty()) calls_.push_back({node, called, at});
      } else {
        return node;
      }
    }
  }
  std::vector<Index> arguments() {
    if (!take("(")) return {simple()};
    if (take(")")) return {};
    std::vector<Index> all = expressions();
    expect(")");
    return all;
  }
  [[nodiscard]] bool is_local(std::string_view called) const { return std::find(locals_.begin(), locals_.end(), called) != locals_.end(); }
  /// A local, or what has one value for ever; else unclear.
  Index variable(std::string_view called) {
    const auto local = std::find(locals_.rbegin(), locals_.rend(), called);
    if (local != locals_.rend()) return add(Op::local, static_cast<Index>(locals_.rend() - local - 1));
    const auto outer = std::find_if(outer_.rbegin(), outer_.rend(), [&](const Variable& other) { return other.name == called; });
    Index node = kNothing;
    if (outer != outer_.rend())
      node = outer->constant == kNothing ? add(Op::unclear) : add(Op::constant, outer->constant);
    else if (called == "null" || called == "blocked")
      node = constant(Datum(called == "null" ? Datum::null : Datum::blocked));
    else
      return add(Op::unclear);
    variables_.emplace_back(node, called);
    return node;
  }

  [[nodiscard]] bool changes(std::string_view called) const {
    return std::find(changing_.begin(), changing_.end(), called) != changing_.end();
  }
  /// Whether the text gives a name of the library another meaning.
  [[nodiscard]] bool means_something_else(std::string_view called) const {
    return changes(called) || std::any_of(outer_.begin(), outer_.end(), [&](const Variable& other) { return other.name == called; }) ||
           is_defined(called);
  }
  [[nodiscard]] bool is_defined(std::string_view called) const {
    return std::any_of(defined_.begin(), defined_.end(), [&](const auto& other) { return other.first == called; });
  }
  void resolve(const Call& call) {
    Program::Node& node = program_.nodes[call.node];
    const std::string_view first = call.name.substr(0, call.name.find('.'));
    const auto same = [&](const Variable& other) { return other.name == first; };
    if (changes(first) || std::any_of(outer_.begin(), outer_.end(), same)) return;
    for (std::size_t i = 0; i < defined_.size(); ++i) {
      if (defined_[i].first != call.name) continue;
      if (defined_[i].second <= call.at) node.op = Op::call, node.a = of_name_[i];
      return;
    }
    const auto* const known =
        std::find_if(std::begin(kLibrary), std::end(kLibrary), [&](const Known& other) { return other.name == call.name; });
    if (known == std::end(kLibrary) || means_something_else(first)) return;
    node.op = Op::library;
    node.a = static_cast<Index>(known->function);
  }

  const Tokens& t_;
  Program& program_;
  std::size_t at_ = 0;
  int depth_ = 0;
  std::vector<std::string_view> locals_;  // of the function that is being read
  std::size_t locals_max_ = 0;
  std::vector<Variable> outer_;                                    // locals outside of functions
  std::vector<std::string_view> changing_;                         // names that may mean several things
  std::vector<std::pair<std::string_view, std::size_t>> defined_;  // functions, and the token from which on their names stand for them
  std::vector<Index> of_name_;                                     // their numbers
  std::vector<std::pair<Index, std::string_view>> variables_;      // nodes that stand for them
  std::vector<Call> calls_;
};

}  // namespace

Program::Program(std::string_view text) {
  const Tokens tokens(text);
  try {
    Reader(tokens, *this).read();
  } catch (const Unreadable&) {
    functions.clear();
  }
}

std::optional<std::uint32_t> Program::operation(std::string_view name) const {
  const auto found = std::find_if(functions.begin(), functions.end(), [&](const Function& function) { return function.name == name; });
  return found == functions.end() ? std::nullopt : std::optional(static_cast<std::uint32_t>(found - functions.begin()));
}

/// Every text holds as a condition, and none is nil. All else that tells texts apart is an operator, an index or a call.
bool Program::only_joins(std::string_view name) const {
  const std::optional<Index> number = operation(name);
  if (!number || !functions[*number].only_asks_members) return false;
  const auto is = [&](Index node, Datum::Type type) { return nodes[node].op == Op::constant && constants[nodes[node].a].type == type; };
  const auto harmless_name = [&](Index node) {
    return is(node, Datum::text) && constants[nodes[node].a].as_text() != "key" && constants[nodes[node].a].as_text() != "process";
  };
  const Function& function = functions[*number];
  return std::all_of(nodes.begin() + function.first, nodes.begin() + function.body + 1, [&](const Node& node) {
    switch (node.op) {
      case Op::member:
      case Op::set_member: return harmless_name(node.b);
      case Op::equal:
      case Op::different: return is(node.a, Datum::nil) || is(node.b, Datum::nil);
      case Op::constant:
      case Op::local:
      case Op::both:
      case Op::either:
      case Op::negation:
      case Op::join:
      case Op::block:
      case Op::set_local:
      case Op::branch:
      case Op::give: return true;
      default: return false;
    }
  });
}

}  // namespace clio::lua

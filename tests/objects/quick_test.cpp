// Objects without an interpreter do exactly what Lua does, or say that they do not know.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "adapters/objects/quick_object.hpp"
#include "checker/history/value_bytes.hpp"
#include "tests/objects/text_object.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

using test::object_of;

/// What one call does: the state after it and the answer, or that it waits.
struct Effect {
  bool waits = false;
  std::string state, answer;
};
std::ostream& operator<<(std::ostream& out, const Effect& effect) {
  if (effect.waits) return out << "waits";
  return out << value_bytes::value_of(effect.answer).to_json() << ", " << value_bytes::value_of(effect.state).to_json();
}

/// The same text for both.
class Both {
 public:
  explicit Both(const std::string& text)
      : text_(text), object_(object_of(text_)), server_(object_->serve()), program_(text_), quick_(program_, object_->asks_who()) {}

  [[nodiscard]] const std::vector<std::string>& operations() const { return object_->operations(); }
  [[nodiscard]] std::string initial() { return server_->initial("k", Value()); }

  /// Nothing: it raises an error.
  std::optional<Effect> by_lua(const std::string& state, const Value& request) try {
    const UserObject::Call call{.request = request, .process = process_};
    std::vector<std::string> after;
    server_->step(state, call, after);
    if (after.empty()) return Effect{.waits = true};
    std::string answer;
    value_bytes::write(server_->answers(state, call).at(0), answer);
    return Effect{.state = after.at(0), .answer = answer};
  } catch (const UserObjectError&) {
    return std::nullopt;
  }
  /// Nothing: it does not know.
  std::optional<Effect> quickly(const std::string& state, const Value& request) {
    const std::optional<std::uint32_t> function = program_.operation(*request.member("op")->as_string());
    const UserObject::Call call{.request = request, .process = process_};
    UserObject::Server::Reply reply;
    if (!function || !quick_.reply(*function, state, call, reply)) return std::nullopt;
    if (reply.waits) return Effect{.waits = true};
    return Effect{.state = std::string(reply.state), .answer = std::string(reply.answer.empty() ? reply.state : reply.answer)};
  }

 private:
  const std::string text_;
  std::shared_ptr<const UserObject> object_;
  std::unique_ptr<UserObject::Server> server_;
  const lua::Program program_;
  lua::QuickObject quick_;
  const Value process_ = "p1";
};

std::string sorted(std::string answer) {
  value_bytes::sort(answer);
  return answer;
}

Value any_value(std::minstd_rand& dice) {
  const Value some[] = {0,
                        1,
                        2,
                        3,
                        130,
                        70000,
                        -1,
                        "",
                        "a",
                        "b",
                        "1",
                        true,
                        false,
                        Value(),
                        1.5,
                        Value::Array{},
                        Value::Array{1, 2},
                        Value::object({{"from", 1}, {"to", 2}, {"amount", 1}})};
  return some[dice() % std::size(some)];
}

TEST(QuickObject, DoesTheSameAsLuaForObjectsThatShip) {
  std::size_t files = 0;
  for (const char* const folder : {"adapters/objects/builtin", "adapters/objects/shipped"}) {
    for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(test::source_dir()) / folder)) {
      std::ifstream in(entry.path());
      const std::string text((std::istreambuf_iterator<char>(in)), {}), name = entry.path().stem().string();
      if (name == "bank" || text.find("choose(table") != text.npos) continue;  // bank begins with what a history gives it
      ++files;
      Both both(text);
      std::minstd_rand dice(7);
      std::string state = both.initial();
      std::size_t clear = 0, asked = 0;
      for (int i = 0; i < 400; ++i) {
        const std::string& operation = both.operations()[dice() % both.operations().size()];
        Value::Members members{{"op", operation}, {"key", dice() % 2 == 0 ? "x" : "y"}};
        for (const char* const member : {"value", "if_version", "offset", "limit", "token", "from", "to"}) {
          if (dice() % 2 == 0)
            members.emplace_back(
                member, std::string_view(member) == "value" && dice() % 4 == 0 ? any_value(dice) : Value(static_cast<int>(dice() % 5)));
        }
        const Value request = Value::object(std::move(members));
        const std::optional<Effect> slowly = both.by_lua(state, request), quickly = both.quickly(state, request);
        ++asked;
        if (quickly) {
          ++clear;
          ASSERT_TRUE(slowly) << name << " " << request.to_json() << " raises an error in " << value_bytes::value_of(state).to_json();
          ASSERT_EQ(quickly->waits, slowly->waits) << name << " " << request.to_json();
          ASSERT_EQ(quickly->state, slowly->state) << name << " " << request.to_json();
          ASSERT_EQ(sorted(quickly->answer), sorted(slowly->answer)) << name << " " << request.to_json();
        }
        if (slowly && !slowly->waits) state = slowly->state;
      }
      const bool plain = text.find("choose(true") == text.npos && name != "promise" && name != "etcd";
      EXPECT_GT(clear, plain ? asked / 2 : 0) << name;
    }
  }
  EXPECT_GE(files, 15u);
}

/// Writes operations at random, most of which make sense.
class Author {
 public:
  explicit Author(unsigned seed) : dice_(seed) {}

  std::string text() {
    // Without `op` as a parameter the second local is another table.
    const std::string head = dice_() % 4 == 0 ? "(state)\nlocal op = { value = 2 }\n" : "(state, op)\n";
    return "local LIMIT = " + number() + "\nlocal WORD = 'w'\n" +
           "local function helper(a, b)\nlocal state, op = { list = { 1 }, more = {} }, { value = a }\n" + statements(1, false) +
           "return " + expression(1) + "\nend\n" + "function operation" + head + "local a, b = op.value\n" + statements(2, false) +
           "return " + expression(2) + "\nend\n";
  }

 private:
  template <std::size_t kSize>
  std::string one_of(const char* const (&of)[kSize]) {
    return of[dice_() % kSize];
  }
  std::string number() { return std::to_string(dice_() % 5); }

  std::string place() {
    return one_of({"state.list", "state.sum", "state.name", "state.more", "state.more.x", "state.list[1]", "state[op.value]",
                   "state.list[#state.list + 1]", "op.value", "b.x", "op.value[1]", "state.other", "state.other[1]"});
  }
  std::string atom() {
    if (dice_() % 2 == 0) return place();
    return one_of({"a", "b", "a", "LIMIT", "WORD",     "nil",          "null",      "true",        "false", "'x'",     "\"1\"",     "0",
                   "1", "2", "7", "{}",    "{ 1, 2 }", "{ x = a, b }", "{ x = 1 }", "#state.list", "state", "blocked", "op.process"});
  }
  std::string expression(int depth) {
    if (depth == 0 || dice_() % 4 == 0) return atom();
    const std::string first = expression(depth - 1), second = expression(depth - 1);
    switch (dice_() % 8) {
      case 0: return "not " + first;
      case 1: return "-" + std::string("(") + first + ")";
      case 2: return "#" + std::string("(") + first + ")";
      case 3: return one_of({"math.min", "math.max", "helper", "table.remove"}) + "(" + first + ", " + second + ")";
      case 4: return one_of({"tostring", "type", "helper", "unordered", "table.remove"}) + "(" + first + ")";
      default:
        return "(" + first +
               one_of({" + ", " - ", " * ", " // ", " % ", " / ", " .. ", " == ", " ~= ", " < ", " <= ", " > ", " >= ", " and ", " or ",
                       " or "}) +
               second + ")";
    }
  }
  std::string statements(int depth, bool in_loop) {
    std::string all;
    for (unsigned i = dice_() % 4; i > 0; --i) all += statement(depth, in_loop) + "\n";
    return all;
  }
  std::string statement(int depth, bool in_loop) {
    const std::string value = expression(2);
    switch (dice_() % (depth > 0 ? 11 : 5)) {
      case 0: return "a = " + value;
      case 1: return place() + " = " + value;
      case 2: return "local b = " + value;
      case 3: return "table.insert(state.list, " + value + ")";
      case 4: return in_loop ? "if " + value + " then break end" : "b = " + value;
      case 5:
        return "if " + value + " then\n" + statements(depth - 1, in_loop) + "elseif " + expression(1) + " then\n" +
               statements(depth - 1, in_loop) + "else\n" + statements(depth - 1, in_loop) + "end";
      case 6: return "for i = 1, " + atom() + " do\na = i\n" + statements(depth - 1, true) + "end";
      case 7: return "for k, v in pairs(" + atom() + ") do\na = v\nb = k\n" + statements(depth - 1, true) + "end";
      case 8: return "for _, v in ipairs(" + atom() + ") do\na = v\n" + statements(depth - 1, true) + "end";
      case 9: return "for i = 3, 1, -1 do\nstate.sum = i\n" + statements(depth - 1, true) + "end";
      default: return "if " + value + " then return " + atom() + " end";
    }
  }

  std::minstd_rand dice_;
};

TEST(QuickObject, DoesTheSameAsLuaForTextsMadeByChance) {
  std::string state;
  value_bytes::write(
      Value::object({{"list", Value::Array{3, 1, "a"}}, {"sum", 4}, {"name", "n"}, {"more", Value::object({{"x", 1}, {"y", "b"}})}}),
      state);
  std::size_t clear = 0, right = 0;
  for (unsigned seed = 1; seed <= 2000; ++seed) {
    const std::string text = Author(seed).text();
    Both both(text);
    std::minstd_rand dice(seed);
    std::string now = state;
    for (int i = 0; i < 6; ++i) {
      const Value request = Value::object({{"op", "operation"}, {"value", any_value(dice)}});
      const std::optional<Effect> slowly = both.by_lua(now, request), quickly = both.quickly(now, request);
      right += slowly ? 1 : 0;
      if (quickly) {
        ++clear;
        ASSERT_TRUE(slowly) << text << request.to_json() << *quickly;
        ASSERT_EQ(quickly->waits, slowly->waits) << text << request.to_json();
        ASSERT_EQ(quickly->state, slowly->state) << text << request.to_json() << *quickly << "\n" << *slowly;
        ASSERT_EQ(sorted(quickly->answer), sorted(slowly->answer)) << text << request.to_json() << *quickly << "\n" << *slowly;
      }
      if (slowly && !slowly->waits) now = slowly->state;
    }
  }
  EXPECT_GT(clear, right / 2) << "of " << right;
}

/// The answer of `second` after `first`, both without Lua.
std::string answer_after(const std::string& first, const std::string& second) {
  Both both("function first(state, op) " + first + " end function second(state) " + second + " end");
  std::optional<Effect> effect = both.quickly(both.initial(), Value::object({{"op", "first"}, {"value", Value::Array{"kept"}}}));
  if (effect) effect = both.quickly(effect->state, Value::object({{"op", "second"}, {"value", Value::Array{"lost"}}}));
  return effect ? value_bytes::value_of(effect->answer).to_json() : "unclear";
}

TEST(QuickObject, IsAskedAsIfItsStateHadBeenReadBack) {
  EXPECT_EQ(answer_after("state.a = {} state.b = state.a", "state.a[1] = 1 return #state.b"), "0");
  EXPECT_EQ(answer_after("state.n = 4 / 2", "return tostring(state.n)"), "\"2\"");
  EXPECT_EQ(answer_after("state.all = unordered{ 2, 1 }", "return state.all"), "[2,1]");
  EXPECT_EQ(answer_after("state.all = op.value", "return state.all"), "[\"kept\"]");
  EXPECT_EQ(answer_after("op.value[2] = 1 state.n = #op.value", "local own = { value = 5 } return own.value + state.n"), "7");
}

TEST(QuickObject, KeepsAStateThatOutgrowsItsMemory) {
  Both both("function add(state, op) state[#state + 1] = 'entry ' .. op.value return state[1] .. state[#state] end");
  std::string state = both.initial();
  for (int i = 0; i < 2000; ++i) {
    const Value request = Value::object({{"op", "add"}, {"value", i}});
    const std::optional<Effect> effect = both.quickly(state, request);
    ASSERT_TRUE(effect) << i;
    ASSERT_EQ(value_bytes::value_of(effect->answer), Value("entry 0entry " + std::to_string(i)));
    if (i % 100 == 0) {
      ASSERT_EQ(effect->state, both.by_lua(state, request).value().state);
    }
    state = effect->state;
  }
}

TEST(QuickObject, LeavesToLuaWhatMayMeanSomethingElse) {
  const auto clear = [](const std::string& text) {
    Both both(text);
    return both.quickly(both.initial(), Value::object({{"op", "f"}})).has_value();
  };
  const std::string uses = " function f(state) table.insert(state, limit) for _ in pairs(state) do end return null end";
  EXPECT_TRUE(clear("local limit = 1" + uses));
  for (const std::string changes :
       {"function initial() limit = 2 end", "function g() local n n, limit = 1, limit end", "local function limit() end",
        "function g() table.insert = table.remove end", "function g() local t = table t.insert = nil end", "function g() _ENV.x = 1 end",
        "local one = 1 one = 2 local limit = one", "local function pairs() end", "local function null() end", "local table = {}"})
    EXPECT_FALSE(clear("local limit = 1 " + changes + uses)) << changes;
  EXPECT_FALSE(clear("function f(state, op, pairs) for _ in pairs(state) do end end"));
  std::string sum = "1";
  for (int i = 0; i < 100'000; ++i) sum += "+1";
  EXPECT_FALSE(clear("function f() return " + sum + " end")) << "too deep for the stack";
}

}  // namespace
}  // namespace clio

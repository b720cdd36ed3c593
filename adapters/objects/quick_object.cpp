// Runs a program's tree. It knows the cases that need no thought: whole numbers, texts, lists without gaps and members with names. Where
// Lua would convert something, raise an error or look elsewhere, it gives up, and Lua is asked from the beginning. Tested by
// tests/objects/quick_test.cpp.
#include "adapters/objects/quick_object.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace clio::lua {
namespace {

constexpr int kCallsMax = 8;
constexpr std::size_t kStepsMax = 100'000;

bool equal(const Datum& a, const Datum& b) {
  if (a.type != b.type) {
    expect_clear(std::min(a.type, b.type) != Datum::integer || std::max(a.type, b.type) != Datum::number);
    return false;
  }
  switch (a.type) {
    case Datum::boolean:
    case Datum::integer: return a.whole == b.whole;
    case Datum::number: return a.real == b.real;
    case Datum::text: return a.as_text() == b.as_text();
    case Datum::table: return a.held == b.held;
    default: return true;
  }
}

bool less(const Datum& a, const Datum& b) {
  expect_clear(a.type == b.type);
  if (a.type == Datum::integer) return a.whole < b.whole;
  if (a.type == Datum::number) return a.real < b.real;
  expect_clear(a.type == Datum::text);
  return a.as_text() < b.as_text();
}

std::int64_t whole_of(const Datum& datum) { return expect_clear(datum.type == Datum::integer), datum.whole; }
double real_of(const Datum& datum) { return datum.type == Datum::number ? datum.real : static_cast<double>(whole_of(datum)); }
Table& table_of(const Datum& datum) { return expect_clear(datum.type == Datum::table), *datum.held; }

/// Whole numbers go round at their ends.
Datum calculated(Op op, const Datum& a, const Datum& b) {
  if (a.type != Datum::integer || b.type != Datum::integer || op == Op::divide) {
    const double first = real_of(a), second = real_of(b);
    switch (op) {
      case Op::add: return Datum(first + second);
      case Op::subtract: return Datum(first - second);
      case Op::multiply: return Datum(first * second);
      case Op::divide: return Datum(first / second);
      default: throw Unclear();
    }
  }
  const auto first = static_cast<std::uint64_t>(a.whole), second = static_cast<std::uint64_t>(b.whole);
  switch (op) {
    case Op::add: return Datum(static_cast<std::int64_t>(first + second));
    case Op::subtract: return Datum(static_cast<std::int64_t>(first - second));
    case Op::multiply: return Datum(static_cast<std::int64_t>(first * second));
    default: break;
  }
  expect_clear(b.whole > 0);
  const std::int64_t rest = a.whole % b.whole, left = rest < 0 ? rest + b.whole : rest;
  return Datum(op == Op::remainder ? left : a.whole / b.whole - (rest < 0 ? 1 : 0));
}

}  // namespace

class QuickObject::Runner {
 public:
  Runner(const Program& program, bool tells_process) : program_(program), tells_process_(tells_process) {}

  void reply(Index number, std::string_view state, const UserObject::Call& asked, UserObject::Server::Reply& reply) {
    const Program::Function& function = program_.functions[number];
    const Datum held = heap_.begin(state);
    call_ = &asked;
    calls_ = 0;
    steps_ = 0;
    locals_ = heap_.room_for<Datum>(function.locals + 2);
    std::fill_n(locals_, function.parameters, Datum());
    locals_[0] = held;
    locals_[1] = function.only_asks_members ? Datum() : request();
    asks_members_ = function.only_asks_members && function.parameters > 1 ? locals_ : nullptr;
    const Datum answer = run(function.body) == Flow::given ? given_ : Datum();
    reply.waits = answer.type == Datum::blocked;
    reply.in_any_order = answer.type == Datum::table && answer.held->unordered && answer.held->list.size > 1;
    if (!reply.waits) reply.answer = heap_.tell(answer);
    reply.state = heap_.end();
  }

 private:
  enum class Flow : std::uint8_t { on, left, given };
  using Node = Program::Node;

  /// `moved`: so many elements at once.
  void count_step(std::size_t moved = 0) { expect_clear((steps_ += 1 + moved / 64) <= kStepsMax); }

  /// The table of what was asked.
  Datum request() {
    const Datum all = heap_.copy(call_->request);
    if (tells_process_) heap_.set(table_of(all), Datum(std::string_view("process")), heap_.copy(call_->process));
    return all;
  }
  /// One of its members. The table is not made until one of them is a table, which may be changed.
  Datum asked(std::string_view name) {
    const Value* found = nullptr;
    call_->request.each_member([&](const std::string& other, const Value& member) { found = other == name ? &member : found; });
    if (tells_process_ && name == "process") found = &call_->process;
    if (found == nullptr) return {};
    if (!std::holds_alternative<Value::Array>(found->data())) return heap_.copy(*found);
    asks_members_ = nullptr;
    locals_[1] = request();
    return locals_[1].held->member(name);
  }

  Datum value(Index index) {
    const Node& node = program_.nodes[index];
    return node.op == Op::local ? locals_[node.a] : node.op == Op::constant ? program_.constants[node.a] : evaluate(node);
  }
  Datum evaluate(const Node& node) {
    switch (node.op) {
      case Op::member: {
        const Node& of = program_.nodes[node.a];
        if (of.op == Op::local && of.a == 1 && locals_ == asks_members_) return asked(value(node.b).as_text());
        const Table& table = table_of(value(node.a));
        return table.at(value(node.b));
      }
      case Op::call: return call(program_.functions[node.a], program_.list(node.b));
      case Op::library: return call(static_cast<Library>(node.a), program_.list(node.b));
      case Op::table: return make_table(program_.list(node.a));
      case Op::unclear: throw Unclear();
      default: return operated(node, value(node.a));
    }
  }
  Datum operated(const Node& node, const Datum& a) {
    switch (node.op) {
      case Op::both: return a.holds() ? value(node.b) : a;
      case Op::either: return a.holds() ? a : value(node.b);
      case Op::negation: return Datum(!a.holds());
      case Op::minus: return a.type == Datum::number ? Datum(-a.real) : calculated(Op::subtract, Datum(std::int64_t{0}), a);
      case Op::length: return Datum(std::int64_t{a.type == Datum::text ? a.size : table_of(a).list.size});
      default: break;
    }
    const Datum b = value(node.b);
    switch (node.op) {
      case Op::equal: return Datum(equal(a, b));
      case Op::different: return Datum(!equal(a, b));
      case Op::less: return Datum(less(a, b));
      case Op::greater: return Datum(less(b, a));
      case Op::at_most: return Datum(less(a, b) || equal(a, b));
      case Op::at_least: return Datum(less(b, a) || equal(a, b));
      case Op::join: return heap_.joined(text_of(a).as_text(), text_of(b).as_text());
      default: return calculated(node.op, a, b);
    }
  }
  Datum text_of(const Datum& datum) {
    if (datum.type == Datum::text) return datum;
    std::array<char, 24> digits;
    const char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), whole_of(datum)).ptr;
    return heap_.joined({digits.data(), static_cast<std::size_t>(end - digits.data())});
  }
  /// A value where it matters that a call may give nothing, not even nil.
  Datum something(Index index) {
    const Datum datum = value(index);
    expect_clear(datum.type != Datum::nil || (program_.nodes[index].op != Op::call && program_.nodes[index].op != Op::library));
    return datum;
  }

  Datum make_table(std::span<const Index> entries) {
    Table* const table = heap_.table();
    for (std::size_t i = 0; i < entries.size(); i += 2) {
      if (entries[i] == Program::kNothing) {
        heap_.insert(*table, table->list.size, value(entries[i + 1]));
        continue;
      }
      const Datum key = value(entries[i]);
      expect_clear(key.type == Datum::text);
      heap_.set(*table, key, value(entries[i + 1]));
    }
    return Datum(table);
  }

  Datum call(const Program::Function& function, std::span<const Index> arguments) {
    expect_clear(++calls_ <= kCallsMax);
    count_step();
    Datum* const own = heap_.room_for<Datum>(std::max<std::size_t>(function.locals, arguments.size()) + 1);
    std::fill_n(own, function.parameters, Datum());
    for (std::size_t i = 0; i < arguments.size(); ++i) own[i] = value(arguments[i]);
    Datum* const around = std::exchange(locals_, own);
    const Datum given = run(function.body) == Flow::given ? given_ : Datum();
    locals_ = around;
    --calls_;
    return given;
  }

  Datum call(Library function, std::span<const Index> arguments) {
    const std::size_t count = arguments.size();
    expect_clear(count != 0);
    const Datum first = something(arguments[0]);
    const auto place = [&] { return static_cast<std::size_t>(whole_of(value(arguments[1]))) - 1; };
    switch (function) {
      case Library::insert: {
        expect_clear(count == 2 || count == 3);
        const std::size_t given = count == 3 ? place() : 0;
        const Datum element = value(arguments.back());
        Table& table = table_of(first);
        if (count == 3) count_step(table.list.size);
        heap_.insert(table, count == 3 ? given : table.list.size, element);
        return {};
      }
      case Library::remove: {
        expect_clear(count <= 2);
        const std::size_t given = count == 2 ? place() : 0;
        Table& table = table_of(first);
        count_step(table.list.size);
        if (table.list.size == 0) return expect_clear(given == 0 || given + 1 == 0), Datum();
        return heap_.remove(table, count == 2 ? given : table.list.size - 1);
      }
      case Library::move: return expect_clear(count == 5), move(first, arguments);
      case Library::min: return expect_clear(count == 2), Datum(std::min(whole_of(first), whole_of(value(arguments[1]))));
      case Library::max: return expect_clear(count == 2), Datum(std::max(whole_of(first), whole_of(value(arguments[1]))));
      default: expect_clear(count == 1);
    }
    static constexpr std::string_view kTypes[] = {"nil", "boolean", "number", "number", "string", "table", "userdata", "userdata"};
    if (function == Library::type) return Datum(kTypes[first.type]);
    if (function == Library::unordered) return heap_.mark_unordered(table_of(first)), first;
    return first.type == Datum::boolean ? Datum(std::string_view(first.whole != 0 ? "true" : "false")) : text_of(first);
  }
  Datum move(const Datum& source, std::span<const Index> arguments) {
    const std::int64_t first = whole_of(value(arguments[1])), last = whole_of(value(arguments[2]));
    std::int64_t to = whole_of(value(arguments[3]));
    const Datum target = value(arguments[4]);
    const Table& from = table_of(source);
    expect_clear(&from != &table_of(target) && first >= 1 && last <= from.list.size);
    count_step(from.list.size);
    for (std::int64_t i = first; i <= last; ++i, ++to) heap_.set(*target.held, Datum(to), from.list.first[i - 1]);
    return target;
  }

  Flow run(Index statement) {
    const Node& node = program_.nodes[statement];
    switch (node.op) {
      case Op::block:
        for (const Index inner : program_.list(node.a)) {
          if (const Flow flow = run(inner); flow != Flow::on) return flow;
        }
        return Flow::on;
      case Op::set_local: locals_[node.a] = node.b == Program::kNothing ? Datum() : value(node.b); return Flow::on;
      case Op::set_member: {
        const Datum table = value(node.a), key = value(node.b), element = value(node.c);
        heap_.set(table_of(table), key, element);
        return Flow::on;
      }
      case Op::branch:
        if (value(node.a).holds()) return run(node.b);
        return node.c == Program::kNothing ? Flow::on : run(node.c);
      case Op::give: given_ = node.a == Program::kNothing ? Datum() : value(node.a); return Flow::given;
      case Op::leave: return Flow::left;
      case Op::repeat: return after_loop(run_while(node));
      case Op::count: return after_loop(run_count(node));
      case Op::each: return after_loop(run_each(node));
      default: static_cast<void>(value(statement)); return Flow::on;
    }
  }
  static Flow after_loop(Flow flow) { return flow == Flow::left ? Flow::on : flow; }

  Flow run_while(const Node& loop) {
    Flow flow = Flow::on;
    while (flow == Flow::on && value(loop.a).holds()) count_step(), flow = run(loop.b);
    return flow;
  }
  Flow run_count(const Node& loop) {
    const std::span<const Index> range = program_.list(loop.b);
    const auto small = [&](Index index) {
      const std::int64_t number = whole_of(value(index));
      return expect_clear(number == static_cast<std::int32_t>(number)), number;
    };
    const std::int64_t first = small(range[0]), last = small(range[1]), step = range.size() > 2 ? small(range[2]) : 1;
    expect_clear(step != 0);
    Flow flow = Flow::on;
    for (std::int64_t i = first; flow == Flow::on && (step > 0 ? i <= last : i >= last); i += step) {
      count_step();
      locals_[loop.a] = Datum(i);
      flow = run(loop.c);
    }
    return flow;
  }
  /// pairs() goes over what stood there when it began, as far as it is still there.
  Flow run_each(const Node& loop) {
    const Table& table = table_of(value(loop.b));
    const bool only_list = loop.d != 0;
    const std::size_t size = table.list.size, count = only_list ? 0 : table.members.size;
    auto* const names = heap_.room_for<std::string_view>(count);
    std::transform(table.members.first, table.members.first + count, names, [](const Member& member) { return member.name; });
    Flow flow = Flow::on;
    const auto visit = [&](const Datum& key, const Datum& element) {
      if (element.type == Datum::nil) return;
      count_step();
      locals_[loop.a] = key;
      locals_[loop.a + 1] = element;
      flow = run(loop.c);
    };
    for (std::size_t i = 0; flow == Flow::on && i < (only_list ? table.list.size : size); ++i) {
      const Datum place(static_cast<std::int64_t>(i + 1));
      visit(place, table.at(place));
    }
    for (std::size_t i = 0; flow == Flow::on && i < count; ++i) {
      const Member* const there = i < table.members.size ? table.members.first + i : nullptr;
      const bool still_there = there != nullptr && there->name.data() == names[i].data() && there->name.size() == names[i].size();
      visit(Datum(names[i]), still_there ? there->value : table.member(names[i]));
    }
    return flow;
  }

  const Program& program_;
  const bool tells_process_;
  Heap heap_;
  const UserObject::Call* call_ = nullptr;
  Datum* locals_ = nullptr;        // of the function that is running
  Datum* asks_members_ = nullptr;  // those of the operation, while the second of them is not made
  Datum given_;                    // by the last return
  int calls_ = 0;
  std::size_t steps_ = 0;
};

QuickObject::QuickObject(const Program& program, bool tells_process) : runner_(std::make_unique<Runner>(program, tells_process)) {}
QuickObject::~QuickObject() = default;

bool QuickObject::reply(std::uint32_t function, std::string_view state, const UserObject::Call& call,
                        UserObject::Server::Reply& reply) try {
  runner_->reply(function, state, call, reply);
  return true;
} catch (const Unclear&) {
  return false;
}

}  // namespace clio::lua

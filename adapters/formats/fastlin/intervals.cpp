// What fastlin's and fptlin's files share. Tested by tests/adapters/object_texts_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/fastlin/intervals.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "checker/support/listed.hpp"

namespace clio {
namespace {

using Type = IntervalObject::Type;

constexpr std::int64_t kTakenFromNothing = -1;  // what is taken from an empty queue or stack
constexpr std::int64_t kTimeMax = std::int64_t{1} << 61;

struct Name {
  std::string_view name;
  Type type;
};
constexpr std::array kNames{Name{"queue", Type::queue},         Name{"stack", Type::stack}, Name{"set", Type::set},
                            Name{"semaphore", Type::semaphore}, Name{"rmw", Type::rmw},     Name{"register", Type::rmw}};
constexpr std::string_view kPriorityQueue = "priorityqueue", kPeek = "peek";

struct Method {
  std::string_view name;
  Type type;
  bool fastlin, fptlin;  // which tool has it
};
constexpr std::array kMethods{Method{"enq", Type::queue, true, true},           Method{"deq", Type::queue, true, true},
                              Method{"peek", Type::queue, true, true},          Method{"push", Type::stack, true, true},
                              Method{"pop", Type::stack, true, true},           Method{"peek", Type::stack, true, true},
                              Method{"insert", Type::set, true, true},          Method{"remove", Type::set, true, true},
                              Method{"contains", Type::set, false, true},       Method{"contains_true", Type::set, true, false},
                              Method{"contains_false", Type::set, true, false}, Method{"incr", Type::semaphore, false, true},
                              Method{"decr", Type::semaphore, false, true},     Method{"read", Type::rmw, false, true},
                              Method{"write", Type::rmw, false, true},          Method{"read_modify_write", Type::rmw, false, true}};

std::string in_capitals(std::string_view word) {
  std::string text(word);
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return text;
}

/// The word behind #, where the line has nothing else.
std::string_view object_of(LineCursor& cursor) {
  if (!cursor.take('#')) return {};
  const std::string_view name = cursor.word();
  return cursor.at_end() ? name : std::string_view();
}

std::optional<Type> type_named(std::string_view name) {
  const auto found = std::ranges::find_if(kNames, [&](const Name& known) { return in_capitals(known.name) == in_capitals(name); });
  return found == kNames.end() ? std::nullopt : std::optional(found->type);
}

bool has(IntervalTool tool, const Method& method) { return tool == IntervalTool::fastlin ? method.fastlin : method.fptlin; }
bool has(IntervalTool tool, Type type) {
  return std::ranges::any_of(kMethods, [&](const Method& method) { return method.type == type && has(tool, method); });
}

/// 0 or 1: whether the method did what it says.
std::string take_answer(LineCursor& cursor, bool& answer) {
  (void)cursor.at_end();
  const std::size_t place = cursor.position();
  const auto number = cursor.integer();
  if (number == 0 || number == 1) {
    answer = number == 1;
    return {};
  }
  cursor.go_to(place);
  return cursor.wrong("1 if the operation succeeded, or 0 if it did not");
}

}  // namespace

std::string IntervalObject::take_name(LineCursor& cursor) {
  const std::string_view name = object_of(cursor);
  const std::optional<Type> type = type_named(name);
  if (type && has(tool_, *type)) {
    type_ = type;
    builder_.header().object = *type == Type::queue || *type == Type::semaphore ? Object::queue
                               : *type == Type::stack                           ? Object::stack
                                                                                : Object::register_;
    if (*type != Type::rmw) builder_.header().initial = Value();
    if (*type == Type::set) {
      builder_.header().initial = false;
      add_reader_note(builder_.header(), "the set was read as registers, one for each element: true if the element is in the set");
    }
    if (*type == Type::semaphore) {
      add_reader_note(builder_.header(), "the semaphore was read as a queue of its permits: INCR enqueues a permit, and DECR dequeues one");
    }
    return {};
  }
  std::vector<std::string> names;
  for (const Name& known : kNames) {
    if (has(tool_, known.type)) names.push_back("# " + std::string(known.name));
  }
  cursor.go_to(0);
  return cursor.wrong(listed(names, "or") + " before the first operation" +
                      (name == kPriorityQueue ? "; for the object priority-queue, write the history in the native format" : ""));
}

std::string IntervalObject::methods(bool with_peek) const {
  std::vector<std::string> names;
  for (const Method& method : kMethods) {
    if (method.type != *type_ || !has(tool_, method) || (method.name == kPeek && !with_peek)) continue;
    names.push_back(tool_ == IntervalTool::fastlin ? std::string(method.name) : in_capitals(method.name));
  }
  return listed(names, "or");
}

std::string IntervalObject::take_operation(LineCursor& cursor, Operation& row) {
  (void)cursor.at_end();
  const std::size_t place = cursor.position();
  const std::string word = in_capitals(cursor.word());
  const auto method = std::ranges::find_if(
      kMethods, [&](const Method& known) { return known.type == *type_ && has(tool_, known) && in_capitals(known.name) == word; });
  if (method == kMethods.end()) {
    cursor.go_to(place);
    return cursor.wrong(methods(true));
  }
  return take_values(cursor, method->name, row);
}

std::string IntervalObject::take_values(LineCursor& cursor, std::string_view method, Operation& row) {
  if (*type_ != Type::set) row.key = builder_.key(Value());
  if (*type_ == Type::semaphore) {
    bool succeeded = false;
    if (std::string wrong = take_answer(cursor, succeeded); !wrong.empty()) return wrong;
    const bool raises = method == "incr";
    if (raises && !succeeded)
      return "found an INCR with the result 0 (failed); expected 1 (succeeded), because the semaphore has no upper limit";
    row.kind = raises ? Kind::enqueue : Kind::dequeue;
    row.value = succeeded ? builder_.value(1) : kNull;
    return {};
  }

  (void)cursor.at_end();
  const std::size_t place = cursor.position();
  const auto value = cursor.integer();
  if (*type_ == Type::set) {
    if (!value) return cursor.wrong("an element (a 64-bit integer)");
    row.key = builder_.key(*value);
    bool succeeded = method != "contains_false";
    if (tool_ == IntervalTool::fptlin) {
      if (std::string wrong = take_answer(cursor, succeeded); !wrong.empty()) return wrong;
    }
    const bool changes = succeeded && (method == "insert" || method == "remove");
    row.kind = changes ? Kind::cas : Kind::read;
    row.value = builder_.value(Value(method == "insert" || (method != "remove" && succeeded)));  // whether the element is in afterwards
    if (changes) row.expected = builder_.value(Value(method == "remove"));
    return {};
  }
  if (*type_ == Type::rmw) {
    if (!value) return cursor.wrong("a value (a 64-bit integer)");
    row.kind = method == "read" ? Kind::read : method == "write" ? Kind::write : Kind::cas;
    row.value = builder_.value(*value);
    if (row.kind != Kind::cas) return {};
    const auto written = cursor.integer();
    if (!written) return cursor.wrong("the value that was written, after the value that was read");
    row.expected = std::exchange(row.value, builder_.value(*written));
    return {};
  }

  const bool queue = *type_ == Type::queue, gives = method == "enq" || method == "push";
  if (!value || (gives && *value == kTakenFromNothing)) {
    cursor.go_to(place);
    return cursor.wrong(gives ? "a value (an integer other than -1)" : "a value (an integer), or -1 if nothing was found");
  }
  if (method == kPeek && *value != kTakenFromNothing) {
    const std::string name = tool_ == IntervalTool::fastlin ? "peek" : "PEEK";
    return "found a " + name + " of " + std::to_string(*value) + "; expected " + methods(false) +
           ": Clio cannot yet check reading an element without removing it. To check the rest, remove the lines that contain '" + name +
           "'";
  }
  row.kind = queue ? (gives ? Kind::enqueue : Kind::dequeue) : (gives ? Kind::push : Kind::pop);
  row.value = *value == kTakenFromNothing ? kNull : builder_.value(*value);
  return {};
}

bool IntervalObject::begins(IntervalTool tool, std::string_view text) {
  std::string_view line = first_line_of(text);
  LineCursor first(line);
  const std::string_view name = object_of(first);
  const std::optional<Type> type = type_named(name);
  if (!type && name != kPriorityQueue) return false;
  do {
    text.remove_prefix(static_cast<std::size_t>(line.data() + line.size() - text.data()));
    line = first_line_of(text);
  } while (line.starts_with('#'));
  if (line.empty()) return type ? has(tool, *type) : true;
  LineCursor cursor(line);
  const bool process_first = cursor.integer().has_value();
  if (tool == IntervalTool::fptlin) return process_first;
  return !process_first && !cursor.word().empty() && cursor.integer();
}

std::string take_interval(LineCursor& cursor, Operation& row) {
  const auto start = cursor.integer();
  if (!start) return cursor.wrong("the start time (a 64-bit integer)");
  const auto end = cursor.integer();
  if (!end) return cursor.wrong("the end time (a 64-bit integer)");
  if (*end < *start)
    return "found the end time " + std::to_string(*end) + "; expected a time that is not before the start time " + std::to_string(*start);
  if (*start < -kTimeMax || *end > kTimeMax)
    return "found a time that is out of range; expected an absolute value of at most " + std::to_string(kTimeMax);
  row.call = *start;
  row.response = *end;
  return {};
}

void put_ends_before_starts(std::vector<Operation>& rows, Header& header) {
  std::vector<Time> starts;
  starts.reserve(rows.size());
  for (const Operation& row : rows) starts.push_back(row.call);
  std::ranges::sort(starts);
  const auto meets = std::ranges::find_if(rows, [&](const Operation& row) { return std::ranges::binary_search(starts, row.response); });
  if (meets == rows.end()) return;
  const Time shared = meets->response;
  add_reader_note(header, "times were tripled to break ties, so that one operation ends before the next starts: the file's time " +
                              std::to_string(shared) + " becomes " + std::to_string(3 * shared) + " as an end time and " +
                              std::to_string(3 * shared + 2) + " as a start time");
  for (Operation& row : rows) {
    const bool at_once = row.call == row.response;
    row.call = 3 * row.call + (at_once ? 1 : 2);
    row.response = 3 * row.response + (at_once ? 1 : 0);
  }
}

}  // namespace clio

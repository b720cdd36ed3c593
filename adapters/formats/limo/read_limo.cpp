// One pass: a call opens an operation of its process, its return closes it. Operations keep the order of their calls.
// Tested by tests/adapters/object_texts_test.cpp, malformed_test.cpp, tests/conformance/expectations_test.cpp and tests/fuzz/.
#include "adapters/formats/limo/limo.hpp"
#include "adapters/formats/some_operation.hpp"

#include <algorithm>
#include <cctype>
#include <span>
#include <vector>

#include "adapters/events/pairing.hpp"
#include "adapters/load/lines.hpp"
#include "base/text/line_cursor.hpp"

namespace clio {
namespace {

constexpr std::string_view kObject = "@object", kAtomic = "atomic-", kCrash = "crash", kEmpty = "empty";

/// What puts an element in and what takes one out, by the names that LiMo, the logs that it was built for and their histories have.
constexpr std::string_view kGiving[] = {"enq", "push", "add", "enqueue", "put", "insert", "offer", "write"};
constexpr std::string_view kTaking[] = {"deq", "pop", "remove", "dequeue", "get", "rem", "rmv", "poll", "read"};

bool same_letters(std::string_view a, std::string_view b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](char x, char y) { return std::tolower(static_cast<unsigned char>(x)) == std::tolower(static_cast<unsigned char>(y)); });
}
bool is_one_of(std::span<const std::string_view> names, std::string_view word) {
  return std::any_of(names.begin(), names.end(), [&](std::string_view name) { return same_letters(name, word); });
}

/// A value with or without parentheses; empty where there is none. What stands between parentheses may have blanks: "(?<1, 0>)".
std::string take_value(LineCursor& cursor) {
  if (!cursor.take('(')) return std::string(cursor.word());
  std::string value;
  while (!cursor.at_end() && cursor.next() != ')') value += cursor.word(")");
  return value;
}

/// A word as a value: an integer where it is one, else a string.
Value value_of(std::string_view word) {
  LineCursor cursor(word);
  const auto integer = cursor.integer();
  return integer && cursor.at_end() ? Value(*integer) : Value(std::string(word));
}

class LimoReader {
 public:
  LimoReader(std::string_view text, const ReadOptions& options) : lines_(text, options) { builder_.set_timed(true); }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) {
      LineCursor cursor(*line);
      if (const std::string wrong = read_line(cursor); !wrong.empty()) lines_.error(wrong);
    }
    if (!lines_.failed()) {
      for (const Operation& row : rows_) builder_.add(row);
    }
    return lines_.finish(std::move(builder_));
  }

 private:
  std::string read_line(LineCursor& cursor) {
    if (!cursor.is_utf8()) return cursor.wrong("text in UTF-8");
    if (cursor.at_end()) return {};
    if (cursor.take('#')) return cursor.take(kObject) ? read_object(cursor) : std::string();
    if (object_line_ == 0) return cursor.wrong("# @object queue or # @object stack before the first call");
    if (same_letters(cursor.rest().substr(0, cursor.rest().find_last_not_of(" \t\r") + 1), kCrash)) return read_crash();
    std::optional<std::int64_t> process;
    if (!cursor.take('[') || !(process = cursor.integer()) || !cursor.take(']')) return cursor.wrong("a process, such as [1]");
    (void)cursor.at_end();
    const std::size_t place = cursor.position();
    const std::string_view event = cursor.word("(");
    if (event == "call") return read_call(cursor, *process);
    if (event == "return") return read_return(cursor, *process);
    cursor.go_to(place);
    return cursor.wrong("'call' or 'return'");
  }

  std::string read_object(LineCursor& cursor) {
    if (object_line_ != 0) return cursor.wrong("only one @object, and line " + std::to_string(object_line_) + " already has one");
    (void)cursor.at_end();
    const std::size_t place = cursor.position();
    (void)cursor.take(kAtomic);
    const std::string_view name = cursor.word();
    if (name != "queue" && name != "stack" && name != "register") {
      cursor.go_to(place);
      return cursor.wrong("queue, stack or register, optionally with the prefix atomic-");
    }
    builder_.header().object = name == "queue" ? Object::queue : name == "stack" ? Object::stack : Object::register_;
    object_line_ = lines_.number();
    return {};
  }

  /// Whoever called something is not heard of again, and its name may be used anew.
  std::string read_crash() {
    if (pairing_.abandon_all() && builder_.header().notes.empty()) {
      add_reader_note(builder_.header(), "the crash in line " + std::to_string(lines_.number()) + " leaves calls pending: Clio allows them to take effect at any later time, not only before the crash");
    }
    return {};
  }

  /// METHOD, METHOD(), METHOD VALUE or METHOD(VALUE).
  std::string read_call(LineCursor& cursor, std::int64_t process) {
    (void)cursor.at_end();
    const std::size_t place = cursor.position();
    const std::string_view name = cursor.word("(");
    const bool gives = is_one_of(kGiving, name);
    const Object object = builder_.header().object;
    const bool of_register = same_letters(name, "write") || same_letters(name, "read");
    if ((!gives && !is_one_of(kTaking, name)) || of_register != (object == Object::register_)) {
      cursor.go_to(place);
      return cursor.wrong(object == Object::register_ ? "write or read" : "enq, push or add, or deq, pop or remove");
    }
    const bool enclosed = cursor.next() == '(';
    const std::string argument = take_value(cursor);
    if (enclosed && !cursor.take(')')) return cursor.wrong(")");
    if (!cursor.at_end()) return cursor.wrong("the end of the line");
    const Kind kind = object == Object::register_ ? (gives ? Kind::write : Kind::read) : object == Object::queue ? (gives ? Kind::enqueue : Kind::dequeue) : (gives ? Kind::push : Kind::pop);
    if (gives && argument.empty()) return cursor.wrong("a value as the argument");
    pairing_.invoke(process, static_cast<std::uint32_t>(rows_.size()));
    rows_.push_back({.kind = kind, .status = Status::unknown, .process = builder_.process(process), .key = builder_.key(Value()),
                     .value = argument.empty() || (!gives && same_letters(argument, kEmpty)) ? kNull : builder_.value(value_of(argument)), .call = static_cast<Time>(lines_.number()), .response = kNever,
                     .line = lines_.short_number()});
    return {};
  }

  /// return, return VALUE or return empty.
  std::string read_return(LineCursor& cursor, std::int64_t process) {
    const bool enclosed = cursor.next() == '(';
    const std::string result = take_value(cursor);
    if (enclosed && !cursor.take(')')) return cursor.wrong(")");
    if (!cursor.at_end()) return cursor.wrong("the end of the line");
    const events::Match match = pairing_.complete(process);
    if (match.fault != events::Fault::none) return "found a return from process " + std::to_string(process) + ", which has no pending call; expected a call first";
    Operation& row = rows_[match.operation];
    row.status = Status::ok;
    row.response = static_cast<Time>(lines_.number());
    if (result.empty()) return {};
    if (row.kind == Kind::enqueue || row.kind == Kind::push || row.kind == Kind::write) return "found the result '" + result + "'; expected no result from an operation that writes or adds a value";
    const ValueId value = same_letters(result, kEmpty) ? kNull : builder_.value(value_of(result));
    if (row.value != kNull && row.value != value) {
      return "found the result '" + result + "'; expected the value given by the call in line " + std::to_string(row.line);
    }
    row.value = value;
    return {};
  }

  Lines lines_;
  HistoryBuilder builder_;
  std::vector<Operation> rows_;
  events::ByProcess pairing_{{.busy = events::Rules::Busy::abandons}};
  std::size_t object_line_ = 0;
};

}  // namespace

HistoryOrErrors read_limo(std::string_view text, const ReadOptions& options) { return with_some_operation(LimoReader(text, options).read(), text); }

bool recognises_limo(std::string_view beginning) {
  for (std::string_view line = first_line_of(beginning); !line.empty(); line = first_line_of(beginning)) {
    beginning.remove_prefix(static_cast<std::size_t>(line.data() + line.size() - beginning.data()));
    LineCursor cursor(line);
    if (cursor.take('#')) {
      if (cursor.take(kObject)) return true;
      continue;
    }
    return cursor.take('[') && cursor.integer() && cursor.take(']') && cursor.word() == "call";
  }
  return false;
}

}  // namespace clio

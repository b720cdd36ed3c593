#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/notation.hpp"

namespace clio::lecture {

/// A value as it was written. Whether it denotes the initial value is decided after the whole diagram has been read.
struct SpelledValue {
  enum class Form : std::uint8_t { absent, literal, dash, nil };  ///< `nil` is null or an unquoted word such as NIL
  Form form = Form::absent;
  Value value;
  bool bare = false;  ///< the value is an unquoted word in a list of steps (step_lines.hpp)
};

/// One operation as it was written, without its status and its times.
struct SpelledOperation {
  Kind kind = Kind::read;
  Value key;
  SpelledValue value, expected;
  bool success = true;
  bool final = false;
  bool open = false;      ///< a read whose result is left open, as in the input of `clio outcomes`
  bool keyless = false;   ///< the parentheses contain a value instead of a key, as in write(1)
  bool plain = true;      ///< uses the notation that Clio writes
  bool spaced = false;    ///< has spaces instead of parentheses, as in write x 1
  std::string subscript;  ///< the process, if it is written as a subscript: the 1 of w1(x)
  OperationPlace::Columns columns, value_columns;
  /// Set if a value begins with a typographic dash or quote, such as – or “. Points at that character, so that a note can tell the user
  /// about it. Valid only while its line is being parsed.
  std::optional<Cursor> typography;
};

struct SpellingContext {
  Object object = Object::register_;
  bool program = false;         ///< true if reads without results are allowed, as in the input of `clio outcomes`
  bool in_transaction = false;  ///< true inside a transaction, where a read needs a result only if the transaction is ok
  bool on_rule = false;         ///< the operation is drawn on a line (---W(x)1---), so a dash after it belongs to the line
  bool keyless_words = false;   ///< true if `a` in write(a) is a value, not a key; in enq(a) and push(a) it is always a value
};

/// Returns the kind of operation that a word such as "put" stands for. Searches the words of all object types (register, queue and so on).
[[nodiscard]] std::optional<Kind> kind_of_word(std::string_view word);
/// Returns the kind of operation that a letter or a word stands for in this object type.
[[nodiscard]] std::optional<Kind> kind_spelled(std::string_view name, Object object);
/// True if `kind` is dequeue or pop and `result` is the word "empty". That result means that no element was found, unless the history also
/// inserts "empty" as a value.
[[nodiscard]] bool says_empty(Kind kind, const Value& result);
/// Consumes a response that only acknowledges an update, such as OK or "".
bool take_acknowledgement(Cursor& cursor);
/// Returns a hint to append to the error message when an update has an unexpected result, such as an add that returns the sum. The hint
/// suggests a Lua object that can check this result. The hint is empty if Clio ships no such object.
[[nodiscard]] std::string advice_on_answer(Kind kind);

/// True if an operation of this object type begins at the cursor.
[[nodiscard]] bool starts_operation(Cursor cursor, Object object);
/// If only one object type has the operation at the cursor, returns that type. For example, enq implies a queue, and pop a stack.
[[nodiscard]] std::optional<Object> object_implied(Cursor cursor);

/// Reads an operation in any spelling. After an error, the cursor points at the mistake.
[[nodiscard]] Result<SpelledOperation, std::string> read_operation(Cursor& cursor, const SpellingContext& context);

}  // namespace clio::lecture

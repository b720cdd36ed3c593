#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/notation.hpp"

namespace clio::lecture {

/// A value as it was written. Which of them mean the initial value is decided when the whole diagram is known.
struct SpelledValue {
  enum class Form : std::uint8_t { absent, literal, dash, nil };  ///< nil: null, or a word such as NIL without quotes
  Form form = Form::absent;
  Value value;
  bool bare = false;  ///< in a step: a word without quotes
};

/// One operation as it was written, without its outcome and its interval.
struct SpelledOperation {
  Kind kind = Kind::read;
  Value key;
  SpelledValue value, expected;
  bool success = true;
  bool final = false;
  bool open = false;      ///< a read of a program that has no answer
  bool keyless = false;   ///< write(1): the parentheses hold the value
  bool plain = true;      ///< in the spelling that Clio writes
  bool spaced = false;    ///< write x 1
  std::string subscript;  ///< the 1 of w1(x)
  OperationPlace::Columns columns, value_columns;
  std::optional<Cursor> typography;  ///< where a value begins with a typographic dash or quote; valid while its line is read
};

/// What an operation's surroundings say about it.
struct SpellingContext {
  Object object = Object::register_;
  bool program = false;         ///< reads may lack their answers
  bool in_transaction = false;  ///< a read may lack its result, if the transaction turns out to be unknown or failed
  bool on_rule = false;         ///< it stands on a drawn line, so a dash behind it is no operand
  bool keyless_words = false;   ///< the word in write(a) is a value, as it always is in enq(a) and push(a)
};

/// The operation that a word such as "put" names, in any object.
[[nodiscard]] std::optional<Kind> kind_of_word(std::string_view word);
/// The operation of this object that a letter or a word names.
[[nodiscard]] std::optional<Kind> kind_spelled(std::string_view name, Object object);
/// True for the word "empty" as the result of a dequeue or pop. Like NIL, it means that nothing was found, unless somebody inserts it.
[[nodiscard]] bool says_empty(Kind kind, const Value& result);
/// Goes over an answer that only says that an update is done, such as OK or "".
bool take_acknowledgement(Cursor& cursor);
/// The end of a message that names the object that judges what such an update returns. Empty if there is none.
[[nodiscard]] std::string advice_on_answer(Kind kind);

/// True if an operation of the object begins at the cursor.
[[nodiscard]] bool starts_operation(Cursor cursor, Object object);
/// The object of an operation whose name only one object has, such as enq or pop.
[[nodiscard]] std::optional<Object> object_implied(Cursor cursor);

/// Reads an operation in any spelling. On an error the cursor stands at the mistake.
[[nodiscard]] Result<SpelledOperation, std::string> read_operation(Cursor& cursor, const SpellingContext& context);

}  // namespace clio::lecture

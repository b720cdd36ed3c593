#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio::jepsen {

/// The meaning of an operation's :f.
enum class Function : std::uint8_t {
  none,   ///< there is no :f
  other,  ///< a name that Clio does not know
  read,
  write,
  cas,
  erase,
  add,
  subtract,
  remove,
  enqueue,
  dequeue,
  drain,
  push,
  pop,
  append,
  acquire,
  release,
  txn,
  transfer,
  broadcast,
  call,  ///< an operation of a user-defined object that is not listed above
};

[[nodiscard]] Function function_named(std::string_view name);

enum class Type : std::uint8_t { invoke, ok, fail, info };

/// Looks up a type by its name without the colon.
[[nodiscard]] std::optional<Type> type_named(std::string_view name);

/// The meaning of an operation's :error. Clio recognises Maelstrom's error names and codes.
enum class Error : std::uint8_t { none, indefinite, mismatch, missing_key };

[[nodiscard]] Error error_named(std::string_view name);
[[nodiscard]] Error error_of_code(std::int64_t code);

/// The position of one EDN form in the text. The span is empty if the event does not have the field.
struct Span {
  std::uint64_t begin = 0;
  std::uint32_t size = 0;
  std::uint32_t second = 0;  ///< if the form is a pair [KEY VALUE] of scalars, the offset of VALUE from `begin`; 0 if unknown
  [[nodiscard]] bool absent() const { return size == 0; }
  [[nodiscard]] std::string_view of(std::string_view text) const { return text.substr(begin, size); }
};

/// One event, read from a map or from a line of a log.
struct Event {
  std::size_t line = 0;  ///< the line at which the event begins
  std::optional<Type> type;
  std::optional<std::int64_t> process;  ///< set if the process is a number
  std::string who;                      ///< set if the process is a name, such as :nemesis; stored without the colon
  std::optional<std::int64_t> time, index;
  Function function = Function::none;
  Error error = Error::none;
  bool error_is_code = false;  ///< true if :error is a number; Clio knows only Maelstrom's codes, so ignore `error` in other files
  bool has_error = false;
  std::optional<bool> final;    ///< :final?
  Span name, key, value, node;  ///< the positions of :f, :key, :value and :node
  std::string trouble;          ///< an error message if the event is malformed; reported only for client events
};

}  // namespace clio::jepsen

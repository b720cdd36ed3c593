#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio::jepsen {

/// What an operation's :f says.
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
  call,  ///< an operation of the user's object that has none of the names above
  get [[deprecated("use read")]] = read,
  put [[deprecated("use write")]] = write,
};

[[nodiscard]] Function function_named(std::string_view name);

enum class Type : std::uint8_t { invoke, ok, fail, info };

/// By its name without a colon.
[[nodiscard]] std::optional<Type> type_named(std::string_view name);

/// What an operation's :error says, by the names that Maelstrom gives its codes.
enum class Error : std::uint8_t { none, indefinite, mismatch, missing_key };

[[nodiscard]] Error error_named(std::string_view name);
[[nodiscard]] Error error_of_code(std::int64_t code);

/// A part of the text: one form, or nothing where a field is absent.
struct Span {
  std::uint64_t begin = 0;
  std::uint32_t size = 0;
  std::uint32_t second = 0;  ///< of a vector [KEY VALUE] of two plain things where the second begins, if who read it has kept that
  [[nodiscard]] bool absent() const { return size == 0; }
  [[nodiscard]] std::string_view of(std::string_view text) const { return text.substr(begin, size); }
};

/// One event, as a map or a line of a log gives it.
struct Event {
  std::size_t line = 0;  ///< where it begins
  std::optional<Type> type;
  std::optional<std::int64_t> process;  ///< a number
  std::string who;                      ///< or a name, without its colon; empty: none
  std::optional<std::int64_t> time, index;
  Function function = Function::none;
  Error error = Error::none;
  bool error_is_code = false;  ///< it is a number, which means this in Maelstrom's files only
  bool has_error = false;
  std::optional<bool> final;    ///< :final?
  Span name, key, value, node;  ///< name: :f
  std::string trouble;          ///< what is wrong with its :type or :f, if it is a client's
};

}  // namespace clio::jepsen

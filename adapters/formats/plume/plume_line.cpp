#include "adapters/formats/plume/plume_line.hpp"

#include <utility>

#include "base/text/line_cursor.hpp"

namespace clio::plume {

Result<Line, std::string> read_line(std::string_view text) {
  LineCursor cursor(text);
  const auto wrong = [&](const std::string& expected) { return Unexpected(cursor.wrong(expected + ", as in w(KEY,VALUE,SESSION,TRANSACTION)")); };
  Line line;
  if (!cursor.take('r')) {
    if (!cursor.take('w')) return wrong("r or w");
    line.kind = Kind::write;
  }
  if (!cursor.take('(')) return wrong("'(' after the operation");
  for (const auto& [name, field] : {std::pair{"key", &line.key}, {"value", &line.value}, {"session", &line.session}}) {
    const auto number = cursor.number();
    if (!number) return wrong("the " + std::string(name) + " (a 64-bit integer)");
    *field = *number;
    if (!cursor.take(',')) return wrong("',' after the " + std::string(name));
  }
  const auto transaction = cursor.integer();
  if (!transaction) return wrong("the transaction (a 64-bit integer)");
  line.transaction = *transaction;
  if (!cursor.take(')')) return wrong("')' after the transaction");
  if (!cursor.at_end()) return wrong("the end of the line");
  if (line.transaction < kAborted) {
    return Unexpected("found the transaction " + std::to_string(line.transaction) + "; expected a non-negative number, or -1 for an aborted write");
  }
  return line;
}

}  // namespace clio::plume

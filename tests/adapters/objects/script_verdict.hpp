#pragma once

#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>

#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "checker/history/user_object.hpp"

namespace clio::test {

/// Reads lines in Clio's native format as a history of `object`. If `object` is null, uses the object named in the header line.
inline HistoryOrErrors read_lines(const std::shared_ptr<const UserObject>& object, const std::string& lines) {
  const std::string padded = lines + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("native"), std::string_view(padded).substr(0, lines.size()), {.object = object});
}

/// Returns "satisfied", "violated" or the error message. Each operation is given as its JSON fields, without braces. One process runs the
/// operations in this order.
inline std::string script_verdict(const std::shared_ptr<const UserObject>& object, std::initializer_list<std::string> operations,
                                  const std::string& header = "{}") {
  std::string lines = header + "\n";
  for (const std::string& members : operations) lines += "{" + members + ",\"process\":0}\n";
  const HistoryOrErrors history = read_lines(object, lines);
  if (!history) return history.error().front().message;
  try {
    return std::string(name_of(check(*history, kSequential).answer));
  } catch (const UserObjectError& error) {
    return error.what();
  }
}

}  // namespace clio::test

// Tested by tests/adapters/lecture_spellings_test.cpp.
#include "adapters/formats/lecture/call_lines.hpp"

#include <algorithm>
#include <utility>

#include "base/text/plain_text.hpp"

namespace clio::lecture {
namespace {

/// An event of Herlihy and Wing, "q Enq(x) A" or "q Ok() A", as "A: q.Enq(x)" or "A: q:void". Any other line stays as it is.
std::string with_process_first(std::string_view line) {
  const std::size_t behind_object = line.find_first_of(" \t"), open = line.find('('), close = line.rfind(')');
  if (behind_object >= open || open >= close || close == std::string_view::npos) return std::string(line);
  const std::string object(line.substr(0, behind_object)), process(trimmed(line.substr(close + 1)));
  const std::string_view event = trimmed(line.substr(behind_object, close + 1 - behind_object));
  if (process.empty() || object.ends_with(':')) return std::string(line);
  if (!event.starts_with("Ok(")) return process + ": " + object + "." + std::string(event);
  const std::string_view answer = trimmed(line.substr(open + 1, close - open - 1));
  return process + ": " + object + ":" + std::string(answer.empty() ? "void" : answer);
}

}  // namespace

std::map<std::size_t, CallLine> call_lines(std::string_view text) {
  std::map<std::size_t, CallLine> lines;
  std::map<std::pair<std::string, std::string>, std::size_t> open;  // by process and key: the line of the call
  std::size_t number = 0;
  bool answered = false;
  const bool object_first = text.contains("Ok(");
  for (std::string_view line : lines_of(text)) {
    ++number;
    line = trimmed(line.substr(0, line.find_first_of("#\r")));
    const std::string reordered = object_first ? with_process_first(line) : std::string();
    if (object_first) line = reordered;
    const std::size_t behind_process = std::min(line.find_first_of(": \t"), line.size());
    const std::string_view rest = trimmed(line.substr(std::min(behind_process + 1, line.size())));
    const std::size_t sign = rest.find_first_of(".:(");
    if (sign == std::string_view::npos) continue;
    const std::pair<std::string, std::string> who(line.substr(0, behind_process), trimmed(rest.substr(0, sign)));
    if (rest[sign] == '.' && rest.find(')') == rest.size() - 1) {
      open[who] = number;
      lines[number] = {.row = std::string(line) + "?", .answered_in = 0};
    } else if (const auto call = open.find(who); rest[sign] == ':' && call != open.end()) {
      std::string& row = lines[call->second].row;
      std::string_view answer = trimmed(rest.substr(sign + 1));
      const bool takes = row.contains(".deq") || row.contains(".pop");
      if (takes && (answer == "empty" || answer.starts_with("Empty"))) answer = "null";  // also EmptyException
      row.replace(row.size() - 1, 1, " -> " + std::string(answer));
      lines[call->second].answered_in = number;
      lines[number] = {};
      open.erase(call);
      answered = true;
    }
  }
  return answered ? lines : decltype(lines)();
}

}  // namespace clio::lecture

#include "src/testing/maelstrom/clients/history_text.hpp"

#include <cstddef>
#include <map>

#include "base/json/json_cursor.hpp"

namespace clio::maelstrom::clients {
namespace {

// Clio reads values that are 16 deep, and an event wraps up to four levels around a node's value.
constexpr std::size_t kValueDepthMax = 10;

void append_edn(JsonCursor& cursor, std::size_t depth, std::string& out);

void append_map(JsonCursor& cursor, std::size_t depth, std::string& out) {
  std::map<std::string, std::string> members;
  while (cursor.next() == '"') {
    std::string& value = members[cursor.string().value_or("")];
    value.clear();
    cursor.take(':');
    append_edn(cursor, depth + 1, value);
    cursor.take(',');
  }
  cursor.take('}');
  out += '{';
  std::string_view between;
  for (const auto& [name, value] : members) {
    out.append(between).append(string_literal(name)).append(" ").append(value);
    between = ", ";
  }
  out += '}';
}

void append_vector(JsonCursor& cursor, std::size_t depth, std::string& out) {
  out += '[';
  for (bool more = cursor.next() != ']'; more;) {
    append_edn(cursor, depth + 1, out);
    more = cursor.take(',');
    if (more) out += ' ';
  }
  cursor.take(']');
  out += ']';
}

void append_edn(JsonCursor& cursor, std::size_t depth, std::string& out) {
  const char first = cursor.next();
  if (first == '"') {
    out += string_literal(cursor.string().value_or(""));
  } else if (first != '[' && first != '{') {
    const JsonCursor::Place begin = cursor.place();
    cursor.skip_value();
    out += first == 'n' ? std::string_view("nil") : cursor.since(begin);
  } else if (depth == kValueDepthMax) {
    // Equal values give equal strings, and checkers ask no more of them.
    std::string deep;
    append_edn(cursor, depth + 1, deep);
    out.append("#nested ").append(string_literal(deep));
  } else if (cursor.take('{')) {
    append_map(cursor, depth, out);
  } else {
    cursor.take('[');
    append_vector(cursor, depth, out);
  }
}

}  // namespace

std::string edn_of(std::string_view json) {
  JsonCursor cursor(json);
  std::string edn;
  append_edn(cursor, 0, edn);
  return edn;
}

std::string edn_of_steps(std::string_view json) {
  std::string edn = "[";
  for (const std::string_view step : items_of(json)) {
    JsonCursor cursor(step);
    cursor.take('[');
    edn.append(edn.size() == 1 ? "[:" : " [:").append(cursor.string().value_or(""));
    while (cursor.take(',')) append_edn(cursor, 0, edn += ' ');
    edn += ']';
  }
  return edn + "]";
}

void HistoryText::add(const Event& event) {
  constexpr Micros kNanosPerMicro = 1000;
  text_.append("{:index ").append(std::to_string(events_++)).append(", :time ").append(std::to_string(event.at * kNanosPerMicro));
  text_.append(", :type :").append(event.type).append(", :process ").append(event.process).append(", :f :").append(event.f);
  text_.append(", :value ").append(event.value).append(event.more).append("}\n");
}

}  // namespace clio::maelstrom::clients

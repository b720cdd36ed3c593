#include "src/testing/maelstrom/json_equality.hpp"

#include <cmath>
#include <cstdlib>
#include <map>

#include "base/json/json_cursor.hpp"
#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom {
namespace {

void append_canonical_word(std::string& out, std::string_view word) {
  const bool is_fraction = word.find_first_not_of("+-.0123456789eE") == word.npos && word.find_first_of(".eE") != word.npos;
  if (!is_fraction) {
    out += word == "-0" ? "0" : word;
    return;
  }
  const double number = std::strtod(std::string(word).c_str(), nullptr);
  out += '~';
  out += std::isfinite(number) ? Value(number).to_json() : number < 0 ? "-Infinity" : "Infinity";
}

void append_canonical(std::string& out, JsonCursor& cursor) {
  if (cursor.take('[')) {
    out += '[';
    for (; !cursor.take(']'); cursor.take(',')) {
      append_canonical(out, cursor);
      out += ',';
    }
    out += ']';
  } else if (cursor.take('{')) {
    std::map<std::string, std::string> members;
    for (; !cursor.take('}'); cursor.take(',')) {
      std::string& value = members[cursor.string().value_or("")];
      value.clear();  // the last of two members with one name counts
      cursor.take(':');
      append_canonical(value, cursor);
    }
    out += '{';
    for (const auto& [name, value] : members) out += string_literal(name) + ':' + value + ',';
    out += '}';
  } else if (cursor.next() == '"') {
    out += string_literal(cursor.string().value_or(""));
  } else {
    const JsonCursor::Place begin = cursor.place();
    cursor.skip_value();
    append_canonical_word(out, cursor.since(begin));
  }
}

}  // namespace

std::string canonical_json(std::string_view json) {
  JsonCursor cursor(json);
  std::string out;
  append_canonical(out, cursor);
  return out;
}

}  // namespace clio::maelstrom

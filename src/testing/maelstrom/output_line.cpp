// Tested by tests/testing/maelstrom/network_test.cpp.

#include "src/testing/maelstrom/output_line.hpp"

#include <algorithm>
#include <utility>

#include "base/text/utf8.hpp"
#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom {
namespace {

Mistake bad_line(std::string kind, const std::string& text, std::string_view line) {
  return {.kind = std::move(kind), .weight = Mistake::Weight::invalid, .text = text + (line.empty() ? "" : "\n  " + excerpt(line))};
}

Mistake no_json(std::string_view line, const std::string& fault) {
  const std::string expected = "; expected one JSON message on each line. ";
  const std::size_t first = line.find_first_not_of(" \t\r");
  if (first == std::string_view::npos)
    return bad_line("not-json", "wrote an empty line" + expected + "End a message with one newline.", "");
  if (line[first] != '{') return bad_line("not-json", "wrote text that is not JSON" + expected + "Write logs to standard error.", line);
  std::string advice;
  if (line.substr(first).starts_with("{'")) advice = "Encode the message as JSON, as json.dumps does in Python.";
  if (line.find_first_not_of(" \t\r", first + 1) == std::string_view::npos) advice = "Do not spread a message over several lines.";
  if (line.contains("}{")) advice = "Write each message and its newline in a single call, and hold a lock if there are several threads.";
  return bad_line("not-json",
                  "wrote a line that is not JSON (" + fault + ")" + expected.substr(0, expected.size() - (advice.empty() ? 1 : 0)) + advice,
                  line);
}

Result<Address, Mistake> address_in(const Fields& fields, const std::string& field, std::string_view line, const Network& network) {
  const std::optional<std::string> name = fields.string(field);
  if (!name) {
    const std::optional<std::string_view> found = fields.text(field);
    const std::string what = found ? "whose \"" + field + "\" is " + excerpt(*found) : "without \"" + field + "\"";
    return Unexpected(bad_line("bad-envelope", "wrote a message " + what + "; expected a name such as \"" + network.name(0) + "\".", line));
  }
  if (const std::optional<Address> address = network.find(*name)) return *address;
  if (field == "src") {
    return Unexpected(bad_line(
        "unknown-src",
        "wrote a message from the unknown source " + in_quotes(*name) + "; expected the node_id that the node received in init.", line));
  }
  return Unexpected(bad_line("unknown-dest",
                             "wrote to the unknown destination " + in_quotes(*name) +
                                 "; expected one of init's node_ids, the src of a message, or lin-kv, seq-kv, lww-kv or lin-tso.",
                             line));
}

}  // namespace

Result<Message, Mistake> message_in(std::string_view line, Address node, const Network& network) {
  if (first_invalid_utf8(line)) return Unexpected(bad_line("not-json", "wrote bytes that are not UTF-8; expected JSON in UTF-8.", line));
  const Result<Fields, std::string> fields = Fields::of(line);
  if (!fields) return Unexpected(no_json(line, fields.error()));
  for (const Fields::Field& field : fields.value().all()) {
    if (field.name == "src" || field.name == "dest" || field.name == "body") continue;
    if (field.name != "id") {
      const std::string found = "wrote a message with the field " + in_quotes(field.name);
      return Unexpected(
          bad_line("bad-envelope", found + R"(; expected only "src", "dest" and "body". All other fields belong in the body.)", line));
    }
    if (!fields.value().integer("id"))
      return Unexpected(
          bad_line("bad-envelope", "wrote a message whose \"id\" is " + excerpt(field.value) + "; expected an integer, or no id.", line));
  }
  const Result<Address, Mistake> from = address_in(fields.value(), "src", line, network),
                                 to = address_in(fields.value(), "dest", line, network);
  if (!to) return Unexpected(to.error());
  if (!from) return Unexpected(from.error());

  // Maelstrom takes a missing body, and null, for an empty one.
  std::string_view text = fields.value().text("body").value_or("null");
  if (text == "null") text = "{}";
  const Result<Fields, std::string> body = Fields::of(text);
  if (!body)
    return Unexpected(bad_line("bad-envelope", "wrote a message whose \"body\" is not an object; expected {\"type\": ...}.", line));
  Message message{.from = from.value(), .to = to.value(), .type = body.value().string("type").value_or(""), .body = std::string(text)};
  std::ranges::replace(message.body, '\r', ' ');  // some readers of lines end one there
  if (message.from != node) message.forwarder = node;
  return message;
}

}  // namespace clio::maelstrom

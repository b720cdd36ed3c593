// The bulk reader for operations on a user's object. It makes the request and the answer straight from simdjson's elements. Transactions
// and whatever is wrong are left to CallLineReader::read(), so this file has no messages.
// Invariant: a line that is read here gives the same row there. Tested by tests/adapters/objects/call_lines_test.cpp.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "adapters/formats/native/call_line.hpp"
#include "base/json/json_elements.hpp"

namespace clio::native {
namespace {

/// The members of one line, sorted into those of the format and the others.
struct CallMembers {
  Fields seen;
  Operation row;
  std::string_view operation;
  Value process, node;
  std::optional<fast_json::Element> result;
  bool return_given = false;
};

bool read_someone(fast_json::Element element, Value& name) {
  return (element.is_int64() || element.is_string()) && fast_json::read_value(element, 1, name);
}

bool read_instant(fast_json::Element element, Time& time) { return element.get(time) == simdjson::SUCCESS && time != kNever; }

/// False for what the careful reader has to look at.
bool take_field(Field field, fast_json::Element element, CallMembers& call) {
  if (call.seen.has(field)) return false;
  call.seen.add(field);
  std::string_view word;
  switch (field) {
    case Field::op: return element.get(call.operation) == simdjson::SUCCESS;
    case Field::process: return read_someone(element, call.process);
    case Field::node: return read_someone(element, call.node);
    case Field::call: return read_instant(element, call.row.call);
    case Field::response: call.return_given = !element.is_null(); return !call.return_given || read_instant(element, call.row.response);
    case Field::status: {
      const std::optional<Status> status = element.get(word) == simdjson::SUCCESS ? status_named(word) : std::nullopt;
      call.row.status = status.value_or(Status::ok);
      return status.has_value();
    }
    case Field::txn: return false;
    default: return true;
  }
}

}  // namespace

bool CallLineReader::read_fast(std::string_view text, HistoryBuilder& builder, Line& line) {
  fast_json::Element root;
  if (!hidden_.empty() || !fast_json::parse(text, root) || !root.is_object()) return false;
  constexpr Fields kNotAsked(Field::process, Field::call, Field::response, Field::status);
  thread_local std::vector<fast_json::Member> asked;
  asked.clear();
  CallMembers call;
  const simdjson::dom::object members = root.get_object().value_unsafe();
  for (const auto [name, element] : members) {
    const std::optional<Field> field = field_named(name);
    if (field && !take_field(*field, element, call)) return false;
    if (!field && name == "result") {
      if (std::exchange(call.result, element)) return false;
    } else if (!field || (*field == Field::node ? reads_node_ : !kNotAsked.has(*field))) {
      asked.emplace_back(name, element);
    }
  }
  if (!call.seen.has(Field::op) || !call.seen.has(Field::process) || (call.return_given && !call.seen.has(Field::call))) return false;
  if (const std::string_view other = call.result ? "result" : answer_member(call.operation); other != "result") {
    const auto found = std::ranges::find_if(asked, [&](const fast_json::Member& member) { return member.first == other; });
    if (found != asked.end()) call.result = found->second, asked.erase(found);
  }
  Value request;
  std::optional<Value> answer;
  if (!fast_json::read_object(asked, 0, 1, request) || (call.result && !fast_json::read_value(*call.result, 1, answer.emplace())))
    return false;

  line.clear();
  line.seen = call.seen;
  line.return_given = call.return_given;
  Operation& row = line.rows.emplace_back(call.row);
  line.row_seen.emplace_back(Field::key);
  row.process = builder.process(call.process);
  if (call.seen.has(Field::node)) row.node = builder.node(call.node);
  if (!call.seen.has(Field::status)) row.status = line.status_by_return();
  if (!line.return_given) row.response = kNever;
  return rows_.fill(row, std::move(request), std::move(answer), call.process, builder).empty();
}

}  // namespace clio::native

// Tested by tests/adapters/objects/.
#include "adapters/objects/call_rows.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "adapters/objects/lua_text.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/nearest.hpp"

namespace clio {

std::string_view answer_member(std::string_view operation) {
  if (operation == "read" || operation == "dequeue" || operation == "pop") return "value";
  return operation == "contains" || operation == "cas" ? "success" : "result";
}

std::string unknown_operation(const UserObject& object, std::string_view name) {
  const std::vector<std::string_view> known(object.operations().begin(), object.operations().end());
  const std::string hint = did_you_mean(name, known);
  return "the object " + object.name() + " has no operation " + Value(std::string(name)).to_json() + "; " +
         (hint.empty() ? "expected " + listed(known, "or") : hint);
}

std::string not_a_read(const UserObject& object, std::string_view name) {
  return "the object " + object.name() + " does not list " + Value(std::string(name)).to_json() + " in `reads`";
}

CallRows::CallRows(std::shared_ptr<const UserObject> object) : object_(std::move(object)), server_(object_->serve()) {}

std::string CallRows::take_mark(Operation& row, Value& request) {
  const std::string operation = *request.member("op")->as_string();
  if (!reads_final_) reads_final_ = object_->source() == object_->name() || lua::may_read_member(object_->source(), "final");
  row.final = object_->only_reads(operation);
  if (*reads_final_) return {};
  if (!row.final) return "found an operation marked as a final read, but " + not_a_read(*object_, operation) + "; only reads can be final";
  Value::Members others;
  request.each_member([&](const std::string& name, const Value& value) {
    if (name != "final") others.emplace_back(name, value);
  });
  request = Value::object(std::move(others));
  return {};
}

std::string CallRows::fill(Operation& row, const std::string& operation, Value::Members request, std::optional<Value> answer,
                           const Value& process, HistoryBuilder& builder) {
  request.emplace_back("op", operation);
  return fill(row, Value::object(std::move(request)), std::move(answer), process, builder);
}

std::string CallRows::fill(Operation& row, Value request, std::optional<Value> answer, const Value& process, HistoryBuilder& builder) {
  const std::string& operation = *request.member("op")->as_string();
  const std::vector<std::string>& known = object_->operations();
  if (!known.empty() && !std::ranges::binary_search(known, operation)) return unknown_operation(*object_, operation);
  if (const Value* const mark = request.member("final"); mark != nullptr && *mark == Value(true)) {
    if (std::string wrong = take_mark(row, request); !wrong.empty()) return wrong;
  }
  row.kind = Kind::call;
  row.success = answer.has_value();
  row.value = answer ? builder.moved_value(*std::move(answer)) : kNull;
  try {
    row.key = builder.key(server_->key_of({.request = request, .process = process}));
  } catch (const UserObjectError& wrong) {
    return wrong.what();
  }
  row.expected = builder.moved_value(std::move(request));
  return {};
}

}  // namespace clio

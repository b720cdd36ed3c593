// Tested by tests/testing/gate/gallery_test.cpp and tests/apps/cli/transcripts/record_clients.txt.
#include "src/simulator/clients/answer_check.hpp"

#include <algorithm>
#include <utility>

#include "adapters/objects/call_rows.hpp"

namespace clio {
namespace {

/// Why no history of the built-in object can hold a read of this value.
std::string refusal_of_read(Object object, const Value& value) {
  HistoryBuilder builder({.object = object});
  builder.add({.kind = Kind::read, .process = builder.process(0), .key = builder.key(0), .value = builder.value(value)});
  const auto history = std::move(builder).build();
  if (history) return "";
  const char* const empty = object == Object::counter ? "0" : object == Object::text ? "\"\"" : "[]";
  return history.error().front().message + (value.is_null() ? std::string("; for an empty key, return ") + empty : "");
}

/// Why no history can hold these rows of a scan.
std::string refusal_of_scan(const Value& request, const Value& rows) {
  HistoryBuilder builder;
  const Value range = Value::object({{"from", *request.member("from")}, {"to", *request.member("to")}});
  builder.add({.kind = Kind::scan, .process = builder.process(0), .value = builder.value(rows), .expected = builder.value(range)});
  const auto history = std::move(builder).build();
  return history ? "" : history.error().front().message;
}

}  // namespace

std::string AnswerCheck::objection(const ClientRequestLine& request, const ClientAnswerLine& answer) {
  if (script_ == nullptr) return "";
  const Value told = Value::object(answer.answer);
  const Value* const steps = request.call.member("txn");
  if (steps == nullptr) return objection_to_step(request.call, told);
  for (std::size_t i = 0; i < steps->as_array()->size(); ++i) {
    std::string found = objection_to_step(steps->as_array()->at(i), told.member("txn")->as_array()->at(i));
    if (!found.empty()) return found;
  }
  return "";
}

std::string AnswerCheck::objection_to_step(const Value& request, const Value& answer) {
  const std::string& op = *request.member("op")->as_string();
  if (built_in_ && op == "scan") return refusal_of_scan(request, *answer.member("value"));
  if (built_in_) return op == "read" ? refusal_of_read(*object_named(script_->name()), *answer.member("value")) : "";
  const std::string_view usual = answer_member(op);
  if (answer.member("result") != nullptr || (!usual.empty() && answer.member(usual) != nullptr)) return "";
  std::string stray;
  answer.each_member([&](const std::string& name, const Value&) { stray = request.member(name) == nullptr ? name : stray; });
  // Clients may leave out an answer that says nothing, such as "ok".
  if (!script_->only_reads(op) && (stray.empty() || !script_answers(request))) return "";
  return (stray.empty() ? "found no result" : "found the field " + Value(stray).to_json() + ", which Clio does not check") +
         "; expected the server's response in \"result\", even if it is null";
}

bool AnswerCheck::script_answers(const Value& request) try {
  if (!server_) server_ = script_->serve();
  const Value process(0);
  const UserObject::Call call{.request = request, .process = process};
  const std::vector<Value> answers = server_->answers(server_->initial(server_->key_of(call), Value()), call);
  return std::ranges::any_of(answers, [](const Value& answer) { return !answer.is_null(); });
} catch (const UserObjectError&) {  // it takes the request only in another state
  return false;
}

}  // namespace clio

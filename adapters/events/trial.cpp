// Tested by tests/objects/event_answers_test.cpp.
#include "adapters/events/trial.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "adapters/format.hpp"
#include "adapters/names/names.hpp"

namespace clio::events {
namespace {

/// Whether the text of the operation's function plainly returns no value but `blocked`. False if the text does not show it.
bool plainly_returns_nothing(std::string_view script, const std::string& operation) {
  constexpr std::string_view kReturn = "return";
  const std::string head = "function " + operation + "(";
  const std::size_t begin = script.find(head);
  if (begin == std::string_view::npos || script.rfind(head) != begin) return false;
  const std::size_t end = std::min(script.find("\nfunction ", begin), script.find("\nlocal function ", begin));
  const std::string_view body = script.substr(begin, end - begin);
  for (std::size_t at = body.find(kReturn); at != std::string_view::npos; at = body.find(kReturn, at + 1)) {
    const std::string_view rest = body.substr(std::min(body.find_first_not_of(" \t\r\n", at + kReturn.size()), body.size()));
    const std::string_view word = rest.substr(0, rest.find_first_of(" \t\r\n"));
    if (word != "end" && word != "blocked") return false;
  }
  return true;
}

}  // namespace

Blank Trials::blank_of(const std::string& operation, const Value::Members& arguments, const Value& process) {
  const auto [known, added] = blanks_.try_emplace(operation, Blank::nothing);
  if (!added || plainly_returns_nothing(object_.source(), operation)) return known->second;
  const std::optional<Kind> kind = names::Names({}).operation(operation);
  const std::vector<Value> answers = of(operation, arguments, process).answers;
  const auto answers_with = [&](const Value& value) { return std::find(answers.begin(), answers.end(), value) != answers.end(); };
  const bool reads = object_.only_reads(operation) || kind == Kind::read || kind == Kind::dequeue || kind == Kind::pop;
  if (reads || answers_with(Value())) return known->second = Blank::null;
  const bool changes = kind && kind != Kind::remove && kind != Kind::contains;
  return known->second = changes || answers_with(Value(std::string("ok"))) ? Blank::unrecorded : Blank::unclear;
}

Trial Trials::of(const std::string& operation, Value::Members arguments, const Value& process) {
  arguments.emplace_back("op", operation);
  const Value request = Value::object(std::move(arguments));
  const UserObject::Call call{.request = request, .process = process};
  try {
    Trial trial;
    trial.key = server_->key_of(call);
    const Value none;
    const Value* given = &initial_;
    if (initial_.is_object() && !trial.key.is_null())
      given = initial_.member(trial.key.as_string() != nullptr ? *trial.key.as_string() : trial.key.to_json());
    const std::string state = server_->initial(trial.key, given != nullptr ? *given : none);
    trial.answers = server_->answers(state, call);
    server_->step(state, call, trial.states);
    trial.runs = true;
    return trial;
  } catch (const UserObjectError&) {
    return {};  // if the request is really made, the check reports the error
  }
}

}  // namespace clio::events

// Tested by tests/adapters/objects/event_answers_test.cpp.
#include "adapters/events/trial.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "adapters/format.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/lua_text.hpp"

namespace clio::events {

Blank Trials::blank_of(const std::string& operation, const Value::Members& arguments, const Value& process) {
  const auto [known, added] = blanks_.try_emplace(operation, Blank::nothing);
  if (!added) return known->second;
  const std::optional<Kind> kind = names::Names({}).operation(operation);
  const std::vector<Value> answers = of(operation, arguments, process).answers;
  const auto answers_with = [&](const Value& value) { return std::ranges::contains(answers, value); };
  // A run cannot show that an operation returns nothing in every state, so that also needs a proof. Without one, nil counts as the
  // answer null, which gives the same verdict if the operation really returns nothing.
  const bool silent = std::ranges::all_of(answers, [](const Value& answer) { return answer.is_null(); });
  if (silent && !lua::may_return_value(object_.source(), operation)) return Blank::nothing;
  const bool reads = object_.only_reads(operation) || kind == Kind::read || kind == Kind::dequeue || kind == Kind::pop;
  if (reads || answers_with(Value())) return known->second = Blank::null;
  const bool changes = kind && kind != Kind::remove && kind != Kind::contains;
  return known->second = changes || answers_with(Value(std::string("ok"))) ? Blank::unrecorded : Blank::unclear;
}

Trial Trials::of(const std::string& operation, Value::Members arguments, const Value& process) {
  States states;
  return next(states, operation, std::move(arguments), process);
}

Trial Trials::next(States& states, const std::string& operation, Value::Members arguments, const Value& process) {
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
    if (!states.contains(trial.key)) states.emplace(trial.key, server_->initial(trial.key, given != nullptr ? *given : none));
    std::string& state = states.at(trial.key);
    trial.answers = server_->answers(state, call);
    server_->step(state, call, trial.states);
    if (!trial.states.empty()) state = trial.states.front();
    trial.runs = true;
    return trial;
  } catch (const UserObjectError&) {
    return {};  // if the request is really made, the check reports the error
  }
}

}  // namespace clio::events

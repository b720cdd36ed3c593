// From the two events of an operation on a user's object to one row.
//
// The idea: Jepsen's events and many tables have one field, `value`, for what was given and for what was answered, and a completion
// without an answer repeats its invocation. So a completion with nil, or with the value of its invocation, may or may not be an answer.
// The other completions of that operation decide, or else what the script answers at first. ValueSorter moves each such value to where
// a recording has it. Then the members are merged as those of a recording are, and the key is computed last.
// Cost: linear. The script is tried a few times for each name, and once for each repeated value that may be an answer.
// Tested by tests/adapters/objects/event_answers_test.cpp.
#include "adapters/events/answers.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "adapters/events/trial.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/call_rows.hpp"
#include "adapters/table/advice.hpp"
#include "base/text/utf8.hpp"

namespace clio::events {
namespace {

constexpr std::string_view kValueMember = "value", kResultMember = "result";
constexpr std::size_t kReplayedMax = 1000;  // operations that are run to find out what one of them returns

std::optional<Value> take_member(Value::Members& members, std::string_view name) {
  const auto found = std::ranges::find_if(members, [&](const auto& member) { return member.first == name; });
  if (found == members.end()) return std::nullopt;
  Value value = std::move(found->second);
  members.erase(found);
  return value;
}

void set_member(Value::Members& members, std::string_view name, Value value) {
  take_member(members, name);
  members.emplace_back(name, std::move(value));
}

enum class JsonType : std::uint8_t { null, boolean, number, string, array, object };

JsonType json_type_of(const Value& value) {
  if (value.is_null()) return JsonType::null;
  if (value.is_object()) return JsonType::object;
  if (value.as_bool() != nullptr) return JsonType::boolean;
  if (value.as_string() != nullptr) return JsonType::string;
  return value.as_array() != nullptr ? JsonType::array : JsonType::number;
}

/// Makes the `value` of each ok completion its `result` or an argument, or removes it.
class ValueSorter {
 public:
  ValueSorter(const ValueField& field, const ReadOptions& options, HistoryBuilder& builder)
      : field_(field), options_(options), builder_(builder), trials_(*options.object, options.initial.value_or(builder.header().initial)) {
    const names::Names names(options);
    const auto maps = [&](names::Field clio, std::string_view word) {
      const std::vector<std::string>& words = names.columns_of(clio);
      return std::ranges::contains(words, word);
    };
    all_are_answers_ = maps(names::Field::result, field.name);
    repeats_are_none_ = maps(names::Field::ignore, kResultMember);
  }

  std::vector<InputError> sort(std::span<const Operation> rows, std::span<Call> calls) && {
    rows_ = rows;
    calls_ = calls;
    for (const auto step : {&ValueSorter::take_what_is_plain, &ValueSorter::take_nil_or_repeat}) {
      for (std::size_t i = 0; i < rows.size() && errors_.empty(); ++i) {
        if (rows[i].status == Status::ok) (this->*step)(rows[i], calls[i]);
      }
    }
    for (const auto& [operation, habit] : habits_) {
      if (!habit.unanswered) continue;
      add_note(builder_.header(), {"unanswered-completions",
                                   "the operation '" + operation +
                                       "' always completes without a result, so Clio cannot check its results against the object " +
                                       options_.object->name() + "; to check the results, record them in a field \"result\"",
                                   "results of '" + operation + "' are missing and not checked; record them in a field \"result\""});
    }
    return std::move(errors_);
  }

 private:
  /// What is known of the operations of one name.
  struct Habit {
    std::set<JsonType> answered;  ///< the types of the values that are plainly answers
    std::optional<bool> takes_late_value;
    std::optional<std::set<JsonType>> at_first;  ///< the types of what the script answers at first
    bool unanswered = false;                     ///< the script has answers, and the file has none
  };

  static Value::Members arguments_of(const Call& call, const Value* value) {
    Value::Members arguments = call.asked;
    for (const auto& [name, told] : call.told) {
      if (name != kValueMember && name != kResultMember && member_of(arguments, name) == nullptr) arguments.emplace_back(name, told);
    }
    if (value != nullptr) set_member(arguments, kValueMember, *value);
    return arguments;
  }

  Trial trial_of(const Operation& row, const Call& call, const Value* value = nullptr) {
    return trials_.of(call.operation, arguments_of(call, value), builder_.process_name(row.process));
  }

  /// Whether the operation of `call` ever returns a value. Runs the file's first operations in order, with the values of its completions
  /// as arguments, and then `call` again.
  bool returns_values(const Operation& row, const Call& call, const Value& value) {
    Trials::States states;
    const auto returns = [&](const Operation& by, const Call& one, const Value* late) {
      const Trial trial = trials_.next(states, one.operation, arguments_of(one, late), builder_.process_name(by.process));
      return one.operation == call.operation && std::ranges::any_of(trial.answers, std::not_fn(&Value::is_null));
    };
    for (std::size_t i = 0; i < std::min(rows_.size(), kReplayedMax); ++i) {
      Call& one = calls_[i];
      const Value* const late = &one == &call ? &value : one.operation == call.operation ? member_of(one.told, kValueMember) : nullptr;
      if (rows_[i].status != Status::fail && returns(rows_[i], one, late != nullptr && !late->is_null() ? late : nullptr)) return true;
    }
    return returns(row, call, &value);
  }

  Blank blank_of(const Operation& row, const Call& call) {
    return trials_.blank_of(call.operation, call.asked, builder_.process_name(row.process));
  }

  /// Whether the script needs the completion's value as `op.value`: for its key, to run at all, or for a change that has no answer.
  bool takes_late_value(const Operation& row, const Call& call, const Value& value) {
    std::optional<bool>& takes = habits_[call.operation].takes_late_value;
    if (!takes) {
      const Trial with = trial_of(row, call, &value), without = trial_of(row, call);
      const bool needs = !without.runs || with.key != without.key || (with != without && !returns_values(row, call, value));
      takes = call.invoked ? with.runs && needs : with != without;
    }
    return *takes;
  }

  /// Leaves a `value` in the completion only if it is nil or repeats the invocation's.
  void take_what_is_plain(const Operation& row, Call& call) {
    if (all_are_answers_ && blank_of(row, call) == Blank::nothing) {  // in a table, the mapping has made a repeated value the result
      const Value *const given = member_of(call.asked, kValueMember), *const result = member_of(call.told, kResultMember);
      if (given != nullptr && result != nullptr && *given == *result) take_member(call.told, kResultMember);
    }
    const std::string_view own = answer_member(call.operation);
    const bool answered = member_of(call.told, kResultMember) != nullptr || (own != kValueMember && member_of(call.told, own) != nullptr);
    std::optional<Value> value = take_member(call.told, kValueMember);
    if (own == kValueMember) {
      const bool silent = (!value || value->is_null()) && call.operation == "read" && options_.read_nil == ReadOptions::ReadNil::unknown;
      if (!answered && !silent) set_member(call.told, kResultMember, std::move(value).value_or(Value()));
      return;
    }
    if (!value) return;
    const Value* const asked = member_of(call.asked, kValueMember);
    const bool open = asked == nullptr || asked->is_null();
    if (open && !value->is_null() && ((answered && !call.invoked) || takes_late_value(row, call, *value))) {
      set_member(call.asked, kValueMember, *std::move(value));
    } else if (answered) {
      return;
    } else if (!call.invoked && !value->is_null() && !all_are_answers_) {
      errors_.push_back({row.line, "found a completion of " + call.operation + " without its invocation, so " + shown(*value) +
                                       " may be either the argument or the result; expected the invocation first"});
    } else if ((!value->is_null() && (open || *asked != *value)) || (all_are_answers_ && blank_of(row, call) != Blank::nothing)) {
      habits_[call.operation].answered.insert(json_type_of(*value));
      set_member(call.told, kResultMember, *std::move(value));
    } else if (!field_.has_results) {
      set_member(call.told, kValueMember, *std::move(value));
    }
  }

  void take_nil_or_repeat(const Operation& row, Call& call) {
    std::optional<Value> value = take_member(call.told, kValueMember);
    if (!value) return;
    Habit& habit = habits_[call.operation];
    if (!habit.at_first) {
      habit.at_first.emplace();
      for (const Value& answer : trial_of(row, call).answers) habit.at_first->insert(json_type_of(answer));
    }
    const JsonType type = json_type_of(*value);
    const bool fits_script = habit.at_first->contains(type);
    const bool is_answer = type == JsonType::null ? !habit.answered.empty() || blank_of(row, call) == Blank::null
                                                  : !habit.answered.empty() && (fits_script || habit.answered.contains(type));
    if (is_answer) return set_member(call.told, kResultMember, *std::move(value));
    if (!habit.answered.empty() || repeats_are_none_) return;
    habit.unanswered = habit.at_first->size() > habit.at_first->count(JsonType::null);
    if (type == JsonType::null) {
      if (blank_of(row, call) == Blank::unclear) ask(row, call, "nil", "which may mean either a null result or a missing result");
    } else if (fits_script) {
      const std::vector<Value> right = trial_of(row, call).answers;
      if (std::ranges::contains(right, *value))
        ask(row, call, "the value of its invocation (here " + shown(*value) + ")",
            "which may be either a copy of the argument or a real result of the object " + options_.object->name());
    }
  }

  void ask(const Operation& row, const Call& call, const std::string& value, const std::string& doubt) {
    errors_.push_back({row.line, "found that " + call.operation + " always completes with " + value + ", " + doubt + "." +
                                     table::offer(options_, {{"these values are results", {{"result", std::string(field_.name)}}},
                                                             {"they are not results", {{"ignore", "result"}}}})});
  }

  static std::string shown(const Value& value) { return shortened(value.to_json(), 40); }

  const ValueField& field_;
  const ReadOptions& options_;
  HistoryBuilder& builder_;
  Trials trials_;
  std::span<const Operation> rows_;
  std::span<Call> calls_;
  bool all_are_answers_ = false, repeats_are_none_ = false;  ///< as --columns says
  std::map<std::string, Habit> habits_;
  std::vector<InputError> errors_;
};

/// Adds the completion's arguments to the invocation's, and returns the answer.
std::optional<Value> merge_events(Call& call) {
  const bool has_result = member_of(call.told, kResultMember) != nullptr;
  std::optional<Value> answer;
  for (auto& [name, told] : call.told) {
    switch (part_of(call.operation, name, member_of(call.asked, name), told, has_result)) {
      case Part::answer: answer = std::move(told); break;
      case Part::argument: set_member(call.asked, name, std::move(told)); break;
      case Part::nothing: break;
    }
  }
  return answer;
}

}  // namespace

Value* member_of(Value::Members& members, std::string_view name) {
  const auto found = std::ranges::find_if(members, [&](const auto& member) { return member.first == name; });
  return found == members.end() ? nullptr : &found->second;
}

Part part_of(std::string_view operation, std::string_view name, const Value* asked, const Value& told, bool has_result) {
  const std::string_view own = has_result ? kResultMember : answer_member(operation);
  if (name == own) return Part::answer;
  if (asked == nullptr || asked->is_null()) return Part::argument;
  const bool replaces_value = name == kValueMember && !has_result && own == kResultMember && !told.is_null() && told != *asked;
  return replaces_value ? Part::answer : Part::nothing;
}

std::vector<InputError> fill_rows(std::span<Operation> rows, std::span<Call> calls, const ValueField& field, const ReadOptions& options,
                                  HistoryBuilder& builder) {
  const std::vector<std::string>& known = options.object->operations();
  std::vector<InputError> errors;
  std::string skippable;  // the first unknown operation
  const auto full = [&] { return options.errors_max != 0 && errors.size() >= options.errors_max; };
  for (std::size_t i = 0; i < rows.size() && !known.empty() && !full(); ++i) {
    if (!std::ranges::binary_search(known, calls[i].operation))
      errors.push_back({rows[i].line, unknown_operation(*options.object, calls[i].operation)});
    if (errors.size() == 1 && skippable.empty()) skippable = calls[i].operation;
  }
  if (!skippable.empty())
    errors.front().message += "." + table::offer(options, {{"this operation does not access the data", {{"ignore", skippable}}}});
  if (errors.empty()) errors = ValueSorter(field, options, builder).sort(rows, calls);
  if (!errors.empty()) return errors;
  CallRows filler(options.object);
  for (std::size_t i = 0; i < rows.size() && !full(); ++i) {
    Call call = std::move(calls[i]);
    std::optional<Value> answer = merge_events(call);
    std::string wrong =
        filler.fill(rows[i], call.operation, std::move(call.asked), std::move(answer), builder.process_name(rows[i].process), builder);
    if (!wrong.empty()) errors.push_back({rows[i].line, std::move(wrong)});
  }
  return errors;
}

}  // namespace clio::events

// Jepsen wraps a send or a poll in a transaction of one step: [[:send KEY MESSAGE]] completes as [[:send KEY [OFFSET MESSAGE]]], and
// [[:poll]] as [[:poll MESSAGES]], or without its answer as [[:poll]]. This file unwraps them; checker/kafka/calls.cpp checks what is
// inside. Tested by tests/checker/kafka/reader_test.cpp and tests/fuzz/.
#include "adapters/formats/maelstrom/kafka_events.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/jepsen/calls.hpp"
#include "adapters/formats/jepsen/times.hpp"
#include "adapters/formats/jepsen/values.hpp"
#include "adapters/load/refused.hpp"
#include "adapters/objects/call_rows.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio::jepsen {
namespace {

/// The first step of a transaction, if it has this function; else null.
const Value::Array* first_kafka_step(const Value& transaction, const Value& function) {
  const Value::Array* const steps = transaction.as_array();
  const Value::Array* const step = steps != nullptr && !steps->empty() ? steps->front().as_array() : nullptr;
  return step != nullptr && !step->empty() && step->front() == function ? step : nullptr;
}

/// The same, if there is no other step.
const Value::Array* only_kafka_step(const Value& transaction, const Value& function) {
  const Value::Array* const step = first_kafka_step(transaction, function);
  return step != nullptr && transaction.as_array()->size() == 1 ? step : nullptr;
}

class KafkaReader {
 public:
  KafkaReader(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect)
      : log_(std::move(log)), text_(text), dialect_(dialect), lexer_({}, syntax) {}

  HistoryOrErrors read(std::size_t errors_max) && {
    Header& header = builder_.header();
    header.object = Object::user;
    header.user = shipped_object("kafka");
    builder_.set_timed(log_.called);
    settle_times(log_, lexer_.syntax(), header);
    find_final_assigns();
    for (const Recorded& recorded : log_.operations) {
      add(recorded);
      if (errors_max != 0 && errors_.size() >= errors_max) break;
    }
    if (!errors_.empty()) return refused(std::move(errors_), errors_max);
    return std::move(builder_).build(errors_max);
  }

 private:
  struct Asked {
    Value::Members request;
    std::optional<Value> answer;
  };

  Value form(const Span& span) { return plain_value(span, text_, lexer_); }

  /// A further member of the completion or the invocation, or null.
  Value further(const Recorded& recorded, std::string_view name) {
    for (const std::uint32_t position : {recorded.returned_at, recorded.called_at}) {
      auto member = std::ranges::partition_point(log_.members, [&](const FurtherMember& other) { return other.position < position; });
      for (; member != log_.members.end() && member->position == position; ++member) {
        if (member->name == name) return form(member->value);
      }
    }
    return {};
  }

  /// history.txt has no :seek-to-beginning?. There a final assign is the first operation of its process, follows all sends, and has all
  /// keys with an acknowledged message.
  void find_final_assigns() {
    if (log_.events_timed != 0 || log_.indexed || !log_.members.empty()) return;
    std::set<Value> keys;
    std::set<std::int64_t> processes;
    std::vector<const Recorded*> candidates;
    for (const Recorded& recorded : log_.operations) {
      const Value function = form(recorded.name), value = form(recorded.asked);
      if (processes.insert(recorded.process).second && function == Value("assign")) candidates.push_back(&recorded);
      const Value::Array* const send = only_kafka_step(value, "send");
      if (send == nullptr) continue;
      candidates.clear();
      if (recorded.outcome == Outcome::ok && send->size() > 1) keys.insert((*send)[1]);
    }
    for (const Recorded* assign : candidates) {
      const Value value = form(assign->asked);
      if (value.as_array() == nullptr) continue;
      const std::set<Value> assigned(value.as_array()->begin(), value.as_array()->end());
      if (std::ranges::includes(assigned, keys)) final_assigns_.insert(assign);
    }
  }

  std::nullopt_t wrong(std::size_t line, const Span& found, std::string_view expected) {
    errors_.push_back({line, "found " + (found.absent() ? "nothing" : shown(found.of(text_))) + "; expected " + std::string(expected)});
    return std::nullopt;
  }

  std::optional<Asked> send(const Recorded& recorded) {
    const bool ok = recorded.outcome == Outcome::ok;
    const Value asked = form(recorded.asked), answered = form(recorded.answered);
    const Value::Array* const invoked = only_kafka_step(asked, "send");
    if (invoked == nullptr || invoked->size() != 3) return wrong(recorded.line, recorded.asked, "[[:send KEY MESSAGE]]");
    if (!ok) return Asked{{{"key", (*invoked)[1]}, {"value", (*invoked)[2]}}, std::nullopt};
    const Value::Array* const step = only_kafka_step(answered, "send");
    const Value::Array* const pair = step != nullptr && step->size() == 3 ? step->back().as_array() : nullptr;
    if (pair == nullptr || pair->size() != 2 || (*step)[1] != (*invoked)[1] || (recorded.called && pair->back() != invoked->back())) {
      return wrong(recorded.line_completed, recorded.answered, "[[:send KEY [OFFSET MESSAGE]]] with the invocation's key and message");
    }
    return Asked{{{"key", (*step)[1]}, {"value", pair->back()}}, pair->front()};
  }

  std::optional<Asked> poll(const Recorded& recorded) {
    Asked asked;
    if (Value offsets = further(recorded, "offsets"); !offsets.is_null()) asked.request.emplace_back("offsets", std::move(offsets));
    if (recorded.outcome != Outcome::ok) return asked;
    const Value answered = form(recorded.answered);
    const Value::Array* const step = only_kafka_step(answered, "poll");
    if (step == nullptr || step->size() > 2) return wrong(recorded.line_completed, recorded.answered, "[[:poll MESSAGES]]");
    if (step->size() == 2) asked.answer = step->back().is_null() ? Value::object({}) : step->back();
    return asked;
  }

  Asked assign(const Recorded& recorded) {
    Asked asked{{{"value", form(recorded.asked)}}, std::nullopt};
    if (further(recorded, "seek-to-beginning?") == Value(true) || final_assigns_.contains(&recorded)) {
      asked.request.emplace_back("seek-to-beginning?", true);
    }
    if (recorded.outcome != Outcome::ok) return asked;
    Value committed = further(recorded, "committed");
    asked.answer = committed.is_null() ? Value::object({}) : std::move(committed);
    return asked;
  }

  void add(const Recorded& recorded) {
    const Value function = form(recorded.name);
    const std::string name = function.as_string() != nullptr ? *function.as_string() : std::string();
    if (const Value steps = form(recorded.asked); first_kafka_step(steps, function) != only_kafka_step(steps, function)) {
      wrong(recorded.line, recorded.asked, "one " + name + " per operation; Clio does not check operations that contain several");
      return;
    }
    std::optional<Asked> asked = name == "send"     ? send(recorded)
                                 : name == "poll"   ? poll(recorded)
                                 : name == "assign" ? assign(recorded)
                                 : name == "crash"  ? Asked()
                                                    : std::optional<Asked>(wrong(recorded.line, recorded.name, kFunctionsOfKafka));
    if (!asked) return;
    // An assign that timed out has changed nothing. Whether a failed send has depends on its error, whoever wrote the file.
    const Dialect dialect = name == "assign" ? Dialect::jepsen : recorded.error_is_code ? dialect_ : Dialect::maelstrom;
    Operation row{.status = status_of(recorded, dialect)};
    set_who_and_when(log_, recorded, builder_, row);
    const Value& process = builder_.process_name(row.process);
    std::string message = rows_.fill(row, name, std::move(asked->request), std::move(asked->answer), process, builder_);
    if (message.empty()) {
      builder_.add(row);
    } else {
      errors_.push_back({recorded.line, std::move(message)});
    }
  }

  static constexpr std::string_view kFunctionsOfKafka =
      ":send, :poll, :assign or :crash, as in Maelstrom's kafka workload; Clio does not check Kafka's transactions and subscriptions";

  Log log_;
  std::string_view text_;
  Dialect dialect_;
  edn::Lexer lexer_;
  HistoryBuilder builder_;
  CallRows rows_{shipped_object("kafka")};
  std::set<const Recorded*> final_assigns_;
  std::vector<InputError> errors_;
};

}  // namespace

bool is_kafka_log(const Log& log, std::string_view text, edn::Syntax syntax) {
  edn::Lexer lexer({}, syntax);
  for (const Recorded& recorded : log.operations) {
    const Value function = plain_value(recorded.name, text, lexer);
    if (function == Value("send") || function == Value("poll")) {
      return first_kafka_step(plain_value(recorded.asked, text, lexer), function) != nullptr;
    }
    const bool assigns = (function == Value("assign") || function == Value("subscribe")) && recorded.function == Function::other;
    if (!assigns && function != Value("crash")) return false;
  }
  return !log.operations.empty();
}

HistoryOrErrors kafka_history(Log log, std::string_view text, edn::Syntax syntax, Dialect dialect, const ReadOptions& options) {
  return KafkaReader(std::move(log), text, syntax, dialect).read(options.errors_max);
}

}  // namespace clio::jepsen

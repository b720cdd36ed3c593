// Many operations rightly have no answer, so a missing one is reported only with a sign that there was one.
// Cost: one pass if all operations have answers, else up to three. Tested by tests/adapters/objects/event_answers_test.cpp.
#include "adapters/lint/missing_answers.hpp"

#include <map>
#include <string>
#include <string_view>

#include "adapters/lint/lint_tally.hpp"
#include "base/text/utf8.hpp"
#include "checker/history/predicate_object.hpp"
#include "checker/kafka/kafka.hpp"

namespace clio {
namespace {

/// Calls visit(op, name, request) for the ok operations that have an answer, or for those that have none.
template <class Visit>
void for_each_ok_call(const History& history, bool answered, const Visit& visit) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) == Status::ok && history.success(op) == answered)
      visit(op, operation_name(history, op), history.values().entry(history.expected(op)));
  }
}

}  // namespace

std::optional<LintFinding> look_for_missing_answers(const History& history) {
  if (history.object() != Object::user || kafka::is_kafka(history.header())) return std::nullopt;  // kafka's verdict is unknown then
  if (is_predicate(history.header())) return std::nullopt;
  const UserObject& object = *history.header().user;
  std::map<std::string_view, bool> expects_answer;  // by the name of an operation that lacks one
  std::map<std::string_view, bool> stray;           // by member: neither the script nor an operation with an answer has it
  for_each_ok_call(history, false, [&](OpId, std::string_view operation, const Value& request) {
    if (!expects_answer.contains(operation)) expects_answer.emplace(operation, object.only_reads(operation));
    request.each_member([&](const std::string& name, const Value&) {
      if (!stray.contains(name)) stray.emplace(name, name != "op" && name != "key" && !object.source().contains(name));
    });
  });
  if (expects_answer.empty()) return std::nullopt;
  for_each_ok_call(history, true, [&](OpId, std::string_view operation, const Value& request) {
    if (const auto found = expects_answer.find(operation); found != expects_answer.end()) found->second = true;
    request.each_member([&](const std::string& name, const Value&) {
      if (const auto found = stray.find(name); found != stray.end()) found->second = false;
    });
  });
  Tally tally;
  std::string first;
  for_each_ok_call(history, false, [&](OpId op, std::string_view operation, const Value& request) {
    const std::string* unknown = nullptr;
    request.each_member([&](const std::string& name, const Value&) { unknown = stray.at(name) ? &name : unknown; });
    if ((unknown == nullptr && !expects_answer.at(operation)) || !tally.add(op)) return;
    first = "operation " + std::to_string(index(op)) + ", " + std::string(operation);
    if (unknown != nullptr) first += "; the Lua script never mentions its field " + Value(shortened(*unknown, 40)).to_json();
  });
  if (tally.count == 0) return std::nullopt;
  const std::string subject = counted(tally.count, "ok operation has", "ok operations have");
  return LintFinding{"missing-answers",
                     subject + " no result, so any result is accepted (first: " + first +
                         "): record each result in the field \"result\", including null results",
                     tally.first, tally.count, subject + " no result and cannot be checked; add a field \"result\""};
}

}  // namespace clio

// Tested by tests/checker/asynchronous.
#include "checker/schedule/read_models.hpp"

#include <algorithm>

#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/user_object.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/wording/describe.hpp"

namespace clio {
namespace {

bool only_acknowledges(const Value& answer) { return answer == Value("ok") || answer == Value("OK"); }

std::string why_not_eventual(const History& history) {
  const bool queue = history.object() == Object::queue && !history.transactional();
  if (std::string why = queue ? "" : why_no_reads(history); !why.empty()) return why;
  const FinalReads finals = final_reads(history);
  if (finals.reads.empty() && !finals.early.empty()) {
    return "the reads marked final came too early: each comes before, or overlaps, a successful update of its key";
  }
  if (finals.reads.empty() && !finals.unread.empty()) {
    return "the drain stopped before the queue was empty: keep sending dequeues marked final until one returns no value";
  }
  if (finals.reads.empty() && first_operation(history, [&](OpId op) { return history.marked_final(op); }) != kNoOp) {
    return "none of the final reads returned a result";
  }
  if (finals.reads.empty() && history.header().typed.as == Typed::As::diagram) {
    return queue ? "the queue was never drained: to mark a dequeue of the drain, write :final after its result, as in Q(q)1:final"
                 : "the history has no final read: to mark a read, write :final after its result, as in R(x)1:final or get x -> 1:final";
  }
  if (finals.reads.empty()) {
    return queue ? "the queue was never drained: finish by dequeuing until it is empty, and mark these dequeues with \"final\":true"
                 : "the history has no final read: read every key after the store has settled, and mark these reads with "
                   "\"final\":true, or pass the settling time as --settled-after DURATION";
  }
  const OpId answered = first_operation(history, [&](OpId op) {
    return history.kind(op) == Kind::call && history.status(op) == Status::ok && history.success(op) && !is_read(history, op) &&
           !only_acknowledges(history.value_at(history.value(op)));
  });
  if (answered == kNoOp) return {};
  return "the update " + describe(history, answered) +
         " returned a result, which may depend on the order of the updates; this model supports only updates that return \"ok\" or no "
         "result";
}

}  // namespace

std::string why_no_reads(const History& history) {
  if (history.transactional()) return "it is defined over single operations, and the history has transactions";
  for (std::size_t k = 0; k < history.key_count() && history.object() == Object::counter; ++k) {  // only a HistoryBuilder allows it
    if (history.value_at(history.initial(id_at<KeyId>(k))).as_int() == nullptr) return "the counter's initial value is not an integer";
  }
  if (history.object() != Object::user) {
    return has_operation(history.object(), Kind::read) ? "" : "a " + std::string(name_of(history.object())) + " has no reads";
  }
  const UserObject& object = *history.header().user;
  const auto reads = [&](const std::string& name) { return object.only_reads(name); };
  if (std::any_of(object.operations().begin(), object.operations().end(), reads)) return {};
  if (first_operation(history, [&](OpId op) { return is_read(history, op); }) != kNoOp) return {};
  return "it needs read operations, but the script of the object " + object.name() + " does not list any in `reads`";
}

std::string why_no_staleness(const History& history) {
  if (kafka::is_kafka(history.header())) return kafka::not_applicable(history, kBoundedStaleness);
  return history.timed() || history.empty() ? why_no_reads(history) : "the history has no times";
}

std::string why_no_read_model(const History& history, const Model& model) {
  if (model.change == Change::settled) return why_not_eventual(history);
  std::string why = why_no_staleness(history);
  if (!why.empty() || model.change != Change::reads_earlier || history.header().staleness) return why;
  return "it needs a bound: pass --staleness DURATION; `clio stats` shows the smallest bound that this history satisfies";
}

}  // namespace clio

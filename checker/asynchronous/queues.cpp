// Tested by tests/oracle against the reference.

#include "checker/asynchronous/queues.hpp"

#include <algorithm>
#include <vector>

#include "checker/asynchronous/stories.hpp"
#include "checker/engines/elements.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/assert.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {
namespace {

/// The operations that show a violation on one queue, or none. `drain`: a final read of it, or kNoOp.
std::vector<OpId> core_of_queue(const History& history, std::span<const OpId> operations, OpId drain) {
  struct Item {
    OpId first_enqueue = kNoOp;  // by call
    std::int64_t left = 0;       // ok enqueues less ok dequeues
    bool blamed = false;
  };
  const Elements numbers(history, operations);
  std::vector<Item> items(numbers.size());
  std::vector<OpId> core;  // at first the dequeues of unknown outcome
  for (const OpId op : operations) {
    Item& item = items[numbers.of(op)];
    const bool enqueue = history.kind(op) == Kind::enqueue;
    if (enqueue && (item.first_enqueue == kNoOp || earlier_in_program(history, op, item.first_enqueue))) item.first_enqueue = op;
    if (history.status(op) == Status::ok) item.left += enqueue ? 1 : -1;
    if (history.status(op) == Status::unknown && !enqueue) core.push_back(op);
  }
  for (const OpId op : operations) {
    if (history.kind(op) != Kind::dequeue || history.status(op) != Status::ok || history.value(op) == kNull) continue;
    const OpId enqueue = items[numbers.of(op)].first_enqueue;
    if (enqueue == kNoOp) return {op};
    if (in_real_time_order(history, op, enqueue)) return {op, enqueue};
  }
  auto excuses = static_cast<std::int64_t>(core.size());
  for (Item& item : items) {
    item.blamed = excuses >= 0 && item.left > 0;
    if (item.blamed) excuses -= item.left;
  }
  if (drain == kNoOp || excuses >= 0) return {};
  for (const OpId op : operations) {
    if (history.status(op) == Status::ok && (op == drain || items[numbers.of(op)].blamed)) core.push_back(op);
  }
  return core;
}

}  // namespace

std::optional<Counterexample> violation_of_queues(const BaseRelations& relations, std::span<const OpId> drains) {
  const History& history = relations.history();
  std::vector<OpId> drain_of(history.key_count(), kNoOp);
  for (const OpId op : drains) {
    OpId& drain = drain_of[index(history.key(op))];
    if (drain == kNoOp || history.value(drain) != kNull) drain = op;  // the one that found it empty, or the last
  }
  std::vector<OpId> core;
  for (std::size_t k = 0; k < drain_of.size() && core.empty(); ++k)
    core = core_of_queue(history, relations.on_key(id_at<KeyId>(k)), drain_of[k]);
  CLIO_ASSERT(validate::queues_lose_nothing(history, drains) == core.empty());
  if (core.empty()) return std::nullopt;
  std::ranges::sort(core);
  Counterexample counterexample{.operations = std::move(core), .validated = true};
  counterexample.minimal = counterexample.operations.size() <= 2;
  if (!counterexample.minimal)
    counterexample.degraded =
        "not minimal: the counterexample contains all dequeues with an unknown outcome, and all operations on the lost values";
  tell(history, story_of_eventual(history, counterexample.operations, {}), counterexample);
  return counterexample;
}

}  // namespace clio::asynchronous

// A schedule is view serializable if some serial order gives each read the same write, and each key the same last write.
//
// That is a question about serializability. Each write gets a value of its own, and each read the value of the last write before it. One
// more transaction reads the last write of every key. It has to come last, because it also reads a mark that each of the others writes.
//
// Cost: exponential at worst, since the question is NP-complete. Tested by tests/checker/textbook/.
#include <algorithm>
#include <utility>
#include <vector>

#include "checker/explain/story.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/textbook/steps.hpp"
#include "checker/textbook/textbook.hpp"
#include "checker/wording/describe.hpp"

namespace clio::textbook {
namespace {

/// The history whose serializability is asked for.
struct ViewQuestion {
  History history;
  /// By its operations: the step of the schedule. A read of the last transaction stands for the write that it returns. Marks have kNoOp.
  std::vector<OpId> origin;
  std::size_t last = 0;  ///< where the last transaction begins
};

ViewQuestion view_question(const History& schedule, std::span<const OpId> steps, std::span<const OpId> last_writes) {
  HistoryBuilder builder;
  ViewQuestion question;
  std::vector<Operation> rows;
  const auto add_step = [&](Kind kind, OpId op, OpId write) {
    const ValueId value = write == kNoOp ? kNull : builder.value(static_cast<std::int64_t>(index(write)));
    rows.push_back({.kind = kind, .key = builder.key(schedule.key_name(schedule.key(op))), .value = value});
    question.origin.push_back(op);
  };
  const auto add_mark = [&](Kind kind, std::int64_t transaction) {  // a schedule's own keys are strings
    rows.push_back({.kind = kind, .key = builder.key(transaction), .value = builder.value(1)});
    question.origin.push_back(kNoOp);
  };
  std::int64_t transactions = 0;
  const auto end_transaction = [&] {
    rows.front().process = builder.process(transactions++);
    builder.add_transaction(std::exchange(rows, {}));
  };
  std::vector<OpId> committed(steps.begin(), steps.end());
  std::ranges::sort(committed);
  for (std::size_t i = 0; i < committed.size(); ++i) {
    const OpId op = committed[i];
    const bool reads = schedule.kind(op) == Kind::read;
    add_step(reads ? Kind::read : Kind::write, op, reads ? last_writes[index(op)] : op);
    if (i + 1 < committed.size() && schedule.transaction(committed[i + 1]) == schedule.transaction(op)) continue;
    add_mark(Kind::write, transactions);
    end_transaction();
  }
  question.last = builder.size();
  std::vector<OpId> final_writes(schedule.key_count(), kNoOp);
  for (const OpId op : steps) {
    if (schedule.kind(op) != Kind::read) final_writes[index(schedule.key(op))] = op;
  }
  std::erase(final_writes, kNoOp);
  for (const OpId write : final_writes) add_step(Kind::read, write, write);
  for (std::int64_t earlier = 0; earlier < transactions; ++earlier) add_mark(Kind::read, earlier);
  end_transaction();
  question.history = std::move(builder).build().value();
  return question;
}

/// The first few items, and how many `more` there are.
std::string listed_in_part(std::vector<std::string> items, const std::string& more) {
  if (items.size() <= kShownOperationsMax) return listed(items);
  items[kShownOperationsMax - 1] = std::to_string(items.size() - kShownOperationsMax + 1) + more;
  items.resize(kShownOperationsMax);
  return listed(items);
}

/// Tells the reads and last writes that no serial order keeps.
Counterexample in_the_schedule(const History& schedule, const ViewQuestion& question, std::span<const OpId> last_writes,
                               const Counterexample& found) {
  std::vector<OpId> operations;
  std::vector<OpId> in_facts;
  std::vector<std::string> facts;
  for (const OpId asked : found.operations) {
    const OpId op = question.origin[index(asked)];
    if (op == kNoOp) continue;
    const OpId source = last_writes[index(op)];
    operations.push_back(op);
    if (index(asked) >= question.last) {
      facts.push_back(step_text(schedule, op) + " writes last");
      in_facts.push_back(op);
    } else if (schedule.kind(op) == Kind::read) {
      facts.push_back(step_text(schedule, op) + " reads " +
                      (source == kNoOp ? "the initial value" : "from " + step_text(schedule, source)));
      in_facts.insert(in_facts.end(), {op, source});
      if (source != kNoOp) operations.push_back(source);  // the core of a read that misses its own write has none
    }
  }
  sort_and_unique(operations);
  sort_and_unique(in_facts);
  std::vector<std::string> others;
  for (const OpId op : operations) {
    if (!std::ranges::binary_search(in_facts, op)) others.push_back(step_text(schedule, op));
  }
  const std::string because = others.empty() ? "" : ", because of " + listed_in_part(others, " more writes");
  const std::string all = facts.size() == 1 ? "that" : facts.size() == 2 ? "both" : "all of that";
  const bool all_commit = committed_steps(schedule).size() == schedule.size();
  const std::string opening = all_commit ? "In the schedule, " : "Among the committed transactions, ";
  return {.explanation = opening + listed_in_part(facts, " more such facts hold") + ". No serial order preserves " + all + because + ".",
          .operations = operations,
          .minimal = found.minimal,
          .validated = found.validated,
          .degraded = found.degraded,
          .blamed = in_step_order(schedule, operations).back(),
          .shown = operations,
          .unvalidated = found.unvalidated};
}

}  // namespace

Verdict decide_by_views(const History& history, std::span<const OpId> steps, const CheckOptions& options, const Recheck& check) {
  const std::vector<OpId> last_writes = writes_before(history, steps);
  const ViewQuestion question = view_question(history, steps, last_writes);
  Verdict verdict = check(question.history, kAdyaSerializable, {.limits = options.limits, .explain = options.explain, .witness = true});
  std::erase_if(verdict.witness, [&](OpId op) { return index(op) >= question.last; });
  for (OpId& op : verdict.witness) op = question.origin[index(op)];
  if (verdict.counterexample) verdict.counterexample = in_the_schedule(history, question, last_writes, *verdict.counterexample);
  verdict.implied_by = nullptr;
  return verdict;
}

}  // namespace clio::textbook

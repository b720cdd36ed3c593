// Tested by tests/checker/textbook/.
#include "checker/textbook/steps.hpp"

#include <algorithm>
#include <utility>

#include "checker/wording/describe.hpp"

namespace clio::textbook {

std::vector<OpId> in_step_order(const History& history, std::vector<OpId> operations) {
  std::ranges::sort(operations, [&](OpId a, OpId b) { return place_of_step(history, a) < place_of_step(history, b); });
  return operations;
}

std::vector<OpId> committed_steps(const History& history) {
  std::vector<OpId> steps;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) == Status::ok) steps.push_back(id_at<OpId>(i));
  }
  return in_step_order(history, std::move(steps));
}

std::vector<OpId> writes_before(const History& history, std::span<const OpId> steps) {
  std::vector<OpId> before(history.size(), kNoOp);
  std::vector<OpId> last(history.key_count(), kNoOp);
  for (const OpId op : steps) {
    before[index(op)] = last[index(history.key(op))];
    if (history.kind(op) != Kind::read) last[index(history.key(op))] = op;
  }
  return before;
}

std::string step_text(const History& history, OpId op) {
  const std::string number = describe(history, history.process(op)).substr(1);  // behind the T
  return name_of(history.kind(op)).front() + number + "(" + describe(history.key_name(history.key(op))) + ")";
}

SubHistory step_by_step(const History& history, std::span<const OpId> operations) {
  HistoryBuilder builder(history.header());
  builder.set_timed(true);
  for (const OpId op : operations) {
    Operation row = history.at(op);
    row.process = builder.process(history.process_name(row.process));
    row.key = builder.key(history.key_name(row.key));
    row.value = builder.value(history.value_at(row.value));
    row.call = 2 * Time{place_of_step(history, op)};
    row.response = row.call + 1;
    builder.add(row);
  }
  return {.history = std::move(builder).build().value(), .origin = {operations.begin(), operations.end()}};
}

}  // namespace clio::textbook

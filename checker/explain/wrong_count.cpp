// A read of a counter that breaks a bound needs no shrinking and has no cycle: the bound says which operations matter.
// Tested by tests/checker/evidence/counter_bounds_test.cpp.

#include "checker/explain/wrong_count.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checker/engines/counter_bounds.hpp"
#include "checker/explain/story.hpp"
#include "checker/support/assert.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/words.hpp"

namespace clio {
namespace {

/// "5 (line 7)", or "3000 (the sum of 900 additions)".
std::string sum_of_adds(const History& history, const std::vector<OpId>& adds, const Words& words) {
  WideSum sum = 0;
  for (const OpId add : adds) sum += *history.value_at(history.value(add)).as_int();
  return sum_text(sum) + (adds.size() == 1 ? words.place(adds.front()) : " (the sum of " + how_many(adds.size(), "addition") + ")");
}

}  // namespace

Counterexample counterexample_of_count(const History& history, const Model& model) {
  const std::optional<WrongCount> found = wrong_count(BaseRelations(history), model);
  CLIO_ASSERT(found.has_value());
  const WrongCount wrong = found.value_or(WrongCount{});
  Counterexample counterexample{.operations = wrong.others, .minimal = true};
  std::vector<OpId>& operations = counterexample.operations;
  operations.insert(std::ranges::lower_bound(operations, wrong.read), wrong.read);

  Story story{.anomaly = Anomaly::thin_air_read, .blamed = wrong.read, .shown = {wrong.read}};
  if (wrong.others.size() < kShownOperationsMax) {
    story.shown = operations;
  } else if (wrong.why == WrongCount::Why::own_adds) {
    story.shown.push_back(wrong.others.back());
  }
  const Words words(history, story.shown);
  const Value initial = history.value_at(history.initial(history.key(wrong.read)));
  const std::int64_t start = initial.as_int() == nullptr ? 0 : *initial.as_int();
  const std::string started = "counter started at " + std::to_string(start);
  const std::string one_way = wrong.falls ? " addition raises " : " addition lowers ";
  std::string& text = story.explanation;
  text = words.with_keys().event(wrong.read);
  switch (wrong.why) {
    case WrongCount::Why::before_initial: text += ", but the " + started + ", and no" + one_way + "it."; break;
    case WrongCount::Why::beyond_adds:
      text += ", but the " + started + ", and " + (wrong.others.empty() ? "nothing" : "only " + sum_of_adds(history, wrong.others, words)) +
              " can have been added before the read.";
      break;
    case WrongCount::Why::own_adds:
      story.anomaly = Anomaly::read_your_writes_violation;
      text += " after it had itself added " + sum_of_adds(history, wrong.others, words) + ". " +
              (start == 0 ? "No" + one_way + "the counter." : "The " + started + ", and no" + one_way + "it.");
      break;
    case WrongCount::Why::went_back: {
      const OpId earlier = wrong.others.front();
      story.anomaly = Anomaly::non_monotonic_read;
      text += " " + words.after(earlier, wrong.read) + " it had read " + words.text(history.value(earlier)) + words.where(earlier) +
              ". No" + one_way + "the counter.";
      break;
    }
  }
  tell(history, std::move(story), counterexample);
  return counterexample;
}

}  // namespace clio

// A read of a counter that breaks a bound needs no shrinking and has no cycle: the bound says which operations matter.
// Tested by tests/evidence/counter_bounds_test.cpp.

#include "checker/explain/wrong_count.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "checker/engines/counter_bounds.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/words.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace {

constexpr std::size_t kAddsNamedMax = 6;

/// "3: P1 add(1) (op 0) and P1 add(2) (op 1)", or "3000 in 900 adds".
std::string sum_of_adds(const History& history, const std::vector<OpId>& adds, const Words& words) {
  WideSum sum = 0;
  for (const OpId add : adds) sum += *history.value_at(history.value(add)).as_int();
  const std::string total = sum_text(sum);
  if (adds.size() > kAddsNamedMax) return total + " in " + std::to_string(adds.size()) + " adds";
  std::vector<std::string> names;
  names.reserve(adds.size());
  for (const OpId add : adds) names.push_back(words.full(add));
  return total + ", by " + listed(names);
}

}  // namespace

Counterexample counterexample_of_count(const History& history, const Model& model) {
  const std::optional<WrongCount> found = wrong_count(BaseRelations(history), model);
  CLIO_ASSERT(found.has_value());
  const WrongCount wrong = found.value_or(WrongCount{});
  Counterexample counterexample{.anomaly = Anomaly::thin_air_read, .operations = wrong.others, .minimal = true};
  std::vector<OpId>& operations = counterexample.operations;
  operations.insert(std::lower_bound(operations.begin(), operations.end(), wrong.read), wrong.read);

  const Words words(history, wrong.others.size() <= kAddsNamedMax ? operations : std::vector{wrong.read});
  const Value initial = history.value_at(history.initial(history.key(wrong.read)));
  const std::string start = "counter started at " + std::to_string(initial.as_int() == nullptr ? 0 : *initial.as_int());
  const std::string one_way = wrong.falls ? "no add raises it" : "no add lowers it";
  std::string& text = counterexample.explanation;
  text = words.with_keys().deed(wrong.read) + " (" + words.number(wrong.read) + ")";
  switch (wrong.why) {
    case WrongCount::Why::before_initial: text += ", but the " + start + ", and " + one_way + "."; break;
    case WrongCount::Why::beyond_adds:
      text += ", but the " + start + ", and " +
              (wrong.others.empty() ? "nothing can have been added before the read."
                                    : "all that can have been added before the read is " + sum_of_adds(history, wrong.others, words) + ".");
      break;
    case WrongCount::Why::own_adds:
      counterexample.anomaly = Anomaly::read_your_writes_violation;
      text += " after it had itself added " + sum_of_adds(history, wrong.others, words) + ". The " + start + ", and " + one_way + ".";
      break;
    case WrongCount::Why::went_back:
      counterexample.anomaly = Anomaly::non_monotonic_read;
      text += " after it had read " + words.text(history.value(wrong.others.front())) + " (" + words.number(wrong.others.front()) +
              "). The counter went back, though " + one_way + ".";
      break;
  }
  return counterexample;
}

}  // namespace clio

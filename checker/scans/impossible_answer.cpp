// Tested by tests/checker/scans/request_test.cpp.
#include "checker/scans/impossible_answer.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "checker/history/scan.hpp"
#include "checker/wording/describe.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/words.hpp"

namespace clio::scans {
namespace {

/// No engine has a part in it, so there is nothing left to validate.
Counterexample has_returned(const History& history, OpId scan, Anomaly anomaly, const std::string& what) {
  const std::vector operations{scan};
  const Words words(history, operations);
  return {.anomaly = anomaly,
          .explanation = with_capital(words.process(scan)) + "'s scan of " + range_text(Scan(history, scan)) + words.where(scan) +
                         " returned " + what + ".",
          .operations = operations,
          .minimal = true,
          .validated = true,
          .blamed = scan,
          .shown = operations};
}

std::optional<Counterexample> wrong_answer_of(const History& history, OpId op) {
  const Scan scan(history, op);
  const auto wrong = [&](const std::string& what) { return has_returned(history, op, Anomaly::order_violation, what); };
  std::vector<const Value*> keys;
  for (const Value& row : rows_of(history, op)) {
    const Value& key = row.as_array()->front();
    const Value& value = row.as_array()->back();
    if (scan.starts_after(key) || scan.ends_before(key)) {
      Counterexample found = wrong("key " + describe(key) + ", which is outside its range");
      found.remarks.emplace_back(R"(A range includes "from" but not "to", and strings are ordered by their bytes.)");
      return found;
    }
    if (!matches(scan.where, value))
      return wrong(describe(value) + " for key " + describe(key) + ", which does not match the scan's predicate");
    keys.push_back(&key);
  }
  std::ranges::sort(keys, [](const Value* a, const Value* b) { return *a < *b; });
  const auto twice = std::ranges::adjacent_find(keys, [](const Value* a, const Value* b) { return *a == *b; });
  if (twice != keys.end()) return has_returned(history, op, Anomaly::duplicate_elements, "key " + describe(**twice) + " twice");
  if (scan.limit == 0 || keys.size() <= scan.limit) return std::nullopt;
  return wrong(std::to_string(keys.size()) + " rows, but its limit is " + std::to_string(scan.limit));
}

}  // namespace

std::optional<Counterexample> impossible_answer(const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.kind(id_at<OpId>(i)) != Kind::scan) continue;
    if (std::optional<Counterexample> found = wrong_answer_of(history, id_at<OpId>(i))) return found;
  }
  return std::nullopt;
}

}  // namespace clio::scans

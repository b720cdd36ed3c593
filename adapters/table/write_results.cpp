// Tested by tests/adapters/statements_test.cpp.
#include "adapters/table/write_results.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "adapters/load/lines.hpp"
#include "adapters/names/hints.hpp"
#include "base/text/digits.hpp"

namespace clio::table {
namespace {

constexpr std::size_t kCodesMax = 8;  // more different results are data

/// Whether the numbers may be codes or counts of rows, rather than revisions.
bool look_like_codes(const std::set<std::int64_t>& numbers) {
  const auto has_between = [&](std::int64_t low, std::int64_t high) { return numbers.lower_bound(low) != numbers.upper_bound(high); };
  if (numbers.empty()) return false;
  return *numbers.begin() < 0 || (has_between(200, 204) && has_between(400, 599)) ||
         (numbers.contains(0) && numbers.size() > 1 && !has_between(2, 99));
}

}  // namespace

void WriteResults::add(std::string_view operation, Sort sort, std::string_view text, std::size_t line) {
  auto found = operations_.find(operation);
  if (found == operations_.end()) found = operations_.emplace(operation, OfOperation()).first;
  OfOperation& results = found->second;
  results.has_nothing = results.has_nothing || sort == Sort::nothing;
  results.has_ok = results.has_ok || sort == Sort::ok;
  if (sort != Sort::null && sort != Sort::other) return;
  const bool is_number = text.find_first_not_of("0123456789", text.starts_with('-') ? 1 : 0) == std::string_view::npos;
  const bool is_prose = names::is_message(text) || (operation == "commit" && text.contains(' '));
  const bool is_id = !is_number && !is_prose && std::ranges::any_of(text, is_digit) && !text.ends_with(" 0");  // not UPDATE 0
  if (is_id) results.has_ok = true;
  Lines& lines = sort == Sort::null ? results.nulls : is_number ? results.numbers : results.words;
  if (!is_id && lines.size() <= kCodesMax) lines.emplace(text, line);
}

void WriteResults::explain(std::string_view text) {
  for (auto& [operation, results] : operations_) {
    if (operation == "commit") continue;  // it returns no value
    for (Lines* lines : {&results.words, &results.numbers}) {
      const auto found = lines->find(text);
      if (found != lines->end() && lines->size() <= kCodesMax) lines->erase(found);
    }
  }
}

WriteResults::Lines WriteResults::doubtful(const OfOperation& results) {
  const bool is_mixed = results.has_nothing || results.has_ok || !results.nulls.empty();
  Lines doubtful;
  if (results.words.size() <= kCodesMax && (is_mixed || results.words.size() > 1 || !results.numbers.empty())) doubtful = results.words;
  std::set<std::int64_t> numbers;
  for (const auto& [text, line] : results.numbers) numbers.insert(std::strtoll(text.c_str(), nullptr, 10));
  if (results.numbers.size() <= kCodesMax && (is_mixed || look_like_codes(numbers)))
    doubtful.insert(results.numbers.begin(), results.numbers.end());
  if (results.has_ok) doubtful.insert(results.nulls.begin(), results.nulls.end());
  return doubtful;
}

std::optional<WriteResults::Doubt> WriteResults::doubt() const {
  const std::vector<Doubt> all = doubts();
  return all.empty() ? std::nullopt : std::optional(all.front());
}

std::vector<WriteResults::Doubt> WriteResults::doubts() const {
  std::vector<Doubt> all;
  for (const auto& [operation, results] : operations_) {
    Doubt doubt{.operation = operation};
    for (const auto& [text, line] : doubtful(results)) {
      doubt.results.push_back(text);
      doubt.line = std::max(doubt.line, line);
    }
    if (!doubt.results.empty()) all.push_back(doubt);
  }
  return all;
}

}  // namespace clio::table

// This looks at the text after it has been read, so it covers every format and every parser.
//
// Tested by tests/adapters/assumptions_test.cpp.
#include "adapters/load/rounded_numbers.hpp"

#include <algorithm>
#include <limits>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "adapters/table/table.hpp"
#include "base/text/digits.hpp"
#include "checker/history/parts.hpp"
#include "checker/support/decimal.hpp"

namespace clio {
namespace {

constexpr std::size_t kExactDigits = std::numeric_limits<double>::digits10;

/// Calls `use` with each numeral that contains one of `signs`, unless the numeral is quoted or ends a word.
template <class Use>
void each_numeral(std::string_view text, std::string_view signs, const Use& use) {
  const auto find = [&](std::size_t from) { return signs.size() == 1 ? text.find(signs.front(), from) : text.find_first_of(signs, from); };
  for (std::size_t end = find(0); end < text.size(); end = find(end)) {
    std::size_t begin = end;
    while (begin > 0 && is_digit(text[begin - 1])) --begin;
    if (begin > 0 && text[begin - 1] == '-') --begin;
    while (end < text.size() && (is_digit(text[end]) || text[end] == '.')) ++end;
    if (end < text.size() && (text[end] | 0x20) == 'e') end = std::min(text.find_first_not_of("+-0123456789", end + 1), text.size());
    const char before = begin > 0 ? text[begin - 1] : ' ';
    if (before != '"' && ((before | 0x20) < 'a' || (before | 0x20) > 'z')) use(text.substr(begin, end - begin));
  }
}

std::string significant_digits(std::string_view numeral) {
  std::string digits(numeral.substr(0, numeral.find_first_of("eE")));
  std::erase_if(digits, [](char c) { return !is_digit(c); });
  digits.erase(digits.find_last_not_of('0') + 1);  // npos + 1 is 0
  return digits.erase(0, digits.find_first_not_of('0'));
}

void add_numbers(const Value& value, std::unordered_set<double>& numbers) {
  if (const auto* const items = std::get_if<Value::Array>(&value.data())) {  // an object too
    for (const Value& item : *items) add_numbers(item, numbers);
  } else if (const std::optional<double> number = value.as_string() != nullptr ? std::nullopt : decimal_of(value.to_json())) {
    numbers.insert(*number);
  }
}

std::unordered_set<double> numbers_in(const History& history) {
  std::unordered_set<double> numbers;
  for (const OpId op : all_operations(history)) {
    for (const ValueId id : {history.value(op), history.expected(op)}) add_numbers(history.value_at(id), numbers);
  }
  for (std::size_t key = 0; key < history.key_count(); ++key) add_numbers(history.key_name(id_at<KeyId>(key)), numbers);
  return numbers;
}

}  // namespace

std::optional<InputError> numbers_rounded_alike(std::span<const std::string_view> texts, const History& history,
                                                const ReadOptions& options) {
  if (options.columns.contains("loose")) return std::nullopt;
  std::optional<std::unordered_set<double>> used;  // a time may have many digits too
  std::unordered_map<double, std::string_view> long_numerals;
  for (const std::string_view text : texts) {
    each_numeral(text, ".", [&](std::string_view numeral) {
      const std::optional<double> number = numeral.size() > kExactDigits + 1 ? decimal_of(numeral) : std::nullopt;
      if (number && !used) used = numbers_in(history);
      if (number && used->contains(*number) && significant_digits(numeral).size() > kExactDigits) long_numerals.emplace(*number, numeral);
    });
  }
  std::optional<InputError> error;
  for (const std::string_view text : long_numerals.empty() ? texts.first(0) : texts) {
    each_numeral(text, "0123456789", [&](std::string_view numeral) {
      const auto same = long_numerals.find(decimal_of(numeral).value_or(0));
      if (error || same == long_numerals.end() || significant_digits(numeral) == significant_digits(same->second)) return;
      error = {static_cast<std::size_t>(std::count(text.begin(), text.begin() + (numeral.data() - text.data()), '\n')) + 1,
               "found the numbers " + table::shown(same->second) + " and " + table::shown(numeral) +
                   ", which are equal when rounded to a double. If they are different values, write them as strings. If they are the "
                   "same value, write them with the same digits or, for a table, add --columns loose=COLUMN"};
    });
  }
  return error;
}

}  // namespace clio

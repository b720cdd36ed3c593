// This looks at the text after it has been read, so it covers every format and every parser.
//
// Tested by tests/adapters/assumptions_test.cpp.
#include "adapters/load/rounded_numbers.hpp"

#include <algorithm>
#include <iomanip>
#include <limits>
#include <sstream>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "adapters/names/names.hpp"
#include "adapters/table/table.hpp"
#include "base/text/digits.hpp"
#include "checker/support/decimal.hpp"

namespace clio {
namespace {

constexpr std::size_t kExactDigits = std::numeric_limits<double>::digits10;

/// Calls `use` with each numeral that has `length` digits or more, and with some shorter ones, unless the numeral is quoted or ends a word.
template <class Use>
void each_numeral(std::string_view text, std::size_t length, const Use& use) {
  const auto is_in_numeral = [&](std::size_t at) { return is_digit(text[at]) || text[at] == '.'; };
  for (std::size_t end = 0; end < text.size(); end += length) {
    if (!is_in_numeral(end)) continue;
    std::size_t begin = end;
    while (begin > 0 && is_in_numeral(begin - 1)) --begin;
    if (begin > 0 && text[begin - 1] == '-') --begin;
    while (end < text.size() && is_in_numeral(end)) ++end;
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

/// False for a double that is printed with many digits, as %.17g prints 0.3.
bool has_lost_digits(std::string_view numeral, double number) {
  const std::string digits = significant_digits(numeral);
  if (digits.size() <= kExactDigits) return false;
  std::ostringstream printed;
  printed << std::scientific << std::setprecision(static_cast<int>(digits.size()) - 1) << number;
  return significant_digits(printed.str()) != digits;
}

/// True if the numeral is in a JSON member or a CSV column for times. Names such as "response" and "ret" may also mean a result.
bool stands_for_a_time(std::string_view text, std::string_view numeral, const names::Names& known) {
  std::string_view before = text.substr(0, static_cast<std::size_t>(numeral.data() - text.data())), name;
  before.remove_prefix(before.rfind('\n') + 1);  // npos + 1 is 0
  if (const std::size_t quote = before.find_last_not_of(": "); quote != std::string_view::npos && before[quote] == '"') {
    if (std::count(before.begin(), before.end(), '{') != std::count(before.begin(), before.end(), '}') + 1) return false;
    name = before.substr(0, quote);
    name.remove_prefix(name.rfind('"') + 1);
  } else if (before.find_first_of("\"{[") == std::string_view::npos) {
    name = text.substr(0, text.find_first_of("\r\n"));
    for (auto commas = std::count(before.begin(), before.end(), ','); commas > 0; --commas) name.remove_prefix(name.find(',') + 1);
    name = name.substr(0, name.find(','));
  }
  const std::optional<names::Field> field = names::plain_word(name).starts_with("re") ? std::nullopt : known.field(name);
  return field == names::Field::call || field == names::Field::response || field == names::Field::time || field == names::Field::duration;
}

void add_numbers(const Value& value, std::unordered_set<double>& numbers) {
  if (const auto* const items = std::get_if<Value::Array>(&value.data())) {  // an object too
    for (const Value& item : *items) add_numbers(item, numbers);
  } else if (const std::optional<double> number = value.as_string() != nullptr ? std::nullopt : decimal_of(value.to_json())) {
    numbers.insert(*number);
  }
}

/// The keys and the values, except those whose columns the user has declared loose.
std::unordered_set<double> numbers_in(const History& history, const names::Names& known) {
  bool has_keys = true, has_values = true;
  for (const std::string& column : known.spelled_columns()) {
    if (known.spelling_of(column) == names::Spelling::loose && known.field(column) != names::Field::process)
      (known.field(column) == names::Field::key ? has_keys : has_values) = false;
  }
  std::unordered_set<double> numbers;
  for (std::size_t i = 0; has_values && i < history.size(); ++i) {
    for (const ValueId id : {history.value(id_at<OpId>(i)), history.expected(id_at<OpId>(i))}) add_numbers(history.value_at(id), numbers);
  }
  for (std::size_t key = 0; has_keys && key < history.key_count(); ++key) add_numbers(history.key_name(id_at<KeyId>(key)), numbers);
  return numbers;
}

}  // namespace

std::optional<InputError> numbers_rounded_alike(std::span<const std::string_view> texts, const History& history,
                                                const ReadOptions& options) {
  const names::Names known(options);
  std::optional<std::unordered_set<double>> used;  // a time may have many digits too
  std::unordered_map<double, std::string_view> long_numerals;
  for (const std::string_view text : texts) {
    each_numeral(text, kExactDigits + 1, [&](std::string_view numeral) {
      const auto is_point_or_exponent = [](char c) { return !is_digit(c) && c != '-'; };
      if (numeral.size() <= kExactDigits + 1 || std::ranges::none_of(numeral, is_point_or_exponent)) return;
      const std::optional<double> number = decimal_of(numeral);
      if (number && !used) used = numbers_in(history, known);
      if (number && used->contains(*number) && has_lost_digits(numeral, *number) && !stands_for_a_time(text, numeral, known))
        long_numerals.emplace(*number, numeral);
    });
  }
  std::optional<InputError> error;
  for (const std::string_view text : long_numerals.empty() ? texts.first(0) : texts) {
    each_numeral(text, 1, [&](std::string_view numeral) {
      const auto same = long_numerals.find(decimal_of(numeral).value_or(0));
      if (error || same == long_numerals.end() || significant_digits(numeral) == significant_digits(same->second)) return;
      if (stands_for_a_time(text, numeral, known)) return;
      error = {static_cast<std::size_t>(std::count(text.begin(), text.begin() + (numeral.data() - text.data()), '\n')) + 1,
               "found the numbers " + table::shown(same->second) + " and " + table::shown(numeral) +
                   ", which are equal when rounded to a double. If they are different values, write them as strings. If they are the "
                   "same value, write them with the same digits or, for a table, add --columns loose=COLUMN"};
    });
  }
  return error;
}

}  // namespace clio

// The spellings of one step of a schedule.
//
// Tested by tests/adapters/schedule_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/schedule/steps.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "adapters/names/names.hpp"
#include "checker/support/decimal.hpp"
#include "checker/support/number_text.hpp"

namespace clio::schedule {
namespace {

using Does = Step::Does;

constexpr std::array<std::pair<std::string_view, Does>, 14> kStepWords{{{"r", Does::read},
                                                                        {"read", Does::read},
                                                                        {"w", Does::write},
                                                                        {"write", Does::write},
                                                                        {"d", Does::erase},
                                                                        {"delete", Does::erase},
                                                                        {"b", Does::begin},
                                                                        {"begin", Does::begin},
                                                                        {"c", Does::commit},
                                                                        {"com", Does::commit},
                                                                        {"commit", Does::commit},
                                                                        {"a", Does::abort},
                                                                        {"abort", Does::abort},
                                                                        {"rollback", Does::abort}}};

/// The word may run into the T of its transaction, as in RT1(x).
std::optional<Does> take_step_word(LineCursor& cursor) {
  const std::string_view rest = cursor.rest();
  const auto end = std::ranges::find_if(rest, [](unsigned char letter) { return std::isalpha(letter) == 0; });
  const std::string word = names::plain_word(rest.substr(0, static_cast<std::size_t>(end - rest.begin())));
  for (const auto& [spelling, does] : kStepWords) {
    if (word != spelling && word != std::string(spelling) + "t") continue;
    cursor.go_to(cursor.position() + spelling.size());
    return does;
  }
  return std::nullopt;
}

std::optional<std::uint64_t> take_subscript_digits(LineCursor& cursor) {
  constexpr std::array<std::string_view, 10> kDigits{"₀", "₁", "₂", "₃", "₄", "₅", "₆", "₇", "₈", "₉"};
  std::string digits;
  while (true) {
    const auto digit = std::ranges::find_if(kDigits, [&](std::string_view one) { return cursor.take(one); });
    if (digit == kDigits.end()) return LineCursor(digits).natural();
    digits += std::to_string(digit - kDigits.begin());
  }
}

/// 1, _1, _{1}, ₁ or T1.
std::optional<std::uint64_t> take_transaction(LineCursor& cursor) {
  cursor.take('_');
  const bool braces = cursor.take('{');
  if (cursor.take('T')) cursor.take('_');
  std::optional<std::uint64_t> number = cursor.natural();
  if (!number) number = take_subscript_digits(cursor);
  return !braces || cursor.take('}') ? number : std::nullopt;
}

/// "(a) ", "a) " or "12. ".
bool take_number_of_exercise(LineCursor& cursor) {
  LineCursor ahead = cursor;
  ahead.take('(');
  if ((!ahead.natural() && ahead.word(").#").size() != 1) || !(ahead.take(") ") || ahead.take(". "))) return false;
  cursor = ahead;
  return true;
}

/// A value behind the closing bracket: r1(x)8, r1(x) = 8 or r1(x)->8. A word without a sign before it must touch the bracket.
/// Such a word may look like a step: c1 in T1:W(x)c1, and b1 in w1(x)b1 unless another step touches it.
bool has_value_behind(LineCursor& cursor, bool transaction_first) {
  const std::size_t bracket_end = cursor.position();
  const bool sign = cursor.take('=') || cursor.take(':') || cursor.take("->") || cursor.take("→");
  LineCursor ahead = cursor;
  const bool has_word = has_further_step(ahead) && ahead.rest().size() == cursor.rest().size();
  const bool touches = cursor.position() == bracket_end;
  const std::optional<Step> next = take_head(ahead);
  const std::size_t next_end = ahead.position();
  const bool is_lone_begin = next && next->does == Does::begin && (!has_further_step(ahead) || ahead.position() != next_end);
  const bool is_step = next && (next->has_key() || !touches || !(transaction_first || is_lone_begin));
  if (has_word && !is_step && (sign || touches || LineCursor(cursor.rest()).integer())) return true;
  cursor.go_to(bracket_end);
  return false;
}

}  // namespace

std::optional<Value> value_of_word(std::string_view word) {
  if (std::int64_t number = 0; read_number_text(word, number)) return number;
  if (word == "null" || word == "nil" || word == "NIL") return Value();
  const auto is_in_word = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_' || letter == '\''; };
  if (!word.empty() && std::isalpha(static_cast<unsigned char>(word[0])) != 0 && std::ranges::all_of(word, is_in_word))
    return Value(std::string(word));
  const std::optional<double> fraction = !word.contains('.') ? std::nullopt : decimal_of(word);
  return fraction ? std::optional(Value(*fraction)) : std::nullopt;
}

bool has_further_step(LineCursor& cursor) {
  constexpr std::array<std::string_view, 17> kBetween{",", ";", ".", "…",      "->", "→",   "<",   ">",  "⟨",
                                                      "⟩", "{", "}", "\u00a0", "$",  "\\,", "\\;", "\\ "};
  while (std::ranges::any_of(kBetween, [&](std::string_view sign) { return cursor.take(sign); })) continue;
  return !cursor.at_end() && cursor.next() != '#';
}

bool take_label(LineCursor& cursor) {
  const bool numbered = take_number_of_exercise(cursor);
  const std::size_t begin = cursor.position();
  if (LineCursor ahead = cursor; take_head(ahead) && cursor.next() == 'T') return numbered;
  (void)(cursor.take("Schedule ") || cursor.take("History "));
  if (!cursor.word(":=[(#").empty() && (cursor.take(':') || cursor.take('='))) return true;
  cursor.go_to(begin);
  return numbered;
}

std::optional<Step> take_head(LineCursor& cursor) {
  const std::size_t begin = cursor.position();
  std::optional<std::uint64_t> number;
  std::optional<Does> does;
  if (cursor.next() == 'T') {  // T1:R(x), which has no second number
    number = take_transaction(cursor);
    if (cursor.take(':')) does = take_step_word(cursor);
    if (LineCursor ahead = cursor; take_transaction(ahead)) does.reset();
  } else {
    does = take_step_word(cursor);
    number = take_transaction(cursor);
  }
  if (does && number) return Step{.does = *does, .transaction = *number};
  cursor.go_to(begin);
  return std::nullopt;
}

Result<Step, std::string> take_step(LineCursor& cursor) {
  const bool transaction_first = cursor.next() == 'T';
  const std::optional<Step> head = take_head(cursor);
  if (!head) return Unexpected(cursor.wrong("one sequence of steps such as r1[x], w1[x=7], d1[x], b1, c1 or a1"));
  Step step = *head;
  if (!step.has_key()) return step;
  const char closing = cursor.next() == '[' ? ']' : ')';
  if (cursor.take('[') || cursor.take('(')) step.key = cursor.word("=,])");
  if (step.key.empty()) return Unexpected(cursor.wrong("a key in brackets"));
  const bool inside = step.does != Does::erase && (cursor.take('=') || cursor.take(','));
  if (!inside && !cursor.take(closing)) return Unexpected(cursor.wrong(std::string(1, closing)));
  if (!inside && (step.does == Does::erase || !has_value_behind(cursor, transaction_first))) return step;
  const std::size_t begin = cursor.position();
  std::string_view word = cursor.word(inside ? "])" : ",;>}");
  if (!inside && word.ends_with('.')) word.remove_suffix(1);
  step.value = value_of_word(word);
  if (!step.value) cursor.go_to(begin);
  if (!step.value) return Unexpected(cursor.wrong("one value: a number, null or a word"));
  if (inside && !cursor.take(closing)) return Unexpected(cursor.wrong(std::string(1, closing)));
  return step;
}

}  // namespace clio::schedule

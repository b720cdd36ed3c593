// By default, an unknown status or error makes the outcome unknown, and any other word means nothing. If a *possible* meaning changes the
// verdict, Clio warns. Only an *indicated* meaning makes it reject the file, so a new rule of that kind can reject files that were
// accepted. Tested by tests/adapters/doubts_test.cpp and tests/compatibility.
#include "adapters/table/doubt_rules.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "adapters/names/hints.hpp"
#include "adapters/table/statements.hpp"

namespace clio::table {
namespace {

using Meaning = Doubt::Meaning;

struct MeaningRule {
  Meaning meaning;
  Facts with = 0, without = 0;

  [[nodiscard]] bool matches(Facts facts) const { return (facts & with) == with && (facts & without) == 0; }
};

// clang-format off
constexpr MeaningRule kPossible[] = {
    // meaning         with all of                              without any of
    {Meaning::unknown},
    {Meaning::ok,      0,                                       fact::in_error},
    {Meaning::ok,      fact::in_error | fact::read,             fact::not_ok},
    {Meaning::ok,      fact::in_error,                          fact::not_ok | fact::error_text},
    {Meaning::fail,    0,                                       fact::read},
    {Meaning::no,      fact::cas},
    {Meaning::no,      fact::in_answer},
    {Meaning::no,      fact::shared_word},
    {Meaning::no,      fact::read | fact::not_ok},
    {Meaning::no,      fact::read | fact::placeholder_result},
};

constexpr MeaningRule kIndicated[] = {
    {Meaning::no,      fact::in_error | fact::not_found | fact::read},
    {Meaning::no,      fact::in_error | fact::not_found | fact::cas},
    {Meaning::no,      fact::in_answer | fact::not_found},
    {Meaning::no,      fact::in_other | fact::not_found | fact::placeholder_result},
    {Meaning::ok,      fact::in_error | fact::in_every_row,            fact::not_ok | fact::error_text},
    {Meaning::ok,      fact::sql_warning,                              fact::not_ok},
    {Meaning::fail,    fact::no_effect,                                fact::read},
    {Meaning::unknown, fact::no_effect,                                fact::in_error},
    {Meaning::unknown, fact::error_text,                               fact::in_error | fact::has_outcome | fact::not_found},
    {Meaning::unknown, fact::is_error_code,                            fact::read | fact::has_outcome},
    {Meaning::unknown, fact::is_error_code | fact::no_result,          fact::not_found | fact::has_outcome},
    {Meaning::unknown, fact::is_error_code | fact::placeholder_result, fact::has_outcome},
};
// clang-format on

/// SQLSTATEs, as listed in appendix A of PostgreSQL's manual.
constexpr std::string_view kNoData = "02000", kRolledBack = " 40001 40002 40P01 23505 25P02 55P03 ",
                           kOutcomeUnknown = " 40003 08000 08003 08006 08007 57014 57P01 ";
constexpr std::string_view kWarningClass = "01", kHarmlessWarnings = " 01003 0100C 01P01 ",
                           kOtherWarnings = " 01000 01004 01006 01007 01008 ";

bool is_state_among(std::string_view text, std::string_view codes) {
  return text.size() == 5 && codes.contains(" " + std::string(text) + " ");
}

}  // namespace

Facts facts_of_text(std::string_view text, bool may_be_code) {
  const auto is_among = [&](std::string_view codes) { return may_be_code && is_state_among(text, codes); };
  if (text == kNoData) return fact::not_found;
  if (is_among(kRolledBack) || Statements::boundary_named(text) == Statements::Boundary::rollback ||
      names::plain_word(text) == "rolledback")
    return fact::no_effect | fact::error_text;
  if (names::says_not_found(text)) return fact::not_found;
  return is_among(kOutcomeUnknown) || names::hints_at_error(text) ? Facts{fact::error_text} : 0;
}

/// In a column with another name, five digits may be a vendor's error number, such as Oracle's 01555.
SqlWarning sql_warning_in(std::string_view text, std::string_view column) {
  const std::string_view code = text.substr(0, text.find_first_of(": "));
  const bool is_harmless = is_state_among(code, kHarmlessWarnings);
  if (!names::plain_word(column).ends_with("sqlstate"))
    return is_harmless || is_state_among(code, kOtherWarnings) ? SqlWarning::doubtful : SqlWarning::none;
  if (is_harmless) return SqlWarning::harmless;
  return code.size() == 5 && code.starts_with(kWarningClass) ? SqlWarning::doubtful : SqlWarning::none;
}

bool is_evidence(Facts facts) {
  const auto matches = [&](const MeaningRule& rule) { return rule.matches(facts); };
  return (facts & fact::in_status) != 0 || std::ranges::any_of(kIndicated, matches);
}

void add_meanings(Facts facts, Doubt& doubt) {
  for (const MeaningRule& rule : kPossible) {
    if (!rule.matches(facts)) continue;
    doubt.meanings.insert(rule.meaning);
    if ((facts & fact::in_status) != 0) doubt.indicate(rule.meaning);  // a status must be understood
  }
  for (const MeaningRule& rule : kIndicated) {
    if (rule.matches(facts)) doubt.indicate(rule.meaning);
  }
}

}  // namespace clio::table

// A warning that is too long for a line is shown in its brief form. If it has none, it loses its asides and later clauses until it fits.
// Its code says which violations it would explain.
//
// Tested by tests/analysis/report/warning_lines_test.cpp.
#include "src/analysis/report/warning_lines.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::string_view kWarningLabel = "  warning:";
constexpr std::size_t kWarningColumns = 100 - kWarningLabel.size() - 1;

/// Where the text begins to name an option; npos if it names none.
std::size_t first_option(const std::string& text) { return std::min({text.find(" --"), text.find(" -m "), text.find(" clio ")}); }

/// The text without "(first: ...)", and then without its last clauses, as far as that is needed. Options stay.
std::string without_details(std::string text) {
  constexpr std::array<std::string_view, 9> kClauseStarts{": ", "; ", ". ", ", so ", ", as ", ", which ", ", because ", ", but ", ", and "};
  if (const std::size_t open = text.find(" (first"); open != std::string::npos && columns(text) > kWarningColumns) {
    if (const std::size_t close = text.find(')', open); close != std::string::npos) text.erase(open, close + 1 - open);
  }
  for (std::size_t end = text.size(); end > 0 && columns(text) > kWarningColumns; --end) {
    const std::string_view rest = std::string_view(text).substr(end - 1);
    const bool clause = std::ranges::any_of(kClauseStarts, [&](std::string_view start) { return rest.starts_with(start); });
    if (!clause) continue;
    if (first_option(std::string(rest)) != std::string::npos) break;
    if (end > kWarningColumns / 3) text.erase(end - 1);  // a shorter beginning may be just a path or a line number
  }
  return text;
}

std::string in_short(const Warning& warning) {
  std::string text = printable(warning.text);
  if (columns(text) <= kWarningColumns) return text;
  return warning.brief.empty() ? without_details(std::move(text)) : printable(warning.brief);
}

/// Whether the operation failed, and took longer than 99 of 100 that succeeded.
bool failed_late(const History& history, OpId op) {
  if (history.status(op) != Status::fail) return false;
  const auto duration = [&](OpId of) { return history.response(of) - history.call(of); };
  std::size_t succeeded = 0, slower = 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) != Status::ok) continue;
    ++succeeded;
    if (duration(id_at<OpId>(i)) >= duration(op)) ++slower;
  }
  return slower <= succeeded / 100 + 1;
}

/// Whether the verdicts and their explanations leave the warning nothing to add.
bool is_needless(std::string_view code, const Judgement& judgement) {
  if (code == "repeated-values") {
    return std::ranges::none_of(judgement.verdicts, [](const Verdict& verdict) { return verdict.answer == Answer::satisfied; });
  }
  if (judgement.history().header().typed.as == Typed::As::schedule) {  // these are the rules of any schedule
    if (code == "order-for-times" || code == "reads-left-out" || (code == "no-reads" && exit_status_of(judgement) != ExitStatus::unusable))
      return true;
  }
  if (code != "unwritten-values") return false;
  const std::vector<TellingViolation> told = telling_violations(judgement);
  return std::ranges::any_of(told, [](const TellingViolation& violation) {
    return violation.counterexample->anomaly == Anomaly::thin_air_read && !violation.counterexample->explanation.empty();
  });
}

/// The warnings that may explain a violation of any kind.
constexpr std::array<std::string_view, 15> kLikelyCauses{"equal-times",   "null-results",           "unknown-word",    "unused-initial",
                                                         "similar-names", "failed-writes-observed", "number-and-text", "other-key",
                                                         "initial-value", "earlier-data",           "several-holders", "reentrant-lock",
                                                         "one-client",    "typographic-sign",       "parts-of-one-run"};

bool would_explain(std::string_view code, const Judgement& judgement, const Model& model, const Counterexample& counterexample) {
  const History& history = judgement.history();
  if (code == "reads-from-the-future" || code == "rows-start-together" || code == "no-commits") return model.needs_times;
  if (code == "slice") return history.transactional();  // other slices keep the sources of their reads
  if (code == "several-hosts") return model.needs_times && counterexample.anomaly == Anomaly::future_read;
  if (code == "slow-failures") {
    return counterexample.anomaly == Anomaly::aborted_read &&
           std::ranges::any_of(counterexample.shown, [&](OpId op) { return failed_late(history, op); });
  }
  if (code == "nil-after-write") {
    return std::ranges::any_of(counterexample.operations,
                               [&](OpId op) { return history.kind(op) == Kind::read && history.value(op) == kNull; });
  }
  return std::ranges::contains(kLikelyCauses, code);
}

}  // namespace

std::string warning_line(const Warning& warning, const Palette& palette) {
  constexpr std::size_t kLinesMax = 3;
  std::string text = in_short(warning);
  if (columns(text) > kWarningColumns) {
    const std::string indent(kWarningLabel.size() + 1, ' ');
    const std::size_t option = std::min(first_option(text), text.size());
    const std::string typed = option < text.size() ? "\n   " + text.substr(option) : "";
    text = wrapped_within(text.substr(0, option), indent.size() + kWarningColumns, indent, kLinesMax).erase(0, indent.size()) + typed;
  }
  return palette.doubtful(kWarningLabel) + " " + text + "\n";
}

WarningLines warning_lines(const Judgement& judgement, const Palette& palette) {
  WarningLines lines;
  for (const Warning& warning : judgement.warnings) {
    if (is_needless(warning.code, judgement)) continue;
    const bool cause = std::ranges::any_of(judgement.verdicts, [&](const Verdict& verdict) {
      return verdict.counterexample && would_explain(warning.code, judgement, *verdict.model, *verdict.counterexample);
    });
    (cause ? lines.likely_causes : lines.others) += warning_line(warning, palette);
    lines.shortened = lines.shortened || in_short(warning) != printable(warning.text);
  }
  return lines;
}

}  // namespace clio

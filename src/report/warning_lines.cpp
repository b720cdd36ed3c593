// Warnings reach a judgement as text, from lint, from the readers of all formats and from the judgement itself. The frequent ones have a
// short form in the table below. Any other loses its asides and its later clauses until it fits.
//
// Tested by tests/report/warning_lines_test.cpp.
#include "src/report/warning_lines.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "src/judgement/asynchrony.hpp"
#include "src/judgement/violations.hpp"
#include "src/text/fitting.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

constexpr std::string_view kWarningLabel = "  warning:";
constexpr std::size_t kWarningColumns = 100 - kWarningLabel.size() - 1;

/// The violations that a warning would explain.
enum class Explains : std::uint8_t {
  none,
  any,
  of_real_time,       ///< of a model that needs times
  despite_real_time,  ///< although linearizable holds
  future_read,
  slow_aborted_read,  ///< of a write that failed late
  read_of_nil,
};

/// When a warning adds nothing.
enum class Needless : std::uint8_t { never, if_thin_air_is_told, if_nothing_holds };

struct KnownWarning {
  std::string_view pattern;  ///< the whole warning; a star stands for any text
  std::string_view line;     ///< $1, $2, ... stand for what the stars matched
  Explains explains = Explains::none;
  Needless needless = Needless::never;
};

constexpr std::array kKnownWarnings{
    // lint
    KnownWarning{"*: was the recorder stopped? What was not recorded*", "$1; was the recorder stopped?"},
    KnownWarning{"*: the order of the events in the file stands for real time*", "$1, so the order in the file stands for real time"},
    KnownWarning{"* no answer, so any answer counts as right (first*", "$1 no answer, so any counts as right; write it in \"result\""},
    KnownWarning{"*`initial` was read as a value for each key*",
                 "$1no operation has a key that `initial` names; for a table, write {\"KEY\":{...}}", Explains::any},
    KnownWarning{"*: they are judged as two*", "$1: they are judged as two", Explains::any},
    KnownWarning{"* returned a value that only a failed write wrote*", "$1 saw a failed write; if that timed out, record it as \"unknown\"",
                 Explains::any},
    KnownWarning{"* took more than ten times as long*", "$1 took very long; record a timeout as \"unknown\"", Explains::slow_aborted_read},
    KnownWarning{"* returned a value that nobody wrote (*", "$1 returned a value that nobody wrote", Explains::none,
                 Needless::if_thin_air_is_told},
    KnownWarning{"* (operation *): a number is no string; did*", "$1; did the recorder confuse numbers and strings?", Explains::any},
    KnownWarning{"*, where operation * read it*: a number is no string", "$1, where it was read: a number is no string", Explains::any},
    KnownWarning{"*, where operation * read it*: were keys mixed up*", "$1, where it was read; were keys mixed up?", Explains::any},
    KnownWarning{"*, which nobody had written yet (*say so with --initial*, or in the header",
                 "$1; if keys start with that, add --initial$3", Explains::any},
    KnownWarning{"* found what nobody in this history had *", "$1 found data from outside this run; start with an empty store",
                 Explains::any},
    KnownWarning{"* that its key has held or may have held*", "$1, so violations can hide", Explains::none, Needless::if_nothing_holds},
    KnownWarning{"* succeeded while another process held the lock*",
                 "$1 of a held lock; is it a semaphore? --object semaphore --initial PERMITS", Explains::any},
    KnownWarning{"* below a later one of its process*", "$1 below a later one of the same process; several clocks?"},
    KnownWarning{"* called no later than the response before it*", "$1 concurrent with the process's previous one; a coarse clock?",
                 Explains::despite_real_time},
    KnownWarning{"* unknown operation* followed by others of the same process*",
                 "$1 unanswered operation$2 followed by others of the same process"},
    KnownWarning{"* returned before the value was written*", "$1 returned before the value was written; do the clocks differ?",
                 Explains::of_real_time},
    KnownWarning{"* nodes answered, and no clock uncertainty*", "$1 nodes answered; if their clocks took the times, state the uncertainty",
                 Explains::future_read},
    KnownWarning{"* marked final but called before*", "$1 marked final too early; stop the updates before the final reads"},
    KnownWarning{"*every read that is marked final failed*", "$1no final read was answered, so eventual does not apply"},
    KnownWarning{"* written but had no final read*", "$1 written without a final read, so eventual cannot be satisfied"},
    KnownWarning{"* failed or timed out (first*eventual says nothing*", "$1 failed or timed out, so eventual leaves out those replicas"},
    KnownWarning{"*the staleness bound is *, but the * lasts *: no*", "$1the staleness bound of $2 says little of a run that lasts $4"},
    // readers
    KnownWarning{"*the read in line * answered nil after a write*",
                 "$1line $2 read nil after a write; to allow that as Knossos does, add --read-nil unknown", Explains::read_of_nil},
    KnownWarning{"*many events share a time, and keeping their order moved times by up to *, so*",
                 "$1a coarse clock moved times by up to $2; for a table add --columns ties=concurrent"},
    KnownWarning{"*a process acquired a lock that it held (line *,*",
                 "$1a process acquired a lock that it held (line $2); is the lock reentrant?", Explains::any},
    KnownWarning{"*these may be the requests of one client*",
                 "$1these may be one client's requests; check the report's folder, which has all", Explains::any},
    KnownWarning{"*this is a history of bank accounts*",
                 "$1judged with --object bank and the first balances in the file; --initial sets others"},
    KnownWarning{"*no completion of * has an answer*", "$1no $2 has an answer, so any counts as right; write it in \"result\""},
    KnownWarning{"* left out, as Clio does not need or know *, such as *", "$1 left out; to confirm that, add $3"},
    KnownWarning{"* taken as unknown, as the column *, type: *", "$1 taken as unknown; if it failed, add $3"},
    KnownWarning{"*nobody says whether the time in the column * either is enough: * (as logs have it), or *",
                 "$1no real time; if the times are of returns, add $3 (else $4)"},
    KnownWarning{"*, so linearizable and all models of real time are left out: name them with *",
                 "no times of calls and returns, so no real time; add $2"},
    KnownWarning{"*the times have no seconds*", "$1the times have no seconds, which hides violations; save them as hh:mm:ss.000"},
    KnownWarning{"* begins with a typographic dash or quote*", "$1 has a typographic sign; type \"-\" or straight quotes", Explains::any},
    KnownWarning{"*no operation has an invocation*", "$1no operation has an invocation, so the models of real time are left out"},
    // the judgement
    KnownWarning{"*only a slice was judged (*): a*", "$1only a slice was judged ($2), which can hide or invent violations", Explains::any},
    KnownWarning{"this file and * look like parts of one run*", "this file and $1 look like parts of one run; add --join", Explains::any},
    KnownWarning{"*models that a short search did not decide*add *", "$1some models are left out after a short search; add $3"},
    KnownWarning{"* is violated, but * (*) holds, and that is what Elle and its users call *:*", "$2 holds, which is what Elle calls $4"},
    KnownWarning{"the content and options of * could not be compared*",
                 "$1 could not be compared with the others, except by name and size"},
    KnownWarning{"*--settled-after changes no verdict*has no final read*",
                 "$1--settled-after changes no verdict, because no read is final"},
    KnownWarning{"*--settled-after marks no read*the longest duration that marks one is *",
                 "$1--settled-after marks no read; the longest duration that marks one is $3"},
};

/// What the stars of the pattern match, each as little as it can; nothing if the text does not match.
std::optional<std::vector<std::string_view>> stars_of(std::string_view pattern, std::string_view text) {
  std::vector<std::string_view> stars;
  const std::size_t first = pattern.find('*');
  if (!text.starts_with(pattern.substr(0, first))) return std::nullopt;
  text.remove_prefix(first);
  for (pattern.remove_prefix(first + 1); pattern.find('*') != std::string_view::npos; pattern.remove_prefix(pattern.find('*') + 1)) {
    const std::string_view literal = pattern.substr(0, pattern.find('*'));
    const std::size_t at = text.find(literal);
    if (at == std::string_view::npos) return std::nullopt;
    stars.push_back(text.substr(0, at));
    text.remove_prefix(at + literal.size());
  }
  if (!text.ends_with(pattern)) return std::nullopt;
  stars.push_back(text.substr(0, text.size() - pattern.size()));
  return stars;
}

const KnownWarning* known_warning(std::string_view warning) {
  const auto* const found = std::find_if(kKnownWarnings.begin(), kKnownWarnings.end(),
                                         [&](const KnownWarning& known) { return stars_of(known.pattern, warning).has_value(); });
  return found == kKnownWarnings.end() ? nullptr : found;
}

/// Of "clio check OPTIONS FILE" only the options; any other text stays as it is.
std::string_view without_command(std::string_view text) {
  constexpr std::string_view kCommand = "clio check ";
  if (!text.starts_with(kCommand)) return text;
  text.remove_prefix(kCommand.size());
  return text.substr(0, text.rfind(text.ends_with('\'') ? " '" : " "));
}

std::string short_form(const KnownWarning& known, std::string_view warning) {
  const std::vector<std::string_view> stars = stars_of(known.pattern, warning).value_or(std::vector<std::string_view>());
  std::string line;
  for (std::size_t i = 0; i < known.line.size(); ++i) {
    if (known.line[i] == '$') {
      line += without_command(stars.at(static_cast<std::size_t>(known.line[++i] - '1')));
    } else {
      line += known.line[i];
    }
  }
  return line;
}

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
    const bool clause =
        std::any_of(kClauseStarts.begin(), kClauseStarts.end(), [&](std::string_view start) { return rest.starts_with(start); });
    if (!clause) continue;
    if (first_option(std::string(rest)) != std::string::npos) break;
    if (end > kWarningColumns / 3) text.erase(end - 1);  // a shorter beginning may be just a path or a line number
  }
  return text;
}

std::string in_short(const std::string& warning) {
  std::string text = printable(warning);
  if (columns(text) <= kWarningColumns) return text;
  const KnownWarning* const known = known_warning(text);
  return known != nullptr ? short_form(*known, text) : without_details(std::move(text));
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

bool is_needless(Needless needless, const Judgement& judgement) {
  if (needless == Needless::never) return false;
  if (needless == Needless::if_nothing_holds) {
    return std::none_of(judgement.verdicts.begin(), judgement.verdicts.end(),
                        [](const Verdict& verdict) { return verdict.answer == Answer::satisfied; });
  }
  const std::vector<TellingViolation> told = telling_violations(judgement);
  return std::any_of(told.begin(), told.end(), [](const TellingViolation& violation) {
    return violation.counterexample->anomaly == Anomaly::thin_air_read && !violation.counterexample->explanation.empty();
  });
}

bool would_explain(Explains explains, const Judgement& judgement, const Model& model, const Counterexample& counterexample) {
  const History& history = judgement.history();
  switch (explains) {
    case Explains::none: return false;
    case Explains::any: return true;
    case Explains::of_real_time: return model.needs_times;
    case Explains::despite_real_time: {
      const Verdict* const linearizable = verdict_on(judgement, kLinearizable);
      return linearizable != nullptr && linearizable->answer == Answer::satisfied;
    }
    case Explains::future_read: return model.needs_times && counterexample.anomaly == Anomaly::future_read;
    case Explains::slow_aborted_read:
      return counterexample.anomaly == Anomaly::aborted_read &&
             std::any_of(counterexample.shown.begin(), counterexample.shown.end(), [&](OpId op) { return failed_late(history, op); });
    case Explains::read_of_nil:
      return std::any_of(counterexample.operations.begin(), counterexample.operations.end(),
                         [&](OpId op) { return history.kind(op) == Kind::read && history.value(op) == kNull; });
  }
  return false;
}

}  // namespace

std::string warning_line(const std::string& warning, const Palette& palette) {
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
  for (const std::string& warning : judgement.warnings) {
    const KnownWarning* const known = known_warning(warning);
    if (known != nullptr && is_needless(known->needless, judgement)) continue;
    const bool cause =
        known != nullptr && std::any_of(judgement.verdicts.begin(), judgement.verdicts.end(), [&](const Verdict& verdict) {
          return verdict.counterexample && would_explain(known->explains, judgement, *verdict.model, *verdict.counterexample);
        });
    (cause ? lines.likely_causes : lines.others) += warning_line(warning, palette);
    lines.shortened = lines.shortened || in_short(warning) != printable(warning);
  }
  return lines;
}

}  // namespace clio

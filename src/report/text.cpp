#include "src/report/text.hpp"

#include <algorithm>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/notation.hpp"
#include "adapters/text/shell_word.hpp"
#include "checker/explain/describe.hpp"
#include "checker/history/user_object.hpp"
#include "src/draw/renderers.hpp"
#include "src/judgement/advice.hpp"
#include "src/judgement/asynchrony.hpp"
#include "src/judgement/violations.hpp"
#include "src/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kListedOperationsMax = 100;  // of a witness
constexpr std::size_t kWithUpdatesMax = 12;        // a larger counterexample of an asynchronous model shows only its reads
constexpr std::string_view kAskForPicture = "--picture draws this with its cycle's arrows";

/// "2 (line 5)": how one finds an operation in its file.
std::string place(const Judgement& judgement, OpId op) {
  return std::to_string(index(judgement.in_file(op))) + in_line(judgement.history().line(op));
}

std::string sizes(const History& history) {
  std::string text = counted(history.size(), "operation") + ", " + counted(history.process_count(), "process") + ", " +
                     counted(history.key_count(), "key");
  if (history.transactional()) text += ", " + counted(history.transaction_count(), "transaction");
  if (history.object() != Object::register_) text.append(", object ").append(object_name(history.header()));
  const std::size_t pending = pending_count(history);
  if (pending > 0) text += ", " + std::to_string(pending) + " pending";
  return text;
}

std::string verdict_line(const History& history, const Verdict& verdict, std::size_t name_width, const Palette& palette) {
  std::string line = "  " + palette.sign(verdict.answer) + " " + padded(verdict.model->id, name_width) + "  " +
                     palette.of(verdict.answer, padded(name_of(verdict.answer), 9)) + "  " + palette.faint(duration_text(verdict.spent));
  if (const std::string bound = bound_text(history, *verdict.model); !bound.empty()) line += "  " + bound;
  if (verdict.answer == Answer::unknown) line += "  " + verdict.reason;
  if (!verdict.unchecked.empty()) line += "  not checked again: " + verdict.unchecked;
  return line + "\n";
}

/// All operations of a transaction: "P1 R(x)a W(y)b".
std::string transaction_text(const History& history, OpId first) {
  std::string text = describe(history, first);
  const std::size_t process = describe(history, history.process(first)).size();
  for (std::size_t i = 1; i < history.length_of(history.transaction(first)); ++i) text += describe(history, id_at<OpId>(index(first) + i)).substr(process);
  return text;
}

std::string witness_text(const Judgement& judgement, const Verdict& verdict) {
  const History& history = judgement.history();
  const bool transactions = judged_over_transactions(*verdict.model, history.transactional());
  std::string text = "\n  " + std::string(verdict.model->id) + " holds in this order" + (verdict.model->scope == Scope::per_key ? ", key by key" : "") +
                     (verdict.snapshots.empty() ? "" : " of commits, each transaction reading from a snapshot") + ":\n";
  const std::size_t shown = std::min(verdict.witness.size(), kListedOperationsMax);
  for (std::size_t i = 0; i < shown; ++i) {
    const OpId op = verdict.witness[i];
    text += "    " + (transactions ? transaction_text(history, op) : describe(history, op)) + "  operation " + place(judgement, op);
    if (!verdict.snapshots.empty()) text += verdict.snapshots[i] == 0 ? std::string(", snapshot: nothing") : ", snapshot: the first " + std::to_string(verdict.snapshots[i]);
    text += "\n";
  }
  if (shown < verdict.witness.size()) text += "    and " + std::to_string(verdict.witness.size() - shown) + " more, which --json lists\n";
  return text;
}

std::string edge_text(const Judgement& judgement, const Edge& edge, const ShortValues& shown, const TextOptions& options) {
  const History& history = judgement.history();
  std::string text = "    " + options.palette.strong(describe(history, edge.from, shown)) + " before " +
                     options.palette.strong(describe(history, edge.to, shown)) + "  " + options.palette.faint("[" + describe_relation(history, edge) + "]") + "\n";
  if (!edge.because.empty()) text += wrapped("because " + edge.because, options.width, "      ") + "\n";
  return text;
}

std::string operations_text(const Judgement& judgement, const Excerpt& excerpt, const TextOptions& options) {
  const std::vector<OpId>& operations = excerpt.operations;
  const std::size_t shown = std::min(operations.size(), kListedOperationsMax);
  std::string list = operations.size() == 1 ? "operation " : "operations ";
  for (std::size_t begin = 0, end = 0; begin < shown; begin = end) {  // those of one line together
    const std::uint32_t line = judgement.history().line(operations[begin]);
    std::vector<std::string> ids;
    for (; end < shown && judgement.history().line(operations[end]) == line; ++end)
      ids.push_back(std::to_string(index(judgement.in_file(operations[end]))));
    list += (begin == 0 ? "" : ", ") + listed(ids) + in_line(line);
  }
  if (shown < operations.size()) list += " and " + std::to_string(operations.size() - shown) + " more";
  if (excerpt.updates_left_out > 0) list += ", and " + counted(excerpt.updates_left_out, "update") + ", which --json lists";
  return options.palette.faint(wrapped(list, options.width, "    ")) + "\n";
}

/// What the letters of a drawing mean, but for R and W: "(E: enqueue, Q: dequeue)".
std::string legend(const History& history, const std::vector<OpId>& operations) {
  std::string text;
  for (char letter = 'A'; letter <= 'Z'; ++letter) {
    const std::optional<Kind> kind = lecture::kind_of(history.object(), letter);
    if (!kind || *kind == Kind::read || *kind == Kind::write) continue;
    if (std::none_of(operations.begin(), operations.end(), [&](OpId op) { return history.kind(op) == *kind; })) continue;
    text += (text.empty() ? "" : ", ") + std::string(1, letter) + ": " + (*kind == Kind::cas ? "compare-and-set" : std::string(name_of(*kind)));
  }
  return text.empty() ? text : "(" + text + ")";
}

/// The counterexample with its cycle's arrows between the lanes, then its edges one by one; the error says why it cannot be drawn.
Result<std::string, std::string> picture_text(const Judgement& judgement, const Model& model, const Counterexample& counterexample, const TextOptions& options) {
  constexpr std::string_view kIndent = "    ";
  if (options.picture_operations_max && counterexample.operations.size() > *options.picture_operations_max) return Unexpected(std::string(kAskForPicture));
  const Result<draw::Picture, std::string> picture = draw::picture_of(judgement.history(), model, counterexample);
  if (!picture) return Unexpected("not drawn: " + picture.error());
  const std::size_t width = options.width > kIndent.size() ? options.width - kIndent.size() : options.width;
  const std::string letters = legend(judgement.history(), counterexample.operations);
  return indented(draw::text_of(*picture, {.width = width, .words = false, .palette = options.palette}), kIndent) + "\n" +
         (letters.empty() ? "" : std::string(kIndent) + options.palette.faint(letters) + "\n");
}

/// The counterexample in lecture notation, and its cycle edge by edge.
std::string notation_text(const Judgement& judgement, const Counterexample& counterexample, const Excerpt& excerpt, const TextOptions& options) {
  std::string text;
  if (excerpt.operations.size() <= kDrawnOperationsMax) {
    const std::string drawing = draw_lecture(sub_history(judgement.history(), excerpt.operations).history);
    const std::string letters = legend(judgement.history(), excerpt.operations);
    if (!drawing.empty()) text += "\n" + indented(drawing, "      ") + "\n";
    if (!drawing.empty() && !letters.empty()) text += "      " + options.palette.faint(letters) + "\n";
    if (!drawing.empty()) text += "\n";
  }
  if (counterexample.cycle.empty()) return text;
  const ShortValues shown(judgement.history(), counterexample.operations);
  for (const Edge& edge : counterexample.cycle) text += edge_text(judgement, edge, shown, options);
  return text;
}

std::string violation_text(const Judgement& judgement, const TellingViolation& violation, const TextOptions& options) {
  const Counterexample& counterexample = *violation.counterexample;
  std::vector<const Model*> models;
  for (const Verdict* verdict : violation.verdicts) models.push_back(verdict->model);
  std::string text = "\n  " + options.palette.bad(listed_ids(models) + (models.size() == 1 ? " is" : " are") +
                                                  " violated: " + name_of(counterexample));
  if (!violation.implied.empty()) text += options.palette.faint(", and with it " + listed_ids(violation.implied));
  text += "\n";
  if (!counterexample.explanation.empty()) text += wrapped(counterexample.explanation, options.width, "    ") + "\n";
  const Excerpt excerpt = excerpt_of(judgement.history(), *models.front(), counterexample, kWithUpdatesMax);
  const bool with_arrows = options.picture && !counterexample.cycle.empty();
  const Result<std::string, std::string> picture = with_arrows ? picture_text(judgement, *models.front(), counterexample, options) : Result<std::string, std::string>(std::string());
  text += with_arrows && picture ? "\n" + *picture + "\n" : notation_text(judgement, counterexample, excerpt, options);
  if (!picture) text += options.palette.faint(wrapped(picture.error(), options.width, "    ")) + "\n";
  if (counterexample.cause) text += wrapped("cause: " + *counterexample.cause, options.width, "    ") + "\n";
  text += operations_text(judgement, excerpt, options);
  if (!counterexample.degraded.empty())
    text += options.palette.doubtful(wrapped("degraded: " + counterexample.degraded, options.width, "    ")) + "\n";
  return text;
}

std::string title_text(const Judgement& judgement, const Palette& palette) {
  const std::string& name = judgement.history().header().name;
  return palette.strong(printable(judgement.path)) + (name.empty() ? "" : palette.faint("  " + printable(name))) + "\n";
}

std::string warnings_text(const Judgement& judgement, const TextOptions& options) {
  std::string text;
  if (!judgement.read_as.empty())  // on one line, to be copied
    text += options.palette.faint("  read as: --columns " + printable(shell_quoted(judgement.read_as))) + "\n";
  for (const std::string& warning : judgement.warnings)
    text += options.palette.doubtful("  warning:") + wrapped(printable(warning), options.width, "           ").substr(10) + "\n";
  return text;
}

/// Where the models that hold end.
std::string boundary_text(const Judgement& judgement, const Palette& palette) {
  if (std::none_of(judgement.verdicts.begin(), judgement.verdicts.end(), [](const Verdict& verdict) { return verdict.applies; })) return {};
  std::string text = "  strongest: " + (judgement.strongest.empty() ? "none of these" : palette.strong(listed_ids(judgement.strongest))) + "\n";
  if (!judgement.weakest_violated.empty()) text += "  weakest violated: " + palette.strong(listed_ids(judgement.weakest_violated)) + "\n";
  return text;
}

/// The models that stayed unknown, why they are hard, and the command that searches longer. The command stays on one line, to be copied.
std::string advice_text(const Advice& advice, const TextOptions& options) {
  std::string text = options.palette.doubtful(wrapped("undecided: " + listed_ids(advice.models), options.width, "  ")) + "\n";
  for (const std::string& fact : advice.hard) text += wrapped(fact, options.width, "    ") + "\n";
  if (advice.command.empty()) return text;
  const char* const how = advice.command.ends_with(" -") ? "To search longer, give the same input to" : "To search longer";
  return text + "    " + how + ":\n      " + options.palette.strong(printable(advice.command)) + "\n";
}

/// Up to the first full stop that is in no string.
std::string first_sentence(const std::string& text) {
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\\' && quoted) ++i;
    else if (text[i] == '"') quoted = !quoted;
    else if (text[i] == '.' && !quoted && (i + 1 == text.size() || text[i + 1] == ' ')) return text.substr(0, i + 1);
  }
  return text;
}

}  // namespace

std::string error_text(const std::string& path, const InputError& error) {
  return printable(path) + (error.line == 0 ? "" : ":" + std::to_string(error.line)) + ": " + printable(error.message);
}

std::string head_text(const Judgement& judgement, const TextOptions& options) {
  return title_text(judgement, options.palette) + "  " + sizes(judgement.history()) + "\n";
}

std::string verdict_text(const History& history, const Verdict& verdict, const TextOptions& options) {
  constexpr std::size_t kNameWidth = 22;  // of the longest
  return verdict_line(history, verdict, kNameWidth, options.palette);
}

std::string judgement_text(const Judgement& judgement, const TextOptions& options) {
  std::string text = (options.told.empty() ? head_text(judgement, options) : std::string()) + warnings_text(judgement, options);
  std::size_t name_width = 0;
  for (const Verdict& verdict : judgement.verdicts) name_width = std::max(name_width, verdict.model->id.size());
  for (const Verdict& verdict : judgement.verdicts) {
    const bool told = std::any_of(options.told.begin(), options.told.end(), [&](const Told& one) { return one.model == verdict.model && one.answer == verdict.answer; });
    if (!told) text += options.told.empty() ? verdict_line(judgement.history(), verdict, name_width, options.palette) : verdict_text(judgement.history(), verdict, options);
  }
  if (judgement.verdicts.size() > 1) text += boundary_text(judgement, options.palette);
  for (const TellingViolation& violation : telling_violations(judgement)) {
    if (!violation.counterexample->explanation.empty()) text += violation_text(judgement, violation, options);  // empty with --no-explain
  }
  if (options.witness) {
    for (const Verdict& verdict : judgement.verdicts) {
      if (verdict.answer == Answer::satisfied && !verdict.witness.empty()) text += witness_text(judgement, verdict);
    }
  }
  if (const auto advice = advice_on(judgement.history(), judgement.verdicts, options.longer_search)) text += "\n" + advice_text(*advice, options);
  return text;
}

std::string judgement_in_short(const Judgement& judgement, const TextOptions& options) {
  std::string text = title_text(judgement, options.palette);
  std::string about = judgement.history().header().about;
  std::replace(about.begin(), about.end(), '\n', ' ');
  if (!about.empty()) text += wrapped(printable(about), options.width, "  ") + "\n";
  text += warnings_text(judgement, options) + boundary_text(judgement, options.palette);
  std::vector<const Model*> undecided;
  for (const Verdict& verdict : judgement.verdicts) {
    if (verdict.answer == Answer::unknown) undecided.push_back(verdict.model);
    if (verdict.counterexample && verdict.model == judgement.weakest_violated.front())
      text += wrapped(first_sentence(verdict.counterexample->explanation), options.width, "    ") + "\n";
  }
  if (undecided.empty()) return text;
  return text + advice_text(advice_on(judgement.history(), judgement.verdicts, options.longer_search).value_or(Advice{.models = undecided}), options);
}

}  // namespace clio

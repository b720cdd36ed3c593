// The answer to "which outcomes are possible?", for people and as JSON. Tested by tests/apps/cli/transcripts/outcomes.txt.

#include "src/analysis/report/outcomes_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>
#include <vector>

#include "adapters/formats/lecture/notation.hpp"
#include "checker/history/initial_spelling.hpp"
#include "src/analysis/report/json.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kOutcomeRowsMax = 100;
constexpr std::size_t kOutcomeReasonsMax = 30;
constexpr std::size_t kOutcomesWidth = 100;

bool some_model_says(const OutcomeTable& table, std::size_t outcome, Answer answer) {
  return std::ranges::any_of(table.columns, [&](const ModelOutcomes& c) { return c.answers[outcome] == answer; });
}

class OutcomesPrinter {
 public:
  OutcomesPrinter(const OutcomeSpace& space, const OutcomeTable& table, const OutcomesForm& form, std::ostream& out)
      : space_(space), history_(space.history()), table_(table), form_(form), out_(out) {
    for (const OutcomeSpace::Read& read : space.reads()) {
      Heading heading{.process = printable(lecture::text_of(history_.process_name(history_.process(read.op))))};
      const Value& key = history_.key_name(history_.key(read.op));
      heading.read = "R(" + (key.is_null() ? "" : printable(lecture::text_of(key))) + ")";
      for (const ValueId value : read.candidates) heading.values.push_back(spelled(value, heading.values.empty()));
      heading.width = std::max(columns(heading.process) + 1, columns(heading.read));
      for (const std::string& value : heading.values) heading.width = std::max(heading.width, columns(value));
      headings_.push_back(std::move(heading));
    }
  }

  void print() {
    print_counts();
    print_table();
    print_reasons();
  }

 private:
  struct Heading {
    std::string process, read = {};
    std::vector<std::string> values = {};
    std::size_t width = 0;
  };

  [[nodiscard]] std::string spelled(ValueId value, bool initial) const {
    if (!initial || value != kNull) return printable(lecture::text_of(history_.value_at(value)));
    return is_nil_word(form_.initial_spelling) ? printable(form_.initial_spelling) : "-";  // a 0 of other keys may be written to this one
  }

  [[nodiscard]] bool starts_process(std::size_t read) const { return read == 0 || headings_[read - 1].process != headings_[read].process; }

  void print_paragraph(const std::string& text) { out_ << wrapped(text, kOutcomesWidth, "  ") << '\n'; }

  void print_counts() {
    const std::string& name = history_.header().name;
    out_ << form_.palette.strong(printable(form_.path)) << (name.empty() ? "" : "  " + printable(name)) << '\n';
    out_ << "  " << counted(headings_.size(), "read") << " without a result, " << counted(space_.size(), "outcome") << '\n';
    for (const ModelOutcomes& column : table_.columns) {
      const auto count = [&](Answer answer) { return std::to_string(std::count(column.answers.begin(), column.answers.end(), answer)); };
      out_ << "  " << column.model->id << " allows " << count(Answer::satisfied) << " and forbids " << count(Answer::violated);
      if (!column.why_unknown.empty()) out_ << form_.palette.doubtful("; " + count(Answer::unknown) + " unknown: " + column.why_unknown);
      out_ << '\n';
    }
    for (const Warning& note : history_.header().notes) print_paragraph("note: " + printable(note.text));
    if (const std::string note = note_on_columns(space_, table_); !note.empty()) print_paragraph("note: " + note);
  }

  void print_line(std::string line) {
    line.erase(line.find_last_not_of(' ') + 1);
    out_ << "    " << line << '\n';
  }

  void print_headings() {
    std::string processes, reads;
    for (std::size_t i = 0; i < headings_.size(); ++i) {
      processes += padded(starts_process(i) ? headings_[i].process + ":" : "", headings_[i].width + 2);
      reads += padded(headings_[i].read, headings_[i].width + 2);
    }
    out_ << '\n';
    print_line(processes);
    print_line(reads + joined(table_.columns, "  ", [](const ModelOutcomes& column) { return column.model->id; }));
  }

  void print_row(std::size_t outcome) {
    const ReadAnswers answers = space_.answers(outcome);
    std::string line;
    for (std::size_t i = 0; i < headings_.size(); ++i) line += padded(headings_[i].values[answers[i]], headings_[i].width + 2);
    for (const ModelOutcomes& column : table_.columns) {
      const Answer answer = column.answers[outcome];
      const bool numbered = answer == Answer::violated && column.reasons[outcome] < reasons_shown();
      line += form_.palette.sign(answer) +
              padded(numbered ? " " + std::to_string(column.reasons[outcome] + 1) : "", column.model->id.size()) + " ";
    }
    print_line(line);
  }

  /// A long table has only the allowed outcomes, and a very long one only the first of them.
  void print_table() {
    const bool whole = form_.all || space_.size() <= kOutcomeRowsMax;
    std::vector<std::size_t> rows;
    for (std::size_t outcome = 0; outcome < space_.size(); ++outcome) {
      if (whole || some_model_says(table_, outcome, Answer::satisfied)) rows.push_back(outcome);
    }
    if (rows.empty()) return;
    const std::size_t shown = whole ? rows.size() : std::min(rows.size(), kOutcomeRowsMax);
    print_headings();
    for (std::size_t i = 0; i < shown; ++i) print_row(rows[i]);
    const auto dash = [](const Heading& heading) { return heading.values.front() == "-"; };
    std::string legend = "✓ allowed, ✗ forbidden (the number refers to a reason below)";
    if (std::ranges::any_of(headings_, dash)) legend += "; a dash means the initial value";
    out_ << '\n' << "  " << form_.palette.faint(legend) << '\n';
    if (shown == space_.size()) return;
    print_paragraph("The table shows " + (shown < rows.size() ? "the first " + std::to_string(shown) + " of " : std::string()) + "the " +
                    counted(rows.size(), "outcome") + " that " +
                    std::string(table_.columns.size() == 1 ? table_.columns.front().model->id : "at least one model") +
                    " allows; --all prints all " + std::to_string(space_.size()) + ".");
  }

  [[nodiscard]] std::size_t reasons_shown() const {
    return form_.all ? table_.patterns.size() : std::min(table_.patterns.size(), kOutcomeReasonsMax);
  }

  /// "A: R(y)0  B: R(x)0, whatever the others read (4 outcomes)".
  [[nodiscard]] std::string pattern_text(const ReadAnswers& pattern) const {
    std::string text, process;
    bool others = false;
    for (std::size_t i = 0; i < headings_.size(); ++i) {
      others = others || pattern[i] == kAnyAnswer;
      if (pattern[i] == kAnyAnswer) continue;
      const Heading& heading = headings_[i];
      if (heading.process != process) text += (text.empty() ? "" : "  ") + heading.process + ":";
      process = heading.process;
      text += " " + heading.read + heading.values[pattern[i]] + ordinal_among_twins(i, pattern);
    }
    if (text.empty()) return "every outcome, because of the results that are already filled in";
    return others ? text + ", whatever the other reads return (" + counted(space_.matches(pattern), "outcome") + ")" : text;
  }

  /// " (2nd)" if the process has several open reads of the key and the pattern leaves out some of them.
  [[nodiscard]] std::string ordinal_among_twins(std::size_t read, const ReadAnswers& pattern) const {
    std::size_t rank = 0;
    bool ambiguous = false;
    for (std::size_t i = 0; i < headings_.size(); ++i) {
      if (headings_[i].process != headings_[read].process || headings_[i].read != headings_[read].read) continue;
      rank += i <= read ? 1 : 0;
      ambiguous = ambiguous || pattern[i] == kAnyAnswer;
    }
    if (!ambiguous) return {};
    return " (" + std::to_string(rank) + (rank == 1 ? "st" : rank == 2 ? "nd" : rank == 3 ? "rd" : "th") + ")";
  }

  void print_reasons() {
    if (table_.patterns.empty()) return;
    out_ << "\n  " << form_.palette.strong("Forbidden:") << '\n';
    const std::size_t width = std::to_string(reasons_shown()).size() + 2;
    for (std::size_t i = 0; i < reasons_shown(); ++i) {
      const ForbiddenPattern& pattern = table_.patterns[i];
      out_ << "    " << padded(std::to_string(i + 1) + ".", width) << pattern_text(pattern.answers) << '\n';
      std::string reason = "violates " + std::string(pattern.model->id);
      if (const std::optional<Counterexample> why = explain_pattern(space_, pattern)) {
        std::string anomaly(name_of(why->anomaly));
        std::ranges::replace(anomaly, '-', ' ');
        reason += (why->anomaly == Anomaly::other_cycle ? "" : ": " + anomaly) + ". " + printable(why->explanation);
      }
      out_ << wrapped(reason, kOutcomesWidth, std::string(4 + width, ' ')) << '\n';
    }
    if (reasons_shown() == table_.patterns.size()) return;
    out_ << "    and " << counted(table_.patterns.size() - reasons_shown(), "more reason") << "; --all prints them\n";
  }

  const OutcomeSpace& space_;
  const History& history_;
  const OutcomeTable& table_;
  const OutcomesForm& form_;
  std::ostream& out_;
  std::vector<Heading> headings_;
};

}  // namespace

std::string note_on_columns(const OutcomeSpace& space, const OutcomeTable& table) {
  std::vector<const Model*> timed;
  for (const ModelOutcomes& column : table.columns) {
    if (space.history().timed() && (column.model->needs_times || *column.model == kEventual)) timed.push_back(column.model);
  }
  if (timed.empty()) return {};
  return "for " + listed_ids(timed) +
         ", the diagram's columns represent time: an operation precedes every operation that is entirely to its right.";
}

void print_outcomes(const OutcomeSpace& space, const OutcomeTable& table, const OutcomesForm& form, std::ostream& out) {
  OutcomesPrinter(space, table, form, out).print();
}

// The lines are put together from pieces, because there may be a million of them.
void print_outcomes_json(const OutcomeSpace& space, const OutcomeTable& table, std::ostream& out) {
  const History& history = space.history();
  std::vector<std::vector<std::string>> pieces;  // by read and answer
  for (const OutcomeSpace::Read& read : space.reads()) {
    pieces.emplace_back();
    for (const ValueId value : read.candidates) {
      pieces.back().push_back(json_line({{"operation", index(read.op)},
                                         {"process", json_of(history.process_name(history.process(read.op)))},
                                         {"key", json_of(history.key_name(history.key(read.op)))},
                                         {"value", json_of(history.value_at(value))}}));
    }
  }
  const std::string head = "{\"schema\":" + std::to_string(kJsonSchema) + ",\"reads\":[";
  std::string line;
  const auto add_models = [&](const char* member, std::size_t outcome, Answer answer) {
    line.append("],\"").append(member).append("\":[");
    for (const ModelOutcomes& column : table.columns) {
      if (column.answers[outcome] == answer) line.append(line.back() == '[' ? "\"" : ",\"").append(column.model->id).append("\"");
    }
  };
  for (std::size_t outcome = 0; outcome < space.size(); ++outcome) {
    if (!some_model_says(table, outcome, Answer::satisfied)) continue;
    const ReadAnswers answers = space.answers(outcome);
    line = head;
    for (std::size_t i = 0; i < pieces.size(); ++i) line.append(i == 0 ? "" : ",").append(pieces[i][answers[i]]);
    add_models("allowed_by", outcome, Answer::satisfied);
    if (some_model_says(table, outcome, Answer::unknown)) add_models("unknown", outcome, Answer::unknown);
    out << line.append("]}\n");
  }
}

}  // namespace clio

#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "adapters/events/answers.hpp"
#include "adapters/events/pairing.hpp"
#include "adapters/events/trial.hpp"
#include "adapters/objects/call_rows.hpp"
#include "adapters/table/cells.hpp"
#include "adapters/table/columns.hpp"
#include "adapters/table/doubts.hpp"
#include "adapters/table/skipped_lines.hpp"
#include "adapters/table/spellings.hpp"
#include "adapters/table/statements.hpp"
#include "adapters/table/times.hpp"
#include "adapters/table/write_results.hpp"

namespace clio::table {

using names::Outcome;

/// Whether the operation is answered with a value.
[[nodiscard]] inline bool reads(Kind kind) {
  return kind == Kind::read || kind == Kind::dequeue || kind == Kind::pop || kind == Kind::scan;
}

[[nodiscard]] inline bool is_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("-.0123456789") == std::string_view::npos;
}

/// Remembers what a few words mean that stand in many rows.
template <class Meaning>
class Memo {
 public:
  template <class Find>
  const std::optional<Meaning>& of(std::string_view word, const Find& find) {
    if (last_ < known_.size() && known_[last_].first == word) return known_[last_].second;
    for (last_ = 0; last_ < known_.size(); ++last_) {
      if (known_[last_].first == word) return known_[last_].second;
    }
    if (known_.size() == kMax) known_.clear();
    last_ = known_.size();
    return known_.emplace_back(std::string(word), find(word)).second;
  }

 private:
  static constexpr std::size_t kMax = 64;
  std::vector<std::pair<std::string, std::optional<Meaning>>> known_;
  std::size_t last_ = 0;
};

/// Reads one table: read_table.cpp has what comes before and after the rows, read_row.cpp the rows, read_outcome.cpp how operations ended.
class TableReader {
 public:
  TableReader(Source& source, const ReadOptions& options, Header header, bool object_known)
      : source_(source),
        options_(options),
        object_known_(object_known),
        names_(options),
        columns_(options, names_),
        spellings_(options, names_, columns_),
        builder_(std::move(header)) {
    if (!options.object) return;
    builder_.header().object = Object::user;
    builder_.header().user = options.object;
    object_known_ = true;
    calls_.emplace(options.object);
  }

  HistoryOrErrors read();

 private:
  static constexpr std::size_t kFewWords = 8;
  struct Beside {
    std::size_t value = 0, nothing = 0;
  };
  /// A column that Clio does not know, or levels that it does not need.
  struct OtherColumn {
    std::size_t column = 0;
    bool counts_effects = false, holds_outcomes = false, holds_codes = false;  ///< by its name
    bool is_data = false;                                                      ///< by its words, which are many or one
    Memo<std::uint32_t> facts = {};                                            ///< of each word; nothing if it means success
  };

  // Before the rows.
  std::string prepare();
  [[nodiscard]] bool may_be_events() const;
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> events_in_operations() const;
  std::string look_for_pairs();
  std::string ask_about_pairs(std::size_t column);
  std::string join_columns();
  void join_days();
  std::string join_places();
  void group_spellings();
  void find_marks();
  void find_other_columns();
  void foresee_object();
  [[nodiscard]] bool may_be_final(std::string_view word);
  void settle_unit();
  std::string look_at_returns();
  std::string survey_results();
  void note_stored(const Cell& given);
  std::string look_at_times();
  std::string look_at_durations();
  std::string look_for_keys() const;
  [[nodiscard]] bool needs_values() const;

  // One row.
  bool next_row();
  std::string read_row();
  [[nodiscard]] bool says_nothing() const;
  [[nodiscard]] bool is_skipped(std::string_view operation) const;
  bool skips_row();
  void separate_ties(Operation& row);
  [[nodiscard]] bool is_marked() const;
  std::string read_operation();
  std::string read_event();
  std::string begin(Operation& row);
  std::string finish_event(std::size_t position, const Operation& event);
  std::string read_kind(Operation& row);
  std::string read_times(Operation& row);
  std::string read_span(Operation& row);
  std::string read_outcome(Operation& row);
  std::string read_error(Operation& row, std::size_t column);
  std::string named_operation();
  void apply_rules();
  void obey(const WordRule& rule, Operation& row);
  bool doubt(Operation& row, std::size_t column, Doubt::Place place, std::uint32_t facts);
  [[nodiscard]] std::optional<std::uint32_t> facts_of_other(const OtherColumn& other) const;
  void read_other_cells(Operation& row, bool told);
  [[nodiscard]] Cell as_text_if_needed(const Cell& text) const;
  void look_for_nothing_found(Operation& row);
  std::string read_condition(Operation& row);
  std::string read_found(Operation& row, Field answer);
  std::string value_in(std::size_t column, Spellings::Use use, ValueId& out);
  [[nodiscard]] std::string look_for_success() const;
  void note_result(Operation& row, WriteResults::Sort sort);
  std::string read_result_outcome(const Operation& row, std::optional<Outcome>& said);
  std::optional<Outcome> outcome_in_result(bool read);
  [[nodiscard]] Field field_of_answer() const;
  [[nodiscard]] bool has_null_result() const;
  std::string see_names();
  std::string read_given(Operation& row);
  [[nodiscard]] std::size_t first_part_of_scan() const;
  std::string read_range(Operation& row);
  std::string read_rows(Operation& row, const Cell& answer);
  std::string compare_range(const Operation& call);
  void note_stray_range(Kind kind);
  std::string read_answer(Operation& row);
  std::string read_success(Operation& row);
  std::string read_result_of_change(Operation& row);
  void find_members();
  std::string read_call(Operation& row);
  std::string read_members(Value::Members& members) const;
  [[nodiscard]] bool is_acknowledgement(const std::string& operation);
  std::string begin_call();
  std::string finish_call(const Operation& row, events::Call& call);
  void survey_answers();
  std::string read_empty_result(const Operation& row, const std::string& operation, const Value::Members& request, bool& is_null);
  void fill_calls();
  std::string read_point();
  std::string read_version(Operation& row);
  std::string add(const Operation& row);
  [[nodiscard]] std::string look_at_id(const Operation& row) const;
  std::string read_boundary(Statements::Boundary boundary);
  [[nodiscard]] std::optional<Statements::Boundary> boundary_of(std::string_view word);
  std::string read_process(Operation& row);
  std::string read_key(Value& name) const;

  // After them.
  void add_events();
  void settle_object();
  void look_at_answers();
  void look_at_results();
  void look_for_late_ids();
  void look_at_object();
  void report_doubts();
  [[nodiscard]] std::string way_on(std::size_t line);
  void write_notes();
  void note_meaning(const std::string& clio, std::string_view word);
  [[nodiscard]] std::string read_as() const;

  [[nodiscard]] const Cell& cell(Field field) const {
    static const Cell kMissing;
    const std::size_t column = columns_.of(field);
    return column < cells_.size() ? cells_[column] : kMissing;
  }
  [[nodiscard]] bool given(Field field) const { return !is_blank(cell(field)); }
  [[nodiscard]] std::optional<Time> time(Field field) const { return times_.of(cell(field).text, columns_[field].unit); }
  [[nodiscard]] std::optional<Outcome> outcome(std::string_view word) {
    return outcomes_.of(word, [&](std::string_view w) { return names_.outcome(w); });
  }
  [[nodiscard]] std::optional<Kind> kind_of(std::string_view word) {
    return kinds_known_.of(word, [&](std::string_view w) {
      const std::optional<Kind> kind = names_.operation(w);
      return !kind && !calls_ && names::plain_word(w) == "scan" ? Kind::scan : kind;
    });
  }
  /// Reads the value in a field, unless its spelling leaves it open.
  std::string value(Field field, Spellings::Use use, ValueId& out) { return value_in(columns_.of(field), use, out); }
  bool note_unknown(Kind kind, bool value_given);
  [[nodiscard]] std::string ask_what_words_mean(Field field) const;
  [[nodiscard]] std::string hinted_operation(const std::string& word) const;
  [[nodiscard]] std::string word_for_true() const;
  std::string value(const Cell& cell, ValueId& out) { return read_value(cell, builder_, out, array_); }
  [[nodiscard]] bool full() const { return options_.errors_max != 0 && errors_.size() >= options_.errors_max; }
  void error(std::string message) { errors_.push_back({source_.line(), std::move(message)}); }
  HistoryOrErrors finish();

  Source& source_;
  const ReadOptions& options_;
  bool object_known_;
  Names names_;
  Columns columns_;
  Spellings spellings_;
  SkippedLines skipped_{options_};
  Times times_;
  HistoryBuilder builder_;
  std::vector<Cell> cells_;
  std::vector<InputError> errors_;
  Memo<Kind> kinds_known_;
  Memo<Outcome> outcomes_, statuses_;
  Memo<names::Level> levels_;

  /// What all rows show about the words for outcomes in the column of results.
  struct Results {
    std::set<std::string, std::less<>> stored;  ///< those that some operation gives as a value
    bool mixed = false;                         ///< one stands beside an operation that reads nothing
    bool of_reads = false, of_updates = false;  ///< some have a result; that of a read is no outcome
    bool has_update_data = false;               ///< that of an update is no outcome, but a revision, say
    bool beside_values = false;                 ///< such a read has a value too
    bool beside_answers = false;                ///< one that is never stored stands beside the value of a read
  } results_;
  std::vector<std::pair<std::string, std::string>> meanings_;  ///< the outcomes among the results: Clio's word and the file's
  std::set<std::string> in_errors_;                            ///< the plain words for outcomes in columns of errors

  /// Two columns that hold one thing: the text of `front` comes before that of `back`.
  struct Join {
    std::size_t front, back;
    char between;
  };
  std::vector<Join> joins_;
  std::vector<std::string> joined_;  ///< the texts of the row read last

  std::size_t marks_ = Columns::kNone;  ///< the column that marks final reads
  bool timed_ = false;
  bool spans_ = false;                      ///< one time of each operation is given, and how long it took
  int duration_unit_ = 0, times_unit_ = 0;  ///< where spans_
  std::optional<Field> point_;              ///< the only time that an operation has
  std::vector<Time> last_point_;            ///< by process
  bool remove_is_delete_ = false;
  std::uint32_t kinds_ = 0;   ///< a bit for each that occurs
  bool array_ = false;        ///< the value read last is one
  bool arrays_ = false;       ///< some read returned one
  bool scalar_read_ = false;  ///< some read returned something else
  std::string fresh_;         ///< 0 or [], if a read returned it: what a counter or a collection begins with

  Value absent_;                             ///< what a read finds where nothing is
  std::size_t new_values_ = Columns::kNone;  ///< a column such as `new` beside `value`

  std::string operation_;                               ///< of the row, if the mapping has rules
  std::map<std::string, std::string> last_operations_;  ///< by process, for events that do not repeat theirs
  std::vector<const WordRule*> said_;                   ///< the rules that match the row
  std::optional<Value> ruled_answer_;                   ///< of the row
  std::vector<OtherColumn> other_columns_;
  std::map<std::tuple<std::size_t, Doubt::Place, bool>, std::vector<Doubt>> doubts_;  ///< by column, place and suggests_outcome

  // Of a user's object.
  bool acknowledges_ = false;  ///< it is a built-in object but for the answers of updates, so OK is none
  std::optional<CallRows> calls_;
  std::optional<events::Trials> trials_;
  std::set<std::string> answered_;                            ///< the operations that have a result in some row
  bool spells_null_ = false;                                  ///< some result is null in so many letters
  std::vector<std::pair<std::string, std::size_t>> members_;  ///< what its operations are asked with, and in which columns
  std::vector<events::Call> event_calls_;                     ///< by operation, where rows are events

  Statements statements_;
  std::vector<std::size_t> parts_of_scans_;  ///< the columns from, to, prefix, limit and where
  bool keys_are_strings_ = false;            ///< the mapping calls the keys exact, and the table has ranges
  std::optional<InputError> stray_range_;    ///< the first row that fills one of them and is no scan

  struct Event {
    std::uint32_t called_at = 0, returned_at = 0;  ///< 1-based positions among the events
  };
  std::vector<Operation> operations_;  ///< of events
  std::vector<Event> events_;
  events::ByProcess pairing_{{.busy = events::Rules::Busy::abandons}};
  std::uint32_t position_ = 0;

  std::vector<std::size_t> unknown_;            ///< columns
  std::map<Kind, std::vector<Beside>> beside_;  ///< by unknown column: rows where it holds something beside a value, or beside none
  std::size_t errors_said_ = 0;                 ///< rows that are unknown because of a text in `error`
  std::size_t column_of_error_ = 0;             ///< where an_error_ stands
  std::string an_error_, a_result_;
  std::size_t results_left_out_ = 0;
  WriteResults write_results_;
  std::set<std::string, std::less<>> messages_written_;  // values that look like error messages
  std::string judge_of_results_;                         ///< a shipped object whose updates answer as this file's seem to
  std::uint32_t kinds_with_values_ = 0;                  ///< a bit for each kind of update that has a value in some row
  std::map<Kind, std::size_t> only_results_;             ///< the first line in which an update has a result but no value
  std::vector<bool> stored_;                             ///< by value: an update has had it so far
  std::size_t rows_left_out_ = 0, first_left_out_ = 0;   ///< those that says_nothing(), and the line of the first
  std::size_t null_results_ = 0;                         ///< the first line in which a null result overrides a read's value
  std::map<std::string, std::size_t> ignored_;           ///< the number of skipped rows, by operation
  std::map<std::string, std::string> last_ignored_;      ///< by process, if its last call was skipped
  bool separates_ties_ = false;
  std::map<std::pair<ProcessId, Time>, std::size_t> ties_;  ///< how many operations began and ended then
};

}  // namespace clio::table

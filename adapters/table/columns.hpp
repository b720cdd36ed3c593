#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "adapters/names/names.hpp"
#include "adapters/table/rules.hpp"
#include "adapters/table/table.hpp"
#include "adapters/table/times.hpp"

namespace clio::table {

using names::Field;
using names::Names;

/// One column, with a sample of its contents.
struct Column {
  std::string name;
  std::optional<int> unit;         ///< the time unit (10^-unit seconds), from the column's name or from --columns
  std::size_t filled = 0;          ///< the number of rows in which the column is not blank
  std::vector<std::string> words;  ///< the first few distinct values
  bool more = false;               ///< the column has more distinct values than `words` contains
  bool repeats = false;            ///< some value appears more than once
  bool has_zero = false, has_one = false;
  bool may_be_time = false;   ///< the column's name suggests that it contains times
  bool whole_numbers = true;  ///< all cells are integers; tracked only if may_be_time
  bool row_numbers = true;    ///< the cells only number the rows: 0, 1, 2, ... or 1, 2, 3, ...
  bool levels = false;        ///< the column contains log levels; a serious level, such as ERROR, means an error
  bool used = false;
  bool data = false;        ///< the column may contain user data, so a JSON string such as "None" is a value, not a spelling of null
  bool keys = false;        ///< the name suggests that the column contains keys
  bool known = false;       ///< Clio recognises the column's name
  bool letters = false;     ///< some cell does not begin with a digit
  bool integers = false;    ///< some CSV cell is a plain integer, such as 5
  bool point_zero = false;  ///< some CSV cell is an integer written like 5.0
  bool unusual = false;     ///< some CSV cell may be an oddly spelled number (1.10, 007), or has spaces or quotes around it
  bool arrays = false;      ///< some cell begins with [
  bool has_empty_string = false;
  bool follows_call = false;                   ///< the column is named `ret`, and no time in it is earlier than the call time in its row
  std::size_t unset_times = 0;                 ///< the number of cells that are 0 or -1; tracked only if follows_call
  std::array<std::size_t, 3> time_forms = {};  ///< the number of cells that have each TimeForm; tracked only if may_be_time

  /// True if all cells are ISO 8601 dates with a time zone, or all are such dates without one.
  [[nodiscard]] bool has_uniform_dates() const {
    const auto all_are = [&](TimeForm form) { return time_forms.at(static_cast<std::size_t>(form)) == filled; };
    return filled != 0 && (all_are(TimeForm::iso_with_zone) || all_are(TimeForm::iso_without_zone));
  }
};

/// Decides which column contains each Field. The user's mapping (--columns) takes precedence. Next come columns named exactly like a field,
/// and then columns named with an unambiguous synonym. If a name is ambiguous, the column's values decide.
class Columns {
 public:
  static constexpr std::size_t kListedMax = 8;  ///< the maximum number of columns listed in a message
  Columns(const ReadOptions& options, const Names& names) : options_(options), names_(names) {
    of_.fill(kNone);
    without_rules_ = of_;
  }

  /// Adds a row's cells to the samples of the columns.
  void look(const std::vector<std::string>& names, const std::vector<Cell>& cells);
  /// Likewise, for a sample of the rows that --join reads with this file.
  void look_at_other_files(const std::vector<std::string>& names, const std::vector<std::vector<Cell>>& rows);
  /// Assigns a column to each Field; call it after look() has seen all rows. Returns an error message, or an empty string.
  [[nodiscard]] std::string settle();
  /// Takes rules() from the current options. Returns an error message, or an empty string.
  [[nodiscard]] std::string read_rules();

  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  [[nodiscard]] std::size_t of(Field field) const { return of_[static_cast<std::size_t>(field)]; }
  [[nodiscard]] bool has(Field field) const { return of(field) != kNone; }
  [[nodiscard]] const std::vector<std::size_t>& errors() const { return errors_; }  ///< the columns for Field::error
  /// The additional columns that identify the process. For example, a host column may qualify the thread ids in of(Field::process).
  [[nodiscard]] const std::vector<std::size_t>& before_process() const { return before_process_; }
  /// The columns for Field::version. The user may map several, such as one for writes and one for reads.
  [[nodiscard]] const std::vector<std::size_t>& versions() const { return versions_; }
  [[nodiscard]] const Column& operator[](std::size_t column) const { return columns_[column]; }
  /// Returns the column that contains `field`, or an empty Column if the file has none.
  [[nodiscard]] const Column& operator[](Field field) const {
    static const Column kAbsent;
    return has(field) ? columns_[of(field)] : kAbsent;
  }
  [[nodiscard]] const Rules& rules() const { return rules_; }
  /// Makes of() and has() apply the rules (rules.hpp) for one kind of operation. For example, with the rule cas.value=new, select("cas")
  /// makes of(Field::value) return the column "new". `operation` comes from name_in_rules(). If it is empty, each field that has no column
  /// of its own gets one from the rules of any operation.
  void select(std::string_view operation);
  [[nodiscard]] bool holds_a_field(std::size_t column) const;
  /// True if a rule maps the column to a field of some operation.
  [[nodiscard]] bool is_ruled(std::size_t column) const;
  /// True if each row is an event (an invocation or a completion) rather than a whole operation.
  [[nodiscard]] bool events() const { return events_; }
  [[nodiscard]] std::size_t rows() const { return rows_; }
  [[nodiscard]] std::size_t count() const { return columns_.size(); }
  [[nodiscard]] const std::vector<Column>& all() const { return columns_; }
  /// Undoes the calls of use() since all() returned these columns.
  void restore(std::vector<Column> columns) { columns_ = std::move(columns); }
  void use(std::size_t column) { columns_[column].used = true; }
  /// Returns the non-empty columns that Clio does not recognise.
  [[nodiscard]] std::vector<std::size_t> unknown() const;
  /// True if the column is a mere label, such as the name of the run: the table has several rows, and all of them have the same value in
  /// this column. An outcome such as "ok" is never a label.
  [[nodiscard]] bool says_the_same_everywhere(std::size_t column) const;
  /// Returns the outcome that `word` means in this column (see Names::status()). A number from 200 to 299 counts as success only if it
  /// seems to be an HTTP status code, because 251, for example, could also be an error number.
  [[nodiscard]] std::optional<names::Outcome> status(std::size_t column, std::string_view word) const;
  /// True if Clio may have mistaken a column of results for the return times. An example is a column of numbers named "response".
  [[nodiscard]] bool return_may_be_answer() const;
  /// True if the column's name is unique and not empty, so that a mapping can refer to it.
  [[nodiscard]] bool has_unique_name(std::size_t column) const;
  /// Formats column names as "'who', 'what' and 'when'".
  [[nodiscard]] std::string list(const std::vector<std::size_t>& columns) const;
  /// Like list(), but adds up to two sample values for each column that is not assigned to a field.
  [[nodiscard]] std::string with_values(const std::vector<std::size_t>& columns) const;
  /// Guesses which of `columns` contains `field`, from their names and values, and returns that column's name. Returns an empty string if
  /// no column or several columns fit.
  [[nodiscard]] std::string hinted(Field field, const std::vector<std::size_t>& columns) const;
  /// Returns advice on how to map the missing `fields` with --columns, for use in an error message. `columns` lists the candidates.
  [[nodiscard]] std::string ask_for(const std::vector<Field>& fields, const std::vector<std::size_t>& columns) const;

 private:
  [[nodiscard]] std::string take_mapped();
  [[nodiscard]] std::string take_own_names();
  [[nodiscard]] std::string take_known_names();
  [[nodiscard]] std::optional<Field> meaning_of(const Column& column) const;
  [[nodiscard]] bool has_clear_return() const;
  void take_times_of_requests();
  void take_ret();
  void take_versions_as_values();
  void take_empty();
  std::string find_status();
  void find_levels();
  void find_events();
  void decide_events();
  [[nodiscard]] std::string missing() const;
  [[nodiscard]] std::string perhaps_events() const;
  [[nodiscard]] std::string conditions() const;
  [[nodiscard]] std::string misspelt() const;

  void take(Field field, std::size_t column);
  void drop(Field field);
  [[nodiscard]] bool all_outcomes(const Column& column) const;
  [[nodiscard]] bool all_operations(const Column& column) const;
  [[nodiscard]] bool some_invoke(const Column& column) const;

  const ReadOptions& options_;
  const Names& names_;
  std::vector<Column> columns_;
  std::array<std::size_t, names::kFields> of_{}, without_rules_{};
  Rules rules_;
  std::vector<std::size_t> errors_, before_process_, versions_;
  std::size_t first_call_ = kNone;  ///< the first column that is named like a call time
  std::size_t rows_ = 0;
  bool events_ = false;
};

}  // namespace clio::table

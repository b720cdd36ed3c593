#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "adapters/names/names.hpp"
#include "adapters/table/rules.hpp"
#include "adapters/table/table.hpp"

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
  bool repeats = false;            ///< some value appears twice
  bool has_zero = false, has_one = false;
  bool may_be_time = false;   ///< the column's name suggests that it contains times
  bool whole_numbers = true;  ///< all cells are integers; tracked only if may_be_time
  bool row_numbers = true;    ///< the cells are 0, 1, 2, ... or 1, 2, 3, ...
  bool levels = false;        ///< the column contains log levels; a serious level, such as ERROR, means an error
  bool used = false;
  bool data = false;        ///< the name suggests stored values, so the JSON string "None" is not treated as null
  bool keys = false;        ///< the name suggests that the column contains keys
  bool known = false;       ///< Clio recognises the column's name
  bool letters = false;     ///< some cell does not begin with a digit
  bool integers = false;    ///< some CSV cell has the form 5
  bool point_zero = false;  ///< some CSV cell has the form 5.0
  bool unusual = false;     ///< some CSV cell may be a number in an unusual spelling, or has spaces or quotes around it
  bool arrays = false;      ///< some cell begins with [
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
  /// Assigns a column to each Field; call it after look() has seen all rows. Returns an error message, or an empty string.
  [[nodiscard]] std::string settle();

  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  [[nodiscard]] std::size_t of(Field field) const { return of_[static_cast<std::size_t>(field)]; }
  [[nodiscard]] bool has(Field field) const { return of(field) != kNone; }
  [[nodiscard]] const std::vector<std::size_t>& errors() const { return errors_; }  ///< the columns for Field::error
  /// If several columns together identify the process, such as a host and a thread, returns all of them except of(Field::process).
  [[nodiscard]] const std::vector<std::size_t>& before_process() const { return before_process_; }
  [[nodiscard]] const Column& operator[](std::size_t column) const { return columns_[column]; }
  /// Returns the column that contains `field`, or an empty Column if the file has none.
  [[nodiscard]] const Column& operator[](Field field) const {
    static const Column kAbsent;
    return has(field) ? columns_[of(field)] : kAbsent;
  }
  [[nodiscard]] const Rules& rules() const { return rules_; }
  /// A rule (rules.hpp) may assign a column to a field for only one kind of operation. After this call, of() and has() use the rules for
  /// `operation`, which is a result of name_in_rules(). If `operation` is empty, the rules of all operations apply.
  void select(std::string_view operation);
  [[nodiscard]] bool holds_a_field(std::size_t column) const;
  /// True if a rule maps the column to a field of some operation.
  [[nodiscard]] bool is_ruled(std::size_t column) const;
  /// True if each row is an event (an invocation or a completion) rather than a whole operation.
  [[nodiscard]] bool events() const { return events_; }
  [[nodiscard]] std::size_t rows() const { return rows_; }
  [[nodiscard]] std::size_t count() const { return columns_.size(); }
  /// Marks the column as used.
  void use(std::size_t column) { columns_[column].used = true; }
  /// Returns the non-empty columns that Clio does not recognise.
  [[nodiscard]] std::vector<std::size_t> unknown() const;
  /// True if the column has the same value in every row, such as the name of the run. False if there is only one row, or if the value is an
  /// outcome such as "ok".
  [[nodiscard]] bool says_the_same_everywhere(std::size_t column) const;
  /// Returns the outcome that `word` means in this column (see Names::status()). A code such as 251 counts as success only if the column
  /// seems to contain HTTP status codes.
  [[nodiscard]] std::optional<names::Outcome> status(std::size_t column, std::string_view word) const;
  /// True if the column that was detected as the return time may contain results instead, as with a column of numbers named "response".
  [[nodiscard]] bool return_may_be_answer() const;
  /// True if the column's name is unique and not empty, so that a mapping can refer to it.
  [[nodiscard]] bool has_unique_name(std::size_t column) const;
  /// Formats column names as "'who', 'what' and 'when'".
  [[nodiscard]] std::string list(const std::vector<std::size_t>& columns) const;
  /// Like list(), but adds up to two sample values for each column that is not assigned to a field.
  [[nodiscard]] std::string with_values(const std::vector<std::size_t>& columns) const;
  /// If the name or the values of exactly one of these columns suggest `field`, returns that column's name. Otherwise returns an empty
  /// string.
  [[nodiscard]] std::string hinted(Field field, const std::vector<std::size_t>& columns) const;
  /// Returns the hint in an error message that tells the user how to map the missing `fields`. `columns` lists the candidate columns.
  [[nodiscard]] std::string ask_for(const std::vector<Field>& fields, const std::vector<std::size_t>& columns) const;

 private:
  [[nodiscard]] std::string take_mapped();
  [[nodiscard]] std::string take_own_names();
  [[nodiscard]] std::string take_known_names();
  [[nodiscard]] std::optional<Field> meaning_of(const Column& column) const;
  [[nodiscard]] bool has_clear_return() const;
  void take_times_of_requests();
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
  std::vector<std::size_t> errors_, before_process_;
  std::size_t rows_ = 0;
  bool events_ = false;
};

}  // namespace clio::table

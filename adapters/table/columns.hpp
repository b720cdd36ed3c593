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

/// One column, with a sample of what it holds.
struct Column {
  std::string name;
  std::optional<int> unit;         ///< of its times, as its name or the mapping says it
  std::size_t filled = 0;          ///< rows in which it is not blank
  std::vector<std::string> words;  ///< the first different texts
  bool more = false;               ///< there are more than these
  bool repeats = false;            ///< some text stands there twice
  bool has_zero = false, has_one = false;
  bool may_be_time = false;   ///< by its name
  bool whole_numbers = true;  ///< of columns that may be times
  bool row_numbers = true;    ///< 0, 1, 2, ... or 1, 2, 3, ...
  bool levels = false;        ///< of a log: what is serious there went wrong
  bool used = false;
  bool data = false;      ///< its name says nothing else than that it may hold the client's data, where the JSON string "None" is a string
  bool keys = false;      ///< by its name
  bool known = false;     ///< its name means something
  bool letters = false;   ///< some cell begins with something else than a digit
  bool integers = false;  ///< some bare cell is written like 5
  bool point_zero = false;  ///< some bare cell is written like 5.0
  bool unusual = false;     ///< some bare cell may spell a number in yet another way, or has spaces or quotes around it
  bool arrays = false;      ///< some cell begins like one
};

/// Which column holds what: first as the mapping says, then by names that are a field's own, then by names with one meaning. Where a name
/// leaves it open, the words below it decide.
class Columns {
 public:
  static constexpr std::size_t kListedMax = 8;  ///< how many columns a message names
  Columns(const ReadOptions& options, const Names& names) : options_(options), names_(names) {
    of_.fill(kNone);
    without_rules_ = of_;
  }

  /// Takes a row into the sample.
  void look(const std::vector<std::string>& names, const std::vector<Cell>& cells);
  /// Decides, after all rows: why it cannot, or an empty string.
  [[nodiscard]] std::string settle();

  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
  [[nodiscard]] std::size_t of(Field field) const { return of_[static_cast<std::size_t>(field)]; }
  [[nodiscard]] bool has(Field field) const { return of(field) != kNone; }
  [[nodiscard]] const std::vector<std::size_t>& errors() const { return errors_; }  ///< those that hold Field::error
  /// Those that the mapping gives the process besides: a machine and a thread on it, say.
  [[nodiscard]] const std::vector<std::size_t>& before_process() const { return before_process_; }
  [[nodiscard]] const Column& operator[](std::size_t column) const { return columns_[column]; }
  /// An empty column if the file has none for the field.
  [[nodiscard]] const Column& operator[](Field field) const {
    static const Column kAbsent;
    return has(field) ? columns_[of(field)] : kAbsent;
  }
  [[nodiscard]] const Rules& rules() const { return rules_; }
  /// Makes of() and has() answer for this kind of operation, as rules name it. Without a name, any operation's column counts.
  void select(std::string_view operation);
  [[nodiscard]] bool holds_a_field(std::size_t column) const;
  /// Whether a rule gives the column a field of some operation.
  [[nodiscard]] bool is_ruled(std::size_t column) const;
  /// Whether rows are events: calls and answers.
  [[nodiscard]] bool events() const { return events_; }
  [[nodiscard]] std::size_t rows() const { return rows_; }
  [[nodiscard]] std::size_t count() const { return columns_.size(); }
  /// Says that something is made of this column.
  void use(std::size_t column) { columns_[column].used = true; }
  /// Columns that hold something and that nobody knows.
  [[nodiscard]] std::vector<std::size_t> unknown() const;
  /// Whether one text that is no outcome stands in all of several rows, such as the name of the run.
  [[nodiscard]] bool says_the_same_everywhere(std::size_t column) const;
  /// Names::status() of a word in this column. A code such as 251 is a success only in a column that looks like HTTP's.
  [[nodiscard]] std::optional<names::Outcome> status(std::size_t column, std::string_view word) const;
  /// Whether the column that was taken for the returns has a name and numbers that fit answers as well.
  [[nodiscard]] bool return_may_be_answer() const;
  /// Whether a mapping can name the column.
  [[nodiscard]] bool has_unique_name(std::size_t column) const;
  /// "'who', 'what' and 'when'".
  [[nodiscard]] std::string list(const std::vector<std::size_t>& columns) const;
  /// The same, with two values of each column that has no field.
  [[nodiscard]] std::string with_values(const std::vector<std::size_t>& columns) const;
  /// The name of the only one of these columns whose name or words hint at the field; empty if there is none.
  [[nodiscard]] std::string hinted(Field field, const std::vector<std::size_t>& columns) const;
  /// Asks which of these columns hold the fields.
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

#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/spelling.hpp"

namespace clio::lecture {

/// An operation or a transaction with its place in the diagram.
struct Entry {
  std::vector<SpelledOperation> operations;
  bool transaction = false;
  Status status = Status::ok;
  Value process;
  std::size_t line = 0;
  OperationPlace::Columns in_file, on_screen;
  std::size_t cell = 0;  ///< the number of table separators between the label and it
  std::size_t tabs = 0;  ///< the same for tabs
  bool after_tab = false;
  bool indented = false;  ///< several spaces stand before it
  Time call = 0, response = 0;
  /// The screen columns of the dashes or the line after it, which may be its duration. Empty in a row that starts with a line.
  OperationPlace::Columns trail = {};
};

/// The operations of a text, and the features of its layout that say what time means in it.
struct Diagram {
  Object object = Object::register_;
  bool object_fixed = false;  ///< by a header or by the first operation
  bool program = false;       ///< reads may lack their answers
  std::vector<Entry> entries;
  std::vector<Value> processes;  ///< in the order of the text, with repetitions
  std::vector<Value> heads;      ///< of a table's columns, by cell; null where there is none
  std::vector<std::string> notes;
  std::size_t first_pipe = 0;  ///< the column of the first cell of the last line that had a colon before it
  bool plain = true;           ///< all of it is spelled as Clio writes it
  bool listed = false;         ///< commas, semicolons or LaTeX stand between operations
  bool bars = false;
  bool empty_bars = false;  ///< a bar such as |----| has no operation in it
  bool framed = false;      ///< a process stands in a cell of a table
  bool tabs = false;
  CodedNotes coded_notes = {};            ///< as in Header
  bool by_subscript = false;              ///< some operations have their process from a subscript
  bool by_head = false;                   ///< some have it from the head of their column
  bool shared_line = false;               ///< a line has several labels
  bool outside_table = false;             ///< a line with operations has no table separator
  bool nameless = false;                  ///< a line was refused because its operations have no process
  bool connected = false;                 ///< an operation is followed by a line or an arrow, other than the dashes of a duration
  bool to_scale = false;                  ///< some line is too long to be a mere separator
  bool dotted = false;                    ///< dots follow an operation as the dashes of a duration do
  std::size_t leftmost = 0;               ///< the first screen column after a label that is not blank
  std::size_t indented_line = 0;          ///< the last screen column at which a row's line starts after a gap; 0 if none does
  bool keyless_words = false;             ///< the text has a read() without a key, so the word in write(a) is a value
  std::set<std::size_t> time_lines = {};  ///< the rows whose operations are clearly drawn on one line
};

/// Adds one line to the diagram. Returns its errors, at most `errors_max` unless that is 0. Precondition: valid UTF-8.
[[nodiscard]] std::vector<std::string> read_row(std::string_view line, std::size_t number, Diagram& diagram, std::size_t errors_max);

/// How the entries got their times.
struct Timing {
  bool timed = true;
  bool columns = true;     ///< times are the columns of the text
  std::string note;        ///< tells the user; empty for a picture whose columns are plain to see
  bool by_text = false;    ///< the operations stand in one sequence, as the steps of a schedule do
  Warning ambiguity = {};  ///< how an ambiguous line was read; its text is empty if there is none
};
/// Sets the call and the response of each entry.
[[nodiscard]] Timing assign_times(Diagram& diagram);

/// Decides which values mean the initial value, puts that into the header with a note, and resolves these values and all dashes.
/// `given`: the header or an option names an initial value for all keys. Returns the first spelling, or an empty string.
std::string resolve_initial_values(Diagram& diagram, Header& header, bool given);
/// True if a reader would take a value of this history for the initial value, unless the header names one.
[[nodiscard]] bool needs_initial_header(const History& history);

/// True if a text is spelled as Clio writes it: spaces between operations, and columns as times.
[[nodiscard]] bool is_plain_lecture(std::string_view text);
/// True if one of the first lines has a process with an operation. Use it only for a text that no format recognises.
[[nodiscard]] bool resembles_lecture(std::string_view beginning);

}  // namespace clio::lecture

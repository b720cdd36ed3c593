#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/lecture/spelling.hpp"

namespace clio::lecture {

/// An operation or a transaction, with its position in a diagram (a history in lecture notation, such as `A: W(x)1 R(x)1`).
struct Entry {
  std::vector<SpelledOperation> operations;
  bool transaction = false;
  Status status = Status::ok;
  Value process;
  std::size_t line = 0;
  OperationPlace::Columns in_file, on_screen;
  std::size_t cell = 0;  ///< the number of table cell separators between the process label and this entry
  std::size_t tabs = 0;  ///< the number of tabs between the process label and this entry
  bool after_tab = false;
  bool indented = false;  ///< several spaces precede the entry
  Time call = 0, response = 0;
  /// The screen columns of the dashes or other horizontal line drawn after the entry, which may show the entry's duration. Empty if the
  /// entry's row starts with such a line.
  OperationPlace::Columns trail = {};
};

/// The operations in a text in lecture notation, and the features of the text's layout that determine how the operations get their times.
struct Diagram {
  Object object = Object::register_;
  bool object_fixed = false;  ///< a header line or the first operation has determined `object`
  bool program = false;       ///< reads may omit their results, as in the input of `clio outcomes`
  std::vector<Entry> entries;
  std::vector<Value> processes;  ///< in order of appearance; may contain duplicates
  std::vector<Value> heads;      ///< the column headings of a table, indexed by Entry::cell; null for a column without a heading
  std::vector<std::string> notes;
  /// The text column of the first | in the most recent row whose process label ends with a colon. Used to check that table cells line up.
  std::size_t first_pipe = 0;
  bool plain = true;    ///< the whole text uses the notation that Clio writes
  bool listed = false;  ///< operations are separated by commas, semicolons or LaTeX
  bool bars = false;
  bool empty_bars = false;  ///< a bar such as |----| has no operation in it
  bool framed = false;      ///< a process label appears in a table cell
  bool tabs = false;
  CodedNotes coded_notes = {};  ///< as in Header
  bool by_subscript = false;    ///< some operations take their process from a subscript, as in w1(x)
  bool by_head = false;         ///< some operations take their process from their column heading
  bool shared_line = false;     ///< a line has several process labels
  bool outside_table = false;   ///< a line with operations has no table separator
  bool nameless = false;        ///< a line was rejected because its operations have no process
  /// True if an arrow or a horizontal line follows an operation. Dashes that only show the operation's duration do not count.
  bool connected = false;
  bool to_scale = false;                  ///< a horizontal line is too long for a separator, so its length probably shows time
  bool dotted = false;                    ///< an operation is directly followed by dots, which look like a duration
  std::size_t leftmost = 0;               ///< the leftmost screen column at which any row has text after its process label
  std::size_t indented_line = 0;          ///< the rightmost screen column at which an indented horizontal line starts, or 0
  bool keyless_words = false;             ///< the text has a read() without a key, so the a in write(a) is a value, not a key
  std::set<std::size_t> time_lines = {};  ///< the line numbers of the rows that are clearly drawn as a timeline: ---W(x)1---R(x)1--->
};

/// Parses one line of the text and adds it to the diagram. Returns at most `errors_max` errors (0 means all). Precondition: the line is
/// valid UTF-8.
[[nodiscard]] std::vector<std::string> read_row(std::string_view line, std::size_t number, Diagram& diagram, std::size_t errors_max);

/// How the entries got their times.
struct Timing {
  bool timed = true;
  bool columns = true;     ///< an operation's horizontal position in the text is its time
  std::string note;        ///< the explanation for the user; empty if the columns are obviously the times
  bool by_text = false;    ///< the operations form one sequence, like the steps of a schedule
  Warning ambiguity = {};  ///< says whether ambiguous dashes were read as a duration; empty text if no dashes are ambiguous
};
/// Sets the call time and the response time of each entry.
[[nodiscard]] Timing assign_times(Diagram& diagram);

/// Decides which values, such as NIL or 0, stand for the initial value, and replaces them and every "-" with the initial value. Records the
/// decision in the header, with a note. `given` is true if the header or an option sets an initial value for all keys. Returns how the text
/// first spells the initial value, or an empty string.
std::string resolve_initial_values(Diagram& diagram, Header& header, bool given);
/// True if this history must be written with an "# initial:" header, because the reader would otherwise mistake one of its values for the
/// initial value.
[[nodiscard]] bool needs_initial_header(const History& history);

/// True if the text uses the notation that Clio writes: spaces separate the operations, and horizontal positions are times.
[[nodiscard]] bool is_plain_lecture(std::string_view text);
/// True if one of the first lines has a process label and an operation. Use this as a fallback when no format recognises the text.
[[nodiscard]] bool resembles_lecture(std::string_view beginning);

}  // namespace clio::lecture

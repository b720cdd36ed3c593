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
  /// The screen columns of the dashes (or similar line) after the entry, as in `W(x)1-----`. The dashes may show the entry's duration.
  /// Empty if the dashes run through the whole row as a timeline, as in `---W(x)1---`.
  OperationPlace::Columns trail = {};
  /// The screen columns of the bar that encloses the entry, as in `|--W(x)1--|` or `|  W(x)1  |`. Empty if there is none.
  OperationPlace::Columns bar = {};
};

/// A parsed text in lecture notation. Besides the operations, it records details of the layout, from which assign_times() infers times.
struct Diagram {
  Object object = Object::register_;
  bool object_fixed = false;  ///< a header line or the first operation has determined `object`
  bool program = false;       ///< true if reads without results are allowed, as in the input of `clio outcomes`
  std::vector<Entry> entries;
  std::vector<Value> processes;  ///< in order of appearance; may contain duplicates
  std::vector<Value> heads;      ///< the column headings of a table, indexed by Entry::cell; null for a column without a heading
  std::vector<Warning> notes;
  /// The text column of the first | in the latest row of the form `A: | ...`. Used to check that the cells of a table line up.
  std::size_t first_pipe = 0;
  bool plain = true;    ///< the whole text uses the notation that Clio writes
  bool listed = false;  ///< operations are separated by commas, semicolons or LaTeX
  bool bars = false;
  bool empty_bars = false;  ///< some duration bar is empty: |----| instead of |--W(x)1--|
  bool framed = false;      ///< a process label appears in a table cell
  bool tabs = false;
  bool by_subscript = false;   ///< some operations take their process from a subscript, as in w1(x)
  bool by_head = false;        ///< some operations take their process from their column heading
  bool shared_line = false;    ///< a line has several process labels
  bool outside_table = false;  ///< a line with operations has no table separator
  bool nameless = false;       ///< a line was rejected because its operations have no process
  /// True if an arrow or a line follows an operation, as in `W(x)1 -> R(x)1`. Dashes that draw a duration (`W(x)1---`) do not count.
  bool connected = false;
  bool to_scale = false;     ///< a horizontal line is so long that it probably shows time, and is not a mere separator
  bool dotted = false;       ///< an operation is directly followed by dots, which look like a duration
  std::size_t leftmost = 0;  ///< the leftmost screen column at which any row has text after its process label
  /// The rightmost screen column at which a row starts with indented dashes, or 0. Such dashes may be either a timeline or a duration.
  std::size_t indented_line = 0;
  bool keyless_words = false;             ///< true if some read() has no key, which makes `a` in write(a) a value, not a key
  std::set<std::size_t> time_lines = {};  ///< the line numbers of the rows that are clearly drawn as a timeline: ---W(x)1---R(x)1--->
  /// A choice of the reader that could as well have gone the other way.
  struct Ambiguity {
    std::string code;  ///< of the warning that reports the choice
    std::string question, advice;
  };
  std::vector<Ambiguity> ambiguities = {};
  std::string other_reading = {};  ///< the code of the ambiguity that the reader must resolve the other way
};

/// Parses one line of the text and adds it to the diagram. Returns at most `errors_max` errors (0 means all). Precondition: the line is
/// valid UTF-8.
[[nodiscard]] std::vector<std::string> read_row(std::string_view line, std::size_t number, Diagram& diagram, std::size_t errors_max);

/// How the entries got their times.
struct Timing {
  bool timed = true;
  bool columns = true;     ///< an operation's horizontal position in the text is its time
  std::string note;        ///< tells the user how the times were inferred; empty if the layout is unambiguous
  bool by_text = false;    ///< the times follow the reading order: each operation ends before the next begins
  Warning ambiguity = {};  ///< warns about dashes that may or may not be a duration; its text is empty if there are none
};
[[nodiscard]] Timing assign_times(Diagram& diagram);

/// Replaces each value written as "-" with the initial value. Also infers whether another spelling, such as NIL or 0, means the initial
/// value, and records this in the header with a note. Pass `given` as true to skip the inference because the user specified the initial
/// value for all keys. Returns the text's first spelling of the initial value, or an empty string.
std::string resolve_initial_values(Diagram& diagram, Header& header, bool given);
/// True if this history must be written with an "# initial:" header, because Clio would otherwise mistake one of its values for the initial
/// value when it reads the file back.
[[nodiscard]] bool needs_initial_header(const History& history);

/// True if the text uses the notation that Clio writes: spaces separate the operations, and horizontal positions are times.
[[nodiscard]] bool is_plain_lecture(std::string_view text);
/// True if one of the first lines has a process label and an operation. Use this as a fallback when no format recognises the text.
[[nodiscard]] bool resembles_lecture(std::string_view beginning);

}  // namespace clio::lecture

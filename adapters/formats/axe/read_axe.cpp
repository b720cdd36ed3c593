// One pass over the tokens of a test; final values are added at its end. Line breaks are blanks, and a comment may stand wherever a blank may.
// Tested by tests/adapters/object_texts_test.cpp, malformed_test.cpp, tests/conformance/expectations_test.cpp and tests/fuzz/.
#include "adapters/formats/axe/axe.hpp"
#include "adapters/formats/some_operation.hpp"

#include <charconv>
#include <map>
#include <set>
#include <utility>

#include "base/text/line_cursor.hpp"
#include "base/text/plain_text.hpp"

namespace clio {
namespace {

constexpr std::string_view kCheck = "check";

/// A place in the text; blanks, line breaks and comments separate what it takes.
class AxeCursor {
 public:
  explicit AxeCursor(std::string_view text) : text_(text) { at_ = text.starts_with("\xEF\xBB\xBF") ? 3 : 0; }

  [[nodiscard]] bool at_end() {
    skip();
    return at_ == text_.size();
  }
  [[nodiscard]] char next() { return at_end() ? '\0' : text_[at_]; }
  bool take(char c) {
    if (next() != c || at_ == text_.size()) return false;
    ++at_;
    return true;
  }
  /// Takes signs where they stand, and a word where it is whole.
  bool take(std::string_view what) {
    skip();
    const std::size_t end = at_ + what.size();
    if (!text_.substr(at_).starts_with(what) || (continues_identifier(what.back()) && end < text_.size() && continues_identifier(text_[end]))) return false;
    at_ = end;
    return true;
  }
  template <class Number>
  std::optional<Number> number() {
    skip();
    Number number{};
    const auto [end, error] = std::from_chars(text_.data() + at_, text_.data() + text_.size(), number);
    if (error != std::errc()) return std::nullopt;
    at_ = static_cast<std::size_t>(end - text_.data());
    return number;
  }

  /// The line of the next token, from 1.
  [[nodiscard]] std::size_t line() {
    skip();
    return line_;
  }
  void go_to_next_line() { at_ = std::min(text_.find('\n', at_), text_.size()); }
  /// Passes over a word, or over one other character. Precondition: not at the end.
  void skip_token() {
    skip();
    do ++at_;
    while (at_ < text_.size() && continues_identifier(text_[at_ - 1]) && continues_identifier(text_[at_]));
  }
  [[nodiscard]] std::size_t position() const { return at_; }

  /// "column 5: found 'x'; expected ...".
  [[nodiscard]] std::string wrong(std::string_view expected) {
    skip();
    wrong_line_ = line_;
    LineCursor line(text_.substr(line_begin_, text_.find('\n', at_) - line_begin_));
    line.go_to(at_ - line_begin_);
    return line.wrong(expected);
  }
  /// The line that the last message of wrong() is about. Each message gives it once.
  [[nodiscard]] std::optional<std::size_t> take_wrong_line() { return std::exchange(wrong_line_, std::nullopt); }

 private:
  void skip() {
    for (; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == '#') {
        at_ = text_.find('\n', at_);
        if (at_ == std::string_view::npos) {
          at_ = text_.size();
          return;
        }
      } else if (c != ' ' && c != '\t' && c != '\r' && c != '\n' && c != '\f' && c != '\v') {
        return;
      }
      if (text_[at_] == '\n') {
        ++line_;
        line_begin_ = at_ + 1;
      }
    }
  }

  std::string_view text_;
  std::size_t at_ = 0, line_ = 1, line_begin_ = 0;
  std::optional<std::size_t> wrong_line_;
};

struct Access {
  Kind kind = Kind::read;
  std::int64_t address = 0, value = 0;
};

/// M[ADDRESS] or vADDRESS, then == or := and a value.
std::string take_access(AxeCursor& cursor, Access& access) {
  std::optional<std::uint64_t> address;
  if (cursor.take("M[")) {
    address = cursor.number<std::uint64_t>();
    if (!address || !cursor.take(']')) return cursor.wrong("an address followed by ']', as in M[1]");
  } else if (cursor.take('v')) {
    address = cursor.number<std::uint64_t>();
  }
  if (!address || *address > static_cast<std::uint64_t>(INT64_MAX)) return cursor.wrong("an address: M[1] or v1");
  const bool write = cursor.take(":=");
  if (!write && !cursor.take("==")) return cursor.wrong(":= or ==");
  const auto value = cursor.number<std::int64_t>();
  if (!value) return cursor.wrong("a value (a 64-bit integer)");
  access = {write ? Kind::write : Kind::read, static_cast<std::int64_t>(*address), *value};
  return {};
}

class AxeReader {
 public:
  AxeReader(std::string_view text, const ReadOptions& options) : options_(options), cursor_(text) { builder_.header().initial = options.initial.value_or(Value(0)); }

  HistoryOrErrors read() {
    while (!cursor_.at_end() && !full() && !second_test_) {
      line_ = cursor_.line();
      const std::string wrong = take_item();
      if (wrong.empty()) continue;
      errors_.push_back({cursor_.take_wrong_line().value_or(line_), wrong});  // an item may span lines
      cursor_.go_to_next_line();
    }
    if (!errors_.empty()) return Unexpected(std::move(errors_));
    add_finals();
    if (timed_) add_reader_note(builder_.header(), "times were ignored: the format makes them optional, and threads may not share a clock");
    return std::move(builder_).build(options_.errors_max);
  }

 private:
  [[nodiscard]] bool full() const { return options_.errors_max != 0 && errors_.size() >= options_.errors_max; }

  std::string take_item() {
    if (check_line_ != 0) {
      second_test_ = true;
      return "found a second test after the 'check' in line " + std::to_string(check_line_) +
             "; expected one test per file. To split the file, run: csplit -z FILE '/^check/+1' '{*}'";
    }
    if (cursor_.take(kCheck)) {
      check_line_ = line_;
      return {};
    }
    if (cursor_.take("final")) return take_final();
    const AxeCursor begin = cursor_;
    const auto thread = cursor_.number<std::int64_t>();
    if (!thread || !cursor_.take(':')) {
      cursor_ = begin;
      return cursor_.wrong("an operation such as '0: M[1] := 1', or the keyword 'final' or 'check'");
    }
    if (cursor_.take("sync")) {
      (void)builder_.process(*thread);
      return take_times();
    }
    if (cursor_.take('{')) return take_atomic(*thread, '}');
    return cursor_.take('<') ? take_atomic(*thread, '>') : take_plain(*thread);
  }

  std::string take_plain(std::int64_t thread) {
    Access access;
    if (std::string wrong = take_access(cursor_, access); !wrong.empty()) return wrong;
    if (std::string wrong = take_times(); !wrong.empty()) return wrong;
    add(thread, access.kind, access.address, 0, access.value);
    return {};
  }

  /// { READ; WRITE } of one address; the manual has < and > for the braces.
  std::string take_atomic(std::int64_t thread, char end) {
    Access read, write;
    if (std::string wrong = take_access(cursor_, read); !wrong.empty()) return wrong;
    if (!cursor_.take(';')) return cursor_.wrong("';' between the read and the write");
    if (std::string wrong = take_access(cursor_, write); !wrong.empty()) return wrong;
    if (!cursor_.take(end)) return cursor_.wrong("'" + std::string(1, end) + "' after the read and the write");
    if (std::string wrong = take_times(); !wrong.empty()) return wrong;
    if (read.kind != Kind::read || write.kind != Kind::write || read.address != write.address) {
      return "found an unsupported atomic operation; expected a read and then a write of the same address";
    }
    add(thread, Kind::cas, read.address, read.value, write.value);
    return {};
  }

  /// @ BEGIN:END, either of which may be missing. Nothing of it is kept.
  std::string take_times() {
    if (!cursor_.take('@')) return {};
    timed_ = true;
    cursor_.number<std::uint64_t>();
    if (!cursor_.take(':')) return cursor_.wrong("':' between the start time and the end time");
    AxeCursor behind = cursor_;
    if (behind.number<std::uint64_t>() && behind.next() != ':') cursor_ = behind;  // with a colon it is the next operation's thread
    return {};
  }

  void add(std::int64_t thread, Kind kind, std::int64_t address, std::int64_t expected, std::int64_t value) {
    Operation row{.kind = kind, .process = builder_.process(thread), .key = builder_.key(address), .value = builder_.value(value), .line = short_line()};
    if (kind == Kind::cas) row.expected = builder_.value(expected);
    if (kind != Kind::read) writers_[address].insert(thread);
    first_thread_ = first_thread_.value_or(thread);
    builder_.add(row);
  }
  [[nodiscard]] std::uint32_t short_line() const { return static_cast<std::uint32_t>(std::min<std::size_t>(line_, UINT32_MAX)); }

  std::string take_final() {
    Final made{.access = {}, .line = short_line()};
    if (std::string wrong = take_access(cursor_, made.access); !wrong.empty()) return wrong;
    if (made.access.kind != Kind::read) return "found a write after 'final'; expected a comparison, such as final M[1] == 1";
    finals_.push_back(made);
    return {};
  }

  void add_finals() {
    for (const Final& made : finals_) {
      std::set<std::int64_t> threads = writers_[made.access.address];
      if (threads.empty()) threads.insert(first_thread_.value_or(0));
      for (const std::int64_t thread : threads) {
        builder_.add({.kind = Kind::read, .process = builder_.process(thread), .key = builder_.key(made.access.address),
                      .value = builder_.value(made.access.value), .line = made.line});
      }
    }
  }

  struct Final {
    Access access;
    std::uint32_t line;
  };

  const ReadOptions& options_;
  AxeCursor cursor_;
  HistoryBuilder builder_;
  std::vector<InputError> errors_;
  std::size_t line_ = 0;  ///< of the item that is being read
  std::map<std::int64_t, std::set<std::int64_t>> writers_;  ///< threads by address
  std::optional<std::int64_t> first_thread_;
  std::vector<Final> finals_;
  std::size_t check_line_ = 0;
  bool timed_ = false;
  bool second_test_ = false;
};

}  // namespace

HistoryOrErrors read_axe(std::string_view text, const ReadOptions& options) { return with_some_operation(AxeReader(text, options).read(), text); }

bool recognises_axe(std::string_view beginning) {
  AxeCursor cursor(beginning);
  if (!cursor.take("final")) {
    if (!cursor.number<std::int64_t>() || !cursor.take(':')) return false;
    if (cursor.take("sync")) return true;
    if (!cursor.take('{')) cursor.take('<');
  }
  Access ignored;
  return take_access(cursor, ignored).empty();
}

std::vector<std::string_view> axe_tests(std::string_view text) {
  std::vector<std::string_view> tests;
  std::size_t begin = 0;
  const auto end_at = [&](std::size_t end) {
    tests.push_back(text.substr(begin, end - begin));
    begin = end;
  };
  for (AxeCursor cursor(text); !cursor.at_end();) {
    if (cursor.take(kCheck)) {
      const std::size_t line_end = std::min(text.find('\n', cursor.position()), text.size());
      end_at(is_blank_line(text.substr(cursor.position(), line_end - cursor.position())) ? std::min(line_end + 1, text.size()) : cursor.position());
    } else {
      cursor.skip_token();
    }
  }
  if (!is_blank_line(text.substr(begin))) end_at(text.size());
  return tests;
}

}  // namespace clio

// Today's text, line by line; a transaction may go on over lines.
// Tested by tests/adapters/dbcop_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <charconv>
#include <vector>

#include "adapters/formats/dbcop/dbcop.hpp"
#include "adapters/formats/dbcop/version_zero.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/load/lines.hpp"
#include "base/text/line_cursor.hpp"

namespace clio {
namespace {

constexpr char kDbcopSessionEnd = '-';
constexpr std::string_view kComment = "//";

class DbcopTextReader {
 public:
  DbcopTextReader(std::string_view text, const ReadOptions& options, VersionZero& zero) : lines_(text, options), zero_(zero) {
    if (options.initial) builder_.header().initial = *options.initial;
  }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) {
      LineCursor cursor(*line);
      if (const std::string wrong = read_line(cursor); !wrong.empty()) {
        lines_.error(wrong);
        open_ = false;  // its transaction is given up
        rows_.clear();
      }
    }
    if (open_ && !lines_.full()) lines_.error_at(opened_in_, "found an unterminated transaction; expected ] (was the file truncated?)");
    return lines_.finish(std::move(builder_));
  }

 private:
  /// What is wrong with the line; empty if nothing.
  std::string read_line(LineCursor& cursor) {
    if (!cursor.is_utf8()) return cursor.wrong("text in UTF-8");
    while (!cursor.at_end() && !cursor.take(kComment)) {
      if (!open_) {
        if (cursor.take(kDbcopSessionEnd)) {
          while (cursor.take(kDbcopSessionEnd)) continue;  // it may be of any length
          ++session_;
        } else if (cursor.take('[')) {
          open_ = true;
          opened_in_ = lines_.number();
        } else {
          return cursor.wrong("a transaction such as [x:=1 y==2], --- or a comment");
        }
      } else if (cursor.take(']')) {
        close(cursor.take('!') ? Status::fail : Status::ok);
      } else if (std::string wrong = read_event(cursor); !wrong.empty()) {
        return wrong;
      }
    }
    return {};
  }

  std::string read_event(LineCursor& cursor) {
    if (cursor.rest().find_first_not_of("- \t\r") == std::string_view::npos) return cursor.wrong("] before the next session");
    const std::string_view name = cursor.word(":=[]!/");
    if (name.empty()) return cursor.wrong("an event (NAME:=VALUE or NAME==VALUE) or ]");
    if (name.find("\u00a0") != std::string_view::npos) return "found a no-break space in " + Value(std::string(name)).to_json() + "; expected ordinary spaces between events";
    const bool write = cursor.take(":=");
    if (!write && !cursor.take("==")) return cursor.wrong(":= or == after the name");
    const KeyId key = key_named(name);
    Value value = builder_.header().initial;
    if (write || !cursor.take('?')) {
      const auto number = cursor.number();
      if (!number) return cursor.wrong(write ? "a value (a 64-bit integer)" : "a value (a 64-bit integer), or ? if nothing was found");
      const bool zero = *number == Value(0);
      if (zero && write) zero_.write(key);
      if (!zero || write || !zero_.reads_the_beginning(key)) value = *number;
    }
    rows_.push_back({.kind = write ? Kind::write : Kind::read, .process = builder_.process(session_), .key = key, .value = builder_.value(value),
                     .line = lines_.short_number()});
    return {};
  }

  KeyId key_named(std::string_view name) {
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), number);
    return error == std::errc() && end == name.data() + name.size() ? builder_.key(number) : builder_.key(name);
  }

  void close(Status status) {
    open_ = false;
    if (rows_.empty()) return;
    rows_.front().status = status;
    builder_.add_transaction(rows_);
    rows_.clear();
  }

  Lines lines_;
  VersionZero& zero_;
  HistoryBuilder builder_;
  std::vector<Operation> rows_;
  std::int64_t session_ = 0;
  bool open_ = false;
  std::size_t opened_in_ = 0;
};

}  // namespace

HistoryOrErrors read_dbcop_text(std::string_view text, const ReadOptions& options) {
  VersionZero zero;
  HistoryOrErrors history = DbcopTextReader(text, options, zero).read();
  if (zero.take_surprises()) history = DbcopTextReader(text, options, zero).read();
  return with_some_operation(std::move(history), text);
}

/// Its first line that is no comment begins with a transaction.
bool recognises_dbcop_text(std::string_view beginning) {
  std::string_view line = first_line_of(beginning);
  while (line.starts_with(kComment) || line.starts_with(kDbcopSessionEnd)) {
    beginning.remove_prefix(static_cast<std::size_t>(line.data() + line.size() - beginning.data()));
    line = first_line_of(beginning);
  }
  LineCursor cursor(line);
  if (!cursor.take('[')) return false;
  if (cursor.take(']')) return true;
  return !cursor.word(":=[]!/\"{,").empty() && (cursor.take(":=") || cursor.take("=="));
}

}  // namespace clio

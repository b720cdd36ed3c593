// One pass: operations are collected until a separator ends their transaction, and a separator of sessions ends that too.
// Tested by tests/adapters/awdit_test.cpp, malformed_test.cpp, tests/conformance/expectations_test.cpp and tests/fuzz/.
#include <vector>

#include "adapters/formats/awdit/awdit.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/load/lines.hpp"
#include "base/text/line_cursor.hpp"

namespace clio {
namespace {

constexpr char kTransactionEnd = '-', kSessionEnd = '=';

struct AwditEvent {
  Kind kind;
  Value key, value;
};

/// Takes a separator of any length.
bool take_separator(LineCursor& cursor, char sign) {
  if (!cursor.take(sign)) return false;
  while (cursor.take(sign)) continue;
  return true;
}

/// An operation, up to the end of the line or the next separator.
Result<AwditEvent, std::string> take_event(LineCursor& cursor) {
  const bool read = cursor.take("r ") || cursor.take("r\t");
  if (!read && !cursor.take("w ") && !cursor.take("w\t")) return Unexpected(cursor.wrong("an operation (r KEY VALUE or w KEY VALUE), ----- or ====="));
  const auto key = cursor.number();
  if (!key) return Unexpected(cursor.wrong("the key (a 64-bit integer)"));
  const auto value = cursor.number();
  if (!value) return Unexpected(cursor.wrong("the value (a 64-bit integer)"));
  if (!cursor.at_end() && cursor.next() != kTransactionEnd && cursor.next() != kSessionEnd) return Unexpected(cursor.wrong("the end of the line after the value"));
  return AwditEvent{read ? Kind::read : Kind::write, *key, *value};
}

class AwditReader {
 public:
  AwditReader(std::string_view text, const ReadOptions& options) : lines_(text, options) {
    if (options.initial) builder_.header().initial = *options.initial;
  }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) read_line(*line);
    end_transaction();
    return lines_.finish(std::move(builder_));
  }

 private:
  void read_line(std::string_view text) {
    LineCursor cursor(text);
    while (!cursor.at_end()) {
      if (take_separator(cursor, kTransactionEnd)) {
        end_transaction();
      } else if (take_separator(cursor, kSessionEnd)) {
        end_transaction();
        ++session_;
      } else {
        const Result<AwditEvent, std::string> event = take_event(cursor);
        if (!event) return lines_.error(event.error());
        rows_.push_back({.kind = event->kind, .process = builder_.process(session_), .key = builder_.key(event->key),
                         .value = builder_.value(event->value), .line = lines_.short_number()});
      }
    }
  }

  /// Also of a transaction without operations, which says nothing.
  void end_transaction() {
    if (!rows_.empty()) builder_.add_transaction(rows_);
    rows_.clear();
  }

  Lines lines_;
  HistoryBuilder builder_;
  std::vector<Operation> rows_;  ///< of the transaction that is being read
  std::int64_t session_ = 0;
};

}  // namespace

HistoryOrErrors read_awdit(std::string_view text, const ReadOptions& options) { return with_some_operation(AwditReader(text, options).read(), text); }

bool recognises_awdit(std::string_view beginning) {
  // Other formats have lines of dashes too, so what follows them decides.
  for (std::string_view line = first_line_of(beginning); !line.empty(); line = first_line_of(beginning)) {
    beginning.remove_prefix(static_cast<std::size_t>(line.data() + line.size() - beginning.data()));
    LineCursor cursor(line);
    while (take_separator(cursor, kTransactionEnd) || take_separator(cursor, kSessionEnd)) continue;
    if (!cursor.at_end()) return take_event(cursor).has_value();
  }
  return false;
}

}  // namespace clio

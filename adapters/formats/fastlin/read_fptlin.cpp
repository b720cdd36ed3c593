// Intervals with their processes, one a line.
// Tested by tests/adapters/object_texts_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <algorithm>

#include "adapters/formats/fastlin/fastlin.hpp"
#include "adapters/formats/fastlin/intervals.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/load/lines.hpp"

namespace clio {
namespace {

/// Whether an operation begins before another one of its process has ended.
bool any_overlap(std::vector<Operation> rows) {
  std::sort(rows.begin(), rows.end(), [](const Operation& a, const Operation& b) {
    return std::tie(a.process, a.call, a.response) < std::tie(b.process, b.call, b.response);
  });
  return std::adjacent_find(rows.begin(), rows.end(), [](const Operation& a, const Operation& b) {
           return a.process == b.process && b.call < a.response;
         }) != rows.end();
}

class FptlinReader {
 public:
  FptlinReader(std::string_view text, const ReadOptions& options) : lines_(text, options), object_(IntervalTool::fptlin, builder_) {
    builder_.header().initial = options.initial.value_or(Value(0));
    builder_.set_timed(true);
  }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) {
      LineCursor cursor(*line);
      if (const std::string wrong = read_line(cursor); !wrong.empty()) lines_.error(wrong);
      if (lines_.failed() && !object_.known()) break;
    }
    if (!any_overlap(rows_)) put_ends_before_starts(rows_, builder_.header());  // else the builder's message has the times of the file
    for (const Operation& row : rows_) builder_.add(row);
    return lines_.finish(std::move(builder_));
  }

 private:
  std::string read_line(LineCursor& cursor) {
    if (cursor.at_end()) return {};
    if (!object_.known()) return object_.take_name(cursor);
    if (cursor.next() == '#') return {};
    const auto process = cursor.integer();
    if (!process) return cursor.wrong("a process (a 64-bit integer)");
    Operation row{.process = builder_.process(*process), .line = lines_.short_number()};
    if (std::string wrong = take_interval(cursor, row); !wrong.empty()) return wrong;
    if (std::string wrong = object_.take_operation(cursor, row); !wrong.empty()) return wrong;
    if (!cursor.at_end()) return cursor.wrong("the end of the line");
    rows_.push_back(row);
    return {};
  }

  Lines lines_;
  HistoryBuilder builder_;
  IntervalObject object_;
  std::vector<Operation> rows_;
};

}  // namespace

HistoryOrErrors read_fptlin(std::string_view text, const ReadOptions& options) { return with_some_operation(FptlinReader(text, options).read(), text); }

bool recognises_fptlin(std::string_view beginning) { return IntervalObject::begins(IntervalTool::fptlin, beginning); }

}  // namespace clio

// Intervals without processes, one a line. Processes are made afterwards, in order of start: an operation goes to the process that has been free for longest, if it ended before this one
// starts. That is the greedy colouring of an interval graph, which needs no more processes than intervals overlap.
// Tested by tests/adapters/object_texts_test.cpp, malformed_test.cpp, tests/conformance/expectations_test.cpp and tests/fuzz/.
#include <algorithm>
#include <queue>
#include <vector>

#include "adapters/formats/fastlin/fastlin.hpp"
#include "adapters/formats/fastlin/intervals.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/load/lines.hpp"

namespace clio {
namespace {

class FastlinReader {
 public:
  FastlinReader(std::string_view text, const ReadOptions& options) : lines_(text, options), object_(IntervalTool::fastlin, builder_) { builder_.set_timed(true); }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) {
      LineCursor cursor(*line);
      if (const std::string wrong = read_line(cursor); !wrong.empty()) lines_.error(wrong);
      if (lines_.failed() && !object_.known()) break;
    }
    if (!lines_.failed()) add_rows();
    return lines_.finish(std::move(builder_));
  }

 private:
  std::string read_line(LineCursor& cursor) {
    if (cursor.at_end()) return {};
    if (!object_.known()) return object_.take_name(cursor);
    if (cursor.next() == '#') return {};
    Operation row{.line = lines_.short_number()};
    if (std::string wrong = object_.take_operation(cursor, row); !wrong.empty()) return wrong;
    if (std::string wrong = take_interval(cursor, row); !wrong.empty()) return wrong;
    if (!cursor.at_end()) return cursor.wrong("the end of the line");
    rows_.push_back(row);
    return {};
  }

  void add_rows() {
    put_ends_before_starts(rows_, builder_.header());
    std::vector<std::size_t> order(rows_.size());
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return rows_[a].call < rows_[b].call; });
    using Free = std::pair<Time, std::int64_t>;  // since when, process
    std::priority_queue<Free, std::vector<Free>, std::greater<>> free;
    std::int64_t processes = 0;
    for (const std::size_t i : order) {
      Operation& row = rows_[i];
      std::int64_t process = processes;
      if (!free.empty() && free.top().first < row.call) {
        process = free.top().second;
        free.pop();
      } else {
        ++processes;
      }
      row.process = builder_.process(process);
      free.emplace(row.response, process);
    }
    for (const Operation& row : rows_) builder_.add(row);
  }

  Lines lines_;
  HistoryBuilder builder_;
  IntervalObject object_;
  std::vector<Operation> rows_;
};

}  // namespace

HistoryOrErrors read_fastlin(std::string_view text, const ReadOptions& options) { return with_some_operation(FastlinReader(text, options).read(), text); }

bool recognises_fastlin(std::string_view beginning) { return IntervalObject::begins(IntervalTool::fastlin, beginning); }

}  // namespace clio

// Tested by tests/analysis/draw/plot_test.cpp.
#include <algorithm>
#include <limits>

#include "src/analysis/draw/measures.hpp"
#include "src/analysis/judgement/statistics.hpp"
#include "src/support/text/palette.hpp"
#include "src/support/text/words.hpp"

namespace clio::draw {

Chart latency_points(const History& history, Time origin) {
  Chart chart{.id = "latency-points",
              .title = "Latency of each operation",
              .x = "time",
              .y = "latency",
              .count = counted(history.transaction_count(), history.transactional() ? "transaction" : "operation"),
              .series = {{.name = "ok", .colour = kBlue}, {.name = "failed", .colour = kPink}, {.name = "unknown", .colour = kYellow}},
              .log_y = true,
              .dots = true};
  for (std::size_t i = 0; i < history.transaction_count(); ++i) {
    const OpId op = history.first_of(id_at<TxnId>(i));
    const Status status = history.status(op);
    const bool has_ended = status != Status::unknown && history.response(op) != kNever;
    chart.series[status == Status::ok     ? 0
                 : status == Status::fail ? 1
                                          : 2]
        .points.emplace_back(static_cast<double>(history.call(op)) - static_cast<double>(origin),
                             has_ended ? static_cast<double>(latency_of(history, op)) : std::numeric_limits<double>::infinity());
  }
  for (Series& series : chart.series) std::ranges::sort(series.points);
  return chart;
}

}  // namespace clio::draw

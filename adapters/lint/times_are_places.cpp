// Apart from lint.cpp, because loading needs it and the fuzzers are built without lint. Tested by tests/adapters/lint_test.cpp.
#include "adapters/lint.hpp"

namespace clio {

bool times_are_places(const History& history) {
  if (!history.timed()) return false;
  if (!history.header().order_for_times.empty()) return true;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.line(op) == 0 || history.call(op) != static_cast<Time>(history.line(op))) return false;
  }
  return history.size() > 1;  // the only call of a file may have the time 1 by chance
}

}  // namespace clio

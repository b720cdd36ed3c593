// Tested by tests/testing/gate/story_test.cpp.
#include "src/simulator/servers/traced_events.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "src/support/text/masked_line.hpp"

namespace clio {

void TracedEvents::add(run::TraceEvent event) {
  constexpr std::size_t kMessageBytesMax = std::size_t{256} << 20;
  if ((message_bytes_ += event.bytes.size()) > kMessageBytesMax) std::string().swap(event.bytes);
  const auto before = std::ranges::find_if(std::views::reverse(events_), [&](const run::TraceEvent& one) { return one.at <= event.at; });
  events_.insert(before.base(), std::move(event));
}

void TracedEvents::sample(run::Node node, const std::string& line) {
  samples_.try_emplace(pattern_hash(line), line);
  numbered_.add(index(node), line);
}

void TracedEvents::hand_over(ClientRunResult& result) {
  std::vector<run::TraceEvent> merged;
  std::merge(std::move_iterator(events_.begin()), std::move_iterator(events_.end()), std::move_iterator(result.trace.begin()),
             std::move_iterator(result.trace.end()), std::back_inserter(merged),
             [](const auto& one, const auto& other) { return one.at < other.at; });
  result.trace = std::move(merged);
  result.log_agreements = numbered_.marks();
  for (auto& [pattern, line] : samples_) result.log_samples.push_back(std::move(line));
}

}  // namespace clio

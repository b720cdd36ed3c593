// Tested by tests/search/rounds_test.cpp.
#include "src/run/signs.hpp"

#include <algorithm>
#include <cctype>
#include <string>

namespace clio::run {

bool claims_lead(std::string_view line) {
  // Followers write "elected leader" and "new leader" too, so these are missing.
  constexpr std::string_view kWords[] = {"became leader",
                                         "became the leader",
                                         "become leader",
                                         "becomes leader",
                                         "becoming leader",
                                         "becoming the leader",
                                         "i am leader",
                                         "i am the leader",
                                         "am now leader",
                                         "am now the leader",
                                         "entering leader state",
                                         "leads term",
                                         "election won",
                                         "won election",
                                         "won the election",
                                         "election succeeded",
                                         "leadership acquired",
                                         "leading - leader",
                                         "promoted self to leader",
                                         "candidate -> leader",
                                         "became primary",
                                         "master mode enabled",
                                         "selected new timeline",
                                         "self is new jetstream",
                                         "became master"};
  std::string lower(line);
  for (char& letter : lower) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  constexpr std::string_view kDenials[] = {"not ", "n't ", "never ", " to ", " on ", "before ", "until ", "when "};
  return std::any_of(std::begin(kWords), std::end(kWords), [&](std::string_view words) {
    const std::size_t at = lower.find(words);
    const auto denies = [&](std::string_view denial) { return std::string_view(lower).substr(0, at).ends_with(denial); };
    return at != std::string::npos && std::none_of(std::begin(kDenials), std::end(kDenials), denies);
  });
}

bool FollowedNode::shows_leader(Node from, Node to, Time now, bool is_late) {
  constexpr Time kAtOnce = 2 * kMillisecond, kRoundTrips = 4;
  if (const auto request = unanswered_.extract({to, from})) {
    if (!request.mapped() || is_late) return false;
    Asker& asker = askers_[to];
    asker.answered.insert(from);
    asker.goes_on_until = now + kAtOnce + kRoundTrips * (now - *request.mapped());
    return false;
  }
  unanswered_[{from, to}] = is_late ? std::nullopt : std::optional(now);
  const Asker& asker = askers_[from];
  const bool goes_on = !is_late && asker.answered.size() + 1 >= quorum_ && now <= asker.goes_on_until;
  return goes_on && !std::exchange(is_found_, true);
}

bool IdleTraffic::is_news(const Arrival& arrival) {
  constexpr std::size_t kConnectionsMax = 10'000;
  if (sizes_.size() == kConnectionsMax) sizes_.clear();
  const Link link{arrival.from, arrival.to};
  const bool is_reply = replies_due_.erase(link) > 0;
  const bool differs = std::exchange(sizes_[{link, arrival.ports}], arrival.bytes) != arrival.bytes;
  if (differs && !is_reply) replies_due_.emplace(arrival.to, arrival.from);
  return differs || is_reply;
}

}  // namespace clio::run

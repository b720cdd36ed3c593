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
                                         "became master"};
  std::string lower(line);
  for (char& letter : lower) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return std::any_of(std::begin(kWords), std::end(kWords), [&](std::string_view words) { return lower.find(words) != std::string::npos; });
}

bool FollowedNode::changes_with(const Arrival& arrival) {
  constexpr std::size_t kBytesCountedMax = 200;  // a snapshot is one packet among many
  constexpr std::size_t kPacketsMin = 3;         // a request for a vote, the vote, and the leader's first word
  constexpr double kLead = 1.5;
  const double kept = 1 - 1 / (3 * static_cast<double>(sent_.size()));  // the last three packets of each node count most
  for (double& weight : sent_) weight *= kept;
  const double own = sent_[index(arrival.from)] += static_cast<double>(std::min(arrival.bytes, kBytesCountedMax));
  const auto rivals = std::count_if(sent_.begin(), sent_.end(), [&](double weight) { return kLead * weight > own; });
  if (++packets_ < kPacketsMin || arrival.from == node_ || rivals > 1) return false;
  node_ = arrival.from;
  return true;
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

// Tested by tests/testing/search/rounds_test.cpp.
#include "src/simulator/faults/signs.hpp"

#include <algorithm>
#include <cctype>
#include <span>
#include <string>

namespace clio::run {

namespace {

std::string in_lower_case(std::string_view line) {
  std::string lower(line);
  for (char& letter : lower) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return lower;
}

/// What a line in lower case has before one of these phrases; nothing if it has none, or denies it.
std::optional<std::string_view> text_before(std::span<const std::string_view> phrases, std::string_view line) {
  constexpr std::string_view kDenials[] = {"not ", "n't ", "never ", " to ", " on ", "before ", "until ", "when "};
  for (const std::string_view phrase : phrases) {
    const std::string_view before = line.substr(0, line.find(phrase));
    const auto denies = [&](std::string_view denial) { return before.ends_with(denial); };
    if (before.size() < line.size() && std::ranges::none_of(kDenials, denies)) return before;
  }
  return std::nullopt;
}

}  // namespace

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
                                         "moved to leader",
                                         "transitioned to leader",
                                         "transitioning to leader",
                                         "switched to leader",
                                         "converted to leader",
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
                                         "became master",
                                         "raft leader elected",
                                         "elected as leader",
                                         "elected as the leader",
                                         "elected myself",
                                         "i was elected",
                                         "become the leader",
                                         "becomes the leader",
                                         "became the new leader",
                                         "i am the new leader",
                                         "i'm the leader",
                                         "promoted to leader",
                                         "state changed to leader",
                                         "from candidate to leader",
                                         "acquired leadership",
                                         "gained leadership",
                                         "assuming leadership"};
  std::string lower = in_lower_case(line);
  std::ranges::replace(lower, '_', ' ');  // as in event=became_leader
  // A follower that reports the event says who the leader is, or calls it the new one.
  constexpr std::string_view kEvent[] = {"leader elected"};
  const std::optional<std::string_view> before = text_before(kEvent, lower);
  const bool is_own_event = before && !before->ends_with("new ") && lower.find("leader") == lower.rfind("leader") &&
                            !lower.contains("elected:") && !lower.contains("follow");
  return is_own_event || text_before(kWords, lower).has_value();
}

bool gives_up_lead(std::string_view line, std::string_view claim) {
  constexpr std::string_view kWords[] = {"stepped down",       "stepping down",     "steps down",
                                         "became follower",    "became a follower", "becoming follower",
                                         "become follower",    "became candidate",  "entering follower state",
                                         "leader -> follower", "lost leadership",   "moved to follower"};
  const std::string lower = " " + in_lower_case(line);
  std::optional<std::string_view> before = text_before(kWords, lower);
  if (!before || !before->ends_with(' ') || before->size() == 1) return before.has_value();
  before->remove_suffix(before->ends_with(" has ") ? 5 : before->ends_with(" is ") ? 4 : 1);
  const std::string subject(before->substr(before->rfind(' ') + 1));
  const bool is_time = subject.size() > 3 && subject.find_first_not_of("0123456789") == std::string::npos;
  const bool is_name =
      subject.find_first_of("0123456789") != std::string::npos && subject.find_first_of(".:]=") == std::string::npos && !is_time;
  const bool is_of_peer =
      subject.starts_with("peer") || std::count(subject.begin(), subject.end(), '.') == 3 || before->ends_with("peer " + subject);
  return !is_of_peer && (!is_name || (" " + in_lower_case(claim.substr(0, claim.rfind("lead")))).contains(" " + subject + " "));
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

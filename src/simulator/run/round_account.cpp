// Tested by tests/testing/search/rounds_test.cpp.
#include "src/simulator/run/round_account.hpp"

#include <algorithm>
#include <limits>

#include "checker/support/listed.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"

namespace clio::run {
namespace {

/// "5, 6 and 8", or the first few "and 12 more".
std::string some_of(std::vector<std::string> items) {
  constexpr std::size_t kNamedMax = 5;
  const std::size_t count = items.size();
  if (count <= kNamedMax + 1) return listed(items);
  items.resize(kNamedMax);
  items.push_back(std::to_string(count - kNamedMax) + " more");
  return listed(items);
}

/// From 1; 0 is before the first.
std::size_t number_of_round_at(std::span<const RoundAccount> rounds, Time moment) {
  return static_cast<std::size_t>(std::count_if(rounds.begin(), rounds.end(), [&](const RoundAccount& one) { return one.at <= moment; }));
}

class RoundWords {
 public:
  RoundWords(std::span<const RoundAccount> rounds, std::span<const Fault> schedule, const Roles& roles)
      : rounds_(rounds), schedule_(schedule), roles_(roles) {}

  [[nodiscard]] std::string line(std::size_t place) const {
    const RoundAccount& round = rounds_[place];
    const Time end = place + 1 < rounds_.size() ? rounds_[place + 1].at : std::numeric_limits<Time>::max();
    const std::string before = leaders(round, -1, round.at), afterwards = leaders(round, round.until, end);
    std::vector<std::string> parts{listed(round.side, "and", [this](Node node) { return name(node); }) + " could talk",
                                   before.empty() ? "" : "before this round, " + before,
                                   leaders(round, round.at, round.until),
                                   updates(round, true),
                                   updates(round, false),
                                   late(round),
                                   crashes(round.at, round.until, ""),
                                   crashes(round.until, end, "afterwards "),
                                   afterwards.empty() ? "" : "afterwards " + afterwards};
    std::erase(parts, "");
    return "round " + std::to_string(place + 1) + ", " + std::to_string(round.at / kMillisecond) + " to " + milliseconds_text(round.until) +
           ": " + joined(parts, "; ");
  }

 private:
  [[nodiscard]] std::string name(Node node) const { return node_name(node, roles_); }

  [[nodiscard]] std::string leaders(const RoundAccount& round, Time from, Time to) const {
    std::vector<std::string> names;
    for (const RoundAccount::Lead& lead : round.leaders) {
      if (lead.at >= from && lead.at < to) names.push_back(name(lead.node));
    }
    return names.empty() ? "" : some_of(names) + " became leader";
  }

  [[nodiscard]] static std::string updates(const RoundAccount& round, bool acknowledged) {
    std::vector<std::string> values;
    for (const RoundAccount::Update& update : round.updates) {
      if (update.is_acknowledged == acknowledged) values.push_back(update.value);
    }
    if (values.empty()) return "";
    const bool have_values = !std::ranges::contains(values, "");
    const std::string what = have_values ? some_of(values) : std::to_string(values.size()) + (values.size() == 1 ? " update" : " updates");
    return (acknowledged ? "clients wrote " : "clients may have written ") + what;
  }

  [[nodiscard]] std::string late(const RoundAccount& round) const {
    std::vector<std::string> links;
    for (const RoundAccount::Late& link : round.late) {
      const std::size_t number = number_of_round_at(rounds_, link.since);
      links.push_back(std::to_string(link.packets) + " from " + name(link.from) + " to " + name(link.to) +
                      (number == 0 ? "" : " (waiting since round " + std::to_string(number) + ")"));
    }
    return links.empty() ? "" : "delayed packets arrived: " + some_of(links);
  }

  [[nodiscard]] std::string crashes(Time from, Time to, const std::string& when) const {
    std::vector<std::string> names;
    for (const Fault& fault : schedule_) {
      if (fault.kind == Fault::Kind::crash && fault.at >= from && fault.at < to) names.push_back(name(fault.node()));
    }
    return names.empty() ? "" : when + some_of(names) + " crashed";
  }

  std::span<const RoundAccount> rounds_;
  std::span<const Fault> schedule_;
  const Roles& roles_;
};

}  // namespace

std::vector<RoundAccount> rounds_of(std::span<const Fault> schedule) {
  std::vector<RoundAccount> rounds;
  for (const Fault& fault : schedule) {
    if (fault.kind == Fault::Kind::round && fault.side.size() > 1)
      rounds.push_back({.at = fault.at, .until = fault.until, .side = fault.side});
  }
  return rounds;
}

std::vector<std::string> rounds_in_words(std::span<const RoundAccount> rounds, std::span<const Fault> schedule, const Roles& roles) {
  const RoundWords words(rounds, schedule, roles);
  std::vector<std::string> lines;
  for (std::size_t place = 0; place < rounds.size(); ++place) lines.push_back(words.line(place));
  return lines;
}

std::vector<std::uint64_t> rounds_near(std::span<const RoundAccount> rounds, std::span<const Time> moments) {
  constexpr std::size_t kNearMax = 12;
  std::vector<std::pair<std::size_t, std::uint64_t>> by_distance;
  for (std::size_t place = 0; place < rounds.size(); ++place) {
    std::size_t distance = moments.empty() ? rounds.size() - place : std::numeric_limits<std::size_t>::max();
    for (const Time moment : moments) {
      const std::size_t own = std::max<std::size_t>(1, number_of_round_at(rounds, moment)) - 1;
      distance = std::min(distance, own > place ? own - place : place - own);
    }
    by_distance.emplace_back(distance, place);
  }
  std::ranges::sort(by_distance);
  std::vector<std::uint64_t> places;
  for (std::size_t i = 0; i < std::min(kNearMax, by_distance.size()); ++i) places.push_back(by_distance[i].second);
  std::ranges::sort(places);
  return places;
}

}  // namespace clio::run

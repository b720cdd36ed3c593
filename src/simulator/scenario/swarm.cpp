// Tested by tests/testing/search/swarm_test.cpp.
#include "src/simulator/scenario/swarm.hpp"

#include <algorithm>
#include <set>

#include "checker/support/number_text.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"

namespace clio::run {
namespace {

constexpr Time kSlowestMin = 100, kScaleMin = kMillisecond, kScaleMax = 60 * kSecond;

/// A measured time that a fault list may set.
struct Measure {
  std::string_view name;
  Time Swarm::* member;
  Time least;
};
constexpr Measure kMeasures[] = {{"scale", &Swarm::scale, kScaleMin},
                                 {"scale_min", &Swarm::scale_min, kScaleMin},
                                 {"slowest", &Swarm::slowest, kSlowestMin},
                                 {"spread", &Swarm::spread, kScaleMin}};
constexpr std::string_view kEpisodeItems[] = {"-episodes", "episodes=sticky", "episodes=moving"};  // in the order of Swarm::Episodes

const Swarm::Kind* kind_named(const std::vector<Swarm::Kind>& kinds, std::string_view name) {
  const auto found = std::ranges::find_if(kinds, [&](const Swarm::Kind& kind) { return kind.name == name; });
  return found == kinds.end() ? nullptr : &*found;
}

bool fixes_part_of_pace(const Swarm& swarm, Time Faults::* FaultType::Pace::* part) {
  const auto is_fixed = [&](const FaultType& type) {
    return std::ranges::any_of(type.members, [&](const FaultMember& member) {
      return member.field == decltype(member.field)(type.pace.*part) && swarm.fixed.contains(member.name);
    });
  };
  return std::any_of(fault_table().begin(), fault_table().end(), is_fixed);
}

}  // namespace

bool Swarm::has_fixed_pace() const { return fixes_part_of_pace(*this, &FaultType::Pace::every); }
bool Swarm::has_fixed_length() const { return fixes_part_of_pace(*this, &FaultType::Pace::length); }

bool Swarm::names(std::string_view name) const {
  const std::vector<std::string> items = split_at_commas(list);
  return allows(name) && std::ranges::contains(items, name);
}

bool Swarm::permits_episodes() const {
  const std::vector<std::string> items = split_at_commas(list);
  return allows("partition") && !std::ranges::contains(items, "-hold") && !only_rounds && !has_fixed_pace();
}

bool Swarm::names_timed_fault() const {
  const auto is_named_and_timed = [&](const FaultType& type) {
    const bool is_in_rounds = type.kind == Fault::Kind::crash || type.kind == Fault::Kind::pause || type.kind == Fault::Kind::partition;
    return (type.pace.every != nullptr || type.chance.ratio != nullptr) && !is_in_rounds && names(type.name);
  };
  return !only_rounds && std::any_of(fault_table().begin(), fault_table().end(), is_named_and_timed);
}

std::vector<std::string> Swarm::fixed_items() const {
  std::vector<std::string> items;
  for (const auto& [name, value] : fixed) items.emplace_back(name).append("=").append(value);
  return items;
}

const Swarm::Kind* Swarm::find(std::string_view name) const { return kind_named(kinds, name); }

std::string Swarm::text() const {
  const char* const rounds = !suits_rounds ? "" : *suits_rounds ? ",rounds=often" : ",rounds=rare";
  const char* const leader = is_leaderless ? ",rounds=leaderless" : "";
  std::string text = list;
  for (const Measure& measure : kMeasures) {
    if (this->*measure.member != 0) text.append(",").append(measure.name).append("=").append(std::to_string(this->*measure.member));
  }
  if (episodes) text.append(",").append(kEpisodeItems[static_cast<std::size_t>(*episodes)]);
  return text + rounds + leader;
}

bool names_swarm(std::string_view list, bool or_rounds) {
  const std::vector<std::string> items = split_at_commas(list);
  return std::ranges::any_of(items, [&](const std::string& item) { return item == "swarm" || (or_rounds && item == kRoundsName); });
}

bool is_word_of_swarm(std::string_view word) {
  // A stored list may name the moments at which faults are aimed. They select nothing.
  constexpr std::string_view kWords[] = {kRoundsName, "hold", "with-clients", "at-leader", "at-election", "at-sync", "at-log"};
  return std::ranges::contains(kWords, word);
}

Result<Swarm, std::string> swarm_named(std::string_view list, const std::vector<Swarm::Kind>& offered) {
  Swarm swarm;
  std::vector<std::string> said;
  std::set<std::string> added, left_out;
  for (std::string item : split_at_commas(list)) {
    std::erase(item, ' ');
    const std::size_t equals = item.find('=');
    const std::string parameter = equals == std::string::npos ? "" : item.substr(0, equals), value = item.substr(equals + 1);
    const auto* const measure = std::ranges::find_if(kMeasures, [&](const Measure& one) { return one.name == parameter; });
    if (measure != std::end(kMeasures)) {
      Time& time = swarm.*measure->member;
      if (read_number_text(value, time) && time >= measure->least && time <= kScaleMax) continue;
      return Unexpected(("found \"" + item).append("\"; expected ").append(parameter) + "= with a time from " +
                        (measure->least == kScaleMin ? "1ms" : "100us") + " to 60s");
    }
    const auto* const episodes = std::ranges::find(kEpisodeItems, item);
    if (episodes != std::end(kEpisodeItems) && kind_named(offered, "episodes") == nullptr) {  // a fault of the user's may have this name
      swarm.episodes = static_cast<Swarm::Episodes>(episodes - std::begin(kEpisodeItems));
      continue;
    }
    if (parameter == "episodes") return Unexpected("found \"" + item + "\"; expected episodes=sticky, episodes=moving or -episodes");
    if (item == "rounds=leaderless") {
      swarm.is_leaderless = true;
      continue;
    }
    if (parameter == kRoundsName) {
      if (item != "rounds=often" && item != "rounds=rare")
        return Unexpected("found \"" + item + "\"; expected rounds=often, rounds=rare or rounds=leaderless");
      if (kind_named(offered, kRoundsName) != nullptr) swarm.suits_rounds = item == "rounds=often";
      continue;
    }
    said.push_back(item);
    std::string name = item.substr(item.starts_with('-') ? 1 : 0);
    if (kind_named(offered, name) == nullptr) name = in_table_words(name);  // a fault of the user's may be called kill
    if (equals != std::string::npos) {
      const std::string member = in_table_words(item);
      swarm.fixed[member.substr(0, member.find('='))] = value;
    } else if (kind_named(offered, name) != nullptr) {
      (item.starts_with('-') ? left_out : added).insert(name);
    } else if (item == kRoundsName) {
      return Unexpected<std::string>("found \"rounds\", which works only in the simulator; use \"swarm\" instead");
    } else if (is_word_of_swarm(name)) {
      continue;
    } else if (item != "swarm" && faults_named(item + "=0.5")) {
      return Unexpected("found \"" + item + "\"; expected " + item + "= with a fraction from 0 to 1");
    } else if (item != "swarm") {
      return Unexpected("found \"" + item + "\" in a swarm's fault list; expected one of " + joined(offered, ", ", &Swarm::Kind::name) +
                        " (prefix a fault with - to exclude it), or a parameter with a value, such as down_max=1");
    }
  }
  swarm.only_rounds = !std::ranges::contains(said, "swarm");
  for (const Swarm::Kind& kind : offered) {
    if (added.contains(kind.name) && left_out.contains(kind.name))
      return Unexpected("found both \"" + kind.name + "\" and \"-" + kind.name + "\"; expected only one of them");
    const bool comes_by_clock = (kind.by_name && kind.name != "threads") || kind.name == "clog" || kind.name == "loss";
    if (swarm.only_rounds && comes_by_clock && added.contains(kind.name))
      return Unexpected("found \"" + kind.name + "\", which cannot be combined with \"rounds\"; use the fault list \"swarm," + kind.name +
                        "\" instead, which also injects faults outside rounds");
    if ((!kind.by_name || added.contains(kind.name)) && !left_out.contains(kind.name)) swarm.kinds.push_back(kind);
  }
  swarm.list = joined(said, ",");
  if (swarm.scale_min > swarm.scale) return Unexpected<std::string>("scale_min requires scale, and must not be greater than scale");
  if (swarm.has_episodes() && !swarm.permits_episodes())
    return Unexpected<std::string>("episodes need \"swarm\" with partitions and holds, and without an interval such as crash_every");
  // Rounds cut the network, and at a pace of their own.
  const bool suit = swarm.find("partition") != nullptr && !swarm.has_fixed_pace();
  if (!suit && !added.contains(kRoundsName))
    std::erase_if(swarm.kinds, [](const Swarm::Kind& kind) { return kind.name == kRoundsName && !kind.own; });
  return swarm;
}

}  // namespace clio::run

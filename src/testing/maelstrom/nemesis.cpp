// Draws faults and puts them into words. Partitions are those of Jepsen's combined nemesis.
//
// Tested by tests/testing/maelstrom/nemesis_test.cpp.

#include "src/testing/maelstrom/nemesis.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <numeric>
#include <utility>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/run.hpp"
#include "src/testing/maelstrom/swarm.hpp"

namespace clio::maelstrom {
namespace {

using NodePlaces = std::vector<std::size_t>;
/// For each receiver, whether it hears each sender.
using Hearing = std::vector<std::vector<bool>>;

NodePlaces shuffled_nodes(std::size_t count, run::Random& random) {
  NodePlaces nodes(count);
  std::iota(nodes.begin(), nodes.end(), 0);  // NOLINT(modernize-use-ranges)
  for (std::size_t i = count; i > 1; --i) std::swap(nodes[i - 1], nodes[random.below(i)]);
  return nodes;
}

/// The first `apart` nodes of `order` against the others.
Hearing two_sides(const NodePlaces& order, std::size_t apart) {
  Hearing hears(order.size(), std::vector<bool>(order.size()));
  for (std::size_t i = 0; i < order.size(); ++i) {
    for (std::size_t j = 0; j < order.size(); ++j) hears[order[i]][order[j]] = (i < apart) == (j < apart);
  }
  return hears;
}

/// Every node hears a majority. Up to five nodes hear their neighbours in a ring; with two or three, that makes links that work one way.
/// More nodes are linked in pairs, those with the fewest links first.
Hearing overlapping_majorities(const NodePlaces& order, run::Random& random) {
  const std::size_t count = order.size(), majority = count / 2 + 1;
  Hearing hears(count, std::vector<bool>(count));
  if (count <= 5) {
    for (std::size_t first = 0; first < count; ++first) {
      for (std::size_t i = 0; i < majority; ++i) hears[order[(first + majority / 2) % count]][order[(first + i) % count]] = true;
    }
    return hears;
  }
  std::vector<std::size_t> heard(count, 1);
  for (std::size_t node = 0; node < count; ++node) hears[node][node] = true;
  for (;;) {
    NodePlaces nodes = shuffled_nodes(count, random);
    std::ranges::stable_sort(nodes, [&](std::size_t a, std::size_t b) { return heard[a] < heard[b]; });
    const std::size_t loneliest = nodes.front();
    if (heard[loneliest] >= majority) return hears;
    const std::size_t partner = *std::ranges::find_if(nodes, [&](std::size_t node) { return !hears[loneliest][node]; });
    hears[loneliest][partner] = hears[partner][loneliest] = true;
    ++heard[loneliest], ++heard[partner];
  }
}

Fault drawn_fault(Fault::Kind kind, std::size_t count, run::Random& random) {
  Fault fault{.kind = kind};
  const NodePlaces order = shuffled_nodes(count, random);
  const std::uint64_t shape = random.below(4);
  if (kind == Fault::Kind::partition) {
    const std::size_t apart[] = {1, (count - 1) / 3, count / 2};
    const Hearing hears = shape < std::size(apart) ? two_sides(order, apart[shape]) : overlapping_majorities(order, random);
    for (std::size_t from = 0; from < count; ++from) {
      for (std::size_t to = 0; to < count; ++to) {
        if (!hears[to][from]) fault.blocked.emplace_back(run::node_at(from), run::node_at(to));
      }
    }
  } else if (kind == Fault::Kind::loss || kind == Fault::Kind::duplication) {
    constexpr double kRatios[] = {0.05, 0.1, 0.25, 0.5};
    fault.ratio = kRatios[shape];
  } else {
    const std::size_t hit[] = {1, std::max<std::size_t>(1, (count - 1) / 2), count / 2 + 1, count};
    for (std::size_t i = 0; i < hit[shape]; ++i) fault.nodes.push_back(run::node_at(order[i]));
    std::ranges::sort(fault.nodes);
    // From 64 ms to about a minute; each doubling is as likely as the next.
    const Micros size = Micros{64} << random.below(10);
    if (kind == Fault::Kind::clock) fault.amount = random.between(size, 2 * size) * kMillisecond * (random.chance(0.5) ? 1 : -1);
  }
  return fault;
}

/// For each node, the nodes that it hears, itself included.
std::vector<NodePlaces> heard_nodes(const Fault& partition, std::size_t count) {
  std::vector<NodePlaces> heard(count);
  for (std::size_t to = 0; to < count; ++to) {
    for (std::size_t from = 0; from < count; ++from) {
      if (!std::ranges::binary_search(partition.blocked, std::pair(run::node_at(from), run::node_at(to)))) heard[to].push_back(from);
    }
  }
  return heard;
}

/// The groups of nodes that hear each other and nobody else. Empty if the partition has another shape.
std::vector<NodePlaces> sides_of(const std::vector<NodePlaces>& heard) {
  std::vector<NodePlaces> sides;
  for (std::size_t node = 0; node < heard.size(); ++node) {
    const auto agrees = [&](std::size_t other) { return heard[other] == heard[node]; };
    if (heard[node].empty() || !std::all_of(heard[node].begin(), heard[node].end(), agrees)) return {};
    if (heard[node].front() == node) sides.push_back(heard[node]);
  }
  return sides;
}

template <class Node>
std::string node_names(const std::vector<Node>& nodes, const Test& test) {
  return joined(nodes, " ", [&](Node node) { return test.nodes[static_cast<std::size_t>(node)]; });
}

std::string partition_text(const Fault& fault, const Test& test) {
  if (fault.blocked.empty()) return "partition that cuts nobody off";
  std::vector<NodePlaces> heard = heard_nodes(fault, test.nodes.size());
  if (const std::vector<NodePlaces> sides = sides_of(heard); !sides.empty())
    return "partition: " + joined(sides, " | ", [&](const NodePlaces& side) { return node_names(side, test); });
  if (heard.size() > 7) return "partition: each node hears only some of the others";
  std::string text = "partition: ";
  for (std::size_t node = 0; node < heard.size(); ++node) {
    std::erase(heard[node], node);
    text += (node == 0 ? "" : ", ") + test.nodes[node] + " hears " + (heard[node].empty() ? "nobody" : node_names(heard[node], test));
  }
  return text;
}

std::string hold_text(const Fault& fault, const Test& test) {
  const auto link_text = [&](const auto& link) {
    return "from " + test.nodes[index(link.first)] + " to " + test.nodes[index(link.second)];
  };
  return (fault.overtaken ? "delay of messages already sent " : "delay of messages ") + joined(fault.blocked, ", ", link_text);
}

/// Reports pair the start and the end of a fault by the words of this value. Holds overlap, so each link is one word: [:n0-to-n1].
std::string hold_value(const Fault& fault, const Test& test) {
  const auto link_word = [&](const auto& link) {
    return ":" + test.nodes[index(link.first)] + "-to-" + test.nodes[index(link.second)] + (fault.overtaken ? "-in-flight" : "");
  };
  return "[" + joined(fault.blocked, " ", link_word) + "]";
}

NemesisEvent partition_event(const Fault& fault, const Test& test) {
  const std::size_t count = test.nodes.size();
  std::vector<std::vector<std::string>> unheard(count);
  for (const auto& [from, to] : fault.blocked) unheard[index(to)].push_back(string_literal(test.nodes[index(from)]));
  std::vector<std::string> grudges;
  for (std::size_t node = 0; node < count; ++node) {
    if (!unheard[node].empty()) grudges.push_back(string_literal(test.nodes[node]) + " #{" + joined(unheard[node], " ") + "}");
  }
  const std::vector<NodePlaces> sides = sides_of(heard_nodes(fault, count));
  const std::size_t apart = sides.size() == 2 ? std::min(sides[0].size(), sides[1].size()) : 0;
  const char* shape = ":minority-third";
  if (sides.empty()) shape = ":majorities-ring";
  if (apart > 0 && apart == count / 2) shape = ":majority";
  if (apart == 1) shape = ":one";
  return {"start-partition", shape, "[:isolated {" + joined(grudges, ", ") + "}]"};
}

}  // namespace

std::vector<Fault> faults_of(const Test& test) {
  if (test.scenario) return *test.scenario->schedule;
  if (test.faults) return *test.faults;
  if (test.swarm) return schedule_of(profile_of(test));
  std::vector<Fault> faults;
  const std::vector<Fault::Kind> kinds = nemeses();
  for (std::size_t number = 0; number < kinds.size(); ++number) {
    const Fault::Kind kind = kinds[number];
    if (!std::ranges::contains(test.nemeses, kind)) continue;
    run::Random random = test.random(Test::Stream::faults).fork(number);
    const auto gap = [&] { return random.between(1, 2 * test.nemesis_interval); };
    // Maelstrom's first partition begins at once. The other faults would find nothing to break yet.
    Micros at = kind == Fault::Kind::partition ? 0 : random.between(0, std::min(2 * test.nemesis_interval, test.time_limit / 2));
    while (at < test.time_limit) {
      Fault fault = drawn_fault(kind, test.nodes.size(), random);
      fault.at = at;
      fault.until = std::min(at + gap(), test.time_limit);
      at = fault.until + gap();
      faults.push_back(std::move(fault));
    }
  }
  std::ranges::stable_sort(faults, [](const Fault& a, const Fault& b) { return a.at < b.at; });
  return faults;
}

Scenario kill_settings_of(const Test& test) {
  Scenario settings = profile_of(test);
  if (test.swarm || std::ranges::count(test.nemeses, Fault::Kind::crash) == 0) return settings;
  settings.faults = run::faults_named(*type_of(Fault::Kind::crash).in_nodes).value();
  settings.duration = test.time_limit;
  return settings;
}

std::string text_of(const Fault& fault, const Test& test) {
  const std::string kind(nemesis_name(fault.kind));
  switch (fault.kind) {
    case Fault::Kind::partition: return partition_text(fault, test);
    case Fault::Kind::hold: return hold_text(fault, test);
    case Fault::Kind::loss:
    case Fault::Kind::duplication: return kind + " of " + short_decimals(100 * fault.ratio, 2) + " % of the messages";
    case Fault::Kind::clock:
      return "clock of " + node_names(fault.nodes, test) + " " + duration_text(std::chrono::microseconds(std::abs(fault.amount))) +
             (fault.amount < 0 ? " behind" : " ahead");
    default: break;
  }
  return kind + " " + node_names(fault.nodes, test);
}

NemesisEvent event_of(const Fault& fault, bool begins, const Test& test) {
  const std::string nodes = "[" + joined(fault.nodes, " ", [&](run::Node node) { return string_literal(test.nodes[index(node)]); }) + "]";
  const std::string ratio = begins ? short_decimals(fault.ratio, 4) : "nil";
  const auto alike = [](std::string_view f, const std::string& value) { return NemesisEvent{f, value, value}; };
  switch (fault.kind) {
    case Fault::Kind::partition: return begins ? partition_event(fault, test) : NemesisEvent{"stop-partition", "nil", ":network-healed"};
    case Fault::Kind::hold: return alike(begins ? "start-hold" : "stop-hold", hold_value(fault, test));
    case Fault::Kind::crash: return alike(begins ? "kill" : "start", nodes);
    case Fault::Kind::pause: return alike(begins ? "pause" : "resume", nodes);
    case Fault::Kind::loss: return alike(begins ? "start-loss" : "stop-loss", ratio);
    case Fault::Kind::duplication: return alike(begins ? "start-duplication" : "stop-duplication", ratio);
    default: break;
  }
  if (!begins) return alike("reset-clock", nodes);
  return alike("bump-clock", "{:nodes " + nodes + ", :ms " + std::to_string(fault.amount / kMillisecond) + "}");
}

}  // namespace clio::maelstrom

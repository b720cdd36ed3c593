// Faults in words. Tested by tests/store/simulation_test.cpp and record_test.cpp.
#include "src/simulator/scenario/fault.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"

namespace clio::run {
namespace {

/// "{master-*,volume-2}" has all masters.
std::string node_set_text(NodeSet set, const Roles& roles) {
  const Cluster cluster(kNodesMax, roles);
  std::vector<std::string> names;
  for (const Node node : set) {
    const Cluster::Group& group = cluster.group_of(node);
    const bool has_role = group.role != nullptr && group.size > 1 && group.nodes().without(set).empty();
    if (!has_role || index(node) == group.first) names.push_back(has_role ? group.role->name + "-*" : node_name(node, roles));
  }
  return "{" + joined(names, ",") + "}";
}

std::string message_fault_label(const Fault& fault, const Roles& roles, const std::string& amount) {
  const auto name = [&](Node node) { return node == kNobody ? "the clients" : node_name(node, roles); };
  const std::string noun = fault.repeats_old_datagrams() ? "old datagram" : "message";
  const std::string which = (fault.skip == 0 ? noun + "s" : noun + " " + std::to_string(fault.skip)) + " from " + name(fault.node()) +
                            " to " + name(fault.receiver());
  return fault.kind == Fault::Kind::reordering ? "reordering (delay by " + amount + ") of " + which : name_of(fault) + " of " + which;
}

/// `amount` is the delay of a hold, or how far a clock moves.
std::string fault_label(const Fault& fault, const Roles& roles, const std::string& amount) {
  if (fault.is_message_fault()) return message_fault_label(fault, roles, amount);
  std::string text = name_of(fault);
  const std::string node = node_name(fault.node(), roles);
  if (fault.kind == Fault::Kind::partition) {
    text += " (" + std::string(name_of(fault.cut)) + ")";
    if (fault.cut != Cut::ring) text += " " + node_set_text(fault.side, roles);
    if (!fault.other_side.empty()) text += " against " + node_set_text(fault.other_side, roles);
    return text + (fault.with_clients ? " with clients" : "") + (fault.cut == Cut::bridge ? " around " + node : "");
  }
  if (fault.kind == Fault::Kind::command) return text + " on " + node;
  if (fault.holds_thread()) return "paused thread on " + node + " at " + site_of(fault);
  if (fault.kind == Fault::Kind::finalize) return text;
  if (fault.is_change_by_command()) return (fault.kind == Fault::Kind::add ? "addition of " : "removal of ") + node;
  if (fault.kind == Fault::Kind::stall) return text + " (" + milliseconds_text(fault.amount) + ") of one sync on " + node;
  if (fault.kind == Fault::Kind::round)
    return fault.side.size() < 2 ? "round with all nodes disconnected" : "round with " + node_set_text(fault.side, roles) + " connected";
  if (fault.kind == Fault::Kind::hold) {
    text += fault.amount != 0 ? " (delay by " + amount + ")" : " (delay)";
    return text + " of packets that " + node + (fault.overtaken ? " has already sent to " : " sends to ") +
           node_set_text(fault.side, roles);
  }
  if (fault.kind == Fault::Kind::reset && !fault.side.empty())
    return text + " between " + node + " and " + node_set_text(fault.side, roles);
  if (fault.is_of_disk()) return text + (fault.kind == Fault::Kind::io_error ? " on " : " disk of ") + node;
  text += (fault.kill ? " (kill) of " : " of ") + node + (fault.in_sync ? " (waits for a sync or a timeout)" : "");
  return fault.kind == Fault::Kind::clock ? text + (fault.amount < 0 ? " behind by " : " ahead by ") + amount : text;
}

}  // namespace

bool Fault::is_of_disk() const { return type_of(kind).hits == FaultType::Hits::disk; }

std::string site_of(const Fault& fault) {
  char digits[16];
  return fault.name + "+0x" + std::string(digits, std::to_chars(std::begin(digits), std::end(digits), fault.address, 16).ptr);
}

std::string text_of(const HeldThread& held, const Roles& roles) {
  const Time length = held.to - held.from;
  return "a thread of " + node_name(held.fault.node(), roles) + " paused for " +
         (length < kMillisecond ? "less than 1 ms" : milliseconds_text(length)) + " at " +
         (held.place.empty() ? site_of(held.fault) : held.place);
}

std::string_view name_of(Fault::Kind kind) { return type_of(kind).name; }

std::string_view name_of(Cut cut) {
  switch (cut) {
    case Cut::symmetric: return "symmetric";
    case Cut::one_way: return "one-way";
    case Cut::bridge: return "bridge";
    case Cut::ring: return "ring";
    case Cut::flapping: return "flapping";
  }
  return "";
}

std::string name_of(const Fault& fault) { return fault.kind == Fault::Kind::command ? fault.name : std::string(name_of(fault.kind)); }

std::string family_of(const Fault& fault) {
  const std::string_view family = type_of(fault.kind).family;
  return family.empty() ? name_of(fault) : std::string(family);
}

std::string text_of(const Fault& fault, const Roles& roles) {
  const std::string label = fault_label(fault, roles, std::to_string(std::abs(fault.amount)));
  if (fault.is_instant()) return label + " at " + std::to_string(fault.at);
  return label + " from " + std::to_string(fault.at) + " to " + std::to_string(fault.until);
}

std::string label_of(const Fault& fault, const Roles& roles) {
  return fault_label(fault, roles, milliseconds_text(std::abs(fault.amount)));
}

std::string fault_in_words(const Fault& fault, const Roles& roles) {
  const std::string label = fault_label(fault, roles, milliseconds_text(std::abs(fault.amount)));
  if (fault.is_instant()) return label + " at " + milliseconds_text(fault.at);
  return label + " from " + milliseconds_text(fault.at) + " to " + milliseconds_text(fault.until) + lost_messages_text(fault, roles);
}

std::string as_power_failure(const std::string& text_of_crash) {
  return "power failure" + text_of_crash.substr(name_of(Fault::Kind::crash).size());
}

std::string lost_messages_text(const Fault& fault, const Roles& roles) {
  return fault.lost_to.empty() ? "" : ", losing any messages in flight to " + node_set_text(fault.lost_to, roles);
}

std::vector<Node> nodes_hit(const Fault& fault, std::size_t nodes) {
  const bool is_round = fault.kind == Fault::Kind::round;
  if (!is_round && fault.kind != Fault::Kind::partition) return fault.nodes;
  const auto is_cut = [&](Node from, Node to) {
    if (!fault.blocked.empty()) return std::ranges::binary_search(fault.blocked, std::pair(from, to));
    return fault.cut == Cut::symmetric && fault.other_side.empty() && fault.side.contains(from) != fault.side.contains(to);
  };
  std::vector<Node> cut_off;
  for (std::size_t one = 0; one < nodes; ++one) {
    std::size_t reached = 0;
    for (std::size_t other = 0; other < nodes; ++other)
      reached += is_cut(node_at(one), node_at(other)) || is_cut(node_at(other), node_at(one)) ? 0U : 1U;
    if (is_round ? !fault.side.contains(node_at(one)) : reached < majority(nodes)) cut_off.push_back(node_at(one));
  }
  return cut_off;
}

Fault::Links links_of_node(Node node, std::size_t nodes) {
  Fault::Links links;
  for (std::size_t other = 0; other < nodes; ++other) {
    if (node_at(other) != node) links.insert(links.end(), {{node, node_at(other)}, {node_at(other), node}});
  }
  std::ranges::sort(links);
  return links;
}

}  // namespace clio::run

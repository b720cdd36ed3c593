// Lists of faults. Tested by tests/store/simulation_test.cpp and fault_table_test.cpp.
#include "src/simulator/scenario/faults.hpp"

#include <algorithm>
#include <type_traits>
#include <variant>

#include "checker/support/number_text.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"

namespace clio::run {
namespace {

/// "name=value": sets a member. False where there is no such member, the value is no number of its type, negative, or a ratio above 1.
bool set_member(Faults& faults, std::string_view item) {
  const std::size_t equals = item.find('=');
  const FaultMember* const member = fault_member_named(item.substr(0, equals));
  if (equals == std::string_view::npos || member == nullptr) return false;
  const std::string_view text = item.substr(equals + 1);
  if (member->name == "crash_every") faults.early_crash = 0;  // the user's rate wins
  return std::visit(
      [&](auto pointer) {
        auto value = faults.*pointer;
        if (!read_number_text(std::is_same_v<decltype(value), Time> ? in_microseconds(text) : std::string(text), value) || value < 0) return false;
        if (std::is_floating_point_v<decltype(value)> && !(value <= 1)) return false;
        faults.*pointer = value;
        return true;
      },
      member->field);
}

bool is_set(const Faults& faults, const FaultMember& member) {
  static const Faults kUsual;
  return std::visit([&](auto pointer) { return faults.*pointer != kUsual.*pointer; }, member.field);
}

}  // namespace

std::vector<std::string> names_before_parameters(std::string_view list) {
  std::vector<std::string> items = split_at_commas(list);
  std::stable_partition(items.begin(), items.end(), [](const std::string& item) { return item.find('=') == std::string::npos; });
  // crash_every resets early_crash.
  std::stable_partition(items.begin(), items.end(), [](const std::string& item) { return !item.starts_with("early_crash="); });
  return items;
}

bool set_faults(Faults& faults, std::string_view list, std::string* unknown) {
  for (const std::string& item : names_before_parameters(list)) {
    const std::string name = in_table_words(item);
    bool is_known = false;
    for (const FaultType& type : fault_table()) {
      if (type.in_store && (name == "all" || name == type.name)) is_known = set_faults(faults, *type.in_store);
    }
    if (!is_known && !set_member(faults, name)) {
      if (unknown != nullptr) *unknown = item;
      return false;
    }
  }
  return true;
}

std::optional<Faults> faults_named(std::string_view list, std::string* unknown) {
  Faults faults;
  return list == "none" || set_faults(faults, list, unknown) ? std::optional(faults) : std::nullopt;
}

Result<Faults, std::string> swarm_of_store(std::string_view list) {
  std::vector<Swarm::Kind> kinds;
  for (const std::string_view name : fault_names(kOfStore)) kinds.push_back({std::string(name), std::string(name)});
  kinds.insert(kinds.end(), {{"hold"}, {kRoundsName}});
  Result<Swarm, std::string> swarm = swarm_named(list, kinds);
  if (!swarm) return Unexpected(swarm.error());
  swarm->subject = Swarm::Subject::store;
  Faults faults;
  for (const std::string& item : swarm->fixed_items()) {
    if (!set_member(faults, item)) return Unexpected("found \"" + item + "\"; expected a parameter with a value, such as down_max=1");
  }
  faults.swarm = std::move(swarm).value();
  return faults;
}

Time slow_sync_of(const Faults& faults, std::uint64_t seed, Node node) {
  if (faults.slow_sync == 0) return faults.sync;
  return std::max(faults.sync, Random(seed).fork(kProfile).fork(index(node)).across(1 + faults.slow_sync / 4, faults.slow_sync));
}

NodeSet draw_lost_to(const Faults& faults, const Fault& crash, std::size_t nodes, Random& random) {
  NodeSet peers;
  for (const Node peer : crash.kill ? NodeSet() : NodeSet::first(nodes).without(crash.node())) {
    if (random.chance(faults.in_flight)) peers.insert(peer);
  }
  return peers;
}

std::string text_of(const Faults& faults) {
  if (faults.swarm) return faults.swarm->text();
  std::vector<std::string> items = faults.commands;
  for (const FaultMember* member : fault_members()) {
    if (!is_set(faults, *member)) continue;
    items.push_back(member->name + "=" + std::visit([&](auto pointer) { return number_as_text(faults.*pointer); }, member->field));
  }
  return items.empty() ? "none" : joined(items, ",");
}

std::string_view member_only_for_servers(const Faults& faults) {
  for (const FaultMember* member : fault_members()) {
    if ((member->subjects & kOfStore) == 0 && is_set(faults, *member)) return member->name;
  }
  return {};
}

std::vector<Fault::Kind> recurring_kinds(const Faults& faults, bool managed) {
  std::vector<Fault::Kind> kinds;
  for (const FaultType& type : fault_table()) {
    const bool comes = type.pace.every != nullptr && faults.*type.pace.every > 0 && (managed || !type.needs_manager);
    if (comes && type.kind && type.kind != Fault::Kind::command) kinds.push_back(*type.kind);
  }
  return kinds;
}

}  // namespace clio::run

// Tested by tests/store/fault_table_test.cpp.
#include "src/simulator/scenario/fault_table.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"

namespace clio::run {
namespace {

/// Histories name their faults in this order.
std::vector<FaultType> written_fault_types() {
  using Kind = Fault::Kind;
  using enum FaultType::Hits;
  using enum FaultType::InRealTime;
  constexpr FaultSubjects kBoth = kOfStore | kOfServers, kAll = kBoth | kOfNodes;
  constexpr bool kLasts = true;
  const auto change = [](std::string_view name, Kind kind, std::string_view family) {
    return FaultType{
        .name = name, .about = "", .kind = kind, .scheduled = kOfServers, .real_time = by_name, .is_late = true, .family = family};
  };
  return {
      {.name = "delay",
       .about = "All traffic between nodes is delayed.",
       .hits = links,
       .members = {{"delay_min", &Faults::delay_min, kBoth, kLasts},
                   {"delay_mean", &Faults::delay_mean, kBoth, kLasts},
                   {"far_min", &Faults::far_min, kOfStore, kLasts},
                   {"far_mean", &Faults::far_mean, kOfStore, kLasts},
                   {"lag", &Faults::lag, kBoth, kLasts}},
       .in_store = "delay_mean=3ms",
       .in_servers = "delay_mean=3ms",
       .in_nodes = "",
       .real_time = in_all},
      {.name = "loss",
       .about = "Datagrams are lost. On a connection, loss only causes a delay.",
       .kind = Kind::loss,
       .scheduled = kAll,
       .hits = links,
       .chance = {&Faults::loss, 0.25, 2, 100},
       .in_store = "loss=0.02",
       .in_servers = "loss=0.02",
       .in_nodes = "loss=0.02",
       .nemesis = 4,
       .words = {.one = "lost message", .by_amount = true}},
      {.name = "duplication",
       .about = "Datagrams arrive twice. With `old_duplicates=1`, a server also receives copies of old datagrams just after each restart.",
       .kind = Kind::duplication,
       .scheduled = kAll,
       .hits = links,
       .chance = {&Faults::duplication, 0.3, 5, 200},
       .members = {{"old_duplicates", &Faults::old_duplicates, kOfServers, kLasts}},
       .in_store = "duplication=0.02",
       .in_servers = "duplication=0.02",
       .in_nodes = "duplication=0.02",
       .nemesis = 5,
       .words = {.one = "duplicated message", .by_amount = true}},
      {.name = "reordering",
       .about = "Datagrams arrive out of order. On a connection, reordering only causes a delay.",
       .kind = Kind::reordering,
       .scheduled = kBoth,
       .hits = links,
       .chance = {&Faults::reordering, 0.3, 5, 200},
       .members = {{"reordering_max", &Faults::reordering_max, kBoth, kLasts}},
       .in_store = "reordering=0.05",
       .in_servers = "reordering=0.05",
       .words = {.one = "reordered message", .by_amount = true}},
      {.name = "partition",
       .about = "The network is partitioned: symmetrically, one-way, around a bridge node, as a ring, or intermittently.",
       .kind = Kind::partition,
       .scheduled = kAll,
       .hits = links,
       .pace = {.every = &Faults::partition_every, .length = &Faults::partition_for, .stream = 1},
       .members = {{"with_clients", &Faults::with_clients, kOfServers}},
       .in_store = "partition_every=500ms",
       .in_servers = "partition_every=4s,partition_for=3s",
       .in_nodes = "partition_every=4s,partition_for=3s",
       .real_time = in_all,
       .nemesis = 1},
      {.name = "clog",
       .about = "One node's links become slow.",
       .kind = Kind::clog,
       .scheduled = kBoth,
       .hits = links,
       .pace = {.every = &Faults::clog_every, .length = &Faults::clog_for, .amount = &Faults::clog_delay, .stream = 2},
       .members = {{"clog_delay", &Faults::clog_delay}},
       .in_store = "clog_every=700ms",
       .in_servers = "clog_every=4s,clog_for=3s",
       .real_time = in_all},
      {.name = "crash",
       .about = "A node is killed, and later restarts with its data directory. `kill` is an alias.",
       .kind = Kind::crash,
       .scheduled = kAll,
       .pace = {.every = &Faults::crash_every, .length = &Faults::crash_for, .stream = 3},
       .members = {{"down_max", &Faults::down_max},
                   {"together", &Faults::together},
                   {"aimed", &Faults::aimed},
                   {"early_crash", &Faults::early_crash}},
       .in_store = "crash_every=500ms,aimed=0.6,early_crash=1,in_flight=0.75",
       .in_servers = "crash_every=4s,crash_for=3s,aimed=0.6,early_crash=1",
       .in_nodes = "crash_every=4s,crash_for=3s,aimed=0.6",
       .real_time = in_all,
       .nemesis = 2,
       .words = {"crash", "crashes"}},
      {.name = "pause",
       .about = "A node is paused, and later resumes.",
       .kind = Kind::pause,
       .scheduled = kAll,
       .pace = {.every = &Faults::pause_every, .length = &Faults::pause_for, .stream = 4},
       .in_store = "pause_every=600ms",
       .in_servers = "pause_every=4s,pause_for=3s",
       .in_nodes = "pause_every=4s,pause_for=3s",
       .real_time = in_all,
       .nemesis = 3},
      {.name = "slow",
       .about = "A node processes each step slowly.",
       .kind = Kind::slow,
       .scheduled = kOfStore,
       .pace = {.every = &Faults::slow_every, .length = &Faults::slow_for, .amount = &Faults::slow_step, .stream = 5},
       .members = {{"slow_step", &Faults::slow_step, kOfStore}},
       .in_store = "slow_every=800ms",
       .words = {"slowdown"}},
      {.name = "replace",
       .about = "A node restarts with an empty data directory.",
       .kind = Kind::replace,
       .scheduled = kBoth,
       .pace = {.every = &Faults::replace_every, .length = &Faults::replace_for, .stream = 6},
       .in_store = "replace_every=1200ms",
       .in_servers = "replace_every=8s,replace_for=3s",
       .real_time = by_name,
       .by_name = true,
       .needs_manager = true,
       .words = {"replaced disk"}},
      {.name = "leave",
       .about = "A node leaves the cluster, and later rejoins it.",
       .kind = Kind::leave,
       .scheduled = kOfStore,
       .pace = {.every = &Faults::leave_every, .length = &Faults::leave_for, .stream = 7},
       .in_store = "leave_every=900ms",
       .needs_manager = true,
       .words = {"departure"}},
      {.name = "join", .about = "", .kind = Kind::join, .scheduled = kOfStore, .needs_manager = true},
      {.name = "hold",
       .about = "",
       .kind = Kind::hold,
       .scheduled = kBoth,
       .hits = links,
       .real_time = by_name,
       .words = {"delayed connection"}},
      {.name = "round", .about = "", .kind = Kind::round, .scheduled = kBoth, .hits = links, .words = {"partition round"}},
      {.name = "clock",
       .about = "Clocks are skewed and drift, and a server's wall clock jumps by up to 10 s.",
       .kind = Kind::clock,
       .scheduled = kAll,
       .pace = {.every = &Faults::clock_every, .length = &Faults::clock_for, .stream = 9},
       .members = {{"skew_max", &Faults::skew_max, kBoth, kLasts},
                   {"drift_ppm", &Faults::drift_ppm, kBoth, kLasts},
                   {"clock_jump", &Faults::clock_jump, kBoth}},
       .in_store = "skew_max=50ms,drift_ppm=5000",
       .in_servers = "skew_max=50ms,drift_ppm=5000,clock_every=4s,clock_for=3s,clock_jump=10s",
       .in_nodes = "clock_every=4s,clock_for=3s,clock_jump=10s",
       .nemesis = 6,
       .words = {"clock jump"}},
      {.name = "disk",
       .about = "Disk syncs are not instantaneous, and most crashes are [power failures](disks.md).",
       .hits = disk,
       .members = {{"sync", &Faults::sync, kBoth, kLasts},
                   {"slow_sync", &Faults::slow_sync, kBoth, kLasts},
                   {"torn", &Faults::torn},
                   {"in_flight", &Faults::in_flight},
                   {"forgets", &Faults::forgets, kOfServers, kLasts},
                   {"kills", &Faults::kills, kOfServers},
                   {"in_sync", &Faults::in_sync, kOfServers},
                   {"garbage", &Faults::garbage, kOfServers, kLasts}},
       .in_store = "sync=500us,torn=0.5",
       .in_servers = "sync=500us,torn=0.5,in_flight=0.75,forgets=1,kills=0.3,in_sync=0.5",
       .words = {"power failure that lost data", "power failures that lost data"}},
      {.name = "reset",
       .about = "A node's connections are reset.",
       .kind = Kind::reset,
       .scheduled = kBoth,
       .pace = {.every = &Faults::reset_every, .stream = 8},
       .in_servers = "reset_every=4s",
       .real_time = by_name},
      {.name = "split",
       .about = "One in twenty writes on a connection arrives in several pieces.",
       .hits = links,
       .chance = {&Faults::split, 0.25, 5, 200},
       .in_servers = "split=0.05",
       .words = {.one = "split packet", .by_amount = true}},
      {.name = "corrupt",
       .about = "A node is killed, and a bit or a sector of a file [that it wrote](disks.md#broken-disks) is damaged.",
       .kind = Kind::corrupt,
       .scheduled = kOfServers,
       .hits = disk,
       .pace = {.every = &Faults::corrupt_every, .length = &Faults::corrupt_for, .stream = 11},
       .in_servers = "corrupt_every=4s,corrupt_for=3s",
       .by_name = true,
       .words = {"damaged file"}},
      {.name = "io-error",
       .about = "A third of the writes and syncs fail with `EIO`.",
       .kind = Kind::io_error,
       .scheduled = kOfServers,
       .hits = disk,
       .pace = {.every = &Faults::io_error_every, .length = &Faults::io_error_for, .stream = 12},
       .in_servers = "io_error_every=4s,io_error_for=3s",
       .by_name = true,
       .words = {"failed write or sync", "failed writes and syncs", true}},
      {.name = "full",
       .about = "The disk is full: writes that grow a file fail with `ENOSPC`.",
       .kind = Kind::full,
       .scheduled = kOfServers,
       .hits = disk,
       .pace = {.every = &Faults::full_every, .length = &Faults::full_for, .stream = 13},
       .in_servers = "full_every=4s,full_for=3s",
       .by_name = true,
       .words = {"write to a full disk", "writes to a full disk", true}},
      {.name = "restart",
       .about = "A node receives SIGTERM, and later restarts. It must shut down without crashing, and is killed if that takes over 10 s.",
       .kind = Kind::restart,
       .scheduled = kOfServers,
       .pace = {.every = &Faults::restart_every, .length = &Faults::restart_for, .stream = 16},
       .in_servers = "restart_every=4s,restart_for=3s",
       .real_time = in_all,
       .is_late = true},
      {.name = "stall",
       .about = "A single disk sync on one node takes longer than a leader election.",
       .kind = Kind::stall,
       .scheduled = kOfServers,
       .hits = disk,
       .pace = {.every = &Faults::stall_every, .length = &Faults::stall_for, .amount = &Faults::stall_takes, .stream = 17},
       .members = {{"stall_takes", &Faults::stall_takes, kOfServers}},
       .in_servers = "stall_every=4s,stall_for=3s",
       .is_late = true},
      {.name = "threads",
       .about = "Individual threads are paused at locks and between source lines, which exposes [race conditions](races.md).",
       .kind = Kind::threads,
       .scheduled = kOfServers,
       .members = {{"preempts", &Faults::preempts, kOfServers, kLasts}, {"threads_for", &Faults::threads_for, kOfServers}},
       .in_servers = "preempts=1,threads_for=200ms",
       .by_name = true,
       .words = {"paused thread"},
       .is_late = true},
      change("add", Kind::add, kMembersName),
      change("remove", Kind::remove, kMembersName),
      change("upgrade", Kind::upgrade, kVersionsName),
      change("rollback", Kind::rollback, kVersionsName),
      change("finalize", Kind::finalize, kVersionsName),
      {.name = "command",
       .about = "",
       .kind = Kind::command,
       .scheduled = kOfServers,
       .pace = {.every = &Faults::command_every, .length = &Faults::command_for},
       .real_time = by_name},
  };
}

void add_implied_members(FaultType& type) {
  std::string stem(type.name);
  std::ranges::replace(stem, '-', '_');
  const FaultSubjects listed = (type.in_store ? kOfStore : 0) | (type.in_servers ? kOfServers : 0);
  const FaultSubjects paced = type.in_store ? type.scheduled : type.scheduled & ~kOfStore;
  if (type.pace.every != nullptr) type.members.push_back({stem + "_every", type.pace.every, paced});
  if (type.pace.length != nullptr) type.members.push_back({stem + "_for", type.pace.length, paced});
  if (type.chance.ratio != nullptr) type.members.push_back({stem, type.chance.ratio, listed, /*lasts=*/true});
}

}  // namespace

std::span<const FaultType> fault_table() {
  static const std::vector<FaultType> kTable = [] {
    std::vector<FaultType> types = written_fault_types();
    for (FaultType& type : types) add_implied_members(type);
    return types;
  }();
  return kTable;
}

const FaultType& type_of(Fault::Kind kind) {
  const std::span<const FaultType> table = fault_table();
  const auto found = std::ranges::find_if(table, [&](const FaultType& type) { return type.kind == kind; });
  CLIO_ASSERT(found != table.end());
  return *found;
}

const FaultType* fault_type_named(std::string_view name) {
  for (const FaultType& type : fault_table()) {
    if (type.name == name) return &type;
  }
  return nullptr;
}

std::string in_table_words(std::string_view item) {
  constexpr std::string_view kAlias = "kill";
  const bool is_alias = item == kAlias || item.starts_with("kill_every=") || item.starts_with("kill_for=");
  return is_alias ? "crash" + std::string(item.substr(kAlias.size())) : std::string(item);
}

std::vector<std::string_view> fault_names(FaultSubjects subject) {
  std::vector<std::string_view> names;
  for (const FaultType& type : fault_table()) {
    if (type.stands_for(subject)) names.push_back(type.name);
  }
  return names;
}

std::vector<Fault::Kind> scheduled_kinds(FaultSubjects subject) {
  std::vector<Fault::Kind> kinds;
  for (const FaultType& type : fault_table()) {
    if (type.kind && (type.scheduled & subject) != 0) kinds.push_back(*type.kind);
  }
  return kinds;
}

const std::vector<const FaultMember*>& fault_members() {
  static const std::vector<const FaultMember*> kMembers = [] {
    std::vector<const FaultMember*> members;
    for (const FaultType& type : fault_table()) {
      for (const FaultMember& member : type.members) members.push_back(&member);
    }
    const Faults faults;
    const auto place = [&](const FaultMember* member) {
      return std::visit([&](auto field) -> const void* { return &(faults.*field); }, member->field);
    };
    std::ranges::sort(members, [&](const FaultMember* one, const FaultMember* other) { return place(one) < place(other); });
    return members;
  }();
  return kMembers;
}

const FaultMember* fault_member_named(std::string_view name) {
  for (const FaultMember* member : fault_members()) {
    if (member->name == name) return member;
  }
  return nullptr;
}

}  // namespace clio::run

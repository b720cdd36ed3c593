#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/scenario/changes.hpp"
#include "src/simulator/scenario/episode_odds.hpp"
#include "src/simulator/scenario/fault.hpp"
#include "src/simulator/scenario/focus.hpp"
#include "src/simulator/scenario/random.hpp"
#include "src/simulator/scenario/round_odds.hpp"
#include "src/simulator/scenario/swarm.hpp"

namespace clio::run {

/// What goes wrong in a run, and how often: named ratios of messages, and mean intervals of what happens now and then (0: never).
/// All times in microseconds. Each number belongs to a row of fault_table.hpp.
struct Faults {
  // Every message.
  Time delay_min = 200;         ///< the least that a message takes
  Time delay_mean = 300;        ///< and on average as much more
  Time far_min = 0, far_mean = 0;  ///< likewise, on top, for messages from one place to another: each node is a place, with the sessions beside it
  Time lag = 0;                 ///< on average as much more again, until the faults heal
  double loss = 0;              ///< of messages between nodes, and between clients and nodes
  double duplication = 0;
  std::uint32_t old_duplicates = 0;  ///< 1: after each restart, a server gets copies of datagrams that were sent to it before
  double reordering = 0;        ///< of messages that are held back by up to `reordering_max`
  Time reordering_max = 20 * kMillisecond;
  // The network, now and then.
  Time partition_every = 0, partition_for = 150 * kMillisecond;
  Time clog_every = 0, clog_for = 100 * kMillisecond;   ///< one node's links become slow
  Time clog_delay = 40 * kMillisecond;                  ///< by up to this much
  // Nodes.
  Time crash_every = 0, crash_for = 150 * kMillisecond; ///< fail-stop, then a restart from what is durable
  Time pause_every = 0, pause_for = 100 * kMillisecond; ///< the process stands still, then goes on
  Time slow_every = 0, slow_for = 200 * kMillisecond;   ///< each step takes `slow_step`
  Time slow_step = 2 * kMillisecond;
  Time replace_every = 0, replace_for = 250 * kMillisecond;  ///< a node leaves and comes back with an empty disk (only where a manager lets it join)
  Time leave_every = 0, leave_for = 300 * kMillisecond;      ///< a node asks to leave, and later to join again (only where there is a manager to ask)
  Time skew_max = 0;            ///< clocks start up to this far apart
  std::uint32_t drift_ppm = 0;  ///< and run up to this much fast or slow, parts per million
  // Disks.
  Time sync = 100;              ///< making a record durable takes about this long
  Time slow_sync = 0;           ///< or up to this long until the faults heal; each node has its own speed
  double torn = 0;              ///< of crashes during a sync: part of what was being written is there; else none of it
  double together = 0;          ///< of crashes, those that take other nodes along, as far as `down_max` allows
  double aimed = 0;             ///< of the other crashes, those that wait for an update (aimed_crashes.hpp)
  std::uint32_t early_crash = 0;  ///< 1: a crash comes in the first half of the updates; setting `crash_every` clears this
  double in_flight = 0;         ///< per peer: a failing machine loses its messages in flight to that peer
  // Only for other people's servers (src/simulator/servers/server_faults.hpp).
  double with_clients = 0;                     ///< of partitions, those that cut each client off with its own node
  Time reset_every = 0;                        ///< a node's connections are reset
  Time clock_every = 0, clock_for = 0;         ///< a node's wall clock jumps, and later jumps back
  Time clock_jump = 0;                         ///< by up to this much, forward or back
  std::uint32_t down_max = 0;                  ///< how many nodes may be down at a time; 0: a minority
  std::uint32_t forgets = 0;                   ///< 1: a crash is a power failure, which forgets what was written and not synced
  double kills = 0;                            ///< of such crashes, those that are only a kill
  double in_sync = 0;                          ///< of all crashes, those that wait for a sync
  double garbage = 0;                          ///< of torn power failures, those that leave random bytes in appends
  double split = 0;                            ///< of what connections carry to nodes, the packets that arrive in pieces
  Time corrupt_every = 0, corrupt_for = 0;     ///< a file is damaged, always on the same minority of the nodes
  Time io_error_every = 0, io_error_for = 0;   ///< some writes and syncs of a node fail
  Time full_every = 0, full_for = 0;           ///< a node's disk is full
  Time restart_every = 0, restart_for = 0;     ///< a node is asked to end, and started again
  Time stall_every = 0, stall_for = 0;         ///< if a node syncs during that time,
  Time stall_takes = 5 * kSecond;              ///< the first sync takes so long
  std::uint32_t preempts = 0;                  ///< 1: servers are started so that single threads can be held
  Time threads_for = 0;                        ///< and they are, for up to this long
  std::vector<std::string> commands = {};      ///< the names of the user's own faults, and of the changes of the server file
  Time command_every = 4 * kSecond, command_for = 3 * kSecond;  ///< of each of them

  std::optional<Swarm> swarm = {};  ///< if it is there, draw_profile() decides all other members
  // Only a swarm draws these.
  Time calm = 0;                          ///< no fault is drawn for the beginning of the run
  std::optional<RoundOdds> rounds = {};  ///< the run is played in rounds
  std::optional<Focus> focus = {};
  std::optional<EpisodeOdds> episodes = {};  ///< the run consists of episodes
  bool upgrades_at_once = false;          ///< all nodes are stopped for an upgrade

  friend bool operator==(const Faults&, const Faults&) = default;
};

/// The name of a member that is set although only other people's servers have it; empty if there is none.
[[nodiscard]] std::string_view member_only_for_servers(const Faults& faults);

/// "none", or items separated by commas: "all", the name of a kind, or a member and its value ("loss=0.05"). Without a value where an item is
/// none of these (then `unknown` names it).
[[nodiscard]] std::optional<Faults> faults_named(std::string_view list, std::string* unknown = nullptr);
/// Returns the items of such a list in the order in which they apply, so that a parameter wins over the defaults of a name.
[[nodiscard]] std::vector<std::string> names_before_parameters(std::string_view list);
/// Adds such a list to `faults`. False if an item is unknown.
[[nodiscard]] bool set_faults(Faults& faults, std::string_view list, std::string* unknown = nullptr);
/// Reads a list with "swarm" for the included store. The error says what was expected.
[[nodiscard]] Result<Faults, std::string> swarm_of_store(std::string_view list);
/// How long a sync of the node takes until the faults heal.
[[nodiscard]] Time slow_sync_of(const Faults& faults, std::uint64_t seed, Node node);
/// The list of a swarm, or else the commands and the members that differ from no faults: "loss=0.02,crash_every=600000".
[[nodiscard]] std::string text_of(const Faults& faults);

/// Generates Fault::lost_to for a crash, among the first `nodes` nodes. A server that is only killed loses nothing.
[[nodiscard]] NodeSet draw_lost_to(const Faults& faults, const Fault& crash, std::size_t nodes, Random& random);

/// The kinds that draw_schedule() is asked for.
[[nodiscard]] std::vector<Fault::Kind> recurring_kinds(const Faults& faults, bool managed);

/// Draws what goes wrong from 0 to `duration`; everything has healed by then. `nodes` replicas may crash; `reachable` nodes (the manager
/// included) may be cut off. Sorted by `at`. At most a minority of the replicas is down at a time, and at most a minority ever loses its disk.
/// With roles, that holds for each of them, and one node of a small role counts as a minority.
[[nodiscard]] std::vector<Fault> draw_schedule(const Faults& faults, std::size_t nodes, std::size_t reachable, bool managed, Time duration, Random random,
                                               const Roles& roles = {}, const Changes& changes = kNoChanges);

}  // namespace clio::run

#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/scenario/cluster.hpp"

namespace clio::run {

/// The shape of a partition.
enum class Cut : std::uint8_t {
  symmetric,  ///< messages between Fault::side and the other nodes are lost in both directions
  one_way,    ///< messages from `side` to the other nodes are lost
  bridge,     ///< like symmetric, but Fault::node() still reaches all nodes
  ring,       ///< the nodes form a ring, and each node reaches just enough of its neighbours to form a majority
  flapping    ///< like symmetric, but switched on and off periodically
};

/// One injected fault, with its start and end time. The table in fault_table.hpp lists which systems under test support each kind.
struct Fault {
  enum class Kind : std::uint8_t {
    partition,
    clog,
    crash,
    pause,
    slow,
    replace,      ///< a crash after which the disk is empty
    leave,        ///< the node asks to leave the cluster, and asks to rejoin at `until`
    join,         ///< the node starts as a spare and requests to join at `at` (never generated from a seed)
    hold,         ///< the node's packets to the nodes in `side` are delayed by `amount`; 0 delays them until the fault ends
    reset,        ///< the node's connections are reset at `at`; if `side` is set, only its connections to those nodes
    clock,        ///< the node's wall clock is ahead by `amount`, which may be negative
    loss,         ///< the fraction `ratio` of the messages between nodes is lost; see also is_message_fault()
    duplication,  ///< the fraction `ratio` of the messages between nodes arrives twice; see also is_message_fault()
    corrupt,      ///< a file of the node is damaged, and the node is restarted
    io_error,     ///< some of the node's writes and syncs fail
    full,         ///< the node's files cannot grow
    command,      ///< the user's command `name` runs for the node, and is undone at `until`
    round,        ///< only the nodes in `side` can communicate; their queued packets are delivered at intervals of `amount`
    restart,      ///< the node receives SIGTERM, and is restarted at `until`
    stall,        ///< the node's first disk sync after time `at` lasts for `amount`
    add,          ///< runs the user's command that adds the node to the cluster
    remove,       ///< runs the user's command that removes the node from the cluster
    upgrade,      ///< a restart with the next version
    rollback,     ///< a restart with the previous version
    finalize,     ///< runs the user's command that makes an upgrade final
    threads,      ///< a thread of the node that reaches a site (a code location) is paused there until the fault ends
    reordering    ///< see is_message_fault()
  };
  /// A sorted list of (sender, receiver) pairs.
  using Links = std::vector<std::pair<Node, Node>>;

  Kind kind = Kind::crash;
  Time at = 0, until = 0;        ///< the fault is healed at `until`; for example, a crashed node restarts then
  std::vector<Node> nodes = {};  ///< the affected nodes; for a partition, the bridge node
  NodeSet side = {};             ///< one side of a partition, the connected nodes of a round, or the peers for `hold` and `reset`
  Cut cut = Cut::symmetric;
  Time amount = 0;     ///< the delay for `clog` and `hold`, a `slow` node's time per processing step, or the period of Cut::flapping
  bool torn = false;   ///< for a crash: the write in progress is only partly persisted
  Links blocked = {};  ///< for a partition of Maelstrom nodes: the blocked links, which replace `side` and `cut`
  double ratio = 0;
  bool kill = false;          ///< for a crash: only the process is killed, so unsynced data survives even if power failures are enabled
  bool in_sync = false;       ///< for a crash: the crash waits until the node is syncing a file, but no longer than longest_wait()
  bool sector = false;        ///< for `corrupt`: a whole sector is damaged instead of a bit
  bool with_clients = false;  ///< for a partition: each client is on the same side as the node that it is configured to use
  std::string name = {};      ///< the name of the user's command or, for `threads`, of the binary that contains the site
  NodeSet other_side = {};    ///< for a partition: the nodes that are disconnected from `side`; empty means all other nodes
  bool connects = false;      ///< for a round, or a `hold` with `amount` 0: connection handshakes still get through
  /// For a `hold` fault with `amount` 0: if true, only the packets that are in flight when the fault begins are delayed. Later packets
  /// overtake them, except on the same connection, where the order is preserved.
  bool overtaken = false;
  std::uint64_t address = 0;  ///< for `threads`: the address of the site in the binary
  std::uint32_t skip = 0;     ///< for `threads`: how many times threads pass the site before one is paused
  /// For a crash of the included store, or a power failure: the peers that never receive the messages that the node still has in flight.
  NodeSet lost_to = {};

  /// The first of `nodes`, or kNobody.
  [[nodiscard]] Node node() const { return nodes.empty() ? kNobody : nodes.front(); }
  /// True if the fault happens at `at` and has no duration.
  [[nodiscard]] bool is_instant() const { return kind == Kind::join || kind == Kind::reset || is_change_by_command(); }
  [[nodiscard]] bool is_change_by_command() const { return kind == Kind::add || kind == Kind::remove || kind == Kind::finalize; }
  [[nodiscard]] bool moves_version() const { return kind == Kind::upgrade || kind == Kind::rollback; }
  [[nodiscard]] bool takes_node_down() const {
    return kind == Kind::crash || kind == Kind::replace || kind == Kind::restart || moves_version();
  }
  /// True if the fault hits the messages that node() sends to receiver() while it lasts. kNobody stands for the clients. A message is lost,
  /// arrives `amount` later (reordering), or has a copy that takes `amount`. If `skip` is n > 0, only the n-th message is hit.
  [[nodiscard]] bool is_message_fault() const {
    return (kind == Kind::loss || kind == Kind::duplication || kind == Kind::reordering) && ratio == 0;
  }
  /// True for a message fault that instead lets copies of old datagrams reach a restarted receiver. `skip` then counts these datagrams.
  [[nodiscard]] bool repeats_old_datagrams() const { return is_message_fault() && kind == Kind::duplication && amount == 0; }
  [[nodiscard]] Node receiver() const { return side.empty() ? kNobody : side.at(0); }
  [[nodiscard]] bool holds_thread() const { return kind == Kind::threads; }
  [[nodiscard]] bool is_of_disk() const;
  /// Returns the maximum time for which a crash with `in_sync` waits for the node to begin a sync.
  [[nodiscard]] Time longest_wait() const { return amount > 0 ? amount : (until - at) / 2; }
  friend bool operator==(const Fault&, const Fault&) = default;

  /// Calls `f` with the name and value of each data member. This fails to compile if a member is missing from the list.
  template <class Self, class Fields>
  static void fields(Self& self, Fields&& f) {
    auto& [kind, at, until, nodes, side, cut, amount, torn, blocked, ratio, kill, in_sync, sector, with_clients, name, other_side, connects,
           overtaken, address, skip, lost_to] = self;
    f("kind", kind), f("at", at), f("until", until), f("nodes", nodes), f("side", side), f("cut", cut), f("amount", amount);
    f("torn", torn), f("blocked", blocked), f("ratio", ratio), f("kill", kill), f("in_sync", in_sync), f("sector", sector);
    f("with_clients", with_clients), f("name", name), f("other_side", other_side), f("connects", connects), f("overtaken", overtaken);
    f("address", address), f("skip", skip), f("lost_to", lost_to);
  }
};

/// A thread that a `threads` fault has paused.
struct HeldThread {
  Fault fault;
  Time from = 0, to = 0;
  std::string place = {};  ///< "kv.go:212" or a function name; looked up only in traced runs
};

/// Returns the code location at which a `threads` fault pauses a thread, such as "kv+0x4a10".
[[nodiscard]] std::string site_of(const Fault& fault);
/// Describes a paused thread for reports: its node, the duration of the pause, and the code location.
[[nodiscard]] std::string text_of(const HeldThread& held, const Roles& roles);

[[nodiscard]] std::string_view name_of(Fault::Kind kind);
[[nodiscard]] std::string_view name_of(Cut cut);
/// Returns the name of the fault's kind, or the name of its command.
[[nodiscard]] std::string name_of(const Fault& fault);
/// Groups related faults for reports. Returns "members" for a membership change, "versions" for a version change, or else name_of(fault).
[[nodiscard]] std::string family_of(const Fault& fault);
/// Describes a fault for traces: "partition (one-way) {n0,n1} from 120000 to 270000".
[[nodiscard]] std::string text_of(const Fault& fault, const Roles& roles = {});
/// Describes a fault for a history's annotations, without its times: "crash of n0".
[[nodiscard]] std::string label_of(const Fault& fault, const Roles& roles = {});
/// Turns a description of a crash, such as "crash of n0", into "power failure of n0".
[[nodiscard]] std::string as_power_failure(const std::string& text_of_crash);
/// Returns ", losing any messages in flight to {n1,n2}" for a crash with Fault::lost_to, and otherwise "".
[[nodiscard]] std::string lost_messages_text(const Fault& fault, const Roles& roles = {});
/// Describes a fault for users: "crash of n0 from 191 ms to 422 ms".
[[nodiscard]] std::string fault_in_words(const Fault& fault, const Roles& roles = {});

/// Returns the nodes that the fault affects, which are usually Fault::nodes. For a round, they are the nodes outside `side`. For a
/// partition, they are the nodes that are certainly disconnected from a majority.
[[nodiscard]] std::vector<Node> nodes_hit(const Fault& fault, std::size_t nodes);

/// Returns the links that must be blocked to isolate `node`.
[[nodiscard]] Fault::Links links_of_node(Node node, std::size_t nodes);

}  // namespace clio::run

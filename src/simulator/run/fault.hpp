#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/run/cluster.hpp"

namespace clio::run {

/// How a partition cuts the network.
enum class Cut : std::uint8_t {
  symmetric,  ///< between `side` and the rest, both ways
  one_way,    ///< what `side` sends to the rest is lost
  bridge,     ///< between `side` and the rest, but the fault's node reaches everybody
  ring,       ///< each node reaches only its nearest neighbours in a ring, as many as make a majority with itself
  flapping    ///< symmetric, on and off
};

/// One thing that goes wrong for a while. Each kind has a row in fault_table.hpp, which says who has it.
struct Fault {
  enum class Kind : std::uint8_t {
    partition,
    clog,
    crash,
    pause,
    slow,
    replace,      ///< a crash after which the disk is empty
    leave,        ///< the node asks to leave, and to join again at `until`
    join,         ///< the node is a spare from the run's beginning and asks to join at `at` (never drawn)
    hold,         ///< what the node sends to `side` takes `amount` longer; without an amount it waits until the fault ends
    reset,        ///< the node's connections are reset at `at`; with a `side`, only those to these nodes
    clock,        ///< the node's wall clock is ahead by `amount`, which may be negative
    loss,         ///< `ratio` of the messages between nodes are lost
    duplication,  ///< `ratio` of them arrive twice
    corrupt,      ///< a file of the node is damaged, and the node is started again
    io_error,     ///< some of the node's writes and syncs fail
    full,         ///< the node's files cannot grow
    command,      ///< the user's command `name` runs for the node, and is undone at `until`
    round,        ///< only the nodes of `side` hear each other, and all other packets wait; those that have waited come `amount` apart
    restart,      ///< the node gets SIGTERM, and starts again at `until`
    stall,        ///< the node's first sync from `at` on takes `amount`
    add,          ///< the user's command makes the node a member
    remove,       ///< or takes it out of the members
    upgrade,      ///< a restart with the next version
    rollback,     ///< or with the one before
    finalize,     ///< the user's command makes an upgrade final
    threads       ///< a thread of the node that reaches a site is held there until the fault ends
  };
  /// Senders and receivers, sorted.
  using Links = std::vector<std::pair<Node, Node>>;

  Kind kind = Kind::crash;
  Time at = 0, until = 0;        ///< `until` is when it heals, such as the restart of a crash
  std::vector<Node> nodes = {};  ///< those that it hits; of a partition, the bridge
  NodeSet side = {};             ///< of a partition or round; of hold and reset, the other ends
  Cut cut = Cut::symmetric;
  Time amount = 0;     ///< of clog and hold, the delay; of slow, a step's time; of a flapping partition, the period
  bool torn = false;   ///< of a crash: part of what was being written is there
  Links blocked = {};  ///< of a partition of Maelstrom's nodes, instead of `side` and `cut`
  double ratio = 0;
  bool kill = false;          ///< of a crash under the fault disk: it is no power failure, so nothing is lost
  bool in_sync = false;       ///< of a crash: it waits for a sync, but at most longest_wait()
  bool sector = false;        ///< of corrupt: a sector is damaged, not a bit
  bool with_clients = false;  ///< of a partition: each client is on the side of its own node
  std::string name = {};      ///< of a command; of threads, the file of the site
  NodeSet other_side = {};    ///< of a partition: only the links between `side` and these are cut; empty: all other nodes
  bool connects = false;      ///< of a round: handshakes do not wait
  bool overtaken = false;     ///< of a hold without an amount: only what has arrived before it waits, and the rest of those connections
  std::uint64_t address = 0;  ///< of threads: the site in its file
  std::uint32_t skip = 0;     ///< of threads: so many arrivals pass first

  /// The first of `nodes`, or kNobody.
  [[nodiscard]] Node node() const { return nodes.empty() ? kNobody : nodes.front(); }
  /// Whether it happens at `at` and does not last.
  [[nodiscard]] bool is_instant() const { return kind == Kind::join || kind == Kind::reset || is_change_by_command(); }
  [[nodiscard]] bool is_change_by_command() const { return kind == Kind::add || kind == Kind::remove || kind == Kind::finalize; }
  [[nodiscard]] bool moves_version() const { return kind == Kind::upgrade || kind == Kind::rollback; }
  [[nodiscard]] bool holds_thread() const { return kind == Kind::threads; }
  [[nodiscard]] bool is_of_disk() const;
  /// Of a crash in a sync.
  [[nodiscard]] Time longest_wait() const { return amount > 0 ? amount : (until - at) / 2; }
  friend bool operator==(const Fault&, const Fault&) = default;

  /// Calls `f` with each member's name and value. It does not compile if one is missing.
  template <class Self, class Fields>
  static void fields(Self& self, Fields&& f) {
    auto& [kind, at, until, nodes, side, cut, amount, torn, blocked, ratio, kill, in_sync, sector, with_clients, name, other_side, connects,
           overtaken, address, skip] = self;
    f("kind", kind), f("at", at), f("until", until), f("nodes", nodes), f("side", side), f("cut", cut), f("amount", amount);
    f("torn", torn), f("blocked", blocked), f("ratio", ratio), f("kill", kill), f("in_sync", in_sync), f("sector", sector);
    f("with_clients", with_clients), f("name", name), f("other_side", other_side), f("connects", connects), f("overtaken", overtaken);
    f("address", address), f("skip", skip);
  }
};

/// What came of a fault of the kind threads.
struct HeldThread {
  Fault fault;
  Time from = 0, to = 0;
  std::string place = {};  ///< "kv.go:212" or a function. Only a traced run looks it up
};

/// "kv+0x4a10".
[[nodiscard]] std::string site_of(const Fault& fault);
/// "a thread of n1 held for 84 ms at kv.go:212".
[[nodiscard]] std::string text_of(const HeldThread& held, const Roles& roles);

[[nodiscard]] std::string_view name_of(Fault::Kind kind);
[[nodiscard]] std::string_view name_of(Cut cut);
/// The name of its kind, or of its command.
[[nodiscard]] std::string name_of(const Fault& fault);
/// What reports say that a failure needs: "members" or "versions" for a change, and else its name.
[[nodiscard]] std::string family_of(const Fault& fault);
/// For traces: "partition (one-way) {n0,n1} from 120000 to 270000".
[[nodiscard]] std::string text_of(const Fault& fault, const Roles& roles = {});
/// For annotations, without its times: "crash of n0".
[[nodiscard]] std::string label_of(const Fault& fault, const Roles& roles = {});
/// For people: "crash of n0 from 191 ms to 422 ms".
[[nodiscard]] std::string fault_in_words(const Fault& fault, const Roles& roles = {});

/// The nodes at which a fault is aimed. Those of a round or a partition are the ones that it surely cuts off from a majority.
[[nodiscard]] std::vector<Node> nodes_hit(const Fault& fault, std::size_t nodes);

/// The links that cut one node off.
[[nodiscard]] Fault::Links links_of_node(Node node, std::size_t nodes);

}  // namespace clio::run

// Raft, with pipelined entries and reads by a round of heartbeats. What is committed is applied at once.
// Members change one at a time, and a change counts as soon as it is in a node's log (chapter 4 of Ongaro's thesis).
// A removed node keeps running, and may be added again.
//
// A node is one loop: wait, handle what has arrived, sync the log, send.
#include <algorithm>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "tests/raft/commands.hpp"
#include "tests/raft/network.hpp"
#include "tests/raft/storage.hpp"

namespace raftkv {

namespace {

constexpr Number kHeartbeat = 100, kElectionMin = 300, kElectionMax = 600, kLifetime = 600'000;
constexpr Number kBatchMax = 3, kSnapshotEvery = 24;  // small, so that short runs have many batches and snapshots
constexpr Number kFarewells = 2;

class Node {
 public:
  Node(Number id, const std::string& folder, const Numbers& ports)
      : id_(id), size_(static_cast<Number>(ports.size())), disk_(folder, machine_), network_(id, ports), peers_(ports.size()) {
    read_members();
    say("started v%ld in term %ld with a snapshot at %ld and a log up to %ld", options.version, disk_.term, disk_.base(), disk_.last());
    delay_election();
  }

  void run() {
    for (const Number end = now() + kLifetime; now() < end;) {
      if (std::exchange(said_members_, members().bits) != members().bits) say("members are %s", members().text().c_str());
      const Number until = role_ == Role::follower ? deadline_ : std::min(deadline_, heartbeat_);
      network_.receive(until, [this](Number caller, Reader message) { handle(caller, message); });
      tick();
      if (role_ == Role::leader) advance();
      if (role_ == Role::leader) replicate();
      // Bug: a follower acknowledges entries, and syncs them right afterwards.
      if (planted("ack-before-sync") && role_ == Role::follower && leader_ != kNobody) network_.flush();
      disk_.sync();
      network_.flush();
      if (committed() >= disk_.base() + kSnapshotEvery && disk_.term_at(committed()) == machine_.term) {
        say("taking a snapshot at %ld", committed());
        disk_.save_snapshot(machine_);
      }
    }
  }

 private:
  enum class Role { follower, candidate, leader };
  struct Peer {
    Number next = 0, match = 0;  ///< as in the Raft paper
    Number round = 0;            ///< the latest round of heartbeats that it has answered
    Number votes = 0;            ///< how often it has granted its vote in this term
    Number farewells = 0;        ///< so many more messages go to it once it is removed
    bool due = false;            ///< it gets a message at the end of this turn of the loop
    bool heard = false;          ///< since the leader last checked its quorum
  };
  struct Waiting {
    Number caller = 0, tag = 0, round = 0, since = 0;
    Entry request;
  };

  [[nodiscard]] Number committed() const { return machine_.index; }
  [[nodiscard]] bool has_committed_in_term() const { return disk_.term_at(committed()) == disk_.term; }
  void delay_election() { deadline_ = now() + kElectionMin + random_number() % (kElectionMax - kElectionMin); }

  // Members.

  [[nodiscard]] Name own_name() const { return {id_, disk_.life}; }
  [[nodiscard]] Name name_of(Number node) const { return {node, members().lives[node]}; }

  [[nodiscard]] const Members& members() const {
    // Bug: a change counts only once it is applied, and a node with such changes in its log may still stand for election.
    if (planted("change-at-commit")) return machine_.members;
    return members_;
  }

  void read_members() {
    members_ = machine_.members;
    for (Number index = committed() + 1; index <= disk_.last(); ++index) members_.apply(disk_.at(index));
  }

  void append(const Entry& entry) {
    disk_.append(entry);
    members_.apply(entry);
  }

  [[nodiscard]] bool has_open_change() const {
    for (Number index = committed() + 1; index <= disk_.last(); ++index) {
      if (disk_.at(index).is_change()) return true;
    }
    return false;
  }

  /// Until its removal is committed, a node may be the only one that can win.
  [[nodiscard]] bool may_lead() const {
    Members earlier = machine_.members;
    for (Number index = committed() + 1; index <= disk_.last(); ++index) {
      if (disk_.at(index).is_change() && earlier.has(own_name())) return true;
      earlier.apply(disk_.at(index));
    }
    return members().has(own_name());
  }

  /// Whether `weight`, summed over the members, makes a majority. This node weighs 1.
  template <class Weight>
  [[nodiscard]] bool majority(Weight weight) const {
    Number count = members().has(own_name());
    for (Number peer = 0; peer < size_; ++peer) {
      if (peer != id_ && members().has(peer)) count += weight(peers_[peer]);
    }
    return 2 * count > members().size();
  }

  /// The request has in `value` the number of changes that its sender has seen, so one that is delayed has no effect.
  [[nodiscard]] bool may_change(const Entry& request) const {
    // Bug: a change is accepted while the one before is not committed.
    const bool is_settled = !has_open_change() || planted("two-changes");
    // Bug: a new leader accepts a change before it has committed an entry of its own term.
    const bool is_current = has_committed_in_term() || planted("change-before-commit");
    if (!is_settled || !is_current || request.value != members().changes || request.key < 0 || request.key >= size_) return false;
    if (request.operation == kAdd) return !members().has(request.key) || members().has({request.key, request.expected});
    return members().size() > 1 || !members().has(request.key);
  }

  // Messages.

  void tell(Name to, Message kind, Numbers rest) {
    rest.insert(rest.begin(), {kind, id_, disk_.life, to.life, disk_.term});
    network_.tell(to.node, rest);
  }

  void handle(Number caller, Reader& in) {
    const Number kind = in.next();
    if (kind == kRequest) return on_request(caller, in);
    const Name from{in.next(), in.next()};
    const Number life = in.next(), term = in.next();
    if (from.node < 0 || from.node >= size_ || life != disk_.life) return;
    if (kind == kAskVote) return on_ask_vote(from, term, in);
    const bool is_answer = kind == kVote || kind == kAck;
    if (is_answer && from.life != name_of(from.node).life) return;
    adopt_term(term);
    if (kind == kVote && term == disk_.term && role_ == Role::candidate) peers_[from.node].votes += in.next();
    if (kind == kAck && term == disk_.term && role_ == Role::leader) on_ack(peers_[from.node], in);
    if (is_answer) return;

    const Number round = in.next();
    if (term < disk_.term) return tell(from, kAck, {false, kNobody, 0});
    check(role_ != Role::leader && (leader_ == kNobody || leader_ == from.node), "a term has one leader");
    if (role_ != Role::follower || leader_ != from.node) follow(from.node);
    delay_election();
    heard_leader_ = now();
    kind == kEntries ? on_entries(from, round, in) : on_snapshot(from, round, in);
  }

  void tick() {
    if (now() >= deadline_) role_ == Role::leader ? check_quorum() : stand_for_election();
    // Bug: votes are counted, not voters, although requests are repeated. It needs five nodes.
    const auto votes = [](const Peer& peer) { return planted("vote-twice") ? peer.votes : std::min<Number>(peer.votes, 1); };
    if (role_ == Role::candidate && majority(votes)) lead();
    if (role_ == Role::follower || now() < heartbeat_) return;
    heartbeat_ = now() + kHeartbeat;
    for (Number peer = 0; peer < size_; ++peer) {
      peers_[peer].due = true;
      if (role_ == Role::candidate && peer != id_ && members().has(peer) && peers_[peer].votes == 0)
        tell(name_of(peer), kAskVote, {disk_.term_at(disk_.last()), disk_.last()});
    }
  }

  // Elections.

  void adopt_term(Number term) {
    if (term <= disk_.term) return;
    disk_.set_vote(term, kNobody);
    follow(kNobody);
  }

  void follow(Number leader) {
    if (leader != kNobody) say("following n%ld in term %ld", leader, disk_.term);
    if (role_ == Role::leader) {
      say("stepped down in term %ld", disk_.term);
      delay_election();
    }
    role_ = Role::follower;
    leader_ = leader;
    for (const auto& [client, write] : writes_) network_.answer(write.caller, {write.tag, kInDoubt, leader});
    for (const Waiting& read : reads_) network_.answer(read.caller, {read.tag, kRefused, leader});
    writes_.clear();
    reads_.clear();
  }

  void stand_for_election() {
    delay_election();
    if (!may_lead()) return follow(kNobody);
    disk_.set_vote(disk_.term + 1, id_);
    say("became candidate term %ld", disk_.term);
    role_ = Role::candidate;
    leader_ = kNobody;
    peers_.assign(size_, {});
    heartbeat_ = now();
  }

  void on_ask_vote(Name from, Number term, Reader& in) {
    const std::pair<Number, Number> end{in.next(), in.next()}, own_end{disk_.term_at(disk_.last()), disk_.last()};
    if (!members().has(from) && end <= own_end) return;  // a removed node must not depose the leader
    // The leases of v2 rest on this promise.
    if (planted_in_v2("lease-among-old") && now() < heard_leader_ + kElectionMin) return;
    adopt_term(term);
    const bool grants = term == disk_.term && end >= own_end && (disk_.vote == kNobody || disk_.vote == from.node);
    if (grants && disk_.vote != from.node) {
      say("voted for n%ld in term %ld", from.node, term);
      disk_.set_vote(term, from.node);
    }
    if (grants) delay_election();
    tell(from, kVote, {grants});
  }

  void lead() {
    say("became leader term %ld", disk_.term);
    role_ = Role::leader;
    leader_ = id_;
    peers_.assign(size_, {.next = disk_.last() + 1, .due = true});
    append({disk_.term});
    heartbeat_ = now() + kHeartbeat;
    deadline_ = now() + kElectionMax;
    confirmed_ = kNever;
  }

  void check_quorum() {
    if (!majority([](const Peer& peer) { return peer.heard; })) return follow(kNobody);
    for (Peer& peer : peers_) peer.heard = false;
    deadline_ = now() + kElectionMax;
  }

  // The leader's side of replication.

  void replicate() {
    for (Number id = 0; id < size_; ++id) {
      Peer& peer = peers_[id];
      if (members().has(id) || machine_.members.has(id)) peer.farewells = kFarewells + 1;
      if (id == id_ || !std::exchange(peer.due, false) || peer.farewells == 0) continue;
      --peer.farewells;
      peer.next <= disk_.base() ? send_snapshot(id, peer) : send_entries(id, peer);
    }
  }

  void send_snapshot(Number id, Peer& peer) {
    say("sending a snapshot at %ld to n%ld", committed(), id);
    Numbers message = machine_.numbers(/*packed=*/machine_.finalized != 0);
    message.insert(message.begin(), round_);
    tell(name_of(id), kSnapshot, message);
    peer.next = std::min(committed(), disk_.last()) + 1;
  }

  void send_entries(Number id, Peer& peer) {
    Numbers message{round_, peer.next - 1, disk_.term_at(peer.next - 1), committed(), machine_.digest};
    for (Number count = 0; count < kBatchMax && peer.next <= disk_.last(); ++count) {
      for (const Number number : disk_.at(peer.next++).numbers()) message.push_back(number);
    }
    tell(name_of(id), kEntries, message);
  }

  void on_ack(Peer& peer, Reader& in) {
    const Number matches = in.next(), index = std::min(in.next(), disk_.last()), round = in.next();
    if (index == kNobody) return;  // it refuses a message of an earlier term
    peer.heard = true;
    peer.round = std::max(peer.round, round);
    // Bug: the answer to a heartbeat from before a read confirms that read.
    if (planted("read-stale-ack") && !reads_.empty()) peer.round = round_;
    if (matches) peer.match = std::max(peer.match, index);
    peer.next = matches ? std::max(peer.next, index + 1) : index + 1;
    peer.due = peer.due || peer.next <= disk_.last();
  }

  /// This node's own entries count before they are synced, because nothing is sent until then.
  void advance() {
    for (Number index = disk_.last(); index > committed(); --index) {
      // Bug: an entry of an earlier term is committed by counting its copies (Figure 8 of the Raft paper).
      if (disk_.term_at(index) != disk_.term && !planted("old-term-commit")) break;
      if (majority([&](const Peer& peer) { return peer.match >= index; })) commit(index);
    }
    // Bug: a new leader answers reads before it has committed an entry of its own term.
    const bool may_read = has_committed_in_term() || planted("read-early");
    while (!reads_.empty() && may_read && majority([&](const Peer& peer) { return peer.round >= reads_.front().round; })) {
      confirmed_ = reads_.front().since;
      answer_read(reads_.front());
      reads_.pop_front();
    }
    if (!may_lead()) follow(kNobody);
  }

  void commit(Number index) {
    while (committed() < index) {
      const Entry& entry = disk_.at(committed() + 1);
      machine_.apply(entry);
      const auto write = writes_.find(entry.client);
      if (write == writes_.end() || write->second.request.sequence != entry.sequence) continue;
      const Number result = entry.operation <= kAppend ? machine_.sessions[entry.client].result : 0;
      network_.answer(write->second.caller, {write->second.tag, kDone, result});
      writes_.erase(write);
    }
  }

  // The follower's side.

  void on_entries(Name from, Number round, Reader& in) {
    Number index = in.next();
    const Number term = in.next(), leader_committed = in.next(), leader_digest = in.next();
    if (index > disk_.last()) {
      say("missing entries after %ld", disk_.last());
      return tell(from, kAck, {false, disk_.last(), round});
    }
    if (index > disk_.base() && disk_.term_at(index) != term) {
      say("conflict at %ld", index);
      return tell(from, kAck, {false, std::min(committed(), index - 1), round});
    }
    while (!in.done()) {
      const Entry entry = Entry::from(in);
      if (++index <= disk_.base() || disk_.term_at(index) == entry.term) continue;
      if (index <= disk_.last()) truncate_after(index - 1);
      append(entry);
    }
    // Bug: the leader's commit index is capped by the end of the log, not by the end of what is known to match.
    commit(std::min(leader_committed, planted("commit-past-match") ? disk_.last() : index));
    check(leader_committed != committed() || leader_digest == machine_.digest, "replicas agree at the same index");
    tell(from, kAck, {true, index, round});
  }

  void truncate_after(Number index) {
    say("truncating the log after %ld", index);
    check(index >= committed(), "committed entries stay");
    disk_.keep_up_to(index);
    read_members();
  }

  void on_snapshot(Name from, Number round, Reader& in) {
    const Machine snapshot = Machine::from(in);
    tell(from, kAck, {true, snapshot.index, round});
    if (snapshot.index <= committed()) return;
    say("installing a snapshot at %ld", snapshot.index);
    machine_ = snapshot;
    disk_.save_snapshot(machine_);
    // Bug: a node that has members keeps them when it installs a snapshot.
    if (planted("snapshot-forgets") && members_.size() > 0) return;
    read_members();
  }

  // Clients.

  void on_request(Number caller, Reader& in) {
    Waiting waiting{caller, in.next(), 0, now(), Entry::from(in)};
    Entry& request = waiting.request;
    const bool can = request.is_change() ? may_change(request) : request.operation != kFinalize || options.version == 2;
    if (role_ != Role::leader || !can) return network_.answer(caller, {waiting.tag, kRefused, leader_, members().changes});
    if (request.operation == kRead || request.operation == kListMembers) {
      // Bug: v2 answers reads alone for a while after a majority has confirmed one. But v1 does not promise to withhold its vote.
      if (planted_in_v2("lease-among-old") && now() < confirmed_ + kElectionMin * 5 / 6) return answer_read(waiting);
      waiting.round = ++round_;
      reads_.push_back(waiting);
    } else if (machine_.has_applied(request)) {
      return network_.answer(caller, {waiting.tag, kDone, machine_.sessions[request.client].result});
    } else {
      append(entry_for(request));
      writes_[request.client] = waiting;
      if (request.operation == kAdd && !machine_.members.has(request.key)) peers_[request.key] = {.next = disk_.last()};
    }
    for (Peer& peer : peers_) peer.due = true;
  }

  [[nodiscard]] Entry entry_for(Entry request) const {
    request.term = disk_.term;
    if (request.operation == kAdd) request.value = members().bits | Number{1} << request.key;
    if (request.operation == kRemove) request.value = members().bits & ~(Number{1} << request.key);
    // Bug: v2 uses its new field before the upgrade is final, and v1 drops it.
    const bool has_field = machine_.finalized != 0 || planted_in_v2("field-dropped");
    if (has_field && request.operation == kAppend) request.operation = kWrite, request.keeps = 1;
    return request;
  }

  void answer_read(const Waiting& read) {
    const auto found = machine_.values.find(read.request.key);
    Numbers message = found == machine_.values.end() ? Numbers() : found->second;
    if (read.request.operation == kListMembers) message = {machine_.members.bits};
    message.insert(message.begin(), {read.tag, kDone});
    network_.answer(read.caller, message);
  }

  static constexpr Number kNever = -kLifetime;

  const Number id_, size_;
  Machine machine_;
  Storage disk_;
  Network network_;
  Members members_;  ///< after the last change in the log
  std::vector<Peer> peers_;
  Role role_ = Role::follower;
  Number leader_ = kNobody, round_ = 0, said_members_ = 0;
  Number deadline_ = 0, heartbeat_ = 0;  ///< the deadline is for an election, or at a leader for hearing from a majority
  Number heard_leader_ = now();
  Number confirmed_ = kNever;         ///< when the last read came that a majority has confirmed
  std::map<Number, Waiting> writes_;  ///< by client
  std::deque<Waiting> reads_;
};

}  // namespace

void run_node(Number id, const std::string& folder, const Numbers& ports) { Node(id, folder, ports).run(); }

}  // namespace raftkv

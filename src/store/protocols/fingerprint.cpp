// Copies and fingerprints of the nodes that run by hand.
//
// A fingerprint has every member that a later step reads. If one were missing, explore() would take two states for one and could miss a
// failure. So a new member of one of these classes belongs here too; tests/store/explore_test.cpp compares nodes with equal fingerprints.
#include "src/store/protocols/fingerprint.hpp"

#include "src/store/manager/manager.hpp"
#include "src/store/protocols/causal.hpp"
#include "src/store/protocols/paxos.hpp"
#include "src/store/protocols/primary_backup.hpp"
#include "src/store/protocols/quorum.hpp"

namespace clio::store {

std::unique_ptr<Protocol> paxos::Replica::copy() const { return std::make_unique<Replica>(*this); }

// An entry that was only looked up counts as absent. `losses` only lengthens a timer's jitter.
std::string paxos::Replica::fingerprint() const {
  std::string bytes = bytes_of(life_, questions_, decided_);
  for (const auto& [key, acceptor] : acceptors_) {
    if (acceptor.promised.round > 0) bytes += bytes_of(true, key, acceptor);
  }
  bytes += bytes_of(false);
  for (const auto& [key, one] : proposers_) {
    if (one.phase == Phase::idle && one.outbid.round == 0) continue;
    bytes += bytes_of(key, one.phase, one.outbid, one.waiting);
    // The next phase sets the rest anew.
    if (one.phase == Phase::idle || one.phase == Phase::backing_off) continue;
    bytes += bytes_of(one.covered, one.question, one.ballot, one.answered, one.highest, one.agreeing, one.choice);
  }
  return bytes;
}

// A proposer never returns to a question, or to a phase of a ballot, unless its promises are not durable.
bool paxos::Replica::is_past(const Received& answer) const {
  const auto message = wire::decode<Message>(answer.bytes);
  if (!message || options_.has("forgotten-promise")) return false;
  const auto found = proposers_.find(std::visit([](const auto& one) { return one.key; }, *message));
  const Proposer mine = found == proposers_.end() ? Proposer{} : found->second;
  const auto awaits = [&](Phase phase) { return mine.phase == phase && !mine.answered.contains(answer.from); };
  if (const auto* one = std::get_if<Promised>(&*message)) return !awaits(Phase::preparing) || one->ballot != mine.ballot;
  if (const auto* one = std::get_if<Accepted>(&*message)) return !awaits(Phase::accepting) || one->ballot != mine.ballot;
  if (const auto* one = std::get_if<Told>(&*message)) return !awaits(Phase::asking) || one->question != mine.question;
  const auto* one = std::get_if<Rejected>(&*message);
  return one != nullptr && ((mine.phase != Phase::preparing && mine.phase != Phase::accepting) || one->ballot != mine.ballot);
}

std::unique_ptr<Protocol> quorum::Replica::copy() const { return std::make_unique<Replica>(*this); }

std::string quorum::Replica::fingerprint() const {
  std::string bytes = bytes_of(life_, applied_, next_work_, ticking_, store_, chosen_);
  for (const auto& [session, chosen] : chosen_) bytes += bytes_of(chosen.done);
  for (const Work& one : works_) {
    bytes += bytes_of(one.id, one.token, one.command, one.phase, one.answered, one.holders, one.newest, one.since, one.sent);
  }
  return bytes;
}

// A work's number is never used again, and a work never returns to asking.
bool quorum::Replica::is_past(const Received& answer) const {
  const auto message = wire::decode<Message>(answer.bytes);
  if (!message) return false;
  if (const auto* found = std::get_if<Found>(&*message)) {
    const std::size_t at = position_of(found->work);
    return at == works_.size() || works_[at].phase != Phase::asking || works_[at].answered.contains(answer.from);
  }
  const auto* stored = std::get_if<Stored>(&*message);
  return stored != nullptr && position_of(stored->work) == works_.size();
}

std::unique_ptr<Protocol> causal::Replica::copy() const { return std::make_unique<Replica>(*this); }

// Only the invariants read `life_` and `applied_`.
std::string causal::Replica::fingerprint() const {
  std::string bytes = bytes_of(held_, logged_, log_end_, arrived_, told_, sent_, put_off_, ticking_);
  for (const Waiting& one : waiting_) bytes += bytes_of(one.request, one.since);
  return bytes;
}

bool ignores_for_good(const Protocol& receiver, const Received& message) {
  if (const auto* replica = dynamic_cast<const paxos::Replica*>(&receiver)) return replica->is_past(message);
  const auto* replica = dynamic_cast<const quorum::Replica*>(&receiver);
  return replica != nullptr && replica->is_past(message);
}

// No client of the causal protocol waits for an acknowledgement.
bool only_affects_timers(const Entry& protocol, std::string_view message) {
  if (&protocol != &causal_entry()) return false;
  const auto decoded = wire::decode<causal::Message>(message);
  return decoded && std::holds_alternative<causal::Held>(*decoded);
}

std::unique_ptr<Protocol> PrimaryBackup::copy() const { return std::make_unique<PrimaryBackup>(*this); }

std::string PrimaryBackup::fingerprint() const {
  std::string bytes = bytes_of(state_, applied_, base_, base_view_, brought_in_, recorded_, view_, brought_, heard_, early_, established_,
                               confirmed_, hands_over_, leased_until_, shows_min_, log_.size(), asked_.size());
  for (const primary_backup::LogEntry& one : log_) bytes += bytes_of(one);
  for (const auto& [session, one] : asked_) bytes += bytes_of(session, one.ordered, one.accepted, one.waiting);
  for (const Node member : view_.members) {
    const Backup& one = backups_[index(member)];
    bytes += bytes_of(one.brought, one.held, one.waiting_since);
  }
  for (const Parked& one : parked_) bytes += bytes_of(one.token, one.key, one.wanted, one.until);
  return bytes;
}

Managed::Managed(const Managed& other)
    : Protocol(other),
      inner_(static_cast<ManagedProtocol*>(other.inner_->copy().release())),
      manager_(other.manager_),
      timing_(other.timing_),
      life_(other.life_),
      disk_(other.disk_),
      leaving_(other.leaving_),
      hands_over_(other.hands_over_),
      view_(other.view_),
      manager_life_(other.manager_life_),
      heard_(other.heard_),
      told_established_(other.told_established_) {}

std::unique_ptr<Protocol> Managed::copy() const { return std::unique_ptr<Protocol>(new Managed(*this)); }

std::string Managed::fingerprint() const {
  return bytes_of(life_, disk_, leaving_, hands_over_, view_, manager_life_, heard_, told_established_) + inner_->fingerprint();
}

std::unique_ptr<Protocol> Manager::copy() const { return std::make_unique<Manager>(*this); }

std::string Manager::fingerprint() const {
  std::string bytes = bytes_of(life_, started_, installed_, current_, established_, lease_.holder, lease_.life, lease_.until, replacing_,
                               hand_over_, hand_over_since_);
  for (const Known& one : known_) {
    bytes += bytes_of(one.life, one.disk, one.sent, one.first_heard, one.alive_until, one.alive_since, one.shunned_until, one.held,
                      one.leaving, one.handed_over);
  }
  return bytes;
}

}  // namespace clio::store

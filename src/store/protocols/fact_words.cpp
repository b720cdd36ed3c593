// Nodes and messages in the lecture's words, for the playground and for the stories of runs by hand.
#include "src/store/protocols/fact_words.hpp"

#include <ranges>

#include "src/store/core/wire.hpp"
#include "src/store/manager/manager.hpp"
#include "src/store/protocols/causal.hpp"
#include "src/store/protocols/explain.hpp"
#include "src/store/protocols/paxos.hpp"
#include "src/store/protocols/primary_backup.hpp"
#include "src/store/protocols/quorum.hpp"
#include "src/store/protocols/read_only_replicas.hpp"

namespace clio::store {
namespace {

/// Ballots and timestamps are a number and the node that chose it: "2.1".
std::string numbered_words(std::uint64_t number, Node node) {
  return number == 0 ? "none" : std::to_string(number) + '.' + std::to_string(index(node));
}
std::string ballot_words(const Ballot& ballot) { return numbered_words(ballot.round, ballot.node); }
std::string accepted_words(const Ballot& ballot, const paxos::Choice& choice) {
  return ballot.round == 0 ? "nothing accepted" : "accepted " + value_words(choice.value) + " with " + ballot_words(ballot);
}
std::string written_words(const quorum::Written& written) {
  if (written.timestamp.counter == 0) return "no value";
  return "value " + value_words(written.value) + ", timestamp " + numbered_words(written.timestamp.counter, written.timestamp.node);
}
std::string count_words(NodeSet have, std::size_t needed) { return std::to_string(have.size()) + " of " + std::to_string(needed); }
std::string writes_words(Version count) { return std::to_string(count) + (count == 1 ? " write" : " writes"); }
std::string view_words(std::uint64_t number) { return "view " + std::to_string(number); }
std::string entry_words(const primary_backup::LogEntry& entry) {
  const Command& command = entry.command;
  const std::string key = command.key == 0 ? "" : "k" + std::to_string(command.key) + " ";
  return std::string(name_of(command.operation)) + ' ' + key + value_words(command.value);
}

std::string gist_of(const paxos::Prepare& one) { return words_of(one.ballot); }
std::string gist_of(const paxos::Promised& one) { return words_of(one.ballot) + ", " + accepted_words(one.accepted, one.choice); }
std::string gist_of(const paxos::Accept& one) { return words_of(one.ballot) + ", value " + value_words(one.choice.value); }
std::string gist_of(const paxos::Accepted& one) { return words_of(one.ballot); }
std::string gist_of(const paxos::Rejected& one) { return words_of(one.ballot) + ", has promised " + ballot_words(one.promised); }
std::string gist_of(const paxos::Ask&) { return {}; }
std::string gist_of(const paxos::Told& one) { return accepted_words(one.accepted, one.choice); }
std::string gist_of(const paxos::Decided& one) { return "value " + value_words(one.choice.value); }

std::string gist_of(const quorum::Query&) { return {}; }
std::string gist_of(const quorum::Found& one) { return written_words(one.written); }
std::string gist_of(const quorum::Store& one) { return written_words(one.written); }
std::string gist_of(const quorum::Stored&) { return {}; }

std::string gist_of(const primary_backup::Report& one) { return view_words(one.view) + ", has applied " + writes_words(one.applied); }
std::string gist_of(const primary_backup::Bring& one) {
  return view_words(one.view) + ", the primary's log of " + writes_words(one.from + one.entries.size());
}
std::string gist_of(const primary_backup::Replicate& one) {
  return view_words(one.view) + ", " +
         (one.entries.empty() ? writes_words(one.committed) + " committed" : list_words(one.entries, entry_words));
}
std::string gist_of(const primary_backup::Held& one) { return view_words(one.view) + ", " + writes_words(one.version); }

std::string ordinal_words(std::uint64_t number) {
  const std::uint64_t last = number / 10 % 10 == 1 ? 0 : number % 10;
  return std::to_string(number) + (last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th");
}
std::string assignment_words(const causal::Write& write) { return "k" + std::to_string(write.key) + " = " + value_words(write.value); }
std::string causal_write_words(const causal::Write& write) {
  return assignment_words(write) + ", timestamp " + numbered_words(write.stamp.time, write.stamp.node);
}
std::string gist_of(const causal::Writes& one) { return list_words(one.writes, causal_write_words); }
std::string gist_of(const causal::Held& one) { return writes_words(one.upto); }

template <class Message>
std::string gist_of_bytes(std::string_view bytes) {
  const auto message = wire::decode<Message>(bytes);
  return message ? std::visit([](const auto& one) { return gist_of(one); }, *message) : std::string();
}

}  // namespace

std::string words_of(const Ballot& ballot) { return "ProposalSN " + ballot_words(ballot); }

std::string words_of(const Majority& some) {
  return (some.nodes.size() >= majority(some.all) ? "a majority (" : "only a minority (") + words_of(some.nodes) + ")";
}

std::string paxos::Replica::gist(std::string_view bytes) const { return gist_of_bytes<Message>(bytes); }

std::vector<Fact> paxos::Replica::facts() const {
  const auto doing = [&](const Proposer& one) -> std::string {
    const std::string count = count_words(one.answered, deciders_);
    switch (one.phase) {
      case Phase::asking: return "reading, " + count + " responses";
      case Phase::preparing: return "preparing " + ballot_words(one.ballot) + ", has " + count + " promises";
      case Phase::accepting: return "proposing " + value_words(one.choice.value) + ", has " + count + " acceptances";
      case Phase::backing_off: return "proposal rejected, waiting to retry";
      case Phase::idle: break;
    }
    return "idle";
  };
  return {{"promised ProposalSN", per_instance_words(acceptors_, [](const Acceptor& one) { return ballot_words(one.promised); })},
          {"accepted ProposalSN", per_instance_words(acceptors_, [](const Acceptor& one) { return ballot_words(one.accepted); })},
          {"accepted value", per_instance_words(acceptors_, [](const Acceptor& one) { return value_words(one.choice.value); })},
          {"decided value", per_instance_words(decided_, [](const Choice& one) { return value_words(one.value); })},
          {"proposer", proposers_.empty() ? "idle" : per_instance_words(proposers_, doing)}};
}

std::string quorum::Replica::gist(std::string_view bytes) const { return gist_of_bytes<Message>(bytes); }

std::vector<Fact> quorum::Replica::facts() const {
  const auto doing = [&](const Work& one) {
    if (one.phase == Phase::asking) {
      return "querying replicas for a " + std::string(name_of(one.command.operation)) + ": " + count_words(one.answered, sizes_.read) +
             " responses";
    }
    return "storing " + value_words(one.newest.value) + ": " + count_words(one.holders, sizes_.write) + " copies";
  };
  return {
      {"value", per_key_words(store_, [](const Written& one) { return value_words(one.value); })},
      {"timestamp", per_key_words(store_, [](const Written& one) { return numbered_words(one.timestamp.counter, one.timestamp.node); })},
      {"coordinator", works_.empty() ? "idle" : list_words(works_, doing)}};
}

std::string PrimaryBackup::gist(std::string_view bytes) const { return gist_of_bytes<primary_backup::Message>(bytes); }

std::vector<Fact> PrimaryBackup::facts() const {
  std::string role = "not a member";
  if (leads())
    role = serves() ? "primary" : "primary, not serving yet";
  else if (view_.members.contains(self_))
    role = brought_ ? "backup" : "backup, catching up";
  std::string log = list_words(log_, entry_words);
  if (base_ > 0) log = "a snapshot of " + writes_words(base_) + (log_.empty() ? "" : ", " + log);
  return {{"role", role},
          {"view", view_.number == 0 ? "none" : std::to_string(view_.number) + ", primary " + node_name(view_.primary)},
          {"log", log},
          {"applied", writes_words(applied_)},
          {"value", per_key_words(state_.values, value_words)}};
}

std::vector<Fact> read_only::Origin::facts() const { return {{"role", "origin"}, {"value", per_key_words(state_.values, value_words)}}; }

std::vector<Fact> read_only::Replica::facts() const {
  const auto copied = [](const Copy& copy) { return value_words(copy.value) + (copy.version < copy.newer ? ", invalidated" : ""); };
  return {{"role", "read-only replica"},
          {"value", what_ == What::operation ? per_key_words(state_.values, value_words) : per_key_words(copies_, copied)}};
}

std::string causal::Replica::gist(std::string_view bytes) const { return gist_of_bytes<Message>(bytes); }

std::string causal::Replica::missing_words(const Clock& needed) const {
  std::string text;
  for (const Node origin : all_) {
    const std::uint64_t number = at(needed, index(origin));
    if (number <= held_.clock[index(origin)]) continue;
    text += (text.empty() ? "the " : " and the ") + ordinal_words(number) + " write of " + node_name(origin);
  }
  return text;
}

std::string causal::Replica::delay_words(const Write& write) const {
  return assignment_words(write) + " until it has applied " + missing_words(write.before);
}

std::vector<Fact> causal::Replica::facts() const {
  std::vector<Write> delayed;
  for (const auto& of_one_node : arrived_) delayed.append_range(of_one_node | std::views::values);
  return {{"value", per_key_words(held_.values, [](const Register& one) { return value_words(one.value); })},
          {"applied", writes_words(version())},
          {"delays", list_words(delayed, [&](const Write& write) { return delay_words(write); })}};
}

std::vector<Fact> Manager::facts() const {
  const View& view = current_.view;
  return {
      {"view", view.number == 0 ? "none" : std::to_string(view.number)},
      {"primary", view.number == 0 ? "none" : node_name(view.primary)},
      {"members", list_words(view.members, node_name)},
      {"state",
       !waits_.empty() ? waits_ : (view.number > 0 && established_.view == view ? "the view is active" : "the view is not active yet")}};
}

}  // namespace clio::store

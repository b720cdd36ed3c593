// Tested by tests/apps/playground/goals_test.cpp.
#include "src/apps/playground/goals.hpp"

#include <algorithm>

#include "src/store/core/wire.hpp"
#include "src/store/protocols/paxos.hpp"
#include "src/store/protocols/primary_backup.hpp"

namespace clio {
namespace {

constexpr std::uint64_t kDuelRound = 4;

/// Null if the node is down or runs another protocol.
template <class Replica>
const Replica* replica_at(const store::Cluster& cluster, store::Node node) {
  return dynamic_cast<const Replica*>(store::unwrapped(cluster.host(node).protocol.get()));
}

bool is_answered(const store::Recorded& operation) { return operation.status == store::Completed::Status::ok; }

/// Whether another client has proposed another value. With `answered`, that client must have its answer.
bool has_rival(const store::HandRun& run, const store::Recorded& proposal, bool answered) {
  const std::vector<store::Recorded>& all = run.result().operations;
  return std::ranges::any_of(all, [&](const store::Recorded& other) {
    return other.command.operation == store::Operation::cas && other.session != proposal.session &&
           other.command.value != proposal.command.value && (!answered || is_answered(other));
  });
}

bool a_member_holds(const store::Cluster& cluster, const store::Recorded& write) {
  for (const store::Node member : cluster.view().members) {
    const auto* replica = replica_at<store::PrimaryBackup>(cluster, member);
    if (replica == nullptr) continue;
    const store::primary_backup::LogEntry* entry = replica->entry(write.version % store::kVersionsPerView);
    if (entry != nullptr && entry->token.session == write.session && entry->command == write.command) return true;
    if (replica->content().value(write.command.key) == write.command.value) return true;
  }
  return false;
}

bool shows_lost_write(const store::HandRun& run, const store::Recorded& read) {
  if (read.node != run.cluster().view().primary) return false;
  const std::vector<store::Recorded>& all = run.result().operations;
  const auto is_write = [](const store::Recorded& one) { return one.command.operation != store::Operation::read; };
  // The read may show any write of its value; the last of them decides how old its state is.
  store::Time written = -1;
  for (const store::Recorded& one : all) {
    if (is_write(one) && one.status != store::Completed::Status::fail && one.command.value == read.value) written = one.call;
  }
  return std::ranges::any_of(all, [&](const store::Recorded& write) {
    return is_write(write) && is_answered(write) && write.success && write.response < read.call && written < write.call &&
           !a_member_holds(run.cluster(), write);
  });
}

}  // namespace

void ExerciseGoals::watch(const store::HandRun& run) {
  const store::Step& step = run.steps().back();
  if (step.what == store::Step::What::propose) {
    proposed_at_[step.node].insert(step.value);
    if (has_rival(run, run.result().operations.back(), false)) reached_.insert("two-proposals");
  }
  const store::Time step_began = static_cast<store::Time>(run.steps().size()) * store::kMillisecond;
  for (const store::Recorded& operation : run.result().operations) {
    if (is_answered(operation) && operation.response >= step_began) watch_answer(run, operation);
  }
  watch_nodes(run.cluster());
  watch_accepts(run);
  if (!decided_.empty()) reached_.insert("decided");
  if (decided_.size() >= 2) reached_.insert("two-values");
  if (decided_.empty() && outbids_ >= 2 && highest_.round >= kDuelRound) reached_.insert("duel");
}

void ExerciseGoals::watch_answer(const store::HandRun& run, const store::Recorded& operation) {
  const bool read = operation.command.operation == store::Operation::read;
  if (read && run.config().protocol->managed && shows_lost_write(run, operation)) reached_.insert("lost-write");
  if (run.config().protocol != &store::paxos_entry()) return;
  if (!read && has_rival(run, operation, true)) reached_.insert("both-answered");
}

void ExerciseGoals::watch_nodes(const store::Cluster& cluster) {
  for (const store::Node node : store::NodeSet::first(cluster.replicas())) {
    const auto* learner = replica_at<store::paxos::ConsensusReplica>(cluster, node);
    if (learner == nullptr) continue;
    for (const auto& [key, choice] : learner->decided()) decided_.insert(choice.value.value_or(0));
    const auto* replica = replica_at<store::paxos::Replica>(cluster, node);
    if (replica == nullptr) continue;
    for (const auto& [key, acceptor] : replica->acceptors()) {
      if (acceptor.promised <= highest_) continue;
      if (highest_.round > 0 && acceptor.promised.node != highest_.node) ++outbids_;
      highest_ = acceptor.promised;
    }
  }
}

void ExerciseGoals::watch_accepts(const store::HandRun& run) {
  if (run.config().protocol != &store::paxos_entry() || run.config().options.approach != store::Approach::paxos) return;
  // A step sends at most a few messages to each node, and they are the newest.
  const std::vector<store::HandRun::Message>& messages = run.in_flight();
  for (std::size_t i = messages.size() - std::min(messages.size(), 4 * run.cluster().size()); i < messages.size(); ++i) {
    const auto own = proposed_at_.find(messages[i].from);
    const auto message = store::wire::decode<store::paxos::Message>(messages[i].bytes);
    const auto* accept = message ? std::get_if<store::paxos::Accept>(&*message) : nullptr;
    if (accept == nullptr || own == proposed_at_.end()) continue;
    if (!own->second.contains(accept->choice.value.value_or(0))) reached_.insert("adopted");
  }
}

}  // namespace clio

// The checker says whether a pass has shown everything: with its reads marked final, eventual must hold, and no write may be lost. So
// this works for every object that eventual is defined for, and a run that shows everything at once has only one pass.
//
// Further passes read only the keys that are behind, with growing pauses. The last pass reads all keys again. A client or a proxy may
// choose its replica at random, or change it now and then, so it could miss a broken one by luck. Therefore a key that was late must show
// everything in many reads in a row, and for as long again as it was late.
//
// A client may move on from a node that is behind. That shows neither that the node has caught up, nor that it has not. So a new client is
// started, which asks its home node again. A node that is still not reached gets a warning.
//
// Tested by tests/testing/gate/late_test.cpp.
#include "src/simulator/clients/catching_up.hpp"

#include <algorithm>
#include <utility>

#include "checker/asynchronous/asynchronous.hpp"
#include "checker/check.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/user_object.hpp"
#include "checker/measures/write_visibility.hpp"
#include "checker/scans/expansion.hpp"
#include "checker/scans/impossible_answer.hpp"

namespace clio {
namespace {

constexpr run::Time kFirstPauseOfPasses = 250 * run::kMillisecond;
constexpr run::Time kPausesInLiveness = 8;    // the longest pause is this part of it
constexpr std::size_t kConfirmingReads = 12;  // of a late key, and as many more after each confirmation that has failed
constexpr std::size_t kConfirmingPasses = 4;

CheckOptions options_between_passes() {
  CheckOptions options;
  options.explain = false;
  options.limits.search_steps = 50'000;  // a limit in seconds would make the run depend on the machine
  options.limits.search_memory = std::size_t{256} << 20U;
  return options;
}

/// Whether the final reads show everything. Under eventual, an older write of a register may win. But the newer one may just be late.
Answer is_complete(const History& history) {
  if (lost_writes(history).value_or(LostWrites()).count > 0) return Answer::violated;
  const Verdict verdict = check(history, kEventual, options_between_passes());
  return verdict.applies ? verdict.answer : Answer::satisfied;
}

/// No waiting cures a read of a duplicate, or of a value that nobody wrote. But late writes beside it must not be reported as lost.
bool is_beyond_cure(const History& history) {
  if (lost_writes(history).value_or(LostWrites()).count > 0) return false;
  if (history.has_scans()) return scans::impossible_answer(history) || is_beyond_cure(scans::with_reads(history).history);
  return asynchronous::nothing_from_nowhere(BaseRelations(history), options_between_passes()).answer == Answer::violated;
}

}  // namespace

void CatchingUp::begin(run::Time now) {
  ready_at_ = now;
  pass_at_ = now + config_.settle;
}

void CatchingUp::read(std::size_t session, std::size_t key, const Value& node, OpId op, Status status, std::vector<std::string> involved) {
  const bool is_answered = status == Status::ok;
  reads_.push_back({op, key, session, is_answered ? node : Value(), pass_at_});
  if (!is_answered) return;
  reads_.back().involved = std::move(involved);
  last_of_sessions_[{key, session}] = pass_at_;
  if (!node.is_null()) last_of_nodes_[{key, node}] = pass_at_;
}

/// Whether the session has got a response for the key in a later pass.
bool CatchingUp::is_repeated(const Read& read) const {
  const auto last = last_of_sessions_.find({read.key, read.session});
  return last != last_of_sessions_.end() && last->second > read.pass_at;
}

bool CatchingUp::is_last_of_left_node(const Read& read) const {
  return is_repeated(read) && !read.node.is_null() && last_of_nodes_.at({read.key, read.node}) == read.pass_at;
}

std::vector<OpId> CatchingUp::final_reads() const {
  std::vector<OpId> all;
  for (const Read& read : reads_) {
    if (!is_repeated(read) || (is_last_of_left_node(read) && left_nodes_ == LeftNodes::counted)) all.push_back(read.op);
  }
  return all;
}

void CatchingUp::find_keys_behind(const History& history) {
  const Answer whole = is_complete(history);
  is_undecided_ = whole == Answer::unknown;
  behind_.clear();
  if (whole == Answer::satisfied) return;
  std::vector<std::vector<OpId>> by_key(history.key_count());
  for (std::size_t i = 0; i < history.size(); ++i) by_key[index(history.key(id_at<OpId>(i)))].push_back(id_at<OpId>(i));
  std::vector<bool> lacks(by_key.size());
  for (std::size_t key = 0; key < by_key.size(); ++key)  // a scan reads many keys of the history
    lacks[key] = history.has_scans() || by_key.size() == 1 || is_complete(bare_part(history, by_key[key]).history) != Answer::satisfied;
  for (const Read& read : reads_) {
    if (lacks[index(history.key(read.op))]) behind_.insert(read.key);
  }
}

void CatchingUp::note_new_answers(const History& history) {
  const bool is_first_pass = noted_ == 0;
  if (is_first_pass) noted_ = index(std::ranges::min(final_reads()));
  for (; noted_ < history.size(); ++noted_) {
    const OpId op = id_at<OpId>(noted_);
    if (history.status(op) != Status::ok) continue;
    const Value answer = history.value_at(history.value(op));
    // A shorter list, or an empty register, comes from a replica that is further behind.
    std::size_t& longest = longest_[history.key(op)];
    const Value::Array* const elements = answer.as_array();
    const bool is_new =
        elements != nullptr ? elements->size() > longest : !answer.is_null() && answers_.emplace(history.key(op), answer).second;
    if (elements != nullptr) longest = std::max(longest, elements->size());
    if (is_new && !is_first_pass) changed_at_ = pass_at_;
  }
}

/// Only keys that are missing updates count.
std::set<std::size_t> CatchingUp::sessions_that_left_a_node() const {
  std::set<std::size_t> sessions;
  for (const Read& read : reads_) {
    if (behind_.contains(read.key) && is_last_of_left_node(read)) sessions.insert(read.session);
  }
  return sessions;
}

std::optional<CatchingUp::Pass> CatchingUp::next_pass(run::Time now, History history) try {
  history = with_final_marks(std::move(history), final_reads());
  find_keys_behind(history);
  late_.insert(behind_.begin(), behind_.end());
  if (late_.empty()) return std::nullopt;
  note_new_answers(history);
  wandering_.merge(sessions_that_left_a_node());
  enter(phase_after_pass(history));

  std::optional<Pass> pass = pass_of_phase(now);
  if (pass) {
    pass_at_ = pass->at;
    pass->new_clients = wandering_;
  } else if (phase_ == Phase::confirming) {
    unconfirmed_ = unconfirmed_nodes(history, confirmation_.complete_at);
  }
  return pass;
} catch (const UserObjectError&) {  // whoever judges the history reports it
  return std::nullopt;
}

/// Precondition: some pass has missed an update.
CatchingUp::Phase CatchingUp::phase_after_pass(const History& history) const {
  if (behind_.empty()) return Phase::confirming;
  if (is_undecided_) return Phase::waiting;
  return is_beyond_cure(history) ? Phase::beyond_cure : Phase::waiting;
}

void CatchingUp::enter(Phase phase) {
  const bool begins_confirming = phase == Phase::confirming && phase_ != Phase::confirming;
  if (begins_confirming) confirmation_ = {.number = confirmation_.number + 1, .complete_at = pass_at_};
  phase_ = phase;
}

std::optional<CatchingUp::Pass> CatchingUp::pass_of_phase(run::Time now) {
  switch (phase_) {
    case Phase::waiting: return waiting_pass(now);
    case Phase::confirming: return confirming_pass(now);
    case Phase::on_time:
    case Phase::beyond_cure: break;
  }
  return std::nullopt;
}

/// Reads the late keys many times. The passes of one attempt together last as long as the updates were late, and the last reads every key.
std::optional<CatchingUp::Pass> CatchingUp::confirming_pass(run::Time now) {
  if (confirmation_.passes == kConfirmingPasses) return std::nullopt;
  ++confirmation_.passes;
  const bool is_last = confirmation_.passes == kConfirmingPasses;
  const run::Time late_for = std::min(config_.liveness, confirmation_.complete_at - ready_at_ - config_.settle);
  const run::Time pause = late_for / static_cast<run::Time>(kConfirmingPasses);
  const std::size_t reads_per_key = confirmation_.number * kConfirmingReads / kConfirmingPasses;
  const std::size_t sessions = config_.workload.sessions;
  const auto reads_per_session = static_cast<int>((reads_per_key + sessions - 1) / sessions);
  Pass pass{now + 1 + pause, std::vector(config_.workload.keys, is_last ? 1 : 0)};
  for (const std::size_t key : late_) pass.reads[key] = reads_per_session;
  return pass;
}

/// Reads the keys that are missing updates, with growing pauses. The pass at the timeout reads every key.
std::optional<CatchingUp::Pass> CatchingUp::waiting_pass(run::Time now) {
  const run::Time first_at = ready_at_ + config_.settle;
  const run::Time last_at = first_at + config_.time_to_recover();
  if (pass_at_ >= last_at) return pass_after_timeout(now);
  const run::Time longest_pause = std::max(config_.liveness, std::min(now, last_at) - first_at) / kPausesInLiveness;
  const run::Time pause = std::max(kFirstPauseOfPasses, std::min(now - first_at, longest_pause));
  const run::Time at = std::max(now + 1, std::min(now + pause, last_at));
  const bool is_last = at >= last_at;
  Pass pass{at, std::vector(config_.workload.keys, is_last ? 1 : 0)};
  for (const std::size_t key : behind_) pass.reads[key] = 1;
  return pass;
}

/// A node that no client reaches any more may have caught up unseen, so its old reads must not make an update count as lost. One more pass
/// decides without them.
std::optional<CatchingUp::Pass> CatchingUp::pass_after_timeout(run::Time now) {
  if (left_nodes_ == LeftNodes::ignored) return std::nullopt;
  if (sessions_that_left_a_node().empty()) return std::nullopt;
  left_nodes_ = LeftNodes::ignored;
  return Pass{now + 1, std::vector(config_.workload.keys, 1)};
}

/// A node is confirmed by a read after the updates had arrived, or by an earlier one with the same result.
std::set<std::string> CatchingUp::unconfirmed_nodes(const History& history, run::Time complete_at) const {
  std::map<std::size_t, ValueId> complete;
  for (const Read& read : reads_) {
    if (read.pass_at >= complete_at && !read.involved.empty()) complete[read.key] = history.value(read.op);
  }
  std::map<std::pair<std::size_t, std::string>, bool> confirmed;
  for (const Read& read : reads_) {
    const bool is_alike =
        history.kind(read.op) == Kind::read && complete.contains(read.key) && complete[read.key] == history.value(read.op);
    for (const std::string& node : read.involved) confirmed[{read.key, node}] |= read.pass_at >= complete_at || is_alike;
  }
  std::set<std::string> nodes;
  for (const auto& [place, is_confirmed] : confirmed) {
    if (!is_confirmed && late_.contains(place.first)) nodes.insert(place.second);
  }
  return nodes;
}

run::Lateness CatchingUp::lateness() const {
  switch (phase_) {
    case Phase::confirming: return {.runs = 1, .needed_us = confirmation_.complete_at - ready_at_, .unconfirmed = unconfirmed_};
    case Phase::waiting:
      if (behind_.empty() || is_undecided_) break;  // the checker has failed, or has reached a limit
      return {.missing_us = pass_at_ - ready_at_, .changed_us = std::max<run::Time>(0, changed_at_ - ready_at_)};
    case Phase::on_time:
    case Phase::beyond_cure: break;
  }
  return {};
}

}  // namespace clio

// A cause is found in three steps: choose the update that the read missed, find out from the history or the trace what the read's node had
// done with that update, and derive the code from the two. docs/causes.md lists the evidence and the precedence.
//
// The earlier of two conflicting reads is believed, so the anomalous read can be the fresh one. Its cause is then that of the other read.
//
// Tested by tests/checker/evidence/cause_test.cpp and tests/testing/causes/true_causes_test.cpp.

#include "checker/causes/causes.hpp"

#include <algorithm>
#include <array>

#include "checker/objects/small.hpp"

namespace clio {
namespace {

using Is = ReplicaState::Is;
using Holding = ReplicaEvents::Holding;

constexpr std::size_t kConflictingReadsMax = 8;

CauseCode code_of_state(const History& history, const MissedUpdate& missed, Is state) {
  switch (state) {
    case Is::after_failover: return CauseCode::failover;
    case Is::restarted: return CauseCode::restart;
    case Is::reordering: return CauseCode::concurrent_writes;
    case Is::unknown:
    case Is::up_to_date: return CauseCode::unknown;
    case Is::behind:
    case Is::catching_up: break;
  }
  if (const OpId link = missed.link; link != kNoOp && history.node(link) != kNoNode) {
    if (history.node(link) != history.node(missed.read)) return CauseCode::client_moved;
    if (link != missed.update && is_observer(history, link) && !Observation(history, link).shows(missed.update))
      return CauseCode::dependency;
  }
  return state == Is::catching_up ? CauseCode::lag : CauseCode::unknown;
}

/// True if the node that first applied `later` had `earlier` at that time.
bool was_applied_over(const ReplicaEvents& events, OpId earlier, OpId later) {
  const std::vector<Holding>&of_earlier = events.holdings[index(earlier)], &of_later = events.holdings[index(later)];
  return !of_later.empty() && std::ranges::any_of(of_earlier, [&](const Holding& holding) {
    return holding.node == of_later.front().node && holding.from <= of_later.front().from && of_later.front().from < holding.until;
  });
}

bool has_version_below(const History& history, OpId op, OpId other) {
  return history.version(op) && history.version(op) < history.version(other);
}

template <class Node>
bool has_crashed(const std::vector<std::pair<Node, Time>>& crashes, Node node, Time from, Time until) {
  const auto crash = std::lower_bound(crashes.begin(), crashes.end(), std::pair(node, from));
  return crash != crashes.end() && *crash <= std::pair(node, until);
}

/// Annotations are free text, so they are only used to withhold a cause.
std::vector<std::pair<NodeId, Time>> annotated_crashes(const History& history) {
  constexpr std::array kWords{"crash", "kill", "restart", "replace", "power"};
  std::vector<std::pair<NodeId, Time>> crashes;
  for (const Annotation& annotation : history.annotations()) {
    const auto is_in_text = [&](const char* word) { return annotation.text.contains(word); };
    if (std::ranges::none_of(kWords, is_in_text)) continue;
    for (std::size_t i = 0; i < history.node_count(); ++i) {
      if (history.node_name(id_at<NodeId>(i)) == annotation.node) crashes.emplace_back(id_at<NodeId>(i), annotation.begin);
    }
  }
  std::ranges::sort(crashes);
  return crashes;
}

}  // namespace

Causes::Causes(const History& history, const ReplicaEvents* events)
    : history_(history), events_(events), sightings_(history), log_(history, sightings_), crashes_(annotated_crashes(history)) {}

ReadCause Causes::of(OpId read, const Model& model, std::span<const OpId> counterexample) const {
  const MissedUpdate own = missed_update(history_, read, model, counterexample);
  return {diagnose(own, model, counterexample).code, own.update};
}

Diagnosis Causes::diagnose(const MissedUpdate& own, const Model& model, std::span<const OpId> counterexample) const {
  if (history_.node_count() == 0 || (is_observer(history_, own.read) && sightings_.is_from_nowhere(own.read))) return {.missed = own};
  Diagnosis found = diagnose(own);
  std::size_t tried = 0;
  for (auto other = counterexample.rbegin(); other != counterexample.rend() && found.state.is == Is::up_to_date; ++other) {
    if (*other == own.read || !is_observer(history_, *other)) continue;
    if (++tried > kConflictingReadsMax) break;
    found = diagnose(missed_update(history_, *other, model, counterexample));
  }
  return found;
}

Diagnosis Causes::diagnose(const MissedUpdate& missed) const {
  if (missed.update == kNoOp) return {.missed = missed, .state = {.is = Is::up_to_date}};
  if (history_.node(missed.read) == kNoNode) return {.missed = missed};
  ReplicaState state = events_ != nullptr ? state_by_trace(missed) : state_by_history(missed);
  return {code_of_state(history_, missed, state.is), missed, std::move(state)};
}

ReplicaState Causes::state_by_history(const MissedUpdate& missed) const {
  const OpId read = missed.read, update = missed.update, link = missed.link;
  const NodeId node = history_.node(read);
  const OpId source = sightings_.source_of(read);
  if (source != kNoOp && log_.orders(update, source)) return {Is::up_to_date};
  if (const OpId replacement = log_.replacement_of(update); replacement != kNoOp) {
    const bool may_have_restarted =
        has_crashed(crashes_, history_.node(replacement), history_.call(update), history_.response(replacement));
    return may_have_restarted ? ReplicaState() : ReplicaState{Is::after_failover, replacement};
  }

  const auto crashes_meanwhile = [&](NodeId at) {
    return history_.timed() && has_crashed(crashes_, at, history_.call(update), history_.response(read));
  };
  if (crashes_meanwhile(node)) return {};  // it may have had the update before

  // The version of a successful compare-and-set is the one that it created.
  const OpId dated = history_.version(read) && !is_replicated_update(history_, read) ? read : source;
  const bool is_older = !log_.empty() && dated != kNoOp && has_version_below(history_, dated, update);

  const Sightings::Range shown = sightings_.of(update, node);
  if (shown.first != kNoOp && (in_real_time_order(history_, shown.first, read) || in_session_order(history_, shown.first, read))) {
    // One node returned the update and then the source for good, and the source's node did the opposite.
    const auto goes_from = [&](OpId first, OpId second, NodeId at) {
      const OpId before = sightings_.of(first, at).last, after = sightings_.of(second, at).last;
      return before != kNoOp && after != kNoOp && before != first && in_real_time_order(history_, before, after) &&
             !has_version_below(history_, after, before);
    };
    const bool reorders =
        log_.empty() && source != kNoOp && goes_from(update, source, node) && goes_from(source, update, history_.node(source));
    return reorders ? ReplicaState{Is::reordering, source} : ReplicaState();
  }
  const OpId reached = log_.first_to_reach(update, node);
  if (history_.node(update) == node) return {};
  if (reached != kNoOp && (!is_older || in_real_time_order(history_, reached, read))) return {};

  // A retry may bring back an unacknowledged update that a failover had lost.
  const bool is_in_doubt = log_.is_followed_by_failover(update);
  if (is_in_doubt && !in_real_time_order(history_, update, read)) return {};
  if (shown.last != kNoOp && (in_real_time_order(history_, read, shown.last) || in_session_order(history_, read, shown.last))) {
    return {Is::catching_up, in_real_time_order(history_, read, shown.first) ? shown.first : shown.last};
  }
  if (crashes_meanwhile(history_.node(update))) return {};  // the update may be lost
  if (reached != kNoOp) {
    const bool is_contradicted = in_real_time_order(history_, reached, sightings_.last_repetition_of(read));
    const bool may_be_lost = has_crashed(crashes_, history_.node(update), history_.call(update), history_.response(reached));
    return log_.includes(reached, update) && !is_contradicted && !may_be_lost ? ReplicaState{Is::catching_up, reached} : ReplicaState();
  }

  // A dependency needs no later response: the node showed one write, and then a state from before the other.
  const bool is_initial = history_.object() != Object::register_ || observed_value(history_, read) == history_.initial(history_.key(read));
  const bool precedes_update =
      is_initial || (source != kNoOp && in_session_order(history_, source, update) && history_.node(source) == history_.node(update));
  const bool has_stayed = link != kNoOp && history_.node(link) == node && !has_version_below(history_, read, link);
  return {precedes_update && has_stayed && !is_in_doubt ? Is::behind : Is::unknown};
}

ReplicaState Causes::state_by_trace(const MissedUpdate& missed) const {
  const auto [node, asked, answered] = events_->services[index(missed.read)];
  if (answered == kNever || events_->holdings[index(missed.update)].empty()) return {};
  const OpId update = missed.update, source = sightings_.source_of(missed.read);
  const Holding *earlier = nullptr, *later = nullptr;  // the node's last one before the request, and its next one
  for (const Holding& holding : events_->holdings[index(update)]) {
    if (holding.node == node && holding.from < asked) earlier = &holding;
    if (holding.node == node && holding.from >= asked && later == nullptr) later = &holding;
  }
  if (later != nullptr && later->from <= answered) return {};
  const bool is_held = earlier != nullptr && earlier->until > asked;
  if (is_held && source != kNoOp && !was_applied_over(*events_, source, update)) {
    if (was_applied_over(*events_, update, source)) return {Is::up_to_date};
    // The trace shows what a crash has destroyed only when the node applies its next write.
    return has_crashed(events_->crashes, node, earlier->from, asked) ? ReplicaState() : ReplicaState{Is::reordering, source};
  }

  const auto is_before = [&](const ReplicaEvents::Loss& loss) { return loss.update < update; };
  const auto loss = std::ranges::partition_point(events_->losses, is_before);
  if (!is_held && loss != events_->losses.end() && loss->update == update && loss->until > answered) {
    return {.is = Is::after_failover, .old_primary = loss->old_primary, .new_primary = loss->new_primary};
  }
  if (earlier != nullptr) {
    const bool has_restarted = !is_held && std::ranges::binary_search(events_->crashes, std::pair(node, earlier->until));
    return {has_restarted ? Is::restarted : Is::unknown};
  }
  if (later != nullptr) return {.is = Is::catching_up, .answered = answered, .applied = later->from};
  // The node never got the write. A later failover or crash may be why, even if the trace does not show the loss.
  const Time written = events_->holdings[index(update)].front().from;
  return {events_->last_takeover > written || has_crashed(events_->crashes, node, written, answered) ? Is::unknown : Is::behind};
}

std::vector<OpId> Causes::lost_in_failovers() const {
  std::vector<OpId> lost;
  if (events_ != nullptr) {
    for (const ReplicaEvents::Loss& loss : events_->losses) {
      const bool is_acknowledged = history_.status(loss.update) == Status::ok && is_replicated_update(history_, loss.update);
      if (is_acknowledged && loss.until == kNever) lost.push_back(loss.update);
    }
    return lost;
  }
  for (std::size_t i = 0; i < history_.size(); ++i) {
    if (log_.replacement_of(id_at<OpId>(i)) != kNoOp) lost.push_back(id_at<OpId>(i));
  }
  return lost;
}

}  // namespace clio

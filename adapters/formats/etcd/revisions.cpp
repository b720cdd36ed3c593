// A report may have hundreds of unanswered transactions, and each may have taken effect at any later time. A search that tries them in all
// orders never ends. But etcd numbers its changes: every revision after 1 is created by exactly one request, a request creates at most
// one, and answers show these numbers. So in every order in which all answers are right:
//
// 1. An answered transaction that changed a key created the revision of its answer.
// 2. If an answer shows key k with value v, modified at m, then m was created by a put of v to k. If only one request has such a put, that
//    request created m.
// 3. If that answer was read at revision r, then no revision in (m, r] changed k.
// 4. A transaction whose condition "k was modified at m" held and that created r has m < r, and no revision in (m, r) put k.
//
// An unanswered transaction or revocation can therefore create only its revision by (2) or, without one, a revision that nobody has by (1)
// and (2) and that fits (2) to (4). The object blocks it elsewhere (`creates` in etcd-mvcc.lua). This is exact. Blocking adds no right
// order. And a right order stays right under the blocks once it is rid of those that created no revision, or one above all that answers
// and compactions name. No answer depends on them, with one exception: a put that is only known to be persisted may have failed for lack
// of its lease, so the revocations of that lease are never blocked.
//
// Values that no answer shows can replace each other without changing an answer. The reader leaves them out of unanswered puts, so that
// the search sees that rivals for one revision ask the same, and tries only one of them.
//
// In a report without a right order the facts may contradict each other. Any subset of them is sound, so the earliest answer wins. The
// search then fails near the answer that is wrong, and not at an earlier one that it contradicts.
//
// Cost: O(n log n) for n entries in answers, and O(log n) for each pair of an unanswered request and a revision without a known creator.
// Tested by tests/adapters/objects/etcd_simulated_test.cpp, which compares with a search that knows none of this.
#include "adapters/formats/etcd/revisions.hpp"

#include <algorithm>
#include <iterator>

namespace clio::etcd {
namespace {

constexpr std::size_t kCreatableMax = 1024;

bool changed_a_key(const Request& transaction) {
  const std::vector<Step>& steps = transaction.steps_taken();
  for (std::size_t i = 0; i < std::min(steps.size(), transaction.results.size()); ++i) {
    if (steps[i].type == Step::Type::put || transaction.results[i].deleted > 0) return true;
  }
  return false;
}

}  // namespace

Revisions::Revisions(std::span<const Request> requests) {
  std::vector<const Request*> answered;
  Revision highest = 1;
  Time latest_call = kNever;
  for (const Request& request : requests) {
    for (const std::vector<Step>* steps : {&request.on_success, &request.on_failure}) {
      for (const Step& step : *steps) {
        if (step.type == Step::Type::put) writers_[{step.key, step.value}].insert(&request);
        if (request.outcome == Request::Outcome::persisted || request.outcome == Request::Outcome::only_revision)
          maybe_missing_leases_.insert(step.lease);
      }
    }
    if (request.answered_at) answered.push_back(&request);
    const bool may_compact = request.type == Request::Type::compact && request.outcome != Request::Outcome::future;
    highest = std::max(highest, may_compact ? request.revision : request.answered_at.value_or(0));
    latest_call = std::min(latest_call, request.call);
  }
  std::ranges::stable_sort(answered, [](const Request* a, const Request* b) { return a->response < b->response; });
  Revision reached = 1;
  latest_call_[reached] = latest_call;
  for (const Request* request : answered) {
    if (request->answered_at > reached) latest_call_[reached = request->answered_at.value_or(0)] = latest_call;
    latest_call = std::max(latest_call, request->call);
    if (request->outcome == Request::Outcome::answered) learn_from(*request);
  }
  highest = std::min(highest, static_cast<Revision>(requests.size()) + 1);
  for (Revision revision = 2; revision <= highest; ++revision) {
    if (!claimed_.contains(revision)) unclaimed_.push_back(revision);
  }
}

void Revisions::learn_from(const Request& request) {
  const Revision revision = request.answered_at.value_or(0);
  if (request.type == Request::Type::range) {
    for (const Entry& entry : request.results.front().entries) {
      learn_entry(entry, !shows_only_keys(request.range, request.results.front()), request.reads_the_past() ? request.revision : revision);
    }
    return;
  }
  const bool changed = changed_a_key(request);
  if (changed) learn_creator(revision, request);
  const std::vector<Step>& steps = request.steps_taken();
  for (std::size_t i = 0; i < std::min(steps.size(), request.results.size()); ++i) {
    if (steps[i].type == Step::Type::put) learn_put(steps[i].key, revision, revision);
    for (const Entry& entry : request.results[i].entries) {
      // A later step of the transaction may have changed the key.
      learn_entry(entry, !shows_only_keys(steps[i].range, request.results[i]), changed && revision > 1 ? revision - 1 : revision);
    }
  }
}

void Revisions::learn_entry(const Entry& entry, bool has_value, Revision seen_at) {
  learn_put(entry.key, entry.modified, seen_at);
  if (!has_value) return;
  const Write write{entry.key, entry.value};
  shown_.insert(write);
  const auto writers = writers_.find(write);
  if (writers != writers_.end() && writers->second.size() == 1) learn_creator(entry.modified, **writers->second.begin());
}

void Revisions::learn_put(const std::string& key, Revision modified, Revision seen_at) {
  std::map<Revision, Revision>& puts = puts_[key];
  const auto later = puts.upper_bound(modified);
  if (later != puts.end() && later->first <= seen_at) return;
  if (later != puts.begin() && std::prev(later)->first < modified && std::prev(later)->second >= modified) return;
  Revision& lasts_until = puts[modified];
  lasts_until = std::max({lasts_until, modified, seen_at});
  keys_put_[modified].insert(key);
}

void Revisions::learn_creator(Revision revision, const Request& request) {
  if (!created_.contains(&request) && claimed_.insert(revision).second) created_[&request] = revision;
}

bool Revisions::may_hold(const Condition& condition, Revision revision) const {
  if (condition.version > 0 || condition.modified == 0) return true;
  if (revision <= condition.modified) return false;
  const auto puts = puts_.find(condition.key);
  if (puts == puts_.end()) return true;
  const auto next = puts->second.upper_bound(condition.modified);
  return next == puts->second.end() || next->first >= revision;
}

bool Revisions::branch_may_create(std::span<const Step> steps, Revision revision) const {
  const auto puts_key = [&](const std::string& key) {
    return std::ranges::any_of(steps, [&](const Step& step) { return step.type == Step::Type::put && step.key == key; });
  };
  const auto keys = keys_put_.find(revision);
  if (keys != keys_put_.end() && !std::all_of(keys->second.begin(), keys->second.end(), puts_key)) return false;
  const auto changes_what_lasted = [&](const Step& step) {
    const auto puts = puts_.find(step.key);
    if (step.type == Step::Type::range || puts == puts_.end()) return false;
    const auto later = puts->second.lower_bound(revision);
    return later != puts->second.begin() && std::prev(later)->second >= revision;
  };
  return std::ranges::any_of(steps, [](const Step& step) { return step.type != Step::Type::range; }) &&
         std::ranges::none_of(steps, changes_what_lasted);
}

bool Revisions::may_create(const Request& request, Revision revision) const {
  if (request.type == Request::Type::lease_revoke) return !keys_put_.contains(revision);
  const auto holds = [&](const Condition& condition) { return may_hold(condition, revision); };
  return (std::ranges::all_of(request.conditions, holds) && branch_may_create(request.on_success, revision)) ||
         branch_may_create(request.on_failure, revision);
}

std::optional<std::vector<Revision>> Revisions::creatable_by(const Request& request) const {
  if (request.type == Request::Type::lease_revoke && maybe_missing_leases_.contains(request.lease)) return std::nullopt;
  if (const auto known = created_.find(&request); known != created_.end()) return std::vector{known->second};
  std::vector<Revision> creatable;
  for (const Revision revision : unclaimed_) {
    if (may_create(request, revision)) creatable.push_back(revision);
    if (creatable.size() > kCreatableMax) return std::nullopt;
  }
  return creatable;
}

Time Revisions::not_reached_before(Revision revision) const {
  const auto reached = latest_call_.lower_bound(revision);
  return (reached == latest_call_.end() ? std::prev(reached) : reached)->second;
}

}  // namespace clio::etcd

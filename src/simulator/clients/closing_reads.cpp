// Tested by tests/store/client_run_test.cpp.
#include "src/simulator/clients/closing_reads.hpp"

#include <algorithm>
#include <utility>

namespace clio {
namespace {

constexpr int kClosingTriesMax = 10;  // of one session for one key
constexpr int kSilenceShare = 6;      // of `liveness`

}  // namespace

ClosingReads::ClosingReads(ClientRequests& requests, const run::Scenario& config, std::size_t replicas)
    : requests_(requests),
      keys_(config.workload.keys),
      sessions_(config.workload.sessions),
      replicas_(replicas),
      dequeues_max_(config.workload.sessions * config.workload.keys),
      silence_max_(config.liveness / kSilenceShare) {}

bool ClosingReads::is_incomplete(std::size_t key) const {
  return lacks_answer(key) || (keys_[key].updated && keys_[key].nodes.size() < replicas_);
}

std::optional<ClosingReads::Read> ClosingReads::next(run::Time now, std::size_t place, std::size_t key, int tries) {
  Key& one = keys_[key];
  if (one.reads == 0) return std::nullopt;
  const bool is_last = key + 1 == keys_.size();
  const bool awaited = awaited_until_ && now < *awaited_until_ && ((one.updated && !one.heard) || (is_last && is_silent(place)));
  const bool confirms = tries > 0 && tries < one.reads && !one.drained;
  const bool adds_evidence = confirms || (tries < kClosingTriesMax && (is_incomplete(key) || is_outdated(place, key)));
  const bool needed = awaited || (marks_final_ && now - last_answer_ < silence_max_ && adds_evidence);
  if (tries > 0 && !needed) return std::nullopt;
  std::optional<ClientRequestLine> request = requests_.read(place, key);
  if (!request) return std::nullopt;
  const bool drains = request->kind == Kind::dequeue && needed;
  if (!drains && !requests_.updated_keys(*request, key).empty()) return std::nullopt;
  one.asked = sessions_[place].asked = true;
  return Read{.request = std::move(*request), .final = marks_final_ && (!drains || one.drained)};
}

void ClosingReads::repeat(run::Time when, const std::vector<int>& reads) {
  last_answer_ = when;
  for (std::size_t key = 0; key < keys_.size(); ++key) {
    Key& one = keys_[key];
    one.reads = reads[key];
    if (one.reads == 0) continue;
    one.answered = one.drained = false;
    one.nodes.clear();
    one.outdated.merge(one.readers);
    dequeues_max_ += sessions_.size();
  }
}

void ClosingReads::await_answers(run::Time until) {
  awaited_until_ = until;
  if (std::ranges::none_of(keys_, [](const Key& key) { return key.updated; })) updated(0);
}

bool ClosingReads::seems_slow() const { return !failed_at_once_ && std::ranges::none_of(sessions_, &Session::heard); }

void ClosingReads::failed(std::size_t key, std::string error, run::Time took) {
  constexpr run::Time kAtOnce = 100 * run::kMillisecond;
  keys_[key].last_error = std::move(error);
  failed_at_once_ = failed_at_once_ || took < kAtOnce;
}

std::vector<std::size_t> ClosingReads::unreadable_keys() const {
  std::vector<std::size_t> unreadable;
  for (std::size_t key = 0; awaited_until_ && key < keys_.size(); ++key) {
    if (keys_[key].updated && keys_[key].asked && !keys_[key].heard) unreadable.push_back(key);
  }
  return unreadable;
}

std::optional<std::size_t> ClosingReads::too_few_nodes() const {
  std::size_t fewest = replicas_;
  for (const Key& key : keys_) {
    if (key.updated && key.answered) fewest = std::min(fewest, key.nodes.size());
  }
  return fewest < replicas_ ? std::optional(fewest) : std::nullopt;
}

void ClosingReads::read(run::Time now, std::size_t place, std::size_t key, const std::optional<Value>& node) {
  Key& one = keys_[key];
  one.answered = one.heard = true;
  one.readers.insert(place);
  one.outdated.erase(place);
  if (node && !std::ranges::contains(one.nodes, *node)) one.nodes.push_back(*node);
  last_answer_ = now;
}

bool ClosingReads::dequeued(run::Time now, std::size_t key, const Value& value) {
  keys_[key].drained = keys_[key].drained || value.is_null();
  keys_[key].heard = true;
  last_answer_ = now;
  return ++dequeues_ <= dequeues_max_;
}

}  // namespace clio

// Each request becomes one call of the object etcd-mvcc, whose state is the store's latest revision alone.
//
// A range at an old revision r becomes two calls, so that no state has to hold the past. The range itself keeps its process and times, and
// answers only the store's revision; it is refused if r is compacted by then. What it found becomes the answer of a `snapshot`, a read
// that can take effect only while the store is at r. This is exact. The keys change only together with the revision, so a snapshot can be
// placed in an order if and only if it found the content of r. Nothing keeps it from its place right after the request that created r:
// it has a process of its own, it returns with the range, and it is called no later than some request that was answered with a revision
// below r. Equal snapshots say the same, so only the first to return is kept.
//
// revisions.cpp says what is added to unanswered requests. Tested by tests/adapters/objects/etcd_test.cpp and etcd_simulated_test.cpp.
#include "adapters/formats/etcd/calls.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "adapters/formats/etcd/revisions.hpp"
#include "adapters/lint/lint_tally.hpp"
#include "adapters/objects/call_rows.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio::etcd {
namespace {

using Members = Value::Members;
using Outcome = Request::Outcome;
using Type = Request::Type;

const char* operation_of(const Request& request) {
  static constexpr std::array kNames{"range", "txn", "leaseGrant", "leaseRevoke", "compact", "defragment"};
  return kNames.at(static_cast<std::size_t>(request.type));
}

bool shows_versions(const Request& request) {
  return std::ranges::any_of(request.results, [](const Found& found) {
    return std::ranges::any_of(found.entries, [](const Entry& entry) { return entry.version != 0; });
  });
}

/// Whether it cannot change the store, whatever its outcome. Nobody can use a lease whose id is unknown.
bool is_harmless(const Request& request) {
  const auto reads = [](const std::vector<Step>& steps) {
    return std::ranges::all_of(steps, [](const Step& step) { return step.type == Step::Type::range; });
  };
  switch (request.type) {
    case Type::range:
    case Type::defragment: return true;
    case Type::txn: return reads(request.on_success) && reads(request.on_failure);
    case Type::lease_grant:
    case Type::lease_revoke: return request.lease == 0;
    case Type::compact: break;
  }
  return false;
}

class CallMaker {
 public:
  CallMaker(std::span<const Request> requests, const std::shared_ptr<const UserObject>& object, std::vector<Warning> notes)
      : requests_(requests),
        revisions_(requests),
        calls_(object),
        mvcc_(std::binary_search(object->operations().begin(), object->operations().end(), "snapshot")),
        deduces_(object->source() == shipped_object("etcd-mvcc")->source()),
        versions_(mvcc_ && std::ranges::any_of(requests, shows_versions)) {
    builder_.header().object = Object::user;
    builder_.header().user = object;
    builder_.header().time_unit.exponent = -9;  // Go's time.Duration
    builder_.header().notes = std::move(notes);
    builder_.set_timed(true);
    if (mvcc_) return;
    add_reader_note(builder_.header(), "the object " + object->name() +
                                           " has no snapshot operation, so Clio ignores versions, compactions, keys-only results and "
                                           "the results of reads at old revisions; the object etcd-mvcc checks them");
  }

  HistoryOrErrors build() && {
    for (const Request& request : requests_) {
      if (mvcc_ || is_known_to_plain_etcd(request)) add_request(request);
    }
    if (mvcc_) add_snapshots();
    if (error_) return Unexpected(std::vector{*error_});
    if (without_effect_ > 0) {
      add_reader_note(builder_.header(), counted(without_effect_, "request without a response is", "requests without a response are") +
                                             " skipped, because " + (without_effect_ == 1 ? "it" : "they") +
                                             " cannot have affected any result");
    }
    return std::move(builder_).build();
  }

 private:
  static bool is_known_to_plain_etcd(const Request& request) {
    if (request.type == Type::range) return request.answered_at || request.outcome == Outcome::persisted;
    return request.type == Type::txn || request.lease != 0;
  }

  void add(const Request& request, const Value& process, Operation row, const char* name, Members asked, std::optional<Value> answer) {
    row.process = builder_.process(process);
    row.line = static_cast<std::uint32_t>(request.line);
    if (error_) return;
    std::string problem = calls_.fill(row, name, std::move(asked), std::move(answer), process, builder_);
    if (problem.empty()) {
      builder_.add(row);
    } else {
      error_ = {request.line, std::move(problem)};
    }
  }

  void add_request(const Request& request) {
    Members asked = arguments_of(request);
    const bool unknown = request.outcome == Outcome::unknown;
    std::optional<std::vector<Revision>> creatable;
    if (unknown && deduces_ && (request.type == Type::txn || request.type == Type::lease_revoke))
      creatable = revisions_.creatable_by(request);
    if (unknown && mvcc_ && (is_harmless(request) || (creatable && creatable->empty()))) {
      ++without_effect_;
      return;
    }
    if (creatable) asked.emplace_back("creates", Value::Array(creatable->begin(), creatable->end()));
    const Operation row{
        .status = unknown ? Status::unknown : Status::ok, .call = request.call, .response = unknown ? kNever : request.response};
    const bool partial = request.outcome == Outcome::only_revision || (!mvcc_ && request.range.keys_only && request.answered_at);
    if (partial) asked.emplace_back("partial", true);
    add(request, Value(request.client), row, operation_of(request), std::move(asked), answer_of(request, partial));
  }

  void add_snapshots() {
    std::vector<const Request*> ranges;
    for (const Request& request : requests_) {
      if (request.reads_the_past()) ranges.push_back(&request);
    }
    std::ranges::stable_sort(ranges, [](const Request* a, const Request* b) { return a->response < b->response; });
    std::set<std::pair<Value, Value>> added;
    for (const Request* range : ranges) {
      Members asked = arguments_of(*range);
      Value answer = Value::object(found_by(range->range, range->results.front()));
      if (!added.emplace(Value::object(asked), answer).second) continue;
      const Value process("old_read_" + std::to_string(added.size()) + "_of_" + std::to_string(range->client));
      const Time call = std::min(range->call, revisions_.not_reached_before(range->revision));
      add(*range, process, {.status = Status::ok, .call = call, .response = range->response}, "snapshot", std::move(asked),
          std::move(answer));
    }
  }

  [[nodiscard]] Members arguments_of(const Request& request) const {
    Members asked;
    if (request.type == Type::range) {
      asked = arguments_of(request.range, request.results.empty() ? Found() : request.results.front());
      if (request.revision != 0) asked.emplace_back("revision", request.revision);
    } else if (request.type == Type::txn) {
      Value::Array conditions;
      for (const Condition& condition : request.conditions) {
        const bool version = condition.version > 0;
        conditions.push_back(
            Value::object({{"key", condition.key}, {version ? "version" : "revision", version ? condition.version : condition.modified}}));
      }
      asked = {{"compare", std::move(conditions)},
               {"on_success", steps_of(request, request.on_success)},
               {"on_failure", steps_of(request, request.on_failure)}};
    } else if (request.type == Type::compact) {
      asked.emplace_back("revision", request.revision);
    } else if (request.type != Type::defragment) {
      asked.emplace_back("lease", request.lease);
    }
    const auto shows_keys = [](const Found& found) { return !found.entries.empty(); };
    if (mvcc_ && !versions_ && std::ranges::any_of(request.results, shows_keys)) {
      asked.emplace_back("no_versions", true);
    }
    return asked;
  }

  [[nodiscard]] Members arguments_of(const Range& range, const Found& found) const {
    Members asked{{"from", range.from}};
    if (!range.to.empty()) asked.emplace_back("to", range.to);
    if (range.limit != 0) asked.emplace_back("limit", range.limit);
    if (mvcc_ && shows_only_keys(range, found)) asked.emplace_back("keys_only", true);
    return asked;
  }

  [[nodiscard]] Value steps_of(const Request& request, const std::vector<Step>& steps) const {
    Value::Array all;
    for (const Step& step : steps) {
      Members asked;
      if (step.type == Step::Type::range) {
        const bool answered = &steps == &request.steps_taken() && all.size() < request.results.size();
        asked = arguments_of(step.range, answered ? request.results[all.size()] : Found());
        asked.emplace_back("op", "range");
      } else {
        const bool put = step.type == Step::Type::put;
        const bool anonymous = deduces_ && request.outcome == Outcome::unknown && !revisions_.is_shown(step);
        asked = {{"op", put ? "put" : "delete"}, {"key", step.key}};
        if (put && !anonymous) asked.emplace_back("value", step.value);
        if (step.lease != 0) asked.emplace_back("lease", step.lease);
      }
      all.push_back(Value::object(std::move(asked)));
    }
    return all;
  }

  [[nodiscard]] Members found_by(const Range& range, const Found& found) const {
    const bool only_keys = shows_only_keys(range, found);
    Value::Array entries;
    for (const Entry& entry : found.entries) {
      Members shown{{"key", entry.key}, {"revision", entry.modified}};
      if (!only_keys || !(entry.value == Value(""))) shown.emplace_back("value", entry.value);
      if (versions_) shown.emplace_back("version", entry.version);
      entries.push_back(Value::object(std::move(shown)));
    }
    return {{"count", found.count}, {"kvs", std::move(entries)}};
  }

  /// What a result should not have is kept, so that the object finds it wrong.
  [[nodiscard]] Value results_of(const Request& transaction) const {
    const std::vector<Step>& steps = transaction.steps_taken();
    Value::Array results;
    for (const Found& found : transaction.results) {
      const Step step = results.size() < steps.size() ? steps[results.size()] : Step();
      Members result;
      if (step.type == Step::Type::range || found.count != 0 || !found.entries.empty()) result = found_by(step.range, found);
      if (step.type == Step::Type::remove || found.deleted != 0) result.emplace_back("deleted", found.deleted);
      results.push_back(Value::object(std::move(result)));
    }
    return results;
  }

  [[nodiscard]] std::optional<Value> answer_of(const Request& request, bool partial) const {
    switch (request.outcome) {
      case Outcome::unknown:
      case Outcome::persisted: return std::nullopt;
      case Outcome::compacted: return Value::object({{"refused", "compacted"}});
      case Outcome::future: return Value::object({{"refused", "future"}});
      case Outcome::answered:
      case Outcome::only_revision: break;
    }
    Members answer;
    if (!partial && request.type == Type::range && !request.reads_the_past()) {
      answer = found_by(request.range, request.results.front());
    } else if (!partial && request.type == Type::txn) {
      answer = {{"succeeded", request.succeeded}, {"results", results_of(request)}};
    }
    if (request.answered_at) answer.emplace_back("revision", *request.answered_at);
    return Value::object(std::move(answer));
  }

  std::span<const Request> requests_;
  Revisions revisions_;
  CallRows calls_;
  bool mvcc_;      // whether the object has the operations of etcd-mvcc, and not only those of etcd
  bool deduces_;   // what revisions_ tells of unanswered requests holds for the shipped script, but may not for an edited one
  bool versions_;  // whether answers have versions
  std::size_t without_effect_ = 0;
  HistoryBuilder builder_;
  std::optional<InputError> error_;
};

}  // namespace

HistoryOrErrors history_of(std::span<const Request> requests, const std::shared_ptr<const UserObject>& chosen, std::vector<Warning> notes) {
  const bool shipped = !chosen || chosen == shipped_object("etcd");
  return CallMaker(requests, shipped ? shipped_object("etcd-mvcc") : chosen, std::move(notes)).build();
}

}  // namespace clio::etcd

// The engines assume that each update creates a version. ambiguous_reads() removes the consequences of that for linearizability.
// Other models allow stale reads, so any read of a no-op's value may have followed the no-op and still have the older version.
//
// A violation stands if it remains under either of two relaxations, each of which allows all that no-ops allow: the possible no-ops need
// not take effect, or the reads of their values have no versions.
//
// Those models would also let a late read, whose version is ignored, return an older write of the same value. So unless the history is
// linearizable, their pass must hold with the versions of the late reads.
//
// Tested by tests/checker/evidence/real_versions_test.cpp.
#include "checker/versions/no_op_updates.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checker/history/bare_part.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/versions.hpp"

namespace clio::versions {
namespace {

using KeyValue = std::pair<KeyId, ValueId>;

KeyValue written_by(const History& history, OpId update) { return {history.key(update), history.value(update)}; }

/// Returns the values that the read or compare-and-set may have seen, as a range of `values`. A compare-and-set that did not swap gets all
/// values of its key.
auto seen_by(const History& history, OpId read, const std::set<KeyValue>& values) {
  const KeyId key = history.key(read);
  if (history.kind(read) == Kind::cas && !history.success(read))
    return std::pair(values.lower_bound({key, ValueId{}}), values.lower_bound({id_at<KeyId>(index(key) + 1), ValueId{}}));
  return values.equal_range({key, history.kind(read) == Kind::cas ? history.expected(read) : history.value(read)});
}

/// Returns the operations as a history in which the no-ops have timed out.
SubHistory with_optional_updates(const History& history, const std::vector<OpId>& operations, const std::vector<OpId>& no_ops) {
  auto next = operations.begin();
  const auto copy = [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
    if (!std::binary_search(no_ops.begin(), no_ops.end(), *next++)) return;
    row.status = Status::unknown;
    row.version = std::nullopt;
  };
  return retold(history, operations, bare_header(history), copy);
}

std::vector<OpId> operations_on_keys_of(const History& history, const std::vector<OpId>& some) {
  std::vector<bool> is_wanted(history.key_count());
  for (const OpId op : some) is_wanted[index(history.key(op))] = true;
  std::vector<OpId> operations = all_operations(history);
  std::erase_if(operations, [&](OpId op) { return !is_wanted[index(history.key(op))]; });
  return operations;
}

/// Adds the operations that show that the violation does not depend on no-ops.
Verdict with_more_operations(Verdict violation, const std::vector<OpId>& more) {
  Counterexample& counterexample = *violation.counterexample;
  std::vector<OpId> all;
  std::set_union(counterexample.operations.begin(), counterexample.operations.end(), more.begin(), more.end(), std::back_inserter(all));
  if (all.size() == counterexample.operations.size()) return violation;
  counterexample.operations = std::move(all);
  counterexample.minimal = false;
  counterexample.degraded = "not minimal: it also has the operations that rule out an update without effect";
  return violation;
}

/// Returns a view of the history that ignores the version of each read that may have seen the value of a no-op.
History with_ambiguous_reads(const History& history, const std::vector<OpId>& no_ops) {
  std::set<KeyValue> values;
  for (const OpId update : no_ops) values.insert(written_by(history, update));
  std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
  for (const OpId op : all_operations(history)) {
    if (!of_read(history, op)) continue;
    if (const auto [first, end] = seen_by(history, op, values); first != end) flags[index(op)] |= HistoryColumns::kAmbiguousVersion;
  }
  HistoryColumns changed;
  changed.flags = std::move(flags);
  return changed_view(history, std::move(changed), history.header().clock_uncertainty);
}

bool has_late_reads(const History& history) {
  const auto is_late = [](std::uint8_t bits) { return (bits & HistoryColumns::kAmbiguousVersion) == HistoryColumns::kLateRead; };
  return std::any_of(history.columns().flags.all().begin(), history.columns().flags.all().end(), is_late);
}

}  // namespace

History with_versions_of_late_reads(const History& history) {
  std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
  for (std::uint8_t& bits : flags) bits &= ~HistoryColumns::kLateRead;
  return changed_view(history, {.flags = std::move(flags)}, history.header().clock_uncertainty);
}

CheckOptions NoOpCheck::options_of_recheck() const {
  return {.limits = options_.limits, .explain = options_.explain, .keep_witnesses = false, .future_reads = options_.future_reads};
}

std::vector<OpId> NoOpCheck::possible_no_ops(const std::vector<OpId>& operations) const {
  std::map<KeyValue, int> writes;
  std::vector<OpId> found;
  for (const OpId op : operations) {
    if (!is_update(history_, op) || history_.status(op) == Status::fail) continue;
    ++writes[written_by(history_, op)];
    const bool changes_value = history_.kind(op) == Kind::cas && history_.expected(op) != history_.value(op);
    const bool has_own_version = of_update(history_, op) && !shares_version_[index(op)];
    const bool is_optional = history_.status(op) == Status::unknown && !history_.transactional();
    if (!is_optional && !changes_value && !has_own_version) found.push_back(op);
  }
  const auto has_new_value = [&](OpId op) {
    return writes[written_by(history_, op)] == 1 && history_.value(op) != history_.initial(history_.key(op)) && !repeats_value_[index(op)];
  };
  std::erase_if(found, has_new_value);

  std::set<KeyValue> unread;
  for (const OpId op : found) unread.insert(written_by(history_, op));
  for (const OpId op : operations) {
    if (!of_read(history_, op)) continue;
    const auto [first, end] = seen_by(history_, op, unread);
    unread.erase(first, end);
  }
  std::erase_if(found, [&](OpId op) { return unread.contains(written_by(history_, op)); });
  return found;
}

Verdict NoOpCheck::recheck(const Verdict& violation, const std::vector<OpId>& no_ops) const {
  const Model& model = *violation.model;
  const CheckOptions options = options_of_recheck();
  if (!history_.transactional()) {  // a single write of a transaction cannot time out
    const std::vector<OpId> operations = operations_on_keys_of(history_, violation.counterexample->operations);
    std::set<KeyValue> values;
    for (const OpId update : no_ops) values.insert(written_by(history_, update));
    std::vector<OpId> optional = possible_no_ops(operations);
    std::erase_if(optional, [&](OpId update) { return !values.contains(written_by(history_, update)); });
    const SubHistory part = with_optional_updates(history_, operations, optional);
    if (const Verdict relaxed = check(part.history, model, options); relaxed.counterexample)
      return with_more_operations(violation, in_whole(part, relaxed.counterexample->operations));
  }
  Verdict other = check(with_ambiguous_reads(history_, possible_no_ops(all_operations(history_))), model, options);
  other.spent += violation.spent;
  if (other.answer == Answer::violated) return other;
  const std::uint32_t line = history_.line(no_ops.back());
  return {.model = violation.model,
          .reason = "the verdict depends on whether an update that repeats its key's value" +
                    (line == 0 ? "" : " (such as line " + std::to_string(line) + ")") +
                    " created a new version. Record the version of each update, or check the values alone, without the version order",
          .spent = other.spent,
          .engine = kDependsOnNoOps};
}

const Verdict* NoOpCheck::known_for(const Model& model) const {
  const auto known = std::find_if(rechecked_.begin(), rechecked_.end(), [&](const Verdict& other) { return *other.model == model; });
  return known == rechecked_.end() ? nullptr : &*known;
}

void NoOpCheck::settle_violation(Verdict& violation) {
  if (shares_version_.empty()) {
    shares_version_ = updates_with_shared_versions(history_);
    repeats_value_ = updates_that_repeat_a_value(history_);
  }
  const std::vector<OpId> no_ops = possible_no_ops(violation.counterexample->operations);
  if (no_ops.empty()) return;
  const Verdict* const known = known_for(*violation.model);
  violation = known != nullptr ? *known : rechecked_.emplace_back(recheck(violation, no_ops));
}

void NoOpCheck::settle_pass(Verdict& pass) {
  if (!needs_late_versions_) {
    const Model& strongest = history_.transactional() ? kStrictSerializable : kLinearizable;
    const CheckOptions options{.limits = options_.limits, .explain = false, .keep_witnesses = false};
    needs_late_versions_ = has_late_reads(history_) && check(history_, strongest, options).answer != Answer::satisfied;
  }
  if (!*needs_late_versions_) return;
  const Verdict* strict = known_for(*pass.model);
  if (strict == nullptr) strict = &rechecked_.emplace_back(check(with_versions_of_late_reads(history_), *pass.model, options_of_recheck()));
  if (strict->answer != Answer::satisfied) pass = *strict;
}

void NoOpCheck::settle(Verdict& verdict) {
  if (!history_.header().version_order) return;
  const bool is_strongest = *verdict.model == kLinearizable || *verdict.model == kStrictSerializable;
  if (verdict.counterexample && (history_.transactional() || !is_strongest)) return settle_violation(verdict);
  if (verdict.answer == Answer::satisfied && !is_strongest) settle_pass(verdict);
}

}  // namespace clio::versions

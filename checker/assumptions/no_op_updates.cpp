// The engines assume that each update creates a version. ambiguous_reads() removes most consequences of that for linearizability.
// Other models allow stale reads, so any read of a no-op's value may have followed the no-op and still have the older version.
//
// A violation stands if it remains under either of two relaxations, each of which allows all that no-ops allow: the possible no-ops need
// not take effect, or the reads of their values have no versions.
//
// A violation on a key whose versions may have restarted stands if it remains without the versions of such keys.
//
// The other models would also let a late read, whose version is ignored, return an older write of the same value. So unless the history is
// linearizable, their pass must hold with the versions of the late reads.
//
// Tested by tests/checker/evidence/real_versions_test.cpp and tests/oracle/no_op_updates_test.cpp.
#include "checker/assumptions/no_op_updates.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checker/assumptions/restarts.hpp"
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
    if (!std::ranges::binary_search(no_ops, *next++)) return;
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
  std::ranges::set_union(counterexample.operations, more, std::back_inserter(all));
  if (all.size() == counterexample.operations.size()) return violation;
  counterexample.operations = std::move(all);
  counterexample.minimal = false;
  counterexample.degraded = "not minimal: it also has the operations that rule out an update without effect";
  return violation;
}

/// True if some operation of the same transaction fits.
template <class Fits>
bool any_in_transaction(const History& history, OpId op, const Fits& fits) {
  const std::size_t first = index(history.first_of(history.transaction(op)));
  for (std::size_t i = first; i < first + history.length_of(history.transaction(op)); ++i) {
    if (fits(id_at<OpId>(i))) return true;
  }
  return false;
}

/// A no-op may report the store's current version. True if an update of another key may have created that version: one in the same
/// transaction, or one without a version that may lie between the key's previous version and `update`. Cost: O(n).
bool may_borrow_version(const History& history, OpId update) {
  const auto updates_other_key = [&](OpId op) { return is_update(history, op) && history.key(op) != history.key(update); };
  if (any_in_transaction(history, update, updates_other_key)) return true;
  const std::vector<OpId> all = all_operations(history);
  const auto earlier_version = [&](OpId op) {
    return history.key(op) == history.key(update) && of_update(history, op) < history.version(update) ? of_update(history, op)
                                                                                                      : std::nullopt;
  };
  const OpId previous = *std::ranges::max_element(all, [&](OpId a, OpId b) { return earlier_version(a) < earlier_version(b); });
  return std::ranges::any_of(all, [&](OpId op) {
    if (history.status(op) == Status::fail || !updates_other_key(op) || of_update(history, op)) return false;
    return !surely_precedes(history, update, op) && !(earlier_version(previous) && surely_precedes(history, op, previous));
  });
}

/// True if the read's version may be the one that its own transaction created later, with an update that has no version.
bool may_have_own_version(const History& history, OpId read) {
  const auto is_unversioned_update = [&](OpId op) {
    return op > read && history.key(op) == history.key(read) && is_update(history, op) && !of_update(history, op);
  };
  return of_read(history, read) && any_in_transaction(history, read, is_unversioned_update);
}

History without_versions_of(const History& history, const std::vector<bool>& keys) {
  std::vector<std::int64_t> versions(history.columns().version.all().begin(), history.columns().version.all().end());
  for (std::size_t i = 0; i < versions.size(); ++i) {
    if (keys[index(history.key(id_at<OpId>(i)))]) versions[i] = HistoryColumns::kNoVersion;
  }
  return changed_view(history, {.version = std::move(versions)}, history.header().clock_uncertainty);
}

std::string such_as(const History& history, OpId op) {
  return history.line(op) == 0 ? "" : " (such as line " + std::to_string(history.line(op)) + ")";
}

/// Returns a view of the history that ignores the version of each read that may have seen the value of a no-op, or may have the version of
/// its own transaction.
History with_ambiguous_reads(const History& history, const std::vector<OpId>& no_ops) {
  std::set<KeyValue> values;
  for (const OpId update : no_ops) values.insert(written_by(history, update));
  std::vector<std::uint8_t> flags(history.columns().flags.all().begin(), history.columns().flags.all().end());
  for (const OpId op : all_operations(history)) {
    if (!of_read(history, op)) continue;
    const auto [first, end] = seen_by(history, op, values);
    if (first != end || may_have_own_version(history, op)) flags[index(op)] |= HistoryColumns::kAmbiguousVersion;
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

bool VersionChecks::is_only_one_with_version(OpId update) const { return of_update(history_, update) && !shares_version_[index(update)]; }

std::vector<OpId> VersionChecks::possible_no_ops(const std::vector<OpId>& operations) {
  if (shares_version_.empty()) {
    shares_version_ = updates_with_shared_versions(history_);
    repeats_value_ = updates_that_repeat_a_value(history_);
  }
  std::map<KeyValue, int> writes;
  std::vector<OpId> found;
  for (const OpId op : operations) {
    if (!is_update(history_, op) || history_.status(op) == Status::fail) continue;
    ++writes[written_by(history_, op)];
    const bool changes_value = history_.kind(op) == Kind::cas && history_.expected(op) != history_.value(op);
    const bool is_optional = history_.status(op) == Status::unknown && !history_.transactional();
    if (!is_optional && !changes_value && (!is_only_one_with_version(op) || repeats_value_[index(op)])) found.push_back(op);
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
  constexpr std::size_t kExaminedMax = 64;  // beyond that, all count as no-ops
  const auto created_its_version = [&](OpId op) { return is_only_one_with_version(op) && !may_borrow_version(history_, op); };
  if (found.size() <= kExaminedMax) std::erase_if(found, created_its_version);
  return found;
}

/// Returns the violation if it remains on its keys when the possible no-ops time out. Each new counterexample may bring further no-ops.
std::optional<Verdict> VersionChecks::with_optional_no_ops(const Verdict& violation, std::vector<OpId> no_ops) {
  const std::vector<OpId> operations = operations_on_keys_of(history_, violation.counterexample->operations);
  std::set<KeyValue> values;
  while (true) {
    for (const OpId update : no_ops) values.insert(written_by(history_, update));
    const auto has_other_value = [&](OpId update) { return !values.contains(written_by(history_, update)); };
    std::vector<OpId> optional = possible_no_ops(operations);
    std::erase_if(optional, has_other_value);
    const SubHistory part = with_optional_updates(history_, operations, optional);
    const Verdict relaxed = recheck_(part.history, *violation.model);
    if (!relaxed.counterexample) return std::nullopt;
    const std::vector<OpId> remaining = in_whole(part, relaxed.counterexample->operations);
    no_ops = possible_no_ops(remaining);
    if (std::ranges::none_of(no_ops, has_other_value)) return with_more_operations(violation, remaining);
  }
}

Alternative VersionChecks::on(const History& relaxed, const Verdict& violation, const std::string& doubt) const {
  return {.verdict = recheck_(relaxed, *violation.model),
          .doubt = "the verdict depends on " + doubt + ", or check the values alone, without the version order",
          .method = kDependsOnNoOps};
}

Alternative VersionChecks::without_read_versions(const Verdict& violation, const std::string& doubt) {
  return on(with_ambiguous_reads(history_, possible_no_ops(all_operations(history_))), violation,
            doubt + ". Record the version of each update");
}

std::optional<Alternative> VersionChecks::with_restarts(const Verdict& violation) {
  if (may_restart_.empty()) may_restart_ = keys_that_may_restart(history_);
  const OpId op = first_after_restart(history_, may_restart_, violation.counterexample->operations);
  if (op == kNoOp) return std::nullopt;
  return on(without_versions_of(history_, may_restart_), violation,
            "whether a key's version restarts after a delete" + such_as(history_, op) +
                ". Record a version that never restarts, such as etcd's mod_revision");
}

std::optional<Alternative> VersionChecks::with_own_versions(const Verdict& violation) {
  const std::vector<OpId>& operations = violation.counterexample->operations;
  const auto read = std::ranges::find_if(operations, [&](OpId op) { return may_have_own_version(history_, op); });
  if (read == operations.end()) return std::nullopt;
  return without_read_versions(violation,
                               "whether a read" + such_as(history_, *read) + " reports the version that its own transaction created");
}

std::optional<Alternative> VersionChecks::with_no_ops(const Verdict& violation) {
  const std::vector<OpId> no_ops = possible_no_ops(violation.counterexample->operations);
  if (no_ops.empty()) return std::nullopt;
  // A single write of a transaction cannot time out.
  if (std::optional<Verdict> remaining = history_.transactional() ? std::nullopt : with_optional_no_ops(violation, no_ops)) {
    remaining->spent = {};  // it is added to that of the violation
    return Alternative{*std::move(remaining)};
  }
  return without_read_versions(
      violation, "whether an update that repeats its key's value" + such_as(history_, no_ops.back()) + " created a new version");
}

std::optional<Alternative> VersionChecks::with_late_versions(const Verdict& pass) {
  const Model& strongest = history_.transactional() ? kStrictSerializable : kLinearizable;
  if (!needs_late_versions_) needs_late_versions_ = has_late_reads(history_) && !recheck_.satisfies(history_, strongest);
  if (!*needs_late_versions_) return std::nullopt;
  return Alternative{recheck_(with_versions_of_late_reads(history_), *pass.model)};
}

}  // namespace clio::versions

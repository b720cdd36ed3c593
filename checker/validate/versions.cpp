// Tested by tests/oracle/version_order_test.cpp.
#include "checker/validate/versions.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/models/declared_versions.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/validate/closed.hpp"
#include "checker/validate/specification.hpp"
#include "checker/validate/witness.hpp"

namespace clio::validate {
namespace {

using Version = std::optional<std::int64_t>;

/// The last update of the same key before the operation in its own transaction, or kNoOp.
OpId own_update_before(const History& history, OpId op) {
  for (std::size_t i = index(op); i-- > index(history.first_of(history.transaction(op)));) {
    if (history.key(id_at<OpId>(i)) == history.key(op) && versions::is_update(history, id_at<OpId>(i))) return id_at<OpId>(i);
  }
  return kNoOp;
}

/// Calls visit(op, version) for each operation of a transaction that reads from outside of it and has a version.
template <class Visit>
bool all_versioned_reads(const History& history, TxnId txn, Visit visit) {
  for (std::size_t i = 0; i < history.length_of(txn); ++i) {
    const OpId op = id_at<OpId>(index(history.first_of(txn)) + i);
    const Version version = versions::of_read(history, op);
    if (version && own_update_before(history, op) == kNoOp && !visit(op, *version)) return false;
  }
  return true;
}

template <class Visit>
bool all_final_updates(const History& history, TxnId txn, Visit visit) {
  for (std::size_t i = 0; i < history.length_of(txn); ++i) {
    const OpId op = id_at<OpId>(index(history.first_of(txn)) + i);
    if (is_final_update(history, op) && !visit(op)) return false;
  }
  return true;
}

/// In a serial order, each read observes the last write before it.
bool serial_order_fits(const History& history, std::span<const OpId> witness) {
  std::vector<VersionTrack> tracks(history.key_count());
  const auto read = [&](OpId op, std::int64_t version) { return tracks[index(history.key(op))].read(version); };
  const auto write = [&](OpId op) { return tracks[index(history.key(op))].write(versions::of_update(history, op)); };
  return std::ranges::all_of(witness, [&](OpId op) {
    return all_versioned_reads(history, history.transaction(op), read) && all_final_updates(history, history.transaction(op), write);
  });
}

/// Without an `order`, the writes are taken by their versions, so that only the sources are checked.
bool sources_fit(const History& history, std::span<const OpId> order, std::span<const OpId> sources) {
  std::vector<VersionTrack> tracks(history.key_count());
  std::vector<std::pair<OpId, std::int64_t>> reads;  // the source, and the version of the read
  const auto note = [&](OpId op, std::int64_t version) {
    if (sources[index(op)] == kNoOp) return tracks[index(history.key(op))].read(version);
    return reads.emplace_back(sources[index(op)], version), true;
  };
  for (std::size_t t = 0; t < history.transaction_count(); ++t) {
    if (!all_versioned_reads(history, id_at<TxnId>(t), note)) return false;
  }
  std::ranges::sort(reads);
  const auto first_read = [&](OpId write) { return std::ranges::lower_bound(reads, std::pair(write, HistoryColumns::kNoVersion)); };
  const auto follow = [&](OpId write) {
    VersionTrack& track = tracks[index(history.key(write))];
    bool fits = track.write(versions::of_update(history, write));
    for (auto read = first_read(write); fits && read != reads.end() && read->first == write; ++read) fits = track.read(read->second);
    return fits;
  };
  if (!order.empty())
    return std::ranges::all_of(order, [&](OpId op) { return all_final_updates(history, history.transaction(op), follow); });
  std::multimap<std::int64_t, OpId> writes;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const Version own = is_final_update(history, op) ? versions::of_update(history, op) : std::nullopt;
    if (const auto read = first_read(op); own || (read != reads.end() && read->first == op)) writes.emplace(own ? *own : read->second, op);
  }
  return std::ranges::all_of(writes, [&](const auto& write) { return follow(write.second); });
}

struct PossibleSources {
  bool initial = false;
  std::vector<OpId> versioned, unversioned;
};

/// Of an operation that reads from outside of its transaction. Cost: O(n).
PossibleSources possible_sources(const History& history, OpId read) {
  const Version seen = versions::of_read(history, read);
  Version latest;
  PossibleSources found;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.key(op) != history.key(read) || history.status(op) == Status::fail || !is_final_update(history, op)) continue;
    const Version version = versions::of_update(history, op);
    if (seen && version && version <= seen) latest = std::max(latest, version);
    if (history.transaction(op) != history.transaction(read) && may_return(history, read, history.value(op)))
      (version ? found.versioned : found.unversioned).push_back(op);
  }
  if (seen) std::erase_if(found.versioned, [&](OpId op) { return versions::of_update(history, op) != latest; });
  if (seen && seen == latest) found.unversioned.clear();
  found.initial = !latest && may_return(history, read, history.initial(history.key(read)));
  return found;
}

/// True if the read may be taken to observe its one source with a version, or the initial value, although a write without a version is
/// possible too. That write would lie between this source and the read, and these models do not care once it is removed.
bool needs_no_unversioned_source(const History& history, const Model& model, OpId read, const PossibleSources& sources) {
  if (!versions::of_read(history, read) || sources.versioned.size() + (sources.initial ? 1 : 0) != 1) return false;
  for (const OpId write : sources.versioned) {
    if (is_session_guarantee(model) && session_ordered(history, read, write)) return false;
    if (history.header().reads_in_time && before_in_real_time(history, read, write)) return false;
  }
  return versions::ignores_hidden_writes(model, history);
}

}  // namespace

bool VersionTrack::write(Version version) {
  has_version_ = version.has_value();
  if (!version) return lowest_ = reached_, true;
  if (*version <= reached_ && *version != shared_) return false;
  lowest_ = shared_ = *version;
  reached_ = std::max(reached_, *version);
  return true;
}

bool VersionTrack::read(Version version) {
  if (!version) return true;
  if (has_version_ ? *version < lowest_ : *version <= lowest_) return false;
  if (!has_version_) shared_ = kNone;
  reached_ = std::max(reached_, *version);
  return true;
}

void VersionTrack::encode(std::vector<std::uint64_t>& state) const {
  for (const std::int64_t number : {reached_, lowest_, shared_, std::int64_t{has_version_}})
    state.push_back(static_cast<std::uint64_t>(number));
}

bool is_final_update(const History& history, OpId op) {
  const TxnId txn = history.transaction(op);
  for (std::size_t i = index(op) + 1; i < index(history.first_of(txn)) + history.length_of(txn); ++i) {
    if (history.key(id_at<OpId>(i)) == history.key(op) && versions::is_update(history, id_at<OpId>(i))) return false;
  }
  return versions::is_update(history, op);
}

std::string wrong_by_versions(const History& history, const Model& model, std::span<const OpId> witness, std::span<const OpId> sources) {
  const bool is_serial = model.sees == Visibility::arbitrated_before && model.agreed_by == Agreement::everyone;
  if (!is_serial && sources.size() != history.size()) return "the witness does not list the sources of the reads";
  return (is_serial ? serial_order_fits(history, witness) : sources_fit(history, witness, sources))
             ? ""
             : "the witness contradicts the recorded versions";
}

bool contradict_versions(const History& history, std::span<const OpId> operations) {
  std::map<std::pair<KeyId, std::int64_t>, ValueId> values;
  return std::ranges::any_of(operations, [&](OpId op) {
    const Version version = is_final_update(history, op) ? versions::of_update(history, op) : std::nullopt;
    if (version && values.try_emplace({history.key(op), *version}, history.value(op)).first->second != history.value(op)) return true;
    if (!versions::of_read(history, op) || own_update_before(history, op) != kNoOp) return false;
    const PossibleSources sources = possible_sources(history, op);
    return !sources.initial && sources.versioned.empty() && sources.unversioned.empty();
  });
}

bool closed_by_versions(const History& history, const Model& model, std::span<const OpId> operations) {
  const auto is_in = [&](OpId op) { return std::ranges::binary_search(operations, op); };
  const auto are_in = [&](const std::vector<OpId>& some) { return std::ranges::all_of(some, is_in); };
  const bool all_have_versions =
      std::ranges::all_of(operations, [&](OpId op) { return !versions::is_update(history, op) || versions::of_update(history, op); });
  return std::ranges::all_of(operations, [&](OpId op) {
    const auto is_left_out = [&](OpId last) { return history.key(last) == history.key(op) && !is_in(last); };
    const bool seems_final = !all_final_updates(history, history.transaction(op), [&](OpId last) { return !is_left_out(last); });
    if (versions::is_update(history, op) && seems_final) return false;
    if (!reads_register(history, history.transactional() ? kSerializable : model, op)) return true;
    if (const OpId own = own_update_before(history, op); own != kNoOp) return is_in(own);
    const PossibleSources sources = possible_sources(history, op);
    return are_in(sources.versioned) &&
           (are_in(sources.unversioned) || (all_have_versions && needs_no_unversioned_source(history, model, op, sources)));
  });
}

}  // namespace clio::validate

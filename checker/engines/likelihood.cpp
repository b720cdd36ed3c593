// Guesses of what a read saw, from all that a recording knows: versions, nodes, times and the order of its lines.
//
// Versions may count for each key or for the whole store, so only those of one key are compared. Nodes may hand out a version twice,
// after a failover or where each counts for itself; then a read most likely saw the write of its own node.
//
// Many files without times list one session after the other. Their order says nothing about time, unless the sessions really ran that
// way. The first guess is then that all sessions ran side by side at an even pace. A caller who knows a better order hands it in.
// Such an order errs in both directions by a few places, so the candidate that needs the smallest change of it comes first.
//
// Tested by tests/checker/transactional/likelihood_test.cpp.

#include "checker/engines/likelihood.hpp"

#include <optional>

namespace clio {
namespace {

/// Whether nine in ten reads of registers return the last value that the file shows for their key.
bool file_order_explains_reads(const BaseRelations& relations) {
  std::size_t reads = 0, unexplained = 0;
  for (std::size_t k = 0; k < relations.history().key_count(); ++k) {
    CellId held = relations.initial_cell(id_at<KeyId>(k));
    for (const OpId op : relations.on_key(id_at<KeyId>(k))) {
      if (relations.reads(op)) {
        ++reads;
        if ((relations.read_cell(op) == held) == relations.reads_other(op)) ++unexplained;
      }
      if (relations.writes(op)) held = relations.write_cell(op);
    }
  }
  return 10 * unexplained <= reads;
}

}  // namespace

bool sessions_listed_apart(const History& history) {
  if (history.timed()) return false;
  std::size_t changes = 0;
  for (std::size_t i = 1; i < history.size() && changes < 2 * history.process_count(); ++i) {
    if (history.process(id_at<OpId>(i)) != history.process(id_at<OpId>(i - 1))) ++changes;
  }
  return changes < 2 * history.process_count();
}

Likelihood::Likelihood(const BaseRelations& relations, std::span<const OpId> order) : relations_(&relations) {
  const History& history = relations.history();
  if (!order.empty()) {
    guess_from_order(order);
  } else if (history.object() == Object::register_ && sessions_listed_apart(history) && !file_order_explains_reads(relations)) {
    guess_from_sessions();
  }
  for (std::size_t i = 1; i < history.size() && in_file_order_; ++i) in_file_order_ = start(id_at<OpId>(i - 1)) <= start(id_at<OpId>(i));
  if (!history.columns().version.empty()) list_versions();
  nearest_first_ = !order.empty() && by_version_.empty() && history.object() == Object::register_;
}

/// A transaction that the order leaves out gets the time of its predecessor in the session.
void Likelihood::guess_from_order(std::span<const OpId> order) {
  const History& history = relations_->history();
  guessed_.assign(history.size(), 0);
  for (std::size_t i = 0; i < order.size(); ++i) guessed_[index(order[i])] = static_cast<Time>(i + 1);
  for (std::size_t s = 0; s < relations_->session_count(); ++s) {
    Time now = 0;
    for (const OpId op : relations_->session(id_at<ProcessId>(s))) {
      if (const Time placed = guessed_[index(history.first_of(history.transaction(op)))]; placed != 0) now = placed;
      guessed_[index(op)] = now;
    }
  }
}

void Likelihood::guess_from_sessions() {
  guessed_.assign(relations_->history().size(), 0);
  for (std::size_t s = 0; s < relations_->session_count(); ++s) {
    const std::span<const OpId> session = relations_->session(id_at<ProcessId>(s));
    for (std::size_t i = 0; i < session.size(); ++i)
      guessed_[index(session[i])] = static_cast<Time>((std::uint64_t{i + 1} << 30) / (session.size() + 1));
  }
}

void Likelihood::list_versions() {
  const History& history = relations_->history();
  by_version_.resize(history.key_count());
  for (std::size_t k = 0; k < history.key_count() && history.object() == Object::register_; ++k) {
    for (const OpId op : relations_->on_key(id_at<KeyId>(k))) {
      const std::optional<std::int64_t> version = history.version(op);
      if (version && relations_->writes(op)) by_version_[k].push_back({*version, op});
    }
    std::sort(by_version_[k].begin(), by_version_[k].end());
  }
}

OpId Likelihood::last_at_version_of(OpId read) const {
  constexpr std::ptrdiff_t kTiesMax = 16;  // more writes with one version show that it tells nothing
  const History& history = relations_->history();
  const std::vector<Versioned>& writes = by_version_[index(history.key(read))];
  const std::optional<std::int64_t> version = history.version(read);
  if (!version || writes.empty()) return kNoOp;
  auto end = std::ranges::upper_bound(writes, Versioned{*version, kNoOp});
  while (end != writes.begin() && history.transaction(std::prev(end)->write) == history.transaction(read)) --end;
  if (end == writes.begin()) return kInitialValue;
  const auto begin = std::lower_bound(writes.begin(), end, Versioned{std::prev(end)->version, OpId{0}});
  if (end - begin > kTiesMax) return kNoOp;
  const auto own = std::find_if(std::make_reverse_iterator(end), std::make_reverse_iterator(begin),
                                [&](const Versioned& tie) { return history.node(tie.write) == history.node(read); });
  return own.base() == begin ? std::prev(end)->write : own->write;
}

std::span<const OpId> Likelihood::by_time(std::span<const OpId> operations) const {
  constexpr std::size_t kShort = 16;  // sorting so few again is cheaper than keeping them
  const bool kept = operations.size() > kShort;
  std::vector<OpId>& sorted = sorted_[kept ? operations.data() : nullptr];
  if (kept && sorted.size() == operations.size()) return sorted;
  sorted.assign(operations.begin(), operations.end());
  std::ranges::sort(sorted, [&](OpId a, OpId b) { return earlier(a, b); });
  return sorted;
}

/// For `past` to be the source, every write between it and the read has to move before the one or behind the other.
bool Likelihood::nearer(OpId future, OpId past, OpId read) const {
  const Time distance = start(future) - start(read);
  const std::span<const OpId> on_key = by_time(relations_->on_key(relations_->history().key(read)));
  const auto near_read = std::ranges::partition_point(on_key, [&](OpId op) { return start(op) + distance < start(read); });
  const auto between = std::find_if(std::make_reverse_iterator(near_read), on_key.rend(), [&](OpId op) { return relations_->writes(op); });
  return between != on_key.rend() && (past == kInitialValue || start(past) + distance < start(*between));
}

std::vector<OpId> Likelihood::ranked(OpId read, const std::vector<OpId>& candidates, bool may_be_initial) const {
  std::vector<OpId> past, late;
  for (const OpId op : candidates) (in_time(op, read) && !newer(op, read) ? past : late).push_back(op);
  std::ranges::sort(past, [&](OpId a, OpId b) { return earlier(b, a); });
  std::ranges::sort(late, [&](OpId a, OpId b) { return earlier(a, b); });
  if (may_be_initial) past.push_back(kInitialValue);
  std::vector<OpId> ranked;
  auto future = late.begin();
  for (const OpId op : past) {
    while (nearest_first_ && future != late.end() && nearer(*future, op, read)) ranked.push_back(*future++);
    ranked.push_back(op);
  }
  ranked.insert(ranked.end(), future, late.end());
  const auto named = std::ranges::find(ranked, named_by_version(read));
  if (named != ranked.end()) std::rotate(ranked.begin(), named, std::next(named));
  return ranked;
}

}  // namespace clio

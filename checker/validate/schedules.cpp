// Two orders of the same steps are view equivalent if each read follows the same write of its key, and each key has the same last write.
// They are conflict equivalent if each write follows the same write too.
//
// Tested by tests/checker/textbook/.
#include "checker/validate/schedules.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace clio::validate {
namespace {

std::uint32_t place_in_schedule(const History& history, OpId op) { return history.header().typed.steps->at(index(history.id_in_file(op))); }

/// The write that each step follows, and the last write of each key.
std::pair<std::map<OpId, OpId>, std::map<KeyId, OpId>> view_of(const History& history, const Model& model, std::span<const OpId> steps) {
  std::map<OpId, OpId> follows;
  std::map<KeyId, OpId> last;
  for (const OpId op : steps) {
    OpId& write = last.try_emplace(history.key(op), kNoOp).first->second;
    if (history.kind(op) == Kind::read || model == kConflictSerializable) follows[op] = write;
    if (history.kind(op) != Kind::read) write = op;
  }
  return {follows, last};
}

}  // namespace

bool is_equivalent_order(const History& history, const Model& model, std::span<const OpId> witness) {
  std::vector<OpId> committed;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.status(id_at<OpId>(i)) == Status::ok) committed.push_back(id_at<OpId>(i));
  }
  std::vector<OpId> serial;
  for (const OpId first : witness) {
    for (std::size_t i = 0; i < history.length_of(history.transaction(first)); ++i) serial.push_back(id_at<OpId>(index(first) + i));
  }
  std::vector<OpId> sorted = serial;
  std::ranges::sort(sorted);
  if (sorted != committed) return false;
  std::ranges::sort(committed, [&](OpId a, OpId b) { return place_in_schedule(history, a) < place_in_schedule(history, b); });
  return view_of(history, model, serial) == view_of(history, model, committed);
}

bool is_cycle_of_conflicts(const History& history, std::span<const Edge> cycle) {
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    const OpId from = cycle[i].from;
    const OpId to = cycle[i].to;
    const bool writes = history.kind(from) != Kind::read || history.kind(to) != Kind::read;
    const bool conflict = writes && history.key(from) == history.key(to) && history.transaction(from) != history.transaction(to);
    const bool goes_on = history.transaction(to) == history.transaction(cycle[(i + 1) % cycle.size()].from);
    const bool in_order = place_in_schedule(history, from) < place_in_schedule(history, to);
    if (!conflict || !goes_on || !in_order || history.status(from) != Status::ok) return false;
  }
  return !cycle.empty();
}

}  // namespace clio::validate

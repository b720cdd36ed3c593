// Tested by tests/checker/evidence/cause_test.cpp.

#include "checker/causes/sightings.hpp"

#include "checker/causes/missed_update.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

std::uint64_t node_and_value(NodeId node, ValueId value) {
  return (static_cast<std::uint64_t>(node) << 32U) | static_cast<std::uint32_t>(value);
}

}  // namespace

Sightings::Sightings(const History& history) : history_(history), operations_(history.key_count()) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (is_observer(history, op) || is_replicated_update(history, op)) operations_[index(history.key(op))].push_back(op);
  }
}

const Sightings::OfKey& Sightings::of_key(KeyId key) const {
  const auto [entry, is_new] = keys_.try_emplace(key);
  OfKey& known = entry->second;
  if (!is_new) return known;
  const bool is_register = history_.object() == Object::register_;
  if (is_register) known.writers.emplace(history_.initial(key), kNoOp);
  for (const OpId op : operations_[index(key)]) {
    if (is_replicated_update(history_, op)) {
      const auto [writer, is_first] = known.writers.emplace(history_.value(op), op);
      if (!is_first) writer->second = kNoOp;
    }
    const bool proves_value = is_register ? !is_failed_cas(history_, op) : history_.kind(op) == Kind::read;
    if (!proves_value || history_.status(op) != Status::ok || history_.node(op) == kNoNode) continue;
    Range& range = known.ranges[node_and_value(history_.node(op), is_register ? history_.value(op) : kNull)];
    if (range.first == kNoOp || (history_.timed() && history_.response(op) < history_.response(range.first))) range.first = op;
    if (range.last == kNoOp || earlier_in_program(history_, range.last, op)) range.last = op;
  }
  return known;
}

Sightings::Range Sightings::of(OpId update, NodeId node) const {
  const OfKey& known = of_key(history_.key(update));
  const bool is_register = history_.object() == Object::register_;
  const auto found = known.ranges.find(node_and_value(node, is_register ? history_.value(update) : kNull));
  if (found == known.ranges.end() || known.writers.at(history_.value(update)) != update) return {};
  if (is_register) return found->second;
  const OpId last = found->second.last;
  return Observation(history_, last).shows(update) ? Range{last, last} : Range();
}

OpId Sightings::last_repetition_of(OpId read) const {
  if (history_.object() != Object::register_ || history_.kind(read) != Kind::read) return read;
  return of_key(history_.key(read)).ranges.at(node_and_value(history_.node(read), history_.value(read))).last;
}

OpId Sightings::source_of(OpId read) const {
  if (history_.object() != Object::register_ || is_failed_cas(history_, read)) return kNoOp;
  const OfKey& known = of_key(history_.key(read));
  const auto found = known.writers.find(observed_value(history_, read));
  return found == known.writers.end() ? kNoOp : found->second;
}

bool Sightings::is_from_nowhere(OpId read) const {
  if (history_.object() != Object::register_ || is_failed_cas(history_, read)) return false;
  const OpId source = source_of(read);
  if (source != kNoOp) return in_real_time_order(history_, read, source);
  return !of_key(history_.key(read)).writers.contains(observed_value(history_, read));
}

}  // namespace clio

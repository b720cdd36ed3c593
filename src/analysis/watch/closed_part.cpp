#include "src/analysis/watch/closed_part.hpp"

namespace clio::watch {

std::optional<ValueId> found_by(const History& history, OpId op) {
  const Status status = history.status(op);
  if (history.kind(op) == Kind::read && status == Status::ok) return history.value(op);
  if (history.kind(op) == Kind::cas && status != Status::fail && (history.success(op) || status == Status::unknown))
    return history.expected(op);
  return std::nullopt;
}

std::optional<ValueId> written_by(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  if (history.status(op) == Status::fail) return std::nullopt;
  if (kind == Kind::write || kind == Kind::erase || (kind == Kind::cas && found_by(history, op))) return history.value(op);
  return std::nullopt;
}

std::unordered_set<std::uint64_t> written_values(const History& history) {
  std::unordered_set<std::uint64_t> written;
  written.reserve(history.size());
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (const auto value = written_by(history, id_at<OpId>(i))) written.insert(packed(history.key(id_at<OpId>(i)), *value));
  }
  return written;
}

void close(const History& history, std::vector<bool>& left_out) {
  std::unordered_set<std::uint64_t> gone;  // values of keys
  std::vector<bool> key_gone(history.key_count(), false);
  const auto go = [&](OpId op) {
    const std::optional<ValueId> value = written_by(history, op);
    if (!value) return false;
    key_gone[index(history.key(op))] = true;
    return gone.insert(packed(history.key(op), *value)).second;
  };
  bool more = false;
  for (std::size_t i = 0; i < left_out.size(); ++i) more = (left_out[i] && go(id_at<OpId>(i))) || more;
  while (more) {
    more = false;
    for (std::size_t i = 0; i < left_out.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (left_out[i] || !key_gone[index(history.key(op))]) continue;
      const std::optional<ValueId> found = found_by(history, op);
      const bool found_another = history.kind(op) == Kind::cas && !found && history.status(op) == Status::ok;
      left_out[i] = found_another || (found && gone.contains(packed(history.key(op), *found)));
      more = (left_out[i] && go(op)) || more;
    }
  }
}

std::optional<SubHistory> without(const History& history, const std::vector<bool>& left_out) {
  std::vector<OpId> kept;
  for (std::size_t i = 0; i < left_out.size(); ++i) {
    if (!left_out[i]) kept.push_back(id_at<OpId>(i));
  }
  if (kept.size() == history.size()) return std::nullopt;
  return sub_history(history, kept);
}

}  // namespace clio::watch

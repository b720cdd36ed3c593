#include "src/analysis/judgement/slice.hpp"

#include "checker/history/scan.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/models/catalogue.hpp"
#include <algorithm>

namespace clio {
namespace {

/// A name as one types it: a string without its quotes.
std::string typed(const Value& name) { return name.as_string() != nullptr ? *name.as_string() : name.to_json(); }

/// A string may also stand in its quotes, to tell "1" from 1.
bool is_called(const Value& name, const std::string& asked) { return typed(name) == asked || name.to_json() == asked; }

/// Marks the ids whose names are asked for; the name that is none's, if there is one.
template <class Id, class NameOf>
std::optional<std::string> mark(const std::vector<std::string>& asked, std::size_t count, const NameOf& name_of_id,
                                std::vector<bool>& marked) {
  marked.assign(count, asked.empty());
  for (const std::string& name : asked) {
    bool found = false;
    for (std::size_t i = 0; i < count; ++i) {
      if (!is_called(name_of_id(id_at<Id>(i)), name)) continue;
      marked[i] = true;
      found = true;
    }
    if (!found) return name;
  }
  return std::nullopt;
}

void append(std::string& text, std::string_view label, const std::string& what) {
  if (!text.empty()) text += ", ";
  text.append(label).append(" ").append(what);
}

/// Returns the time by which the operations up to `to` have returned, and so has every operation that overlaps with them in a chain.
Time end_of_overlaps(const History& history, Time to) {
  std::vector<OpId> operations = all_operations(history);
  std::ranges::sort(operations, {}, [&](OpId op) { return history.call(op); });
  const Time uncertainty = history.header().clock_uncertainty;
  for (const OpId op : operations) {
    if (history.call(op) > to) break;
    if (history.status(op) == Status::ok) to = std::max(to, std::min(history.response(op), kNever - uncertainty) + uncertainty);
  }
  return to;
}

}  // namespace

Result<SubHistory, std::string> slice_of(const History& history, const Slice& slice, std::span<const Model* const> models) {
  if (history.has_scans() && !slice.keys.empty()) return Unexpected(std::string(kScansSpanKeys));
  if (kafka::is_kafka(history.header()) && (!slice.processes.empty() || slice.from || slice.to))
    return Unexpected(std::string("--process, --from and --to cannot be used with the object kafka, whose rules need all polls"));
  std::vector<bool> keys, processes;
  if (const auto unknown = mark<KeyId>(
          slice.keys, history.key_count(), [&](KeyId k) { return history.key_name(k); }, keys)) {
    return Unexpected("no operation has the key " + *unknown);
  }
  if (const auto unknown = mark<ProcessId>(
          slice.processes, history.process_count(), [&](ProcessId p) { return history.process_name(p); }, processes)) {
    return Unexpected("no operation has the process " + *unknown);
  }
  if ((slice.from || slice.to) && !history.timed()) return Unexpected(std::string("--from and --to need times, and the history has none"));

  const auto has_key = [&](OpId op) { return keys[index(history.key(op))]; };
  const auto is_asked_for = [&](OpId op) {
    if (!has_key(op) || !processes[index(history.process(op))]) return false;
    return !(slice.from && history.call(op) < *slice.from) && !(slice.to && history.call(op) > *slice.to);
  };
  if (!history.empty() && first_operation(history, is_asked_for) == kNoOp) return Unexpected("no operation is in the slice (" + describe(slice) + ")");
  // A transaction, a scan or a call of a user's object can involve other keys than its own.
  const bool spans_keys = history.transactional() || history.has_scans() || history.object() == Object::user;
  std::vector<bool> is_used(history.key_count(), spans_keys);
  for (const OpId op : all_operations(history)) {
    if (is_asked_for(op) && !spans_keys) is_used[index(history.key(op))] = true;
  }
  const bool sees_only_the_past = models.size() == 1 && *models.front() == kLinearizable && history.object() != Object::register_;
  const Time horizon = slice.to && sees_only_the_past ? end_of_overlaps(history, *slice.to) : kNever;
  const auto may_be_seen = [&](OpId op) {
    if (history.timed() && history.call(op) > horizon) return false;
    const bool is_update = history.kind(op) != Kind::scan && !is_read(history, op) && history.status(op) != Status::fail;
    return is_update && (history.has_scans() || (has_key(op) && is_used[index(history.key(op))]));
  };
  std::vector<OpId> kept;
  for (std::size_t t = 0; t < history.transaction_count(); ++t) {
    const TxnId txn = id_at<TxnId>(t);
    const std::size_t first = index(history.first_of(txn)), end = first + history.length_of(txn);
    bool wanted = false;
    for (std::size_t i = first; i < end; ++i) wanted = wanted || is_asked_for(id_at<OpId>(i)) || may_be_seen(id_at<OpId>(i));
    for (std::size_t i = first; wanted && i < end; ++i) kept.push_back(id_at<OpId>(i));
  }
  return sub_history(history, kept);
}

std::string describe(const Slice& slice) {
  std::string text;
  for (const std::string& key : slice.keys) append(text, "key", key);
  for (const std::string& process : slice.processes) append(text, "process", process);
  if (slice.from) append(text, "from", std::to_string(*slice.from));
  if (slice.to) append(text, "to", std::to_string(*slice.to));
  return text;
}

}  // namespace clio

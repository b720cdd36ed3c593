// Tested by tests/checker/history/final_reads_test.cpp.

#include "checker/history/final_reads.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "checker/history/scan.hpp"
#include "checker/history/user_object.hpp"

namespace clio {
namespace {

/// Whether it is an ok update that a final read has to wait for.
bool is_acknowledged_write(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  if (history.status(op) != Status::ok || kind == Kind::dequeue || history.marked_final(op)) return false;
  return !is_read(history, op) && (kind != Kind::cas || history.success(op));
}

/// By key: the acknowledged write that returned last, or kNoOp. Without times, the last in the file.
std::vector<OpId> last_writes(const History& history) {
  std::vector<OpId> last(history.key_count(), kNoOp);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!is_acknowledged_write(history, op)) continue;
    OpId& of_key = last[index(history.key(op))];
    if (of_key == kNoOp || !history.timed() || history.response(of_key) <= history.response(op)) of_key = op;
  }
  return last;
}

/// `to - from`, which may exceed a Time. Precondition: from <= to.
std::uint64_t time_between(Time from, Time to) { return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from); }

bool precedes_in_time(const History& history, OpId a, OpId b) {
  return history.response(a) < history.call(b) &&
         time_between(history.response(a), history.call(b)) > static_cast<std::uint64_t>(history.header().clock_uncertainty);
}

/// The part of its object that an operation names: an element of a set, or the `key` in the request to a user's object. Null: all of it.
Value part_named_by(const History& history, OpId op) {
  if (history.object() == Object::set)
    return history.kind(op) == Kind::read ? Value() : Value(static_cast<std::int64_t>(history.value(op)));
  const Value* const key = history.kind(op) == Kind::call ? history.values().entry(history.expected(op)).member("key") : nullptr;
  return key == nullptr ? Value() : *key;
}

/// Takes `has_final` from the objects whose final reads leave out a part that was written.
void drop_partly_read(const History& history, const std::vector<OpId>& finals, std::vector<bool>& has_final) {
  std::vector<bool> whole(history.key_count());
  std::set<std::pair<KeyId, Value>> asked;
  for (const OpId read : finals) {
    if (Value part = part_named_by(history, read); !part.is_null()) {
      asked.emplace(history.key(read), std::move(part));
    } else {
      whole[index(history.key(read))] = true;
    }
  }
  for (std::size_t i = 0; i < history.size() && !asked.empty(); ++i) {
    const OpId op = id_at<OpId>(i);
    const KeyId key = history.key(op);
    if (whole[index(key)] || !is_acknowledged_write(history, op)) continue;
    if (const Value part = part_named_by(history, op); !part.is_null() && !asked.contains({key, part})) has_final[index(key)] = false;
  }
}

/// By key: whether the drain of a queue broke off. Its last dequeue failed or timed out, none found the queue empty, and some
/// acknowledged element has not come out. That element may still be in the queue, so the drain's dequeues are no final reads.
std::vector<bool> broken_drains(const History& history) {
  std::vector<OpId> last(history.key_count(), kNoOp);
  std::vector<bool> emptied(history.key_count()), broken(history.key_count());
  std::map<std::pair<KeyId, ValueId>, std::int64_t> left;
  for (std::size_t i = 0; i < history.size() && history.object() == Object::queue; ++i) {
    const OpId op = id_at<OpId>(i);
    const std::size_t key = index(history.key(op));
    const bool ok = history.status(op) == Status::ok;
    if (ok) left[{history.key(op), history.value(op)}] += history.kind(op) == Kind::enqueue ? 1 : -1;
    if (!history.marked_final(op)) continue;
    if (ok && history.value(op) == kNull) emptied[key] = true;
    if (last[key] == kNoOp || !history.timed() || history.call(last[key]) <= history.call(op)) last[key] = op;
  }
  for (const auto& [element, count] : left) {
    const std::size_t key = index(element.first);
    if (count > 0 && !emptied[key] && last[key] != kNoOp && history.status(last[key]) != Status::ok) broken[key] = true;
  }
  return broken;
}

/// Each read with its key. A scan comes once for each key of its range.
std::vector<std::pair<OpId, KeyId>> with_keys(const History& history, const std::vector<OpId>& reads) {
  std::map<Value, KeyId> keys;
  for (std::size_t k = 0; history.has_scans() && k < history.key_count(); ++k)
    keys.emplace(history.key_name(id_at<KeyId>(k)), id_at<KeyId>(k));
  std::vector<std::pair<OpId, KeyId>> pairs;
  for (const OpId read : reads) {
    if (history.kind(read) != Kind::scan) {
      pairs.emplace_back(read, history.key(read));
      continue;
    }
    const Scan scan(history, read);
    const Value* const cut = cut_at(history, read);
    const Value* const last = scan.descending ? nullptr : cut;
    const Value* const first = scan.descending && cut != nullptr ? cut : scan.from != nullptr ? scan.from : scan.prefix;
    for (auto key = first == nullptr ? keys.begin() : keys.lower_bound(*first); key != keys.end(); ++key) {
      if (scan.ends_before(key->first) || (last != nullptr && *last < key->first)) break;
      if (!scan.starts_after(key->first)) pairs.emplace_back(read, key->second);
    }
  }
  return pairs;
}

}  // namespace

bool is_read(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  return kind == Kind::read || kind == Kind::contains || kind == Kind::scan || (kind == Kind::call && only_reads_user_object(history, op));
}

FinalReads final_reads(const History& history) {
  std::vector<OpId> marked;
  for (std::size_t i = 0; i < history.size() && !history.transactional(); ++i) {
    if (history.marked_final(id_at<OpId>(i)) && history.status(id_at<OpId>(i)) == Status::ok) marked.push_back(id_at<OpId>(i));
  }
  if (marked.empty()) return {};
  const std::vector<OpId> last = last_writes(history);
  std::map<std::pair<ProcessId, KeyId>, OpId> last_of_process;  // without times
  for (std::size_t i = index(marked.front()); i < history.size() && !history.timed(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (is_acknowledged_write(history, op)) last_of_process[{history.process(op), history.key(op)}] = op;
  }
  const auto blamed_for = [&](OpId read, KeyId key) {
    const OpId write = last[index(key)];
    if (history.timed()) return write != kNoOp && !precedes_in_time(history, write, read) ? write : kNoOp;
    const auto own = last_of_process.find({history.process(read), key});
    return own != last_of_process.end() && own->second > read ? own->second : kNoOp;
  };
  FinalReads result;
  std::vector<bool> has_final(history.key_count());
  const std::vector<bool> broken = broken_drains(history);
  for (const auto& [read, key] : with_keys(history, marked)) {
    if (const OpId update = blamed_for(read, key); update != kNoOp) {
      result.early.push_back({read, update});
    } else if (!broken[index(key)]) {
      if (result.reads.empty() || result.reads.back() != read) result.reads.push_back(read);
      has_final[index(key)] = true;
    }
  }
  drop_partly_read(history, result.reads, has_final);
  for (std::size_t k = 0; k < last.size(); ++k) {
    if (last[k] != kNoOp && !has_final[k]) result.unread.push_back(id_at<KeyId>(k));
  }
  return result;
}

std::vector<OpId> settled_reads(const History& history, Time after) {
  if (history.empty() || history.transactional()) return {};
  const std::vector<OpId> last = last_writes(history);
  const std::span<const Time> calls = history.columns().call.all();
  const Time begin = *std::ranges::min_element(calls);
  const auto returned = [&](OpId write) { return write == kNoOp ? std::numeric_limits<Time>::min() : history.response(write); };
  const OpId last_of_all = *std::ranges::max_element(last, [&](OpId a, OpId b) { return returned(a) < returned(b); });
  std::vector<OpId> reads;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i), write = history.kind(op) == Kind::scan ? last_of_all : last[index(history.key(op))];
    const bool found_empty = history.kind(op) == Kind::dequeue && history.value(op) == kNull;
    if (history.status(op) != Status::ok || !(is_read(history, op) || found_empty)) continue;
    if (write != kNoOp && !precedes_in_time(history, write, op)) continue;
    if (time_between(write == kNoOp ? begin : history.response(write), history.call(op)) >= static_cast<std::uint64_t>(after)) {
      reads.push_back(op);
    }
  }
  return reads;
}

}  // namespace clio

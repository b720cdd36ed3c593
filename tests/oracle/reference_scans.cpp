#include "tests/oracle/reference_scans.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string>

#include "tests/oracle/dense_relation.hpp"
#include "tests/oracle/reference_asynchronous.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio::oracle {
namespace {

using Table = std::map<Value, Value>;

bool is_in_range(const Value& request, const Value& key) {
  const Value* const prefix = request.member("prefix");
  if (prefix != nullptr && (key.as_string() == nullptr || key.as_string()->rfind(*prefix->as_string(), 0) != 0)) return false;
  return (request.member("from") == nullptr || key >= *request.member("from")) &&
         (request.member("to") == nullptr || key < *request.member("to"));
}

bool is_selected(const Value& request, const Value& value) {
  if (value.is_null() || request.member("where") == nullptr) return !value.is_null();
  const Value::Array& where = *request.member("where")->as_array();
  const std::int64_t found = *value.as_int(), operand = *where[1].as_int();
  if (where[0] == Value("mod")) return (found % operand + operand) % operand == *where[2].as_int();
  const std::map<std::string, bool> tests{{"=", found == operand},  {"!=", found != operand}, {"<", found < operand},
                                          {"<=", found <= operand}, {">", found > operand},   {">=", found >= operand}};
  return tests.at(*where[0].as_string());
}

Table table_of_rows(const History& history, OpId scan) {
  Table rows;
  const Value answer = history.value_at(history.value(scan));
  for (const Value& row : *answer.as_array()) rows[row.as_array()->front()] = row.as_array()->back();
  return rows;
}

bool is_descending(const Value& request) { return request.member("descending") != nullptr && *request.member("descending") == Value(true); }

bool is_full(const Value& request, const Table& rows) {
  return request.member("limit") != nullptr && static_cast<std::int64_t>(rows.size()) == *request.member("limit")->as_int();
}

bool writes_register(const History& h, OpId op) {
  return h.kind(op) == Kind::write || h.kind(op) == Kind::erase ||
         (h.kind(op) == Kind::cas && (h.status(op) == Status::unknown || h.success(op)));
}

/// The transactions that did not fail, and how they are ordered.
class Units {
 public:
  explicit Units(const History& history) : h_(history) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (history.status(op) == Status::fail) continue;
      if (history.first_of(history.transaction(op)) == op) all.emplace_back();
      all.back().push_back(op);
    }
  }

  [[nodiscard]] bool is_ok(std::size_t t) const { return h_.status(all[t].front()) == Status::ok; }
  [[nodiscard]] bool in_session(std::size_t a, std::size_t b) const {
    const OpId x = all[a].front(), y = all[b].front();
    return is_ok(a) && h_.process(x) == h_.process(y) && (h_.timed() && h_.call(x) != h_.call(y) ? h_.call(x) < h_.call(y) : a < b);
  }
  [[nodiscard]] bool in_real_time(std::size_t a, std::size_t b) const {
    return is_ok(a) && h_.response(all[a].front()) + h_.header().clock_uncertainty < h_.call(all[b].front());
  }
  /// Whether `holds` is true of some set of transactions that may have taken effect.
  bool some_effective(const std::function<bool(Set)>& holds) const {
    for (Set effective = 0; effective < bit(all.size()); ++effective) {
      bool has_all_ok = true;
      for (std::size_t t = 0; t < all.size(); ++t) has_all_ok = has_all_ok && (has(effective, t) || !is_ok(t));
      if (has_all_ok && holds(effective)) return true;
    }
    return false;
  }

  std::vector<std::vector<OpId>> all;

 private:
  const History& h_;
};

/// Runs the transactions on tables, in every order and from every snapshot that the model allows.
class TableRuns {
 public:
  TableRuns(const History& history, const Model& model) : h_(history), model_(model), units_(history), tables_(1) {
    for (std::size_t k = 0; k < history.key_count(); ++k)
      tables_[0][history.key_name(id_at<KeyId>(k))] = history.value_at(history.initial(id_at<KeyId>(k)));
  }

  bool any() {
    return units_.some_effective([&](Set effective) { return place(effective); });
  }

 private:
  [[nodiscard]] bool precedes(std::size_t a, std::size_t b) const {
    return (model_.extends != Base::reads_from && units_.in_session(a, b)) || (model_.needs_times && units_.in_real_time(a, b));
  }

  [[nodiscard]] bool write_one_key(std::size_t a, std::size_t b) const {
    for (const OpId x : units_.all[a]) {
      for (const OpId y : units_.all[b]) {
        if (writes_register(h_, x) && writes_register(h_, y) && h_.key(x) == h_.key(y)) return true;
      }
    }
    return false;
  }

  [[nodiscard]] bool answers(OpId op, Table& table) const {
    const Value held = table[h_.key_name(h_.key(op))];
    const bool is_ok = h_.status(op) == Status::ok;
    if (h_.kind(op) == Kind::cas && (is_ok || model_.unknown_cas == UnknownCas::found_expected))
      return (held == h_.value_at(h_.expected(op))) == (!is_ok || h_.success(op));
    if (!is_ok || h_.kind(op) != Kind::scan) return !is_ok || h_.kind(op) != Kind::read || held == h_.value_at(h_.value(op));
    const Value request = h_.value_at(h_.expected(op));
    Table rows;
    std::vector<std::pair<Value, Value>> in_order(table.begin(), table.end());
    if (is_descending(request)) std::ranges::reverse(in_order);
    for (const auto& [key, value] : in_order) {
      if (!is_full(request, rows) && is_in_range(request, key) && is_selected(request, value)) rows[key] = value;
    }
    return rows == table_of_rows(h_, op);
  }

  /// Whether all answers are right.
  bool run(std::size_t t, Table& table) const {
    bool right = true;
    for (const OpId op : units_.all[t]) {
      right = answers(op, table) && right;
      if (writes_register(h_, op)) table[h_.key_name(h_.key(op))] = h_.value_at(h_.value(op));
    }
    return right;
  }

  bool has_snapshot(std::size_t t) const {
    for (std::size_t size = order_.size();; --size) {
      if (Table table = tables_[size]; run(t, table)) return true;
      if (size == 0 || model_.sees == Visibility::arbitrated_before || precedes(order_[size - 1], t)) return false;
      if (model_.sees == Visibility::snapshot && write_one_key(order_[size - 1], t)) return false;
    }
  }

  bool place(Set left) {
    for (std::size_t t = 0; t < units_.all.size(); ++t) {
      bool ready = has(left, t);
      for (std::size_t other = 0; other < units_.all.size(); ++other) ready = ready && !(has(left, other) && precedes(other, t));
      if (!ready || !has_snapshot(t)) continue;
      tables_.push_back(tables_.back());
      run(t, tables_.back());
      order_.push_back(t);
      if (place(left & ~bit(t))) return true;
      order_.pop_back();
      tables_.pop_back();
    }
    return left == 0;
  }

  const History& h_;
  const Model& model_;
  Units units_;
  std::vector<std::size_t> order_;
  std::vector<Table> tables_;  // after each first part of the order
};

/// `causal`, `weak-causal` and `pram`, in which a scan is one event with a source for each key.
class EventViews {
 public:
  EventViews(const History& history, const Model& model) : h_(history), model_(model), units_(history) {
    for (std::size_t t = 0; t < units_.all.size(); ++t) {
      const OpId op = units_.all[t].front();
      if (!units_.is_ok(t)) continue;
      if (h_.kind(op) == Kind::read) reads_.push_back({t, h_.key(op), h_.value(op)});
      if (h_.kind(op) == Kind::cas) reads_.push_back({t, h_.key(op), h_.expected(op), !h_.success(op)});
      for (const ScannedKey& one : h_.kind(op) == Kind::scan ? keys_scanned_by(h_, op) : std::vector<ScannedKey>())
        reads_.push_back({t, one.key, one.value});
    }
  }

  bool any() {
    return units_.some_effective([&](Set effective) {
      effective_ = effective;
      return choose_source(0);
    });
  }

 private:
  static constexpr std::size_t kInitial = kParticipantsMax;
  struct KeyRead {
    std::size_t by;
    KeyId key;
    ValueId value;
    bool other = false;
    std::size_t source = kInitial;
  };

  [[nodiscard]] OpId op(std::size_t t) const { return units_.all[t].front(); }
  [[nodiscard]] bool writes(std::size_t t, KeyId key) const {
    return has(effective_, t) && writes_register(h_, op(t)) && h_.key(op(t)) == key;
  }

  bool choose_source(std::size_t next) {
    if (next == reads_.size()) return have_views();
    KeyRead& read = reads_[next];
    read.source = kInitial;
    if ((h_.initial(read.key) == read.value) != read.other && choose_source(next + 1)) return true;
    for (std::size_t t = 0; t < units_.all.size(); ++t) {
      read.source = t;
      if (t != read.by && writes(t, read.key) && (h_.value(op(t)) == read.value) != read.other && choose_source(next + 1)) return true;
    }
    return false;
  }

  bool have_views() {
    base_ = Matrix{};
    for (std::size_t a = 0; a < units_.all.size(); ++a) {
      for (std::size_t b = 0; b < units_.all.size(); ++b) base_[a] |= units_.in_session(a, b) && has(effective_, b) ? bit(b) : 0;
    }
    for (const KeyRead& read : reads_) {
      if (read.source != kInitial && model_ != kPram) base_[read.source] |= bit(read.by);
    }
    base_ = transitive_closure(base_);
    if (reflexive_somewhere(base_)) return false;
    return std::ranges::all_of(reads_, [&](const KeyRead& read) {
      if (model_ == kWeakCausal) return is_not_overwritten(read);
      viewer_ = h_.process(op(read.by));
      Set events = 0;
      for (std::size_t t = 0; t < units_.all.size(); ++t)
        events |= has(effective_, t) && (writes_register(h_, op(t)) || h_.process(op(t)) == viewer_) ? bit(t) : 0;
      return place(events, std::vector<std::size_t>(h_.key_count(), kInitial));
    });
  }

  [[nodiscard]] bool is_not_overwritten(const KeyRead& read) const {
    for (std::size_t t = 0; t < units_.all.size(); ++t) {
      if (writes(t, read.key) && has(base_[t], read.by) && (read.source == kInitial || has(base_[read.source], t))) return false;
    }
    return true;
  }

  bool place(Set left, const std::vector<std::size_t>& last) const {
    for (std::size_t t = 0; t < units_.all.size(); ++t) {
      bool ready = has(left, t);
      for (std::size_t other = 0; other < units_.all.size(); ++other) ready = ready && !(has(left, other) && has(base_[other], t));
      for (const KeyRead& read : reads_)
        ready = ready && (read.by != t || h_.process(op(t)) != viewer_ || last[index(read.key)] == read.source);
      std::vector<std::size_t> after = last;
      if (writes_register(h_, op(t))) after[index(h_.key(op(t)))] = t;
      if (ready && place(left & ~bit(t), after)) return true;
    }
    return left == 0;
  }

  const History& h_;
  const Model& model_;
  Units units_;
  std::vector<KeyRead> reads_;
  Set effective_ = 0;
  Matrix base_{};
  ProcessId viewer_{};
};

/// The operations on one key, where a scan of it is a read.
History history_of_key(const History& h, KeyId key) {
  HistoryBuilder builder(h.header());
  builder.set_timed(h.timed());
  for (std::size_t i = 0; i < h.size(); ++i) {
    Operation row = h.at(id_at<OpId>(i));
    if (row.kind == Kind::scan) {
      const std::vector<ScannedKey> scanned = keys_scanned_by(h, id_at<OpId>(i));
      const auto found = std::ranges::find_if(scanned, [&](const ScannedKey& one) { return one.key == key; });
      if (found == scanned.end()) continue;
      row.kind = Kind::read;
      row.value = found->value;
      row.expected = kNull;
    } else if (row.key != key) {
      continue;
    }
    row.process = builder.process(h.process_name(row.process));
    row.key = builder.key(h.key_name(key));
    row.value = builder.value(h.value_at(row.value));
    row.expected = builder.value(h.value_at(row.expected));
    builder.add(row);
  }
  return std::move(builder).build().value();
}

}  // namespace

std::vector<ScannedKey> keys_scanned_by(const History& h, OpId scan) {
  std::vector<ScannedKey> scanned;
  if (h.status(scan) != Status::ok) return scanned;
  const Value request = h.value_at(h.expected(scan));
  const Table rows = table_of_rows(h, scan);
  for (std::size_t k = 0; k < h.key_count(); ++k) {
    ScannedKey one{.key = id_at<KeyId>(k)};
    const Value& name = h.key_name(one.key);
    if (!is_in_range(request, name) ||
        (is_full(request, rows) && (is_descending(request) ? name < rows.begin()->first : rows.rbegin()->first < name)))
      continue;
    if (rows.contains(name)) {
      static_cast<void>(h.values().find(rows.at(name), one.value));
    } else if (request.member("where") != nullptr) {
      one.any_but.push_back(h.initial(one.key));
      for (std::size_t i = 0; i < h.size(); ++i) {
        const OpId op = id_at<OpId>(i);
        if (h.status(op) != Status::fail && writes_register(h, op) && h.key(op) == one.key) one.any_but.push_back(h.value(op));
      }
      std::erase_if(one.any_but, [&](ValueId value) { return !is_selected(request, h.value_at(value)); });
      if (one.any_but.empty()) continue;
    }
    scanned.push_back(std::move(one));
  }
  return scanned;
}

std::optional<bool> verdict_with_scans(const History& history, const Model& model) {
  if ((model.needs_times && !history.timed()) || (model.unit == Unit::operation && history.transactional())) return std::nullopt;
  const bool has_snapshots = model.sees == Visibility::snapshot || model.sees == Visibility::prefix;
  const bool is_serial = model.unit == Unit::transaction && model.sees == Visibility::arbitrated_before;
  if (has_snapshots || is_serial || model == kLinearizable || model == kSequential) return TableRuns(history, model).any();
  if (model.unit != Unit::operation) return TransactionReference(history).satisfies(model);
  if (model.scope == Scope::all_keys) return EventViews(history, model).any();
  std::optional<bool> holds = true;
  for (std::size_t k = 0; k < history.key_count(); ++k) {
    const History part = history_of_key(history, id_at<KeyId>(k));
    const std::optional<bool> of_key = model == kCache ? Reference(part).satisfies(model) : asynchronous_verdict(part, model);
    if (of_key == false) return false;
    if (!of_key && !part.empty()) holds.reset();
  }
  return holds;
}

}  // namespace clio::oracle

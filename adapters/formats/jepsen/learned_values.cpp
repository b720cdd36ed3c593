// Tested by tests/adapters/jepsen_objects_test.cpp.
#include "adapters/formats/jepsen/learned_values.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace clio::jepsen {
namespace {

/// A value taken apart; nothing where it has no version.
struct Versioned {
  std::int64_t version;
  Value value;
};

std::optional<Versioned> taken_apart(const Value& value) {
  const Value::Array* const parts = value.as_array();
  if (!parts || parts->size() != 2 || !parts->front().as_int()) return std::nullopt;
  return Versioned{*parts->front().as_int(), parts->back()};
}

/// The version is an integer, or null: nobody knows it.
ValueId put_together(const Value& version, Value value, HistoryBuilder& builder) {
  if (version.as_int() && *version.as_int() == 0 && value.is_null()) return kNull;  // what a key holds first
  Value::Array parts(2);
  parts[0] = version;
  parts[1] = std::move(value);
  return builder.value(Value(std::move(parts)));
}

using Place = std::pair<KeyId, Value>;  // a key and a value, whatever its version

}  // namespace

void make_versioned_cas(std::optional<std::int64_t> version, ValueId old_value, ValueId new_value, HistoryBuilder& builder,
                        Operation& row) {
  row.expected = put_together(version ? Value(*version - 1) : Value(), builder.value_at(old_value), builder);
  row.value = put_together(version ? Value(*version) : Value(), builder.value_at(new_value), builder);
}

void settle_versions(std::vector<Operation>& rows, HistoryBuilder& builder) {
  std::set<std::pair<KeyId, ValueId>> written;
  std::vector<Operation*> lost;
  for (Operation& row : rows) {
    if (row.kind == Kind::read || row.status == Status::fail) continue;
    if (row.status == Status::ok)
      written.emplace(row.key, row.value);
    else
      lost.push_back(&row);
  }
  if (lost.empty()) return;
  std::map<Place, std::set<std::int64_t>> seen;  // and written by nobody whose answer is known
  const auto see = [&](KeyId key, ValueId value) {
    if (value == kNull || written.contains({key, value})) return;
    if (const auto parts = taken_apart(builder.value_at(value))) seen[{key, parts->value}].insert(parts->version);
  };
  for (const Operation& row : rows) {
    if (row.status != Status::ok) continue;
    if (row.kind == Kind::read)
      see(row.key, row.value);
    else if (row.kind == Kind::cas)
      see(row.key, row.expected);
  }
  std::ranges::stable_sort(lost, [](const Operation* a, const Operation* b) { return a->call < b->call; });
  for (Operation* const row : lost) {
    const Value value = builder.value_at(row->value);
    const Value::Array* const parts = value.as_array();
    if (!parts || parts->size() != 2 || !parts->front().is_null()) continue;
    const auto found = seen.find({row->key, parts->back()});
    if (found == seen.end() || found->second.empty()) continue;
    const std::int64_t version = *found->second.begin();
    found->second.erase(found->second.begin());
    row->value = put_together(Value(version), parts->back(), builder);
    if (row->kind != Kind::cas) continue;
    const Value expected = builder.value_at(row->expected);
    if (const Value::Array* const old = expected.as_array(); old && old->size() == 2)
      row->expected = put_together(Value(version - 1), old->back(), builder);
  }
}

std::size_t settle_open_writes(std::vector<Operation>& rows, HistoryBuilder& builder) {
  std::set<std::pair<KeyId, ValueId>> known;
  std::vector<Operation*> open;
  std::vector<const Operation*> reads;
  for (Operation& row : rows) {
    if (row.kind == Kind::read && row.status == Status::ok && row.value != kNull)
      reads.push_back(&row);
    else if (row.kind == Kind::write && row.status == Status::unknown && row.value == kNull)
      open.push_back(&row);
    else if (row.kind != Kind::read)
      known.emplace(row.key, row.value);
  }
  const ValueId initial = builder.value(builder.header().initial);
  std::ranges::stable_sort(reads, [](const Operation* a, const Operation* b) { return a->response < b->response; });
  std::ranges::stable_sort(open, [](const Operation* a, const Operation* b) { return a->call < b->call; });
  std::map<KeyId, std::vector<const Operation*>> found;
  for (const Operation* const read : reads) {
    if (read->value != initial && known.emplace(read->key, read->value).second) found[read->key].push_back(read);
  }
  std::map<KeyId, std::size_t> next;
  std::size_t settled = 0;
  for (Operation* const write : open) {
    const std::vector<const Operation*>& values = found[write->key];
    std::size_t& at = next[write->key];
    if (at == values.size()) continue;
    write->value = values[at++]->value;
    ++settled;
  }
  return settled;
}

}  // namespace clio::jepsen

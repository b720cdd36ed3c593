// A list: appends make it longer. What no read shows, not even as a beginning, is all one state (beginnings.hpp).
// Tested by tests/checker/linearizable/objects_test.cpp.

#include <unordered_map>

#include "checker/objects/beginnings.hpp"
#include "checker/objects/spaces.hpp"

namespace clio::objects {
namespace {

/// What reads returned, each once, the elements by their ids.
class ReadLists {
 public:
  ReadLists(const BaseRelations& relations, KeyId key) {
    const History& history = relations.history();
    for (const OpId op : relations.on_key(key)) {
      const ValueId value = history.value(op);
      if (history.kind(op) != Kind::read || ValueTable::is_small(value)) continue;
      const Value::Array* const read = history.values().entry(value).as_array();
      if (read == nullptr) continue;  // nothing reads that
      const auto [list, added] = lists_.try_emplace(value);
      if (!added) continue;
      list->second.reserve(read->size());
      for (const Value& element : *read) {
        ValueId id{};
        list->second.push_back(history.values().find(element, id) ? id : kNeverAppended);
      }
      bytes_ += read->size() * sizeof(ValueId) + 64;
    }
  }
  [[nodiscard]] std::vector<std::span<const ValueId>> all() const {
    std::vector<std::span<const ValueId>> all;
    for (const auto& [value, list] : lists_) all.emplace_back(list);
    return all;
  }
  [[nodiscard]] const std::vector<ValueId>* find(ValueId value) const {
    const auto list = lists_.find(value);
    return list == lists_.end() ? nullptr : &list->second;
  }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  static constexpr ValueId kNeverAppended{0xffffffffu};
  std::unordered_map<ValueId, std::vector<ValueId>> lists_;
  std::size_t bytes_ = 0;
};

class ListSpace final : public ObjectSpace {
 public:
  ListSpace(const BaseRelations& relations, KeyId key) : history_(relations.history()), reads_(relations, key), lists_(reads_.all()) {}

  StateId initial() override { return lists_.of({}); }
  std::optional<StateId> step(StateId state, OpId op) override {
    const ValueId value = history_.value(op);
    if (history_.kind(op) == Kind::append) return lists_.append(state, {&value, 1});
    return state_of(value) == state ? std::optional(state) : std::nullopt;
  }
  bool exceeds(StateId state, OpId read) override {
    const std::optional<StateId> whole = state_of(history_.value(read));
    return !whole || !lists_.begins(state, *whole);
  }
  StateId compact(StateId keep) override {
    known_.clear();
    return lists_.compact(keep);
  }
  std::size_t bytes() const override { return reads_.bytes() + lists_.bytes() + known_.size() * 32; }

 private:
  /// Nothing: the value is no list.
  std::optional<StateId> state_of(ValueId value) {
    const std::vector<ValueId>* const read = reads_.find(value);
    if (read == nullptr) return std::nullopt;
    const auto [entry, added] = known_.try_emplace(value);
    if (added) entry->second = lists_.of(*read);
    return entry->second;
  }

  const History& history_;
  ReadLists reads_;
  Beginnings<ValueId> lists_;
  std::unordered_map<ValueId, StateId> known_;
};

}  // namespace

std::unique_ptr<ObjectSpace> list_space(const BaseRelations& relations, KeyId key) { return std::make_unique<ListSpace>(relations, key); }

}  // namespace clio::objects

// A text: appends make it longer, writes replace it. What no read shows, not even as a beginning, is all one state (beginnings.hpp).
// Tested by tests/checker/linearizable/objects_test.cpp.

#include <string>
#include <unordered_map>

#include "checker/objects/beginnings.hpp"
#include "checker/objects/spaces.hpp"
#include "checker/support/assert.hpp"

namespace clio::objects {
namespace {

using Text = Beginnings<char>::Sequence;

Text text_of(const History& history, ValueId value) {
  CLIO_ASSERT(!ValueTable::is_small(value));  // a history's texts are strings
  const std::string* const text = history.values().entry(value).as_string();
  CLIO_ASSERT(text != nullptr);
  return *text;
}

std::vector<Text> texts_read(const BaseRelations& relations, KeyId key) {
  std::vector<Text> texts;
  for (const OpId op : relations.on_key(key)) {
    if (relations.history().kind(op) == Kind::read) texts.push_back(text_of(relations.history(), relations.history().value(op)));
  }
  return texts;
}

class TextSpace final : public ObjectSpace {
 public:
  TextSpace(const BaseRelations& relations, KeyId key) : history_(relations.history()), initial_(history_.initial(key)), texts_(texts_read(relations, key)) {}

  StateId initial() override { return state_of(initial_); }
  std::optional<StateId> step(StateId state, OpId op) override {
    const ValueId value = history_.value(op);
    if (history_.kind(op) == Kind::append) return texts_.append(state, text_of(history_, value));
    if (history_.kind(op) == Kind::write) return state_of(value);
    return state_of(value) == state ? std::optional(state) : std::nullopt;
  }
  StateId compact(StateId keep) override {
    known_.clear();
    return texts_.compact(keep);
  }
  std::size_t bytes() const override { return texts_.bytes() + known_.size() * 32; }

 private:
  StateId state_of(ValueId value) {
    const auto [entry, added] = known_.try_emplace(value);
    if (added) entry->second = texts_.of(text_of(history_, value));
    return entry->second;
  }

  const History& history_;
  ValueId initial_;
  Beginnings<char> texts_;
  std::unordered_map<ValueId, StateId> known_;
};

}  // namespace

std::unique_ptr<ObjectSpace> text_space(const BaseRelations& relations, KeyId key) { return std::make_unique<TextSpace>(relations, key); }

}  // namespace clio::objects

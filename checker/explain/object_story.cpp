// Violations of objects other than registers have no write order to argue with, but most are one of a few situations that people know by
// sight: a value from nowhere, taken twice or out of turn, an update that was missed. Each object has a teller in objects/ that looks for them.
// A sentence is true of the whole history, not only of the core.
// Tested by tests/checker/evidence/transcript_test.cpp and tests/checker/evidence/explain_random_test.cpp.

#include "checker/explain/object_story.hpp"

#include <map>

#include "checker/explain/objects/key_teller.hpp"
#include "checker/history/final_reads.hpp"

namespace clio {
namespace {

std::optional<Story> story_of_key(const ViolatedKey& key) {
  switch (key.history.object()) {
    case Object::counter: return story_of_counter(key);
    case Object::set: return story_of_set(key);
    case Object::list:
    case Object::text: return story_of_list(key);
    case Object::queue:
    case Object::stack: return story_of_queue(key);
    case Object::mutex: return story_of_mutex(key);
    case Object::user:
    case Object::register_: break;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Story> story_of_object(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget) {
  const bool elements = has_elements(history.object());
  std::map<KeyId, std::vector<OpId>> by_key;
  for (const OpId op : operations) {
    if (!elements || is_read(history, op)) by_key.try_emplace(history.key(op));
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (const auto found = by_key.find(history.key(id_at<OpId>(i))); found != by_key.end()) found->second.push_back(id_at<OpId>(i));
  }
  const CertainOrder order(history, model);
  const Words spoken = elements ? words.with_keys() : words;
  for (const auto& [key, on_key] : by_key) {
    if (std::optional<Story> story = story_of_key({history, model, order, spoken, operations, on_key, budget})) return story;
  }
  return std::nullopt;
}

}  // namespace clio

// Violations of objects other than registers have no write order to argue with, but most are one of a few situations that people know by
// sight: a value from nowhere, taken twice or out of turn, an update that was missed. Each object has a teller that looks for them.
// A sentence is true of the whole history, not only of the core.
// Tested by tests/evidence/transcript_test.cpp and tests/evidence/explain_random_test.cpp.

#include "checker/explain/object_story.hpp"

#include "checker/explain/element_story.hpp"
#include "checker/explain/key_teller.hpp"

namespace clio {

std::optional<Story> story_of_object(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget) {
  const ViolatingCore about{history, model, operations, words, budget};
  switch (history.object()) {
    case Object::counter: return story_of_counter(about);
    case Object::set:
    case Object::list:
    case Object::text: return story_of_elements(history, model, operations, budget);
    case Object::queue:
    case Object::stack: return story_of_queue(about);
    case Object::mutex: return story_of_mutex(about);
    case Object::user:
    case Object::register_: break;
  }
  return std::nullopt;
}

}  // namespace clio

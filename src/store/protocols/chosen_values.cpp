// Tested by tests/apps/playground/explanation_test.cpp.
#include "src/store/protocols/chosen_values.hpp"

#include "src/store/protocols/explain.hpp"
#include "src/store/protocols/paxos.hpp"

namespace clio::store {

ChosenValues::ChosenValues(const RunConfig& config)
    : consensus_(config.protocol == &paxos_entry()),
      approach_(config.options.approach),
      acceptors_(approach_ == Approach::single_acceptor ? 1 : config.nodes) {}

void ChosenValues::watch(Node node, const Note& note, std::string& story) {
  const bool accepts = note.what == (approach_ == Approach::paxos ? Note::What::acknowledged : Note::What::applied);
  if (!consensus_ || !accepts) return;
  const Ballot ballot{note.version, note.node};
  NodeSet& nodes = accepted_by_[{note.key, note.token, ballot}];
  if (nodes.contains(node)) return;
  nodes.insert(node);
  if (nodes.size() != majority(acceptors_)) return;

  const std::string value = value_words(note.value);
  const std::string who = acceptors_ == 1 ? "the only acceptor" : words_of(Majority{nodes, acceptors_});
  const std::string number = approach_ == Approach::paxos ? " with " + words_of(ballot) : "";
  const auto [first, is_first] = first_chosen_.try_emplace(note.key, note.value);
  std::string outcome = value + " is chosen";
  if (!is_first) outcome = first->second == note.value ? value + " stays chosen" : outcome + " as well as " + value_words(first->second);
  add_sentence(story, "Now " + who + " has accepted " + value + number + ", so " + outcome);
}

}  // namespace clio::store

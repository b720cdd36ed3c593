#pragma once

#include <concepts>
#include <cstddef>
#include <string>

#include "src/store/core/protocol.hpp"
#include "src/store/protocols/ballot.hpp"
#include "src/store/protocols/fact_words.hpp"

/// Builds the sentences in which a node explains its actions. A protocol calls explain() in the same code branch that performs the action,
/// so the explanations stay accurate even if a deliberate bug is enabled.
namespace clio::store {

/// A set of nodes that a protocol treats as a majority; `all` is the total number of nodes. With a deliberate bug, the set may be smaller
/// than a real majority.
struct Majority {
  NodeSet nodes;
  std::size_t all = 0;
};

[[nodiscard]] inline std::string words_of(const char* text) { return text; }
[[nodiscard]] inline std::string words_of(Node node) { return node_name(node); }
[[nodiscard]] inline std::string words_of(NodeSet nodes) {
  return list_words(nodes, [](Node node) { return node_name(node); });
}
[[nodiscard]] inline std::string words_of(const Value& value) { return value_words(value); }
[[nodiscard]] std::string words_of(std::integral auto number) { return std::to_string(number); }
/// "ProposalSN 2.1"
[[nodiscard]] std::string words_of(const Ballot& ballot);
/// Returns a phrase such as "a majority (n0, n1)".
[[nodiscard]] std::string words_of(const Majority& some);

/// Adds a sentence to the explanation of a step. No text is built unless an explanation was requested.
template <class... Parts>
void explain(Effects& effects, const Parts&... parts) {
  if (effects.explanation != nullptr) add_sentence(*effects.explanation, (words_of(parts) + ...));
}

}  // namespace clio::store

#pragma once

#include <concepts>
#include <cstddef>
#include <string>

#include "src/store/core/protocol.hpp"
#include "src/store/protocols/ballot.hpp"
#include "src/store/protocols/fact_words.hpp"

/// A protocol says why it acts in the branch that acts, so its sentences are true of the run, also of a mutant's.
namespace clio::store {

/// The nodes that a protocol takes for a majority of `all`. With a deliberate bug, they may be fewer.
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
/// "a majority (n0, n1)"
[[nodiscard]] std::string words_of(const Majority& some);

/// Adds a sentence to the explanation of a step. If nobody wants one, no text is made.
template <class... Parts>
void explain(Effects& effects, const Parts&... parts) {
  if (effects.explanation != nullptr) add_sentence(*effects.explanation, (words_of(parts) + ...));
}

}  // namespace clio::store

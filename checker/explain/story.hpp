#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The maximum number of operations in a picture. More would not fit on a screen.
inline constexpr std::size_t kShownOperationsMax = 8;

/// A description of a violation. Each member is copied to the member of the same name in Counterexample.
struct Story {
  Anomaly anomaly{};
  std::string explanation;  ///< one or two sentences, with their full stops
  std::string proof = {};
  std::vector<Edge> cycle = {};
  std::optional<Phenomenon> phenomenon = {};
  OpId blamed = kNoOp;
  /// The operations to draw, in any order. If this is empty, tell() chooses them: all operations of a small counterexample, or the cycle
  /// and `blamed` of a large one.
  std::vector<OpId> shown = {};
  std::vector<std::string> remarks = {};
};

/// Creates a story from one sentence, and appends the full stop. Any kNoOp in `shown` is dropped.
[[nodiscard]] Story make_story(Anomaly anomaly, const std::string& sentence, OpId blamed, std::vector<OpId> shown);

/// Copies the story into a counterexample, replacing any earlier story. The counterexample's `operations` must already be set.
void tell(const History& history, Story story, Counterexample& counterexample);

}  // namespace clio

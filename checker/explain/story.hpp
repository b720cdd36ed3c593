#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// A picture of more operations does not fit on a screen.
inline constexpr std::size_t kShownOperationsMax = 8;

/// What went wrong, in words. The members become those of the same name in Counterexample.
struct Story {
  Anomaly anomaly{};
  std::string explanation;  ///< one or two sentences, with their full stops
  std::string proof = {};
  std::vector<Edge> cycle = {};
  std::optional<Phenomenon> phenomenon = {};
  OpId blamed = kNoOp;
  std::vector<OpId> shown = {};  ///< in any order. If empty: all operations if they are few, else those of the cycle, and `blamed`
  std::vector<std::string> remarks = {};
};

/// A story of one sentence, which gets its full stop here. kNoOp in `shown` is dropped.
[[nodiscard]] Story make_story(Anomaly anomaly, const std::string& sentence, OpId blamed, std::vector<OpId> shown);

/// Puts the story into a counterexample that has its operations, in place of any earlier story.
void tell(const History& history, Story story, Counterexample& counterexample);

}  // namespace clio

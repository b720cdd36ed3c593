#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"

// Checks causal-convergent and the session guarantees on lists without transactions, directly as docs/semantics.md defines them. The engine
// has its own faster implementation; this one is used by the validator, the verifier and the explanations.
namespace clio {

/// Why one operation comes before another.
struct ListStep {
  enum class By : std::uint8_t {
    session,
    time,
    shown,   ///< `to` is a read that shows `from`
    missed,  ///< `from` is a read that does not show `to`
    order,   ///< `read` shows `from` before `to`
  };
  OpId from{}, to{};
  By by{};
  OpId read = kNoOp;
};

struct ListFinding {
  OpId read = kNoOp;                 ///< a read that is wrong, if there is one
  std::vector<ListStep> cycle = {};  ///< the proof; empty if the read shows a duplicate, or an element that nobody appended
  bool ambiguous = false;            ///< true if a read shows a value that was appended twice, which may hide a violation

  [[nodiscard]] bool is_violation() const { return read != kNoOp; }
};

/// Checks that every read shows the appends that the model requires. A read must show an append if a path that matches the pattern `sees`
/// leads from the append to the read. The pattern is "s", "rs", "sr" or "rsr", where s is a step of session order and r is a step of
/// reads-from; "+" means any path.
/// `spend` is called with the amount of work done, and may throw to abort the check.
[[nodiscard]] ListFinding judge_plain_lists(const History& history, std::string_view sees, const std::function<void(std::size_t)>& spend);

}  // namespace clio

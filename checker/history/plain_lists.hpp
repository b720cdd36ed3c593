#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"

// Checks causal-convergent and the session guarantees on lists without transactions, directly as docs/semantics.md defines them. This
// simple implementation is used to confirm and explain verdicts. The engine has its own faster one.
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
  bool ambiguous = false;            ///< true if a read shows a value that was appended twice; such a read is not fully checked

  [[nodiscard]] bool is_violation() const { return read != kNoOp; }
};

/// Checks that every read returns the appends that the model requires. `sees` describes the path from an append to a read that must return
/// it. Each letter is one edge: s for session order, r for reads-from. So with "s" a read must return its process's earlier appends, and
/// with "rs" the appends that its process has already read. `sees` is "s", "rs", "sr", "rsr", or "+" for any path.
/// `spend` is called with the amount of work done, and may throw to abort the check.
[[nodiscard]] ListFinding judge_plain_lists(const History& history, std::string_view sees, const std::function<void(std::size_t)>& spend);

}  // namespace clio

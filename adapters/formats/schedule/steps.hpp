#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/text/line_cursor.hpp"

namespace clio::schedule {

/// One step of a textbook schedule, such as r1[x=8] or c1. `key` points into the parsed line.
struct Step {
  enum class Does : std::uint8_t { read, write, erase, begin, commit, abort };
  Does does = Does::read;
  std::uint64_t transaction = 0;
  std::string_view key = {};
  std::optional<Value> value = {};
  std::uint32_t line = 0;

  [[nodiscard]] bool has_key() const { return does == Does::read || does == Does::write || does == Does::erase; }
  [[nodiscard]] bool ends() const { return does == Does::commit || does == Does::abort; }
};

/// Parses a number, null, or a word. Returns nullopt for anything else, such as x+1.
[[nodiscard]] std::optional<Value> value_of_word(std::string_view word);

/// Skips the separators before a step. Returns true if more text follows, other than a comment.
[[nodiscard]] bool has_further_step(LineCursor& cursor);

/// Consumes a label such as "H1:" or "(a)". The "T1:" in "T1:R(x)" is part of the step, and is not consumed.
bool take_label(LineCursor& cursor);

/// Parses the action and the transaction number of a step (the r1 of r1[x]), but not its key. Leaves the cursor unchanged if there is no
/// step.
[[nodiscard]] std::optional<Step> take_head(LineCursor& cursor);

[[nodiscard]] Result<Step, std::string> take_step(LineCursor& cursor);

}  // namespace clio::schedule

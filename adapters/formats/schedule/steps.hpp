#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "adapters/text/line_cursor.hpp"

namespace clio::schedule {

/// One step as it was written. Borrows the line.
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

/// A number, null, or a word. Nothing for anything else, such as x+1.
[[nodiscard]] std::optional<Value> value_of_word(std::string_view word);

/// Skips what may stand before a step, and says whether one follows.
[[nodiscard]] bool has_further_step(LineCursor& cursor);

/// Takes a label such as "H1:" or "(a)", unless it is the transaction of a step such as "T1:R(x)".
bool take_label(LineCursor& cursor);

/// Takes what a step does and its transaction, but not its key. Stays where there is no step.
[[nodiscard]] std::optional<Step> take_head(LineCursor& cursor);

/// Takes a whole step, or says what is wrong with it.
[[nodiscard]] Result<Step, std::string> take_step(LineCursor& cursor);

}  // namespace clio::schedule

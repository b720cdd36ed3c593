#pragma once

#include <cstddef>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/history/ids.hpp"

namespace clio {

/// The *pieces* of a text object, which are the strings that were appended or written to it. Borrows the strings.
class TextPieces {
 public:
  struct Split {
    std::size_t ways = 0;         ///< the number of ways to split the text into pieces, capped at 2
    std::vector<ValueId> pieces;  ///< set only if `ways` is 1
    std::size_t reached = 0;      ///< the length of the longest prefix that consists of pieces
  };

  void add(std::string_view piece, ValueId id);

  /// The pieces that `text` begins with, the shortest first.
  [[nodiscard]] std::vector<std::pair<ValueId, std::size_t>> prefixes_of(std::string_view text) const;
  /// Splits `text` into pieces, each of which may be used any number of times. Precondition: no piece is empty.
  /// Cost: linear in the length of the text, plus one lookup for each distinct piece length at each position where a piece ends.
  [[nodiscard]] Split split(std::string_view text) const;
  /// Returns the part of `text` that comes before the next occurrence of a piece.
  [[nodiscard]] std::string_view up_to_next_piece(std::string_view text) const;

 private:
  std::unordered_map<std::string_view, ValueId> ids_;
  std::set<std::size_t> lengths_;
};

}  // namespace clio

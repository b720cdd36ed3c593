#pragma once

#include <cstddef>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/history/ids.hpp"

namespace clio {

/// Strings that were appended to a text, or written to it. Borrows them.
class TextPieces {
 public:
  struct Split {
    std::size_t ways = 0;         ///< 0, 1, or 2 for several
    std::vector<ValueId> pieces;  ///< if there is exactly one way
    std::size_t reached = 0;      ///< the length of the longest prefix that consists of pieces
  };

  void add(std::string_view piece, ValueId id);

  /// The pieces that `text` begins with, the shortest first.
  [[nodiscard]] std::vector<std::pair<ValueId, std::size_t>> prefixes_of(std::string_view text) const;
  /// Cuts `text` into pieces, each used any number of times. Precondition: no piece is empty.
  /// Cost: the length of the text, and a lookup for each length of a piece wherever a piece ends.
  [[nodiscard]] Split split(std::string_view text) const;
  /// The beginning of `text`, up to the next piece.
  [[nodiscard]] std::string_view up_to_next_piece(std::string_view text) const;

 private:
  std::unordered_map<std::string_view, ValueId> ids_;
  std::set<std::size_t> lengths_;
};

}  // namespace clio

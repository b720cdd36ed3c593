// Tested by tests/checker/evidence/element_story_test.cpp.

#include "checker/explain/objects/text_pieces.hpp"

#include <algorithm>

namespace clio {

void TextPieces::add(std::string_view piece, ValueId id) {
  ids_.emplace(piece, id);
  lengths_.insert(piece.size());
}

std::vector<std::pair<ValueId, std::size_t>> TextPieces::prefixes_of(std::string_view text) const {
  std::vector<std::pair<ValueId, std::size_t>> prefixes;
  for (const std::size_t length : lengths_) {
    if (length > text.size()) break;
    if (const auto found = ids_.find(text.substr(0, length)); found != ids_.end()) prefixes.emplace_back(found->second, length);
  }
  return prefixes;
}

TextPieces::Split TextPieces::split(std::string_view text) const {
  struct Prefix {
    std::size_t ways = 0;
    std::size_t last_begins = 0;
    ValueId last{};
  };
  std::vector<Prefix> prefixes(text.size() + 1);  // by length
  prefixes[0].ways = 1;
  Split split;
  for (std::size_t at = 0; at <= text.size(); ++at) {
    if (prefixes[at].ways == 0) continue;
    split.reached = at;
    for (const auto& [piece, length] : prefixes_of(text.substr(at))) {
      Prefix& longer = prefixes[at + length];
      longer = {.ways = std::min<std::size_t>(longer.ways + prefixes[at].ways, 2), .last_begins = at, .last = piece};
    }
  }
  split.ways = prefixes.back().ways;
  for (std::size_t at = text.size(); split.ways == 1 && at > 0; at = prefixes[at].last_begins) split.pieces.push_back(prefixes[at].last);
  std::ranges::reverse(split.pieces);
  return split;
}

std::string_view TextPieces::up_to_next_piece(std::string_view text) const {
  std::size_t end = 0;
  while (end < text.size() && prefixes_of(text.substr(end)).empty()) ++end;
  return text.substr(0, end);
}

}  // namespace clio

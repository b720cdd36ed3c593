#include "src/maelstrom/mistakes.hpp"

#include <algorithm>
#include <utility>

#include "adapters/text/utf8.hpp"

namespace clio::maelstrom {

std::string Mistake::sentence() const {
  const std::string where = line == 0 ? "" : ", in line " + std::to_string(line) + " of its output,";
  const std::size_t first_end = std::min(text.find('\n'), text.size());
  const std::string repeated = count == 1 ? "" : " (" + std::to_string(count) + " times in all)";
  return node + where + " " + text.substr(0, first_end) + repeated + text.substr(first_end);
}

void Mistakes::add(Mistake mistake) {
  const auto same = [&](const Mistake& earlier) {
    return earlier.node == mistake.node && earlier.kind == mistake.kind && earlier.weight == mistake.weight;
  };
  if (const auto earlier = std::find_if(all_.begin(), all_.end(), same); earlier != all_.end()) {
    earlier->count += mistake.count;
  } else {
    all_.push_back(std::move(mistake));
  }
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t kExcerptCharacters = 200;
  std::string beginning(text.substr(0, 4 * (kExcerptCharacters + 2)));
  while (const std::optional<std::size_t> wrong = first_invalid_utf8(beginning)) beginning[*wrong] = '?';
  return shortened(beginning, kExcerptCharacters);
}

}  // namespace clio::maelstrom

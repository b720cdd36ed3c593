// Tested by the tests of the readers that use it, such as tests/adapters/plume_test.cpp.
#include "adapters/load/lines.hpp"

#include <algorithm>
#include <limits>

#include "adapters/load/refused.hpp"
#include "base/text/encoding.hpp"

namespace clio {

Lines::Lines(std::string_view text, const ReadOptions& options) : options_(options), text_(text) {
  if (text_.starts_with(kByteOrderMark)) at_ = kByteOrderMark.size();
}

std::optional<std::string_view> Lines::next() {
  if (at_ >= text_.size() || full()) return std::nullopt;
  const std::size_t newline = text_.find('\n', at_);
  ended_ = newline != std::string_view::npos;
  const std::size_t end = ended_ ? newline : text_.size();
  const std::string_view line = text_.substr(at_, end - at_);
  at_ = end + 1;
  ++number_;
  return line;
}

std::uint32_t Lines::short_number() const {
  return static_cast<std::uint32_t>(std::min<std::size_t>(number_, std::numeric_limits<std::uint32_t>::max()));
}

double Lines::fraction_read() const {
  return text_.empty() ? 1 : static_cast<double>(std::min(at_, text_.size())) / static_cast<double>(text_.size());
}

HistoryOrErrors Lines::finish(HistoryBuilder&& builder) {
  if (!errors_.empty()) {
    std::ranges::stable_sort(errors_, [](const InputError& a, const InputError& b) { return a.line < b.line; });
    return refused(std::move(errors_), options_.errors_max);
  }
  return std::move(builder).build(options_.errors_max);
}

}  // namespace clio

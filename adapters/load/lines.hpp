#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"
#include "base/text/line_cursor.hpp"

namespace clio {

/// The lines of a text, one after the other, and what is wrong with them.
class Lines {
 public:
  Lines(std::string_view text, const ReadOptions& options);

  /// The next line without its line break; nothing at the end, or where as many errors are there as were asked for.
  std::optional<std::string_view> next();
  /// 1-based, of the line that next() answered last.
  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] std::uint32_t short_number() const;
  /// Whether that line has a line break.
  [[nodiscard]] bool ended() const { return ended_; }
  /// How much of the text was read, as a fraction of it.
  [[nodiscard]] double fraction_read() const;

  void error(std::string message) { error_at(number_, std::move(message)); }
  void error_at(std::size_t line, std::string message) { errors_.push_back({line, std::move(message)}); }
  [[nodiscard]] bool full() const { return options_.errors_max != 0 && errors_.size() >= options_.errors_max; }
  [[nodiscard]] bool failed() const { return !errors_.empty(); }

  /// The errors, or the history that `builder` makes.
  [[nodiscard]] HistoryOrErrors finish(HistoryBuilder&& builder);

 private:
  const ReadOptions& options_;
  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t number_ = 0;
  bool ended_ = false;
  std::vector<InputError> errors_;
};

}  // namespace clio

#pragma once

#include <memory>
#include <string>
#include <vector>

namespace clio {

/// An ECMAScript regular expression for patterns in Clio's own source. Use this class instead of <regex>, which adds seconds to the compile
/// time of every library that includes it. For patterns that users write, use LinePatterns.
class Regex {
 public:
  explicit Regex(const std::string& pattern);
  ~Regex();

  /// The matched text, followed by the text of each group.
  using Match = std::vector<std::string>;
  [[nodiscard]] std::vector<Match> matches_in(const std::string& text) const;
  /// Replaces every match. In `replacement`, $1 refers to the first group.
  [[nodiscard]] std::string replaced_in(const std::string& text, const std::string& replacement) const;

 private:
  struct Compiled;
  std::unique_ptr<const Compiled> compiled_;
};

}  // namespace clio

#include "src/support/text/regex.hpp"

#include <regex>

namespace clio {

struct Regex::Compiled : std::regex {
  using std::regex::basic_regex;
};

Regex::Regex(const std::string& pattern) : compiled_(std::make_unique<Compiled>(pattern)) {}
Regex::~Regex() = default;

std::vector<Regex::Match> Regex::matches_in(const std::string& text) const {
  std::vector<Match> matches;
  for (std::sregex_iterator match(text.begin(), text.end(), *compiled_), end; match != end; ++match)
    matches.emplace_back(match->begin(), match->end());
  return matches;
}

std::string Regex::replaced_in(const std::string& text, const std::string& replacement) const {
  return std::regex_replace(text, *compiled_, replacement);
}

}  // namespace clio

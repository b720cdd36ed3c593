#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/history/warning.hpp"
#include "src/simulator/run/ids.hpp"
#include "src/simulator/runtime/line_patterns.hpp"

namespace clio {

/// What must hold over the lines that all servers log (docs/assertions.md). Each pattern is one for LineGroups.
struct LogRules {
  /// The first group decides the second. If there is only one, it decides the node.
  std::vector<std::string> agree = {};
  /// The last group is a number that never falls while a process lives. A group before it tells several such numbers apart.
  std::vector<std::string> never_falls = {};

  void add(const LogRules& more);
  friend bool operator==(const LogRules&, const LogRules&) = default;
};
/// The kinds of rules, by the names that files give them.
inline constexpr std::pair<std::string_view, std::vector<std::string> LogRules::*> kLogRuleKinds[] = {
    {"agree", &LogRules::agree}, {"never_falls", &LogRules::never_falls}};

/// The first pattern that is wrong: the name of its kind, and why.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> wrong_rule_in(const LogRules& rules);

/// Holds the lines of one run to the rules.
class RuleWatch {
 public:
  /// So many values of the first group are remembered for each rule. Then the oldest are forgotten, which can only hide a breach.
  static constexpr std::size_t kKeysMax = 100'000;

  struct Line {
    std::string node, process;  ///< `process` is unique in the run: "server of n1"
    std::string text;
    std::optional<run::Time> at;    ///< nothing: before the first operation
    std::string with_secrets = {};  ///< what is compared instead, if `text` hides something
  };
  struct Breach {
    std::string rule;  ///< "agree /leads term ([0-9]+)/"
    Line earlier;      ///< what the new line contradicts
  };

  /// Precondition: no rule is wrong.
  explicit RuleWatch(const LogRules& rules);

  /// The process is about to start, perhaps again.
  void begin_life(const std::string& process) { ++lives_[process]; }
  /// The line must be whole, because a part of it may have another value.
  [[nodiscard]] std::optional<Breach> take(const Line& line);
  /// How many lines each rule has judged, by its name.
  [[nodiscard]] std::map<std::string, std::uint64_t, std::less<>> matches() const;
  /// A line has come that is too long to be judged. `piece` is a part of it.
  void skip(const std::string& piece);
  /// What the rules have not judged, although it concerns them.
  [[nodiscard]] std::vector<Warning> remarks() const;

 private:
  struct Seen {
    std::size_t value = 0;   ///< a hash
    long double number = 0;  ///< it holds every integer of 64 bits
    Line line;
  };
  struct Rule {
    std::string name;
    bool is_about_order = false;
    LineGroups groups;
    std::uint64_t matches = 0;
    bool had_unreadable_number = false, had_long_line = false, has_forgotten = false;
    std::unordered_map<std::string, Seen> seen = {};
    std::deque<std::string> keys = {};  ///< the oldest first
  };

  [[nodiscard]] const Line* contradicted_by(const Line& line, Rule& rule);

  std::vector<Rule> rules_;
  std::map<std::string, std::uint64_t> lives_;  ///< by process
};

}  // namespace clio

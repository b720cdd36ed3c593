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
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/simulator/scenario/ids.hpp"

namespace clio {

/// Invariants over the log lines of all servers (docs/assertions.md). Each pattern is a regular expression between slashes, with one or two
/// capture groups (see LineGroups).
struct LogRules {
  /// Patterns that check agreement: lines with the same text in group 1 must have the same text in group 2. If there is no group 2, lines
  /// with the same text in group 1 must come from the same node. For example, /leads term ([0-9]+)/ allows only one leader per term.
  std::vector<std::string> agree = {};
  /// Patterns that check monotonicity: the last group captures a number that must never decrease while a process runs. If a pattern has two
  /// groups, a separate number is tracked for each value of group 1.
  std::vector<std::string> never_falls = {};

  void add(const LogRules& more);
  friend bool operator==(const LogRules&, const LogRules&) = default;
};
/// The kinds of rules, with the names that they have in configuration files.
inline constexpr std::pair<std::string_view, std::vector<std::string> LogRules::*> kLogRuleKinds[] = {
    {"agree", &LogRules::agree}, {"never_falls", &LogRules::never_falls}};

/// Finds the first invalid pattern, and returns its kind of rule and an error message. Returns nullopt if all patterns are valid.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> wrong_rule_in(const LogRules& rules);

/// Checks the log lines of one run against the rules.
class RuleWatch {
 public:
  /// Each rule remembers at most this many values of its first capture group. Forgetting older values can hide a violation, but cannot
  /// cause a false alarm.
  static constexpr std::size_t kKeysMax = 100'000;

  struct Line {
    std::string node, process;  ///< who logged the line; `process` is a title that is unique in the run, such as "server of n1"
    std::string text;
    std::optional<run::Time> at;    ///< when the line was logged; nullopt if that was before the first client operation
    std::string with_secrets = {};  ///< the original line, if `text` has its secrets masked; the rules then check the original
  };
  struct Breach {
    std::string rule;  ///< the rule's name, such as "agree /leads term ([0-9]+)/"
    Line earlier;      ///< the line that the new line contradicts
  };

  /// Precondition: all rules are valid.
  explicit RuleWatch(const LogRules& rules);

  /// Call this before the process starts or restarts. The `never_falls` rules then ignore the numbers that it logged earlier.
  void begin_life(const std::string& process) { ++lives_[process]; }
  /// Checks a line, and returns the violation if it breaks a rule. Pass only complete lines, because a pattern could capture a truncated
  /// value from a partial line.
  [[nodiscard]] std::optional<Breach> take(const Line& line);
  /// Returns the number of lines that each rule has checked, by rule name.
  [[nodiscard]] std::map<std::string, std::uint64_t, std::less<>> matches() const;
  /// Records that a line was too long to be checked. `piece` is a part of that line.
  void skip(const std::string& piece);
  /// Returns warnings about lines that matched a rule but could not be fully checked.
  [[nodiscard]] std::vector<Warning> remarks() const;

 private:
  struct Seen {
    std::size_t value = 0;   ///< for `agree`: a hash of group 2, or of the node's name if there is no group 2
    long double number = 0;  ///< for `never_falls`: the captured number; this type represents every 64-bit integer exactly
    Line line;
  };
  struct Rule {
    std::string name;
    bool is_about_order = false;
    LineGroups groups;
    std::uint64_t matches = 0;
    bool had_unreadable_number = false, had_long_line = false, has_forgotten = false;
    std::unordered_map<std::string, Seen> seen = {};
    std::deque<std::string> keys = {};  ///< the keys of `seen`, oldest first
  };

  [[nodiscard]] const Line* contradicted_by(const Line& line, Rule& rule);

  std::vector<Rule> rules_;
  std::map<std::string, std::uint64_t> lives_;  ///< the number of times that each process has started
};

}  // namespace clio

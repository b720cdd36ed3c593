// Many bugs of replication show in the nodes' states long before a client reads the wrong value, or without that ever happening. Two
// forms of rule cover the usual invariants of Raft and Paxos: one value decides another, and a counter does not go back.
//
// Tested by tests/simulator/servers/log_rules_test.cpp and tests/testing/gate/log_rules_test.cpp.
#include "src/simulator/runtime/log_rules.hpp"

#include "base/text/utf8.hpp"
#include "checker/support/decimal.hpp"
#include "checker/support/number_text.hpp"

namespace clio {
namespace {

/// A double would round the timestamps of some stores.
std::optional<long double> number_in_group(const std::string& text) {
  if (std::uint64_t whole = 0; read_number_text(text, whole)) return whole;
  return decimal_of(text);
}

}  // namespace

void LogRules::add(const LogRules& more) {
  for (const auto& [name, kind] : kLogRuleKinds) (this->*kind).insert((this->*kind).end(), (more.*kind).begin(), (more.*kind).end());
}

std::optional<std::pair<std::string, std::string>> wrong_rule_in(const LogRules& rules) {
  for (const auto& [name, kind] : kLogRuleKinds) {
    for (const std::string& pattern : rules.*kind) {
      if (const Result<LineGroups, std::string> groups = LineGroups::of(pattern); !groups)
        return std::pair(std::string(name), groups.error());
    }
  }
  return std::nullopt;
}

RuleWatch::RuleWatch(const LogRules& rules) {
  for (const auto& [name, kind] : kLogRuleKinds) {
    for (const std::string& pattern : rules.*kind)
      rules_.push_back({std::string(name).append(" ").append(pattern), kind == &LogRules::never_falls, LineGroups::of(pattern).value()});
  }
}

const RuleWatch::Line* RuleWatch::contradicted_by(const Line& line, Rule& rule) {
  constexpr std::size_t kQuotedMax = 300;
  const std::vector<std::string> groups = rule.groups.in(line.with_secrets.empty() ? line.text : line.with_secrets);
  if (groups.empty()) return nullptr;
  const std::optional<long double> number = rule.is_about_order ? number_in_group(groups.back()) : 0;
  if (!number) {
    rule.had_unreadable_number = true;
    return nullptr;
  }
  ++rule.matches;
  std::string key = rule.is_about_order && groups.size() == 1 ? "" : groups.front();
  if (rule.is_about_order) key += "\n" + line.process + "\n" + std::to_string(lives_[line.process]);
  Seen now{std::hash<std::string>()(groups.size() == 1 ? line.node : groups.back()), *number, line};
  now.line.text = shortened(line.text, kQuotedMax);
  now.line.with_secrets = std::string();

  const auto [entry, is_new] = rule.seen.try_emplace(key, now);
  Seen& before = entry->second;
  if (rule.is_about_order ? now.number < before.number : now.value != before.value) return &before.line;
  if (rule.is_about_order) before = std::move(now);
  if (is_new) rule.keys.push_back(std::move(key));
  if (rule.keys.size() > kKeysMax) {
    rule.seen.erase(rule.keys.front());
    rule.keys.pop_front();
    rule.has_forgotten = true;
  }
  return nullptr;
}

std::optional<RuleWatch::Breach> RuleWatch::take(const Line& line) {
  std::optional<Breach> first;
  for (Rule& rule : rules_) {
    const Line* const earlier = contradicted_by(line, rule);
    if (earlier != nullptr && !first) first = Breach{rule.name, *earlier};
  }
  return first;
}

std::map<std::string, std::uint64_t, std::less<>> RuleWatch::matches() const {
  std::map<std::string, std::uint64_t, std::less<>> all;
  for (const Rule& rule : rules_) all[rule.name] = rule.matches;
  return all;
}

void RuleWatch::skip(const std::string& piece) {
  for (Rule& rule : rules_) rule.had_long_line = rule.had_long_line || !rule.groups.in(piece).empty();
}

std::vector<Warning> RuleWatch::remarks() const {
  std::vector<Warning> all;
  for (const Rule& rule : rules_) {
    const auto add = [&](const char* code, const char* what) { all.push_back({code, "the rule " + rule.name + what}); };
    if (rule.had_unreadable_number) add("rule-unreadable", " skipped some lines because the text that it captured is not a decimal number");
    if (rule.had_long_line)
      add("rule-long-line", " skipped some lines because they are longer than 4,096 bytes; log a hash of each long value instead");
    if (rule.has_forgotten)
      add("rule-forgot",
          " may miss violations: its first group captured over 100,000 distinct values in one run, so Clio discarded the oldest values");
  }
  return all;
}

}  // namespace clio

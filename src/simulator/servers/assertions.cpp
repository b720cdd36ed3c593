// Tested by tests/testing/gate/assertions_test.cpp.
#include "src/simulator/servers/assertions.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "base/text/terminal_escapes.hpp"
#include "base/text/utf8.hpp"
#include "src/simulator/servers/launch.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kAssertionBytesMax = 300, kGoalsMax = 10'000, kFailedMax = 100;
constexpr run::Time kOneReport = 10 * run::kMillisecond;  // a stack within this time belongs to the first line that matched
constexpr int kLinesOfStackMax = 12;

LinePatterns checked_patterns(const std::vector<std::string>& fail_on) {
  Result<LinePatterns, std::string> patterns = LinePatterns::of(fail_on);
  if (!patterns) throw std::runtime_error("--fail-on: " + patterns.error());
  return std::move(patterns).value();
}

/// Too many different ones become a failure of their own, because a known failure must not excuse those that are dropped.
void keep_assertion(std::vector<FailedAssertion>& all, const FailedAssertion& failed) {
  if (const auto first = std::ranges::find(all, failed.code, &FailedAssertion::code); first != all.end()) {
    add_repeat(*first, failed, &FailedAssertion::text);
  } else if (all.size() < kFailedMax) {
    all.push_back(failed);
  } else if (all.size() == kFailedMax) {
    const std::string text = "the run has more than " + std::to_string(kFailedMax) + " different ones, so the rest is not kept";
    all.push_back({.title = failed.title, .text = text, .code = text, .at = failed.at, .line = text});
  }
}

void add_place(FailedAssertion& failed, const CrashReason& reason) {
  failed.code = with_places(failed.code, reason.place);
  if (!reason.frames.empty()) failed.frames = {reason.frames.front()};
  if (reason.installed.empty()) return;
  failed.frames.push_back(reason.installed.front().frame);
  failed.code = with_places(failed.code, failed.frames.back().place);
}

}  // namespace

Assertions::Assertions(const std::vector<std::string>& fail_on, const LogRules& rules, std::filesystem::path folder,
                       std::string seen_folder, Clock now)
    : patterns_(checked_patterns(fail_on)),
      has_patterns_(!fail_on.empty()),
      searches_logs_(has_patterns_ || rules != LogRules()),
      rules_(rules),
      folder_(std::move(folder)),
      seen_folder_(std::move(seen_folder)),
      now_(std::move(now)) {}

std::string Assertions::prepare(const std::string& title) {
  std::string name = title + ".jsonl";
  std::ranges::replace(name, ' ', '-');
  look();
  finders_.erase(title);
  rules_.begin_life(title);
  SdkOutput& output = outputs_.try_emplace(title, folder_ / name).first->second;
  take_rest(title, output);
  output.remove();
  return seen_folder_ + "/" + name;
}

void Assertions::logged(const std::string& title, const std::string& written, const std::string& shown) {
  if (searches_logs_ && !title.starts_with(kSetupName)) heard_.logs_heard.answered = 1;
  if (!has_patterns_) return;
  CrashFinder& finder = finders_[title];
  const bool is_searched = lines_to_search_ > 0 && report_.front().title == title;
  const bool is_message = is_searched && finder.awaits_message();
  is_searched ? add_later_line(finder, shown) : finder.take(shown, now_().value_or(0));
  if (is_message || !patterns_.match(written)) return;
  const std::string text =
      shortened(shown.size() > kAssertionBytesMax ? patterns_.match(shown).value_or(shown) : shown, kAssertionBytesMax);
  const std::string code = with_places(CrashReason{.line = text, .lines = {}}.code(), shown);
  FailedAssertion failed{
      .title = title, .text = text, .code = code, .at = now_(), .line = shown, .quotes = {{now_(), shown}}, .fatal_line = text};
  // Python and Rust name the place on an earlier line.
  if (const std::optional<CrashReason> reason = finder.reason(); reason && reason->line.ends_with(shown)) add_place(failed, *reason);
  if (is_searched && now_().value_or(0) - report_.front().at.value_or(0) < kOneReport) return report_.push_back(std::move(failed));
  fail(std::move(failed));
  lines_to_search_ = finder.awaits_message() || with_places("", report_.front().code).empty() ? kLinesOfStackMax : 0;
}

void Assertions::hold_to_rules(const std::string& node, const std::string& title, const std::string& written, const std::string& shown) {
  const bool hides = shown.contains("***");
  const std::optional<RuleWatch::Breach> breach = rules_.take({node, title, shown, now_(), hides ? without_escapes(written) : ""});
  if (!breach) return;
  const RuleWatch::Line& earlier = breach->earlier;
  const std::string who = earlier.process == title ? "it" : "the " + earlier.process;
  const std::string when = earlier.at ? "at " + milliseconds_text(*earlier.at) : now_() ? "before the first operation" : "earlier";
  const std::string text =
      "it logged \"" + shortened(shown, kAssertionBytesMax) + "\", but " + when + " " + who + " had logged \"" + earlier.text + "\"";
  const std::string broken = "the rule " + breach->rule;
  fail({.title = title,
        .text = text,
        .code = breach->rule,
        .at = now_(),
        .broken = broken,
        .line = broken + ": " + text,
        .quotes = {{earlier.at, earlier.text}, {now_(), shown}}});
}

void Assertions::fail(FailedAssertion assertion) {
  for (const FailedAssertion& failed : report_) keep_assertion(earlier_, failed);
  report_ = {std::move(assertion)};
  lines_to_search_ = 0;
}

std::vector<FailedAssertion> Assertions::failed() const {
  std::vector<FailedAssertion> all = earlier_;
  for (const FailedAssertion& failed : report_) keep_assertion(all, failed);
  return all;
}

/// Rust names its message on the next line. Go, Java and Node name the place in the stack that follows.
void Assertions::add_later_line(CrashFinder& finder, const std::string& line) {
  const bool is_message = finder.awaits_message();
  finder.take(line, now_().value_or(0));
  --lines_to_search_;
  const std::optional<CrashReason> reason = finder.reason();
  if (!reason || reason->place.empty()) return;
  lines_to_search_ = 0;
  FailedAssertion& failed = report_.front();
  if (is_message) {
    failed.text = shortened(reason->text(), kAssertionBytesMax);
    failed.line += " " + line;
    failed.fatal_line = reason->line;
    failed.code = reason->code();
  }
  add_place(failed, *reason);
}

void Assertions::look() {
  for (auto& [title, output] : outputs_) {
    for (const SdkOutput::Said& said : output.read()) take(title, said);
  }
}

void Assertions::take(const std::string& title, const SdkOutput::Said& said) {
  const std::string message = shortened(said.unreadable ? printable(said.message) : said.message, kAssertionBytesMax);
  if (said.unreadable) {
    ++heard_.sdk_unreadable[heard_.sdk_unreadable.empty() ? message : heard_.sdk_unreadable.begin()->first];  // the first stands for all
    return;
  }
  if (said.broken) {
    const std::string code = message + said.place;
    fail({.title = title,
          .text = message + shortened(said.more, kAssertionBytesMax),
          .code = code,
          .at = now_(),
          .line = code,
          .fatal_line = code});
  }
  if (heard_.goals.size() < kGoalsMax || heard_.goals.contains(message)) heard_.goals[message] |= said.met ? 1U : 0U;
}

void Assertions::take_rest(const std::string& title, const SdkOutput& output) {
  for (const SdkOutput::Said& said : output.rest()) {
    if (said.unreadable) ++heard_.sdk_cut_off;
    if (!said.unreadable) take(title, said);
  }
}

void Assertions::finish(run::Coverage& coverage) {
  look();
  for (const auto& [title, output] : outputs_) {
    take_rest(title, output);
    if (output.is_opened()) heard_.sdk_heard.asked = 1;
    if (output.has_lines()) heard_.sdk_heard.answered = 1;
  }
  heard_.logs_heard.asked = searches_logs_ ? 1 : 0;
  heard_.rules = rules_.matches();
  coverage.add(heard_);
}

}  // namespace clio

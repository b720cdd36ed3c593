// Tested by tests/gate/assertions_test.cpp.
#include "src/servers/assertions.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "adapters/text/utf8.hpp"
#include "src/runtime/crash_reason.hpp"

namespace clio {
namespace {

constexpr std::size_t kAssertionBytesMax = 300, kGoalsMax = 10'000;

LinePatterns checked_patterns(const std::vector<std::string>& fail_on) {
  Result<LinePatterns, std::string> patterns = LinePatterns::of(fail_on);
  if (!patterns) throw std::runtime_error("--fail-on: " + patterns.error());
  return std::move(patterns).value();
}

}  // namespace

Assertions::Assertions(const std::vector<std::string>& fail_on, std::filesystem::path folder, std::string seen_folder, Clock now)
    : patterns_(checked_patterns(fail_on)), folder_(std::move(folder)), seen_folder_(std::move(seen_folder)), now_(std::move(now)) {}

std::string Assertions::prepare(const std::string& title) {
  std::string name = title + ".jsonl";
  std::replace(name.begin(), name.end(), ' ', '-');
  look();
  outputs_.try_emplace(title, folder_ / name).first->second.remove();
  return seen_folder_ + "/" + name;
}

void Assertions::logged(const std::string& title, const std::string& written, const std::string& shown) {
  if (failed_ || !patterns_.match(written)) return;
  const std::string text =
      shortened(shown.size() > kAssertionBytesMax ? patterns_.match(shown).value_or(shown) : shown, kAssertionBytesMax);
  failed_ = {title, text, CrashReason{.line = text, .lines = {}}.code(), now_()};
}

void Assertions::look() {
  for (auto& [title, output] : outputs_) {
    for (const SdkOutput::Said& said : output.read()) {
      const std::string message = shortened(said.message, kAssertionBytesMax);
      if (said.broken && !failed_) failed_ = {title, message + shortened(said.more, kAssertionBytesMax), message, now_()};
      if (goals_.size() < kGoalsMax || goals_.contains(message)) goals_[message] |= said.met ? 1U : 0U;
    }
  }
}

}  // namespace clio

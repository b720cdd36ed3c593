// Tested by tests/apps/cli/live_verdicts_test.cpp.
#include "src/apps/cli/check/live_verdicts.hpp"

#include <algorithm>
#include <utility>

#include "src/apps/cli/output/sleep.hpp"

namespace clio {

LiveVerdicts::LiveVerdicts(TextOptions options, std::chrono::milliseconds patience, std::function<void(const std::string&)> print)
    : options_(std::move(options)), print_(std::move(print)) {
  watcher_ = std::jthread([this, patience](const std::stop_token& stop) {
    if (!sleep_unless_stopped(stop, patience)) return;
    const std::lock_guard lock(mutex_);
    telling_ = true;
    tell();
  });
}

LiveVerdicts::~LiveVerdicts() { (void)end(); }

void LiveVerdicts::decided(const Judgement& judgement, const Verdict& verdict) {
  const std::lock_guard lock(mutex_);
  if (verdicts_.empty()) untold_ = head_text(judgement, options_);
  untold_ += verdict_text(judgement.history(), verdict, options_);
  const bool has_explained = std::ranges::any_of(verdicts_, [](const Told& one) { return !one.explanation.empty(); });
  Told& told = verdicts_.emplace_back(Told{verdict.model, verdict.answer});
  if (!has_explained && verdict.counterexample) told.explanation = verdict.counterexample->explanation;
  if (!told.explanation.empty()) untold_ += early_violation_text(judgement, verdict, options_);
  if (telling_) tell();
}

void LiveVerdicts::tell() {
  if (untold_.empty()) return;
  print_(std::exchange(untold_, {}));
  told_ = verdicts_.size();
}

std::vector<Told> LiveVerdicts::end() {
  watcher_ = {};
  verdicts_.resize(told_);
  return std::exchange(verdicts_, {});
}

}  // namespace clio

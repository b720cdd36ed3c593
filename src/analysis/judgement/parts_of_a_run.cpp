// Tested by tests/apps/cli/join_test.cpp.
#include "src/analysis/judgement/parts_of_a_run.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "adapters/lint.hpp"
#include "adapters/lint/lint_tally.hpp"
#include "adapters/names/hints.hpp"
#include "checker/history/user_object.hpp"

namespace clio {
namespace {

constexpr std::size_t kFilesCompared = 16;
constexpr std::size_t kNamesCompared = 10'000;  // of keys, and of processes

bool share_a_name(const std::set<std::string>& a, const std::set<std::string>& b) {
  return std::ranges::any_of(a, [&](const std::string& name) { return b.contains(name); });
}

/// True for a name such as client-3.csv or worker3.log. The clients of such files may all have the same id.
bool names_a_process(const std::filesystem::path& file) {
  const std::string stem = file.stem().string();
  return names::hints_at(stem.substr(0, stem.find_last_not_of("0123456789-_.") + 1), names::Field::process);
}

std::set<std::string_view> violated_models(const Judgement& judgement) {
  std::set<std::string_view> ids;
  for (const Verdict& verdict : judgement.verdicts) {
    if (verdict.answer == Answer::violated) ids.insert(verdict.model->id);
  }
  return ids;
}

}  // namespace

std::optional<TimeSpan> time_span_of(const History& history) {
  if (history.empty() || !history.timed() || times_are_places(history)) return std::nullopt;
  TimeSpan span{.first = history.call(OpId{}), .last = history.call(OpId{})};
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    span.first = std::min(span.first, history.call(op));
    span.last = std::max(span.last, history.response(op) == kNever ? history.call(op) : history.response(op));
  }
  return span;
}

bool PartsOfARun::belong_together(const File& a, const File& b) {
  if (a.path == b.path || a.object != b.object) return false;
  const std::filesystem::path one(a.path), other(b.path);
  if (one.parent_path() != other.parent_path() && one.extension() != other.extension()) return false;
  if (!share_a_name(a.keys, b.keys)) return false;
  const bool have_other_processes = !share_a_name(a.processes, b.processes) || (names_a_process(one) && names_a_process(other));
  const bool one_process_each = a.processes.size() == 1 && b.processes.size() == 1;
  const bool have_wall_clocks = a.span && b.span && a.span->far_from_zero() && b.span->far_from_zero();
  if (!have_wall_clocks) return have_other_processes && (one_process_each || (a.span && b.span));
  const bool at_the_same_time = a.span->first <= b.span->last && b.span->first <= a.span->last;
  return at_the_same_time || (one_process_each && have_other_processes);
}

std::optional<Warning> PartsOfARun::look_at(const Judgement& judgement) {
  const History& history = judgement.history();
  if (history.empty() || !history.header().expect.empty() || is_typed(history) || recorded_by_clio(history)) return std::nullopt;
  File file{.path = judgement.path, .object = std::string(object_name(history.header())), .span = time_span_of(history)};
  file.violated = violated_models(judgement);
  for (std::size_t i = 0; i < std::min(history.key_count(), kNamesCompared); ++i)
    file.keys.insert(history.key_name(id_at<KeyId>(i)).to_json());
  for (std::size_t i = 0; i < std::min(history.process_count(), kNamesCompared); ++i)
    file.processes.insert(history.process_name(id_at<ProcessId>(i)).to_json());

  std::optional<Warning> warning;
  const auto other = std::ranges::find_if(recent_, [&](const File& earlier) { return belong_together(earlier, file); });
  if (other != recent_.end()) {
    const std::string what = "this file and " + other->path + " look like parts of one run";
    warning = Warning{
        "parts-of-one-run",
        what + ", but each was checked separately, which can hide violations or cause false ones; --join checks them as one history",
        what + "; add --join"};
    for (const File* part : {&*other, &file}) {
      if (std::count(paths_.begin(), paths_.end(), part->path) == 0) paths_.push_back(part->path);
      violated_.insert(part->violated.begin(), part->violated.end());
    }
  }
  recent_.push_back(std::move(file));
  if (recent_.size() > kFilesCompared) recent_.pop_front();
  return warning;
}

std::optional<InputError> PartsOfARun::objection(const Judgement& joined) const {
  const bool agrees = joined.judged() && exit_status_of(joined) != ExitStatus::undecided && violated_models(joined) == violated_;
  if (agrees) return std::nullopt;
  const std::string others = paths_.size() == 2 ? paths_.back() : std::to_string(paths_.size() - 1) + " other files";
  const std::string choice(kChoiceBegin);
  return InputError{0, "this file and " + others + " look like parts of one run, so their separate verdicts may be wrong." + choice +
                           "If they are parts of one run, add --join" + choice + "If each file is a run of its own, add --separate"};
}

}  // namespace clio

// Tested by tests/apps/cli/join_test.cpp.
#include "src/analysis/judgement/parts_of_a_run.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "adapters/lint.hpp"
#include "checker/history/user_object.hpp"

namespace clio {
namespace {

constexpr std::size_t kFilesCompared = 16;
constexpr std::size_t kNamesCompared = 10'000;  // of keys, and of processes

bool share_a_name(const std::set<std::string>& a, const std::set<std::string>& b) {
  return std::any_of(a.begin(), a.end(), [&](const std::string& name) { return b.contains(name); });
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
  const bool one_process_each = a.processes.size() == 1 && b.processes.size() == 1;
  const bool at_the_same_time = a.span && b.span && a.span->far_from_zero() && b.span->far_from_zero() && a.span->first <= b.span->last &&
                                b.span->first <= a.span->last;
  return (one_process_each || at_the_same_time || !share_a_name(a.processes, b.processes)) && share_a_name(a.keys, b.keys);
}

std::optional<Warning> PartsOfARun::look_at(const std::string& path, const History& history) {
  if (history.empty() || !history.header().expect.empty()) return std::nullopt;
  File file{.path = path, .object = std::string(object_name(history.header())), .span = time_span_of(history)};
  for (std::size_t i = 0; i < std::min(history.key_count(), kNamesCompared); ++i)
    file.keys.insert(history.key_name(id_at<KeyId>(i)).to_json());
  for (std::size_t i = 0; i < std::min(history.process_count(), kNamesCompared); ++i)
    file.processes.insert(history.process_name(id_at<ProcessId>(i)).to_json());

  std::optional<Warning> warning;
  const auto other = std::find_if(recent_.begin(), recent_.end(), [&](const File& earlier) { return belong_together(earlier, file); });
  if (other != recent_.end()) {
    const std::string what = "this file and " + other->path + " look like parts of one run";
    warning = Warning{
        "parts-of-one-run",
        what + ", but each was checked separately, which can hide violations or cause false ones; --join checks them as one history",
        what + "; add --join"};
  }
  recent_.push_back(std::move(file));
  if (recent_.size() > kFilesCompared) recent_.pop_front();
  return warning;
}

}  // namespace clio

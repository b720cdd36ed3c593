// Tested by tests/testing/search/subject_test.cpp.
#include "src/testing/search/subject.hpp"

#include <algorithm>

#include "adapters/format.hpp"
#include "checker/history/duration.hpp"

namespace clio::run {

RunRecord Subject::stored(const std::filesystem::path& history, const Reading& reading) const {
  const auto unreadable = [](std::string why) { return RunRecord::unfinished(Grade::not_run, std::move(why)); };
  std::error_code unknown;
  if (!std::filesystem::exists(history, unknown)) return unreadable("the run did not write a history");
  if (!std::filesystem::is_regular_file(history, unknown))
    return unreadable("the run's history is not a regular file");  // a pipe might never end
  ReadOptions options;
  options.columns = reading.columns;
  options.object = reading.object;
  options.asked = ReadOptions::Asked();
  options.is_for_a_gate = true;
  options.version_order = reading.version_order;
  if (!reading.staleness.empty()) options.staleness = duration_of(reading.staleness).value();
  if (!reading.settled_after.empty()) options.settled_after = duration_of(reading.settled_after).value();
  try {
    auto loaded = load(history.string(), reading.format.empty() ? nullptr : format_named(reading.format), options);
    if (loaded) {
      RunRecord record = record_of(std::move(loaded->history));
      record.coverage = coverage_of(*record.history);
      return record;
    }
    const InputError& error = loaded.error().front();
    std::size_t end = error.message.find('\n');  // the options stay, but not the samples of formats
    while (end != std::string::npos && error.message.compare(end, kChoiceBegin.size(), kChoiceBegin) == 0)
      end = error.message.find('\n', end + 1);
    return unreadable("the run's history cannot be read: " + (error.line > 0 ? "line " + std::to_string(error.line) + ": " : "") +
                      error.message.substr(0, end));
  } catch (const std::exception& failure) {
    return unreadable(std::string("the run cannot be checked: ") + failure.what());
  }
}

std::optional<std::size_t> Subject::invocation_of(const RunRecord& record, OpId op) const {
  const std::vector<Invoked>& all = record.invoked;
  const auto after = std::ranges::partition_point(all, [&](const Invoked& one) { return one.id <= index(op); });
  if (after == all.begin()) return std::nullopt;
  const Invoked& one = *(after - 1);
  const std::size_t operations = one.call.steps() == nullptr ? 1 : one.call.steps()->size();
  return index(op) < one.id + operations ? std::optional(static_cast<std::size_t>(&one - all.data())) : std::nullopt;
}

}  // namespace clio::run

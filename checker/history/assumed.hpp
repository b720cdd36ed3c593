#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The names of the processes of assumed writes begin with this text. Parts of a history keep the names.
inline constexpr std::string_view kAssumedProcess = "(assumed";

[[nodiscard]] inline bool is_assumed(const History& history, ProcessId process) {
  const std::string* const name = history.process_name(process).as_string();
  return name != nullptr && name->starts_with(kAssumedProcess);
}
/// True for a write that is not in the log, but that Clio has added because a read returned its value.
[[nodiscard]] inline bool is_assumed(const History& history, OpId op) { return is_assumed(history, history.process(op)); }

[[nodiscard]] inline bool is_declared_partial(const Header& header) {
  return header.partial == Partial::start || header.partial == Partial::writes;
}

/// "start" or "writes". Precondition: it is one of these.
[[nodiscard]] inline std::string_view name_of(Partial partial) { return partial == Partial::start ? "start" : "writes"; }
[[nodiscard]] inline std::optional<Partial> partial_named(std::string_view name) {
  if (name == "start") return Partial::start;
  return name == "writes" ? std::optional(Partial::writes) : std::nullopt;
}

/// The sizes of a history without its assumed writes.
struct LoggedCounts {
  std::size_t operations = 0, processes = 0, pending = 0;
};
[[nodiscard]] inline LoggedCounts logged_counts(const History& history) {
  const auto is_logged = [&](auto id) { return !history.header().assumed || !is_assumed(history, id); };
  LoggedCounts counts;
  for (std::size_t i = 0; i < history.process_count(); ++i) counts.processes += is_logged(id_at<ProcessId>(i)) ? 1 : 0;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (!is_logged(id_at<OpId>(i))) continue;
    ++counts.operations;
    counts.pending += history.status(id_at<OpId>(i)) == Status::unknown ? 1 : 0;
  }
  return counts;
}

}  // namespace clio

#pragma once

#include <string>

#include "adapters/format.hpp"

// Logs that have one time for each request (adapters/table/README.md, "One time for each request").
namespace clio {

/// What a log's only time column contains.
enum class SingleTime : std::uint8_t { call, response, either };

/// The code of the note on a history whose calls or responses are only bounds.
inline constexpr std::string_view kSingleTimeNote = "one-time";
[[nodiscard]] inline bool has_single_times(const History& history) { return find_note(history.header(), kSingleTimeNote) != nullptr; }

/// True if the check needs real time, and its user can be asked whether a column has the times of calls or of responses.
[[nodiscard]] bool may_try_both_times(const ReadOptions& options);

/// Marks a history whose reader has used one time as both the call and the response. with_request_bounds() removes the mark.
void mark_single_time(Header& header, SingleTime meaning, const std::string& column);

/// Completes a history that has been read, such as by marking its final reads.
using FinishHistory = std::function<HistoryOrErrors(History)>;

/// Extends each request of a marked history to its process's neighbouring request, and calls `finish`. If the time may be that of the call
/// or that of the response, and a verdict depends on it, returns a question. Cost: up to two checks, and nothing for other histories.
[[nodiscard]] HistoryOrErrors with_request_bounds(History history, const ReadOptions& options, const FinishHistory& finish);

}  // namespace clio

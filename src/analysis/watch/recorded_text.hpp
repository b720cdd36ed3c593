#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/events/pairing.hpp"
#include "adapters/format.hpp"

namespace clio::watch {

/// Stores the header of a recording and the lines that may still affect a verdict. These lines form a valid recording, so the ordinary
/// parser can read them. An operation's invocation and completion are kept or dropped together. Operations are numbered as in the History
/// that read() returns.
class RecordedText {
 public:
  static constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();

  /// Adds a line, without its line break, and returns true if it is an invocation. `number` is its line number in the recording, from 1.
  /// For an invocation, `operation` is the operation's id in the recording.
  bool add(std::string_view line, std::uint32_t number, std::uint32_t operation);
  /// Like add(), for a last line that has no line break, which a killed recorder may have truncated. A truncated line is stored, but does
  /// not count as an invocation.
  bool add_last(std::string_view line, std::uint32_t number, std::uint32_t operation);

  [[nodiscard]] std::size_t lines() const { return lines_.size(); }
  [[nodiscard]] std::size_t bytes() const { return text_.size() - kPaddingBytes; }
  [[nodiscard]] std::size_t operations() const { return invocations_.size(); }
  [[nodiscard]] std::uint32_t number(std::size_t line) const { return numbers_[line]; }
  [[nodiscard]] std::string_view line(std::size_t line) const;
  /// For an invocation, returns its operation's id in the recording. For other lines, returns kNone.
  [[nodiscard]] std::uint32_t operation(std::size_t line) const { return lines_[line].operation; }
  /// False if `line` is a completion that matches no running operation. True for every other line.
  [[nodiscard]] bool expects(std::string_view line) const;

  /// Parses the first `lines` stored lines into a history.
  [[nodiscard]] HistoryOrErrors read(std::size_t lines, const ReadOptions& options = {}) const;
  [[nodiscard]] HistoryOrErrors read() const { return read(lines()); }

  /// These two functions return the indexes of an operation's two lines among the stored lines. A running operation has no completion.
  [[nodiscard]] std::size_t invocation(std::size_t operation) const { return invocations_[operation]; }
  [[nodiscard]] std::optional<std::size_t> completion(std::size_t operation) const;
  [[nodiscard]] bool running(std::size_t operation) const { return !completion(operation); }
  /// If the line is a completion, returns its operation. Otherwise returns `nullopt`.
  [[nodiscard]] std::optional<std::size_t> completed_by(std::size_t line) const;
  [[nodiscard]] std::uint32_t id_in_recording(std::size_t operation) const { return lines_[invocations_[operation]].operation; }

  [[nodiscard]] std::size_t bytes_of(std::size_t operation) const;
  /// Completes a running operation at `time` with an unknown outcome.
  void make_unknown(std::size_t operation, Time time);
  /// Replaces the outcomes of completed operations with `unknown`. `history` is a result of read().
  void forget_results(const History& history, std::span<const OpId> operations);

  /// Returns a copy with only the marked operations, plus the lines that belong to no operation, such as the header. The copy reserves
  /// enough capacity to grow back to the size of the original.
  [[nodiscard]] RecordedText part(const std::vector<bool>& operations) const;
  void add_operation(const RecordedText& other, std::size_t operation);
  /// Merges all lines of `some` with the first `lines` lines of `all`, sorted by line number.
  [[nodiscard]] static RecordedText joined(const RecordedText& some, const RecordedText& all, std::size_t lines);

 private:
  struct Line {
    std::size_t begin = 0;
    std::uint32_t operation = kNone;  ///< for an invocation, the id in the recording
    std::uint32_t other = kNone;      ///< the index in `lines_` of the matching completion or invocation
  };
  struct Event;
  [[nodiscard]] static Event event_of(std::string_view line);
  std::uint32_t append(std::string_view line, std::uint32_t number);  ///< returns the line's position
  [[nodiscard]] std::string unknown_completion(std::size_t operation, Time time) const;
  void pair(std::uint32_t invocation, std::uint32_t completion);

  std::string text_ = std::string(kPaddingBytes, '\0');  ///< the parser needs the padding after the last line
  std::vector<Line> lines_;
  std::vector<std::uint32_t> numbers_;
  std::vector<std::uint32_t> invocations_;  ///< for each operation, the index of its invocation in `lines_`
  events::ById ids_;                        ///< maps the id written in an invocation line to that line's index in `lines_`
};

}  // namespace clio::watch

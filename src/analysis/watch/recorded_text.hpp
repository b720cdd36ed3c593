#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/events/pairing.hpp"
#include "adapters/format.hpp"

namespace clio::watch {

/// Some lines of a recording, the header first: what of it may still matter. They are a recording themselves, so the reader of recordings
/// reads them. An operation's invocation and completion are added and dropped together; operations are numbered as in the History that
/// read() makes.
class RecordedText {
 public:
  static constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();

  /// Adds a line, which has no line break; whether it is an invocation. `number`: its place in the recording, from 1. `operation`: if it is
  /// one, the operation's id there.
  bool add(std::string_view line, std::uint32_t number, std::uint32_t operation);
  /// The same of a last line without a break. It may be only the beginning of one, as a killed recorder leaves it: that is no operation.
  bool add_last(std::string_view line, std::uint32_t number, std::uint32_t operation);

  [[nodiscard]] std::size_t lines() const { return lines_.size(); }
  [[nodiscard]] std::size_t bytes() const { return text_.size() - kPaddingBytes; }
  [[nodiscard]] std::size_t operations() const { return invocations_.size(); }
  [[nodiscard]] std::uint32_t number(std::size_t line) const { return numbers_[line]; }
  [[nodiscard]] std::string_view line(std::size_t line) const;
  /// Of an invocation: its operation's id in the recording; else kNone.
  [[nodiscard]] std::uint32_t operation(std::size_t line) const { return lines_[line].operation; }
  /// Whether an operation with the id of this completion was invoked and not completed; true of other lines.
  [[nodiscard]] bool expects(std::string_view line) const;

  /// The history of the first `lines` lines.
  [[nodiscard]] HistoryOrErrors read(std::size_t lines, const ReadOptions& options = {}) const;
  [[nodiscard]] HistoryOrErrors read() const { return read(lines()); }

  /// Where an operation's lines are; no completion: it is running.
  [[nodiscard]] std::size_t invocation(std::size_t operation) const { return invocations_[operation]; }
  [[nodiscard]] std::optional<std::size_t> completion(std::size_t operation) const;
  [[nodiscard]] bool running(std::size_t operation) const { return !completion(operation); }
  /// The operation that a line completes.
  [[nodiscard]] std::optional<std::size_t> completed_by(std::size_t line) const;
  /// The id of an operation in the whole recording.
  [[nodiscard]] std::uint32_t id_in_recording(std::size_t operation) const { return lines_[invocations_[operation]].operation; }

  /// Bytes of an operation's lines.
  [[nodiscard]] std::size_t bytes_of(std::size_t operation) const;
  /// Makes an operation unknown at `time`: instead of its completion, or as one if it is running.
  void make_unknown(std::size_t operation, Time time);

  /// The lines of these operations, and those that belong to none, such as the header. There is room for as much as is here.
  [[nodiscard]] RecordedText part(const std::vector<bool>& operations) const;
  /// Adds an operation of another text.
  void add_operation(const RecordedText& other, std::size_t operation);
  /// The lines of `some`, and the first `lines` of `all`, in the order of their numbers.
  [[nodiscard]] static RecordedText joined(const RecordedText& some, const RecordedText& all, std::size_t lines);

 private:
  struct Line {
    std::size_t begin = 0;
    std::uint32_t operation = kNone;  ///< of an invocation: the id in the recording
    std::uint32_t other = kNone;      ///< of an invocation: the position of its completion; of a completion: that of its invocation
  };
  struct Event;
  [[nodiscard]] static Event event_of(std::string_view line);
  std::uint32_t append(std::string_view line, std::uint32_t number);  ///< its position
  void pair(std::uint32_t invocation, std::uint32_t completion);

  std::string text_ = std::string(kPaddingBytes, '\0');  ///< the padding stays behind the lines, for the reader
  std::vector<Line> lines_;
  std::vector<std::uint32_t> numbers_;
  std::vector<std::uint32_t> invocations_;  ///< by operation: the position of its line
  events::ById ids_;                        ///< the same by id
};

}  // namespace clio::watch

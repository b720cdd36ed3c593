#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "adapters/formats/recording/rising_ids.hpp"
#include "checker/history/history.hpp"

/// Matches completions with invocations, for every format that writes the two as separate events (README.md).
///
/// The caller (the reader of a file format) numbers and stores the operations, and writes the error messages. An operation that never
/// completes has an unknown outcome. Cost: O(1) per event. Readers call these classes for every line, so the common cases are inline and
/// allocate nothing.
namespace clio::events {

inline constexpr std::uint32_t kNoOperation = std::numeric_limits<std::uint32_t>::max();

/// How a format treats a process whose invocations and completions do not alternate.
struct Rules {
  /// What happens if a process invokes an operation while its previous operation is still running.
  enum class Busy : std::uint8_t {
    refused,
    abandons,  ///< the outcome of the running operation stays unknown
  };
  /// What happens if a completion arrives for a process that has no running operation.
  enum class Orphan : std::uint8_t {
    refused,
    allowed_at_first,  ///< allowed until the process's first invocation, because the file may begin in the middle of a run
  };
  Busy busy = Busy::refused;
  Orphan orphan = Orphan::refused;
};

enum class Fault : std::uint8_t {
  none,
  busy,       ///< an invocation arrived while another operation was running
  orphan,     ///< a completion has no invocation
  repeated,   ///< a second invocation or a second completion has the same id
  ambiguous,  ///< a completion matches several invocations
};

/// The result of matching an event with an operation. On success, `operation` is the operation that the event belongs to. After a Fault, it
/// is the conflicting operation, if any. For a completion without an invocation it is always kNoOperation.
struct Match {
  Fault fault = Fault::none;
  std::uint32_t operation = kNoOperation;
};

/// Matches a completion with the operation that its process is running.
class ByProcess {
 public:
  explicit ByProcess(Rules rules = {}) : rules_(rules) {}

  /// Marks the operation as running. It does so even when it returns a Fault, so that completing it does not cause a second Fault.
  Match invoke(std::int64_t process, std::uint32_t operation) {
    const std::uint32_t before = std::exchange(state_of(process), operation);
    return before < kIdle && rules_.busy == Rules::Busy::refused ? Match{Fault::busy, before} : Match{Fault::none, operation};
  }

  Match complete(std::int64_t process) {
    std::uint32_t& state = state_of(process);
    if (state < kIdle) return {Fault::none, std::exchange(state, kIdle)};
    return {state == kUnseen && rules_.orphan == Rules::Orphan::allowed_at_first ? Fault::none : Fault::orphan, kNoOperation};
  }

  /// Returns the operation that the process is running, or kNoOperation.
  [[nodiscard]] std::uint32_t running(std::int64_t process) {
    const std::uint32_t state = state_of(process);
    return state < kIdle ? state : kNoOperation;
  }

  /// Abandons all running operations, as a crash does, so their outcomes stay unknown. Returns true if there were any.
  bool abandon_all();

 private:
  static constexpr std::uint32_t kUnseen = kNoOperation;  // the process has invoked nothing yet
  static constexpr std::uint32_t kIdle = kUnseen - 1;

  std::uint32_t& state_of(std::int64_t process) {
    return static_cast<std::uint64_t>(process) < small_.size() ? small_[static_cast<std::size_t>(process)] : other_state_of(process);
  }
  std::uint32_t& other_state_of(std::int64_t process);

  Rules rules_;
  std::vector<std::uint32_t> small_;  ///< by process: its running operation, kIdle or kUnseen
  std::unordered_map<std::int64_t, std::uint32_t> others_;
};

/// Matches a completion with the invocation that has the same id. Each id may be used only once.
class ById {
 public:
  struct Entry {
    std::uint32_t operation = kNoOperation;
    std::uint32_t completed_in = 0;  ///< the line of the completion; 0 while the operation is running
  };

  /// Registers the operation under this id. Changes nothing if it returns a Fault.
  Match invoke(std::int64_t id, std::uint32_t operation) {
    return rising_.add(id, {.operation = operation}) != nullptr ? Match{Fault::none, operation} : invoke(Value(id), operation);
  }
  Match invoke(const Value& id, std::uint32_t operation);

  /// Returns what complete() would return, so that a reader can inspect the operation before it accepts the completion.
  [[nodiscard]] Match running(std::int64_t id) const { return match_of(find(id)); }
  [[nodiscard]] Match running(const Value& id) const { return match_of(find(id)); }

  /// Marks the operation with this id as completed at `line`. Changes nothing if it returns a Fault. Precondition: `line` is not 0.
  template <class Id>
  Match complete(const Id& id, std::uint32_t line) {
    auto* const entry = const_cast<Entry*>(find(id));
    const Match match = match_of(entry);
    if (match.fault == Fault::none) entry->completed_in = line;
    return match;
  }

  /// Returns null if the id was not invoked.
  [[nodiscard]] const Entry* find(std::int64_t id) const {
    const Entry* const entry = rising_.find(id);
    return entry != nullptr || others_.empty() ? entry : find(Value(id));
  }
  [[nodiscard]] const Entry* find(const Value& id) const;

 private:
  static Match match_of(const Entry* entry) {
    if (entry == nullptr) return {Fault::orphan, kNoOperation};
    return {entry->completed_in == 0 ? Fault::none : Fault::repeated, entry->operation};
  }
  struct Hash {
    std::size_t operator()(const Value& id) const { return hash_value(id); }
  };

  recording::RisingIds<Entry> rising_;
  std::unordered_map<Value, Entry, Hash> others_;  ///< the ids that rising_ cannot store: non-integers and out-of-order integers
};

/// Matches a completion with the one running operation whose contents agree with it. Used for events without a process or an id.
class ByContent {
 public:
  static constexpr std::size_t kRunningMax = 64;

  explicit ByContent(Rules rules = {}) : rules_(rules) {}

  /// Returns Fault::busy if kRunningMax operations are already running.
  Match invoke(std::uint32_t operation) {
    if (running_.size() == kRunningMax) return {Fault::busy, running_.front()};
    running_.push_back(operation);
    return {Fault::none, operation};
  }

  /// `fits(operation)` must return true if the completion may belong to that operation.
  template <class Fits>
  Match complete(const Fits& fits) {
    if (running_.empty() && rules_.orphan == Rules::Orphan::allowed_at_first) return {};
    Match match{Fault::orphan, kNoOperation};
    for (const std::uint32_t operation : running_) {
      if (!fits(operation)) continue;
      if (match.fault == Fault::none) return {Fault::ambiguous, operation};
      match = {Fault::none, operation};
    }
    std::erase(running_, match.operation);
    return match;
  }

  [[nodiscard]] std::size_t running() const { return running_.size(); }

 private:
  Rules rules_;
  std::vector<std::uint32_t> running_;
};

/// Adjusts equal timestamps so that the history preserves the file's order of events. A History treats equal times as concurrent. So if a
/// response at time 5 is followed by an invocation at time 5, the invocation is moved to time 6.
class OrderedTimes {
 public:
  /// Returns the adjusted time of the next event; `answer` is true for a response. Pass the events in time order, with ties in file order.
  Time next(Time time, bool answer) {
    if (time > now_) {
      now_ = time;
      answered_ = false;
    }
    if (answered_ && !answer) {
      exhausted_ = now_ >= kNever - 1;
      if (!exhausted_) ++now_;
      answered_ = false;
    }
    answered_ = answered_ || answer;
    if (!shifted_.empty() && shifted_.back().first == now_) {
      if (shifted_.back().second != time) shifted_.back().second = kNever;
    } else if (now_ != time) {
      shifted_.emplace_back(now_, time);
    }
    furthest_ = std::max(furthest_, now_ - time);
    return now_;
  }

  [[nodiscard]] const ShiftedTimes::Pairs& shifted() const { return shifted_; }
  [[nodiscard]] Time furthest() const { return furthest_; }  ///< the largest shift

  /// True if an invocation could not be moved because the time had reached its maximum.
  [[nodiscard]] bool exhausted() const { return exhausted_; }

 private:
  Time now_ = std::numeric_limits<Time>::min();
  bool answered_ = false;  ///< a response already has the time `now_`
  bool exhausted_ = false;
  ShiftedTimes::Pairs shifted_;
  Time furthest_ = 0;
};

}  // namespace clio::events

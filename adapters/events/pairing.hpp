#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "adapters/formats/recording/rising_ids.hpp"
#include "checker/history/history.hpp"

/// Which completion belongs to which invocation, for every format that writes the two as separate events (README.md).
///
/// A reader numbers its operations, keeps them itself and words the faults. An operation that is never completed is unknown.
/// Cost: constant for each event. Readers call this for every line, so the common cases are inline and allocate nothing.
namespace clio::events {

inline constexpr std::uint32_t kNoOperation = std::numeric_limits<std::uint32_t>::max();

/// What a format says about events that do not alternate.
struct Rules {
  /// A process invokes an operation while its last one runs.
  enum class Busy : std::uint8_t {
    refused,
    abandons,  ///< the running operation stays unknown
  };
  /// A process completes an operation while none of its own runs.
  enum class Orphan : std::uint8_t {
    refused,
    allowed_at_first,  ///< until its first invocation, since the file may begin within a run
  };
  Busy busy = Busy::refused;
  Orphan orphan = Orphan::refused;
};

enum class Fault : std::uint8_t {
  none,
  busy,       ///< an invocation came while another operation ran
  orphan,     ///< a completion has no invocation
  repeated,   ///< an id was invoked or completed before
  ambiguous,  ///< a completion fits several invocations
};

/// The operation that an event belongs to, or that stands in its way. An allowed orphan has neither a fault nor an operation.
struct Match {
  Fault fault = Fault::none;
  std::uint32_t operation = kNoOperation;
};

/// A completion belongs to the operation that its process runs.
class ByProcess {
 public:
  explicit ByProcess(Rules rules = {}) : rules_(rules) {}

  /// The operation runs from now on, also after a fault, so that its completion causes no second one.
  Match invoke(std::int64_t process, std::uint32_t operation) {
    const std::uint32_t before = std::exchange(state_of(process), operation);
    return before < kIdle && rules_.busy == Rules::Busy::refused ? Match{Fault::busy, before} : Match{Fault::none, operation};
  }

  Match complete(std::int64_t process) {
    std::uint32_t& state = state_of(process);
    if (state < kIdle) return {Fault::none, std::exchange(state, kIdle)};
    return {state == kUnseen && rules_.orphan == Rules::Orphan::allowed_at_first ? Fault::none : Fault::orphan, kNoOperation};
  }

  /// kNoOperation if the process runs none.
  [[nodiscard]] std::uint32_t running(std::int64_t process) {
    const std::uint32_t state = state_of(process);
    return state < kIdle ? state : kNoOperation;
  }

  /// Leaves all running operations unknown, as a crash does. Returns whether there were any.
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

/// A completion belongs to the invocation with its id. An id is used once.
class ById {
 public:
  /// What is known of an id.
  struct Entry {
    std::uint32_t operation = kNoOperation;
    std::uint32_t completed_in = 0;  ///< the line; 0 while the operation runs
  };

  /// Changes nothing on a fault.
  Match invoke(std::int64_t id, std::uint32_t operation) {
    return rising_.add(id, {.operation = operation}) != nullptr ? Match{Fault::none, operation} : invoke(Value(id), operation);
  }
  Match invoke(const Value& id, std::uint32_t operation);

  /// What complete() would return, for a reader that looks at the operation before it accepts the completion.
  [[nodiscard]] Match running(std::int64_t id) const { return match_of(find(id)); }
  [[nodiscard]] Match running(const Value& id) const { return match_of(find(id)); }

  /// Changes nothing on a fault. Precondition: `line` is not 0.
  template <class Id>
  Match complete(const Id& id, std::uint32_t line) {
    auto* const entry = const_cast<Entry*>(find(id));
    const Match match = match_of(entry);
    if (match.fault == Fault::none) entry->completed_in = line;
    return match;
  }

  /// Null if the id was not invoked.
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
  std::unordered_map<Value, Entry, Hash> others_;  ///< ids that are no integers or did not rise
};

/// Events name neither a process nor an id, so a completion belongs to the only running operation that it fits.
class ByContent {
 public:
  static constexpr std::size_t kRunningMax = 64;

  explicit ByContent(Rules rules = {}) : rules_(rules) {}

  /// Fault::busy if kRunningMax operations run already.
  Match invoke(std::uint32_t operation) {
    if (running_.size() == kRunningMax) return {Fault::busy, running_.front()};
    running_.push_back(operation);
    return {Fault::none, operation};
  }

  /// `fits(operation)` says whether the completion may be that of the operation.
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

/// Gives events times that keep their order. Intervals are closed, so a call that follows an answer at the same time moves one unit on.
class OrderedTimes {
 public:
  /// The time of the next event, in the order of the file's times and then of positions.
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
    return now_;
  }

  /// Whether a call could not move on, because no greater time is left.
  [[nodiscard]] bool exhausted() const { return exhausted_; }

 private:
  Time now_ = std::numeric_limits<Time>::min();
  bool answered_ = false;  ///< at this time
  bool exhausted_ = false;
};

}  // namespace clio::events

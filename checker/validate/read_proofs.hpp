#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "checker/history/history.hpp"
#include "checker/validate/validate.hpp"

// Evidence for the rows that judge each read alone: regular and eventual. It is checked on the changed history that defines the row.
namespace clio::validate {

/// So many additions of one delta.
struct Addend {
  std::int64_t delta = 0;
  std::uint32_t count = 0;
};

/// Why one read, alone with all updates, is linearizable. It takes effect at `instant`: after all updates that have returned by then, and
/// after some of those that are open. A read of a set or list shows which.
struct ReadProof {
  OpId read{};
  Time instant = 0;
  OpId source = kNoOp;                   ///< of a register: the write that it returned; kNoOp: the initial value
  std::span<const Addend> addends = {};  ///< of a counter: the open additions that it includes
};

/// Checks proofs as they are found. A wrong one is our own bug, so every function answers what is wrong, or nothing. Borrows the history.
class ReadProofs {
 public:
  explicit ReadProofs(const History& history);
  ~ReadProofs();
  ReadProofs(const ReadProofs&) = delete;
  ReadProofs& operator=(const ReadProofs&) = delete;

  /// For a register without compare-and-sets, a counter, a set, or a list without repeated values. The proofs of one key come together, in
  /// the order of their instants. Cost: O(log n), and the size of the read.
  [[nodiscard]] std::string check(const ReadProof& proof);
  /// Checks a linearization of some reads with all updates of their keys. `witness` has ids of the part.
  [[nodiscard]] std::string check(const SubHistory& part, std::span<const OpId> witness);
  /// Names an ok read that nothing has proved.
  [[nodiscard]] std::string check_complete() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// Whether the ok reads all return the same whole value; of a set, in any order.
[[nodiscard]] bool reads_agree(const History& history, std::span<const OpId> reads);

/// Confirms that no choice among the additions that overlap a counter's read gives its answer. Any number of additions is fine.
[[nodiscard]] Confirmation confirm_impossible_sum(const History& history, OpId read);

/// Whether a counter went back from one read to the other, which it precedes, although no addition moves it that way.
[[nodiscard]] bool counter_went_back(const History& history, OpId earlier, OpId later);

/// Whether the queues keep what eventual asks of them. `final_reads`: the drains.
[[nodiscard]] bool queues_lose_nothing(const History& history, std::span<const OpId> final_reads);

}  // namespace clio::validate

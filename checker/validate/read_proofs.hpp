#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "checker/history/history.hpp"
#include "checker/validate/validate.hpp"

// Validates the evidence for the models `regular` and `eventual`, which check each read separately. Both are defined as linearizability of
// a modified history, and the evidence is checked against that history. For example, `regular` requires that the updates together with any
// one read are linearizable.
namespace clio::validate {

/// `count` additions of the same delta.
struct Addend {
  std::int64_t delta = 0;
  std::uint32_t count = 0;
};

/// A proof that one read and all updates together are linearizable; the other reads are ignored. The read takes effect at `instant`. It
/// sees all updates that have returned by then, and may see some that are in progress. A set or list needs neither `source` nor `addends`,
/// because the result shows which updates the read saw.
struct ReadProof {
  OpId read{};
  Time instant = 0;
  OpId source = kNoOp;                   ///< for a register: the write that it returned, or kNoOp for the initial value
  std::span<const Addend> addends = {};  ///< for a counter: the additions in progress that the result includes
};

/// Validates proofs one at a time, as the checker finds them. An invalid proof is a bug in Clio. Every function returns a description of
/// the error, or an empty string on success. Borrows the history.
class ReadProofs {
 public:
  explicit ReadProofs(const History& history);
  ~ReadProofs();
  ReadProofs(const ReadProofs&) = delete;
  ReadProofs& operator=(const ReadProofs&) = delete;

  /// Checks a proof for a register without compare-and-sets, a counter, a set, or a list without repeated values. The proofs of one key
  /// must be passed consecutively, in the order of their instants. Cost: O(log n), plus the size of the read.
  [[nodiscard]] std::string check(const ReadProof& proof);
  /// Checks a linearization of some reads together with all updates of their keys. `witness` uses the ids of `part`.
  [[nodiscard]] std::string check(const SubHistory& part, std::span<const OpId> witness);
  /// Checks that every ok read has received a proof.
  [[nodiscard]] std::string check_complete() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// True if all ok operations in `reads` returned the same value. Sets are compared regardless of the order of their elements.
[[nodiscard]] bool reads_agree(const History& history, std::span<const OpId> reads);

/// Confirms that a read of a counter is wrong: no choice of concurrent additions produces its result. Unlike validate_counterexample(), it
/// can handle long histories. Returns `too_large` if there are too many possible sums to try.
[[nodiscard]] Confirmation confirm_impossible_sum(const History& history, OpId read);

/// True if the read `earlier` precedes the read `later`, and the counter moved in an impossible direction: it decreased although no
/// addition is negative, or it increased although no addition is positive.
[[nodiscard]] bool counter_went_back(const History& history, OpId earlier, OpId later);

/// True if the queues satisfy the model `eventual`. `final_reads` are the dequeues that drain the queues at the end.
[[nodiscard]] bool queues_lose_nothing(const History& history, std::span<const OpId> final_reads);

}  // namespace clio::validate

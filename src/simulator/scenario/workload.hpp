#pragma once

#include <cstdint>
#include <string>

#include "src/simulator/scenario/call.hpp"
#include "src/simulator/scenario/random.hpp"

namespace clio::run {

/// What clients ask for.
struct Workload {
  std::size_t sessions = 5;
  std::size_t operations = 200;      ///< of all sessions together, final reads not counted
  std::size_t keys = 3;
  double reads = 0.5;                ///< share of reads
  double cas = 0;                    ///< share of the other operations that are compare-and-set, of what the session has read last
  double skew = 0;                   ///< of the keys: the i-th is asked for as often as 1 / i^skew
  bool rotates = false;              ///< instead, updates take the keys in turn, and reads prefer those of recent updates
  bool one_writer = false;           ///< each session updates only its own keys, and half of its reads go to these
  Time think = 8 * kMillisecond;     ///< mean time between an answer and the next operation
  double bursts = 0;                 ///< share of operations that follow at once
  bool final_reads = true;           ///< once everything has healed, each session reads each key
  std::string object = {};           ///< what keys hold: the name of an object, or the path of its script; empty: registers
  std::size_t transaction_max = 1;   ///< the most steps of a transaction; 1: plain operations
  bool scans = false;                ///< each key stands for a range of registers: reads scan it, and updates insert a new key into it
  bool opening_reads = true;         ///< before the history each session reads each register; else any one answer will do
  bool version_order = false;        ///< a history of registers declares Header::version_order
  bool on_demand = false;            ///< if the run is played in rounds, these say when the sessions ask, and `operations` is only a limit

  [[nodiscard]] bool has_registers() const { return object.empty() || object == "register"; }
  /// Whether calls are single reads, writes and compare-and-sets, which need no object to choose them.
  [[nodiscard]] bool is_plain() const { return has_registers() && transaction_max == 1 && !scans; }
  friend bool operator==(const Workload&, const Workload&) = default;
};

/// The key that the session asks for, once `drawn` was drawn for it. With one writer, key k belongs to session k modulo the number of
/// sessions; they share keys only if there are too few. Otherwise it is `drawn`, and no random number is used.
[[nodiscard]] std::size_t key_for(const Workload& workload, std::size_t session, bool reads, std::size_t drawn, Random& random);

/// Draws one call after the other, without their times. It borrows the workload.
class CallDraw {
 public:
  explicit CallDraw(const Workload& workload) : workload_(workload), keys_(workload.keys, workload.skew) {}

  [[nodiscard]] Call next(std::size_t session, bool reads, Random& random);
  /// The key of the next update, if the keys rotate.
  [[nodiscard]] Key next_in_turn() const { return static_cast<Key>(static_cast<std::size_t>(value_ + 1) % workload_.keys); }

 private:
  const Workload& workload_;
  Zipf keys_;
  std::int64_t value_ = 0;
};

/// Draws a plan. Precondition: at least one session and one key.
[[nodiscard]] Plan draw_plan(const Workload& workload, Random random);

}  // namespace clio::run

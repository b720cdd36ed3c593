#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/faults/fault_effects.hpp"
#include "src/simulator/run/ending.hpp"
#include "src/simulator/scenario/scenario.hpp"
#include "src/simulator/tracer/machines.hpp"

namespace clio {

/// True for a crash such as a segmentation fault. Neither a broken disk nor a restart policy excuses it.
[[nodiscard]] bool is_memory_fault(const run::Ending& how);

/// Injects power failures and disk faults into servers, and decides whether a disk fault justifies a server's exit.
class NodeDisks {
 public:
  /// Kills the programs of the affected node. The caller restarts them.
  using Kill = std::function<void()>;

  /// Borrows both arguments. If `machines` is null, as in a real-time run, a crash only kills the processes and there are no disk faults.
  NodeDisks(tracer::Machines* machines, const run::Scenario& config) : machines_(machines), config_(config), nodes_(config.nodes) {}

  /// Makes the simulated disk treat the node's files as new and synced. Call this after Clio has written into the node's directory.
  void adopt_files(std::size_t node);
  /// Makes all files that the node has written so far durable. Call this after the `setup` command has finished.
  void end_setup(std::size_t node);
  void make_durable();
  /// Deletes the files in the node's /dev/shm, as a reboot or the restart of a container does.
  void empty_shared_memory(std::size_t node);

  [[nodiscard]] bool loses_power(const run::Fault& crash) const { return config_.faults.forgets != 0 && !crash.kill; }
  /// Describes the unsynced changes that the disk lost in a crash, such as "the rename of a to b". `in_short` lists the first few changes,
  /// and `at_length` lists more. All fields are empty if nothing was lost, which is the usual case.
  struct Lost {
    std::string in_short = {}, at_length = {};
    std::string files = {};  ///< the affected files as JSON, for the `body` of the trace event (docs/formats/trace.md)
  };
  /// Crashes the node, with a power failure if loses_power() is true. `began` is the start of the history on the runtime's clock.
  [[nodiscard]] Lost crash(std::size_t node, const run::Fault& fault, run::Time began, const Kill& kill);
  /// Begins a `corrupt`, `io-error` or `full` fault. Returns the location of the damage if the fault damages a file, and "" otherwise.
  /// A server may notice a damaged file only at start-up, and may be stuck after an I/O error. begin() and end() call `kill` to force a
  /// restart in these cases.
  [[nodiscard]] std::string begin(const run::Fault& fault, const Kill& kill);
  void end(const run::Fault& fault, const Kill& kill);
  /// Call this when a server has exited by itself. Returns true if the exit is an acceptable reaction to a disk fault; a memory error
  /// such as SIGSEGV never is. Also repairs any file that is still damaged by a `corrupt` fault that has ended, as an operator would.
  [[nodiscard]] bool excuses_exit(std::size_t node, const run::Ending& how);

  /// If a `corrupt` fault has damaged a file of the node since its last repair, calls `kill`, repairs the file and returns true.
  bool repair_if_damaged(std::size_t node, const Kill& kill);

  void add_effects(run::FaultEffects& effects) const;

 private:
  struct OfNode {
    std::vector<const run::Fault*> troubles;  ///< the active io-error and full faults; the last one applies
    std::uint64_t hits = 0;                   ///< the number of system calls that failed because of these faults
    int corruptions = 0;                      ///< the number of active corrupt faults
    bool damaged = false;                     ///< true if an active corrupt fault has damaged a file
    bool has_refused = false;
    bool awaits_repair = false;  ///< like `damaged`, but it stays true after the fault has ended
  };

  void set_trouble(std::size_t node);
  void repair(std::size_t node);

  tracer::Machines* machines_;
  const run::Scenario& config_;
  std::vector<OfNode> nodes_;
  run::FaultEffects effects_;
};

}  // namespace clio

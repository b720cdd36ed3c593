#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/run/ending.hpp"
#include "src/simulator/run/fault_effects.hpp"
#include "src/simulator/run/scenario.hpp"
#include "src/simulator/tracer/machines.hpp"

namespace clio {

/// What faults do to the power and the disks of servers, and what a server may do about it.
class NodeDisks {
 public:
  /// Kills the programs of the node in question. The caller starts them again.
  using Kill = std::function<void()>;

  /// Both are borrowed. Without `machines`, as in real time, a crash is a kill and there are no other faults.
  NodeDisks(tracer::Machines* machines, const run::Scenario& config) : machines_(machines), config_(config), nodes_(config.nodes) {}

  /// After Clio has written files into the node's folder.
  void adopt_files(std::size_t node);
  /// After the command `setup` has written its files.
  void end_setup(std::size_t node);
  void make_durable();

  [[nodiscard]] bool loses_power(const run::Fault& crash) const { return config_.faults.forgets != 0 && !crash.kill; }
  /// What a crash has taken from the disk, such as "the rename of a to b (as XFS can)"; mostly nothing.
  struct Lost {
    std::string in_short = {}, at_length = {};
    std::string files = {};  ///< the `body` of the trace's event (docs/formats/trace.md)
  };
  /// `began` is the start of the history on the runtime's clock.
  [[nodiscard]] Lost crash(std::size_t node, const run::Fault& fault, run::Time began, const Kill& kill);
  /// For corrupt, io-error and full. A server reads damaged files only when it starts, and need not recover from an error by itself, so
  /// both may kill it. Returns which part of which file was damaged, if any.
  [[nodiscard]] std::string begin(const run::Fault& fault, const Kill& kill);
  void end(const run::Fault& fault, const Kill& kill);
  /// Call it when a program has ended by itself. To stop is a right answer to a broken disk, but a bad access to memory is not. If it
  /// stops after the fault corrupt has ended, the damage is undone, as an operator would restore the file.
  [[nodiscard]] bool excuses_exit(std::size_t node, const run::Ending& how);

  void add_effects(run::FaultEffects& effects) const;

 private:
  struct OfNode {
    std::vector<const run::Fault*> troubles;  ///< io-error and full that are under way; the last one counts
    std::uint64_t hits = 0;                   ///< by them
    int corruptions = 0;                      ///< that are under way
    bool damaged = false;                     ///< by one of them
    bool has_refused = false;
  };

  void set_trouble(std::size_t node);
  void repair(std::size_t node);

  tracer::Machines* machines_;
  const run::Scenario& config_;
  std::vector<OfNode> nodes_;
  run::FaultEffects effects_;
};

}  // namespace clio

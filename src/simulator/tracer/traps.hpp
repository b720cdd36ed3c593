#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// The sites of a program or library: the instructions at which a trap can pause a thread. Each list contains sorted addresses, in the form
/// that addr2line expects.
struct Sites {
  std::string file;                       ///< the file name without its directory
  std::vector<std::uint64_t> locks = {};  ///< the sites at locks, channel operations and atomic instructions
  /// The remaining sites: the first instruction of each source line, or of each function if there is no line information.
  std::vector<std::uint64_t> others = {};
};

/// A breakpoint that can pause one thread of a host when the thread reaches a site. A trap has no effect on the run until it pauses a
/// thread. Its callbacks must not read a real clock, start a thread or process, or call the simulator, except for now() and at().
struct Trap {
  HostId host = 0;
  std::string file;
  std::uint64_t address = 0;
  std::uint32_t skip = 0;  ///< the number of hits to ignore before the trap fires
  /// Called once, when the trap fires. Return true to pause the thread. Its argument `place` is a function that returns the thread's
  /// location: "kv.go:212", a function name, or "". Calling `place` may take milliseconds.
  std::function<bool(const std::function<std::string()>& place)> reached = {};
  std::function<void()> ended = {};  ///< called when the paused thread is released or dies
};

/// Pauses individual threads while the others run (docs/races.md). Traps affect only multithreaded processes with Command::has_traps.
class Traps {
 public:
  using Id = std::uint64_t;

  /// Returns the sites of the programs and libraries loaded on this host so far. Only processes that traps can affect are considered. The
  /// pointers are valid for the lifetime of the simulator.
  [[nodiscard]] virtual std::vector<const Sites*> sites(HostId host) const = 0;
  /// Sets a trap. If its address is not one of the sites, the trap never fires.
  [[nodiscard]] virtual Id set(Trap trap) = 0;
  /// Removes the trap, and resumes the thread that it has paused, if any. Does nothing if the trap no longer exists.
  virtual void remove(Id trap) = 0;

 protected:
  ~Traps() = default;
};

}  // namespace clio::tracer

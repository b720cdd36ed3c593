#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/tracer/machines.hpp"

namespace clio::tracer {

/// The instructions of a program or library at which a thread can be held. Addresses are sorted, and are those that addr2line takes.
struct Sites {
  std::string file;                        ///< without its folder
  std::vector<std::uint64_t> locks = {};   ///< at locks, channels and atomic instructions
  std::vector<std::uint64_t> others = {};  ///< the beginnings of other lines, or else of functions
};

/// Waits for one thread of a host at a site. Until it holds one, it changes nothing in the run.
/// Its callbacks have the limits of Options::fate.
struct Trap {
  HostId host = 0;
  std::string file;
  std::uint64_t address = 0;
  std::uint32_t skip = 0;  ///< so many arrivals pass first
  /// Asked once whether to hold the thread. `place` gives "kv.go:212", a function, or nothing, and may take milliseconds.
  std::function<bool(const std::function<std::string()>& place)> reached = {};
  std::function<void()> ended = {};  ///< the held thread was released, or has died
};

/// Holds single threads while the others run (docs/races.md). Only processes with several threads and Command::has_traps take part.
class Traps {
 public:
  using Id = std::uint64_t;

  /// Of the files that such processes have run on the host so far. They live as long as the simulator.
  [[nodiscard]] virtual std::vector<const Sites*> sites(HostId host) const = 0;
  /// A trap at an address that is no site is never reached.
  [[nodiscard]] virtual Id set(Trap trap) = 0;
  /// Also releases its thread. It does nothing if the trap is gone.
  virtual void remove(Id trap) = 0;

 protected:
  ~Traps() = default;
};

}  // namespace clio::tracer

// Only one thread runs at a time. So a thread that has gone the same round twice, with the same registers and the same content in all
// memory that it can write, will go round for ever. Stepping changes nothing that a program can see, so it does not matter when and how
// often it is tried.
//
// Tested by tests/simulator/tracer/spin_test.cpp.
#include "src/simulator/tracer/spin_probe.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace clio::tracer {
namespace {

/// The shortest end of the states that equals what comes before it; empty if there is none.
std::span<const std::size_t> repeated_end(std::span<const std::size_t> states) {
  for (std::size_t length = 1; 2 * length <= states.size(); ++length) {
    const auto end = states.last(length);
    if (std::equal(end.begin(), end.end(), states.last(2 * length).begin())) return end;
  }
  return {};
}

class SpinProbe {
 public:
  SpinProbe(Tracee& tracee, const Breakpoints& breakpoints) : tracee_(tracee), breakpoints_(breakpoints) {}

  Probed run(std::size_t steps) {
    std::vector<std::size_t> states;
    while (states.size() < steps) {
      states.push_back(fingerprint());
      if (!step()) break;
      const std::span<const std::size_t> cycle = repeated_end(states);
      if (!cycle.empty()) return {.cycle = parks_in(cycle) ? cycle.size() : 0, .status = status_};
    }
    return {.status = status_};
  }

 private:
  /// False if the thread cannot be stepped on.
  bool step() {
    if (!processor::can_step(tracee_.instruction())) return false;
    status_ = step_once(tracee_);
    return !status_;
  }

  /// Steps from the cycle's first state to the least one that it has only once.
  bool parks_in(std::span<const std::size_t> cycle) {
    std::map<std::size_t, int> counts;
    for (const std::size_t state : cycle) ++counts[state];
    const auto unique = std::ranges::find_if(counts, [](const auto& entry) { return entry.second == 1; });
    if (unique == counts.end()) return false;
    for (std::size_t i = 0; cycle[i] != unique->first; ++i) {
      if (!step()) return false;
    }
    return true;
  }

  /// Of the registers, and of all memory that the next instruction can write.
  [[nodiscard]] std::size_t fingerprint() const {
    processor::Code code{};
    read(tracee_.program_counter(), code.data(), code.size());
    std::string state = processor::visible_registers(tracee_.id(), tracee_.registers());
    for (const std::uint64_t address : processor::written_addresses(code, tracee_.registers())) {
      std::array<char, 64> window{};
      read(address, window.data(), window.size());
      state.append(window.data(), window.size());
    }
    return std::hash<std::string>()(state);
  }

  /// Hides breakpoints, so that they do not change where the thread is parked.
  void read(std::uint64_t address, void* into, std::size_t count) const {
    tracee_.read_what_is_there(address, into, count);
    for (auto one = breakpoints_.lower_bound(address); one != breakpoints_.end() && one->first - address < count; ++one)
      one->second.copy(static_cast<char*>(into) + (one->first - address), count - (one->first - address));
  }

  Tracee& tracee_;
  const Breakpoints& breakpoints_;
  std::optional<int> status_;
};

}  // namespace

Probed probe_for_spin(Tracee& tracee, std::size_t steps, const Breakpoints& breakpoints) {
  return SpinProbe(tracee, breakpoints).run(steps);
}

std::optional<int> step_once(Tracee& tracee) {
  const int status = tracee.step();
  const bool has_stepped = WIFSTOPPED(status) && status >> 8 == SIGTRAP && tracee.stopping_signal().si_code == TRAP_TRACE;
  return has_stepped ? std::nullopt : std::optional(status);
}

}  // namespace clio::tracer

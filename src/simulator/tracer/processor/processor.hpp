#pragma once

#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// All that depends on the processor. Each has one source in this folder, and the build takes one of them.
namespace clio::tracer::processor {

extern const std::string_view kName;  ///< as uname(2) has it
extern const std::uint64_t kPageBytesMax;

// Registers and system calls.

using Arguments = std::array<std::uint64_t, 6>;
using Register = unsigned long long;
inline constexpr long kNoCall = -1;

struct Registers {
  user_regs_struct general = {};
  long call = kNoCall;  ///< the system call that the kernel is about to make

  [[nodiscard]] Register& program_counter();
  [[nodiscard]] Register& stack_pointer();
  [[nodiscard]] Register& argument(std::size_t index);
  /// It may be the same register as the first argument, or as the number.
  [[nodiscard]] Register& result();
  /// From which the instruction for a system call takes its number.
  [[nodiscard]] Register& number();
  /// Where a function that was just called returns to. Nothing if that is on the stack.
  [[nodiscard]] std::optional<std::uint64_t> link() const;

  /// These are false unless the thread is stopped.
  bool load(pid_t thread, bool is_before_call);
  bool store(pid_t thread) const;
};
/// Of a thread at the end of a system call.
[[nodiscard]] long result_of(pid_t thread);

extern const std::uint64_t kSystemCallBytes;
extern const std::size_t kChildIdArgument;  ///< of clone(2)
/// The sets of PTRACE_GETREGSET that a snapshot needs beside the general registers.
extern const std::initializer_list<long> kOtherRegisterSets;

// Clocks and randomness. Each source also has the assembly that clock_page.cpp copies into programs.

/// The functions of the vDSO, and their replacements in that assembly.
extern const std::initializer_list<std::pair<const char*, const char*>> kVdsoFunctions;
/// Code that jumps to an address of 32 bits.
[[nodiscard]] std::string jump_to(std::uint64_t address);
/// Whether PR_SET_TSC outlasts execve(2), and makes switches between processes slow unless both have it.
extern const bool kCounterTrapLasts;
using Code = std::array<std::uint8_t, 16>;
/// If the instruction reads the counter, this gives it nanoseconds, moves past it, and returns true.
bool read_counter(const Code& code, Registers& registers, std::uint64_t nanoseconds);
/// Replaces the function by which libstdc++ asks the processor for random numbers. Empty if it asks the kernel.
extern const std::string_view kGetrandomCode;
/// Right after execve(2), these two turn off and hide features that make runs differ.
void turn_off_features(pid_t thread);
[[nodiscard]] std::uint64_t shown_in_auxiliary_vector(std::uint64_t type, std::uint64_t value);

// The spin probe.

/// Whether a single step over the instruction is the same as running it.
[[nodiscard]] bool can_step(const Code& code);
/// The registers that a program can see, also those for vectors.
[[nodiscard]] std::string visible_registers(pid_t thread, const Registers& registers);
/// All memory that the instruction can write lies just after these.
[[nodiscard]] std::vector<std::uint64_t> written_addresses(const Code& code, const Registers& registers);

// Traps.

/// An instruction that matters for the sites of traps.
struct Instruction {
  enum class Kind : std::uint8_t {
    other,
    call,              ///< `target` is the function, or the slot that has its address
    stub,              ///< a jump to the address in the slot `target`, as in the procedure linkage table
    compare_exchange,  ///< which takes most inlined locks
    fetch_add,
    exchange  ///< or an atomic store. On x86-64 that is a single byte, so most of these are parts of other instructions
  };
  Kind kind = Kind::other;
  std::uint64_t target = 0, length = 0;  ///< a tail call has no length, because it does not return here
  bool is_certain = false;               ///< of an atomic one: it surely begins `length` bytes further on
};
/// Instructions begin at multiples of this.
extern const std::uint64_t kAlignment;
/// `code` lies at `address`, and need not begin with an instruction.
[[nodiscard]] Instruction decode(std::string_view code, std::uint64_t address);

extern const std::string_view kBreakpoint;
/// The address of the breakpoint that has sent this signal, if one has.
[[nodiscard]] std::optional<std::uint64_t> breakpoint_of(const siginfo_t& signal, std::uint64_t program_counter);

}  // namespace clio::tracer::processor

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

// Declares all code that depends on the processor architecture. Each architecture has one source file in this directory, and the build
// selects one of them.
namespace clio::tracer::processor {

extern const std::string_view kName;  ///< the architecture's name, as uname(2) reports it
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
  /// The register that receives a system call's result. It may be the same register as argument(0) or number().
  [[nodiscard]] Register& result();
  /// The register from which the system call instruction takes the call number.
  [[nodiscard]] Register& number();
  /// Returns the link register, which contains the return address of a function that was just called. Returns nullopt on architectures that
  /// keep the return address on the stack.
  [[nodiscard]] std::optional<std::uint64_t> link() const;

  /// These read and write a real thread's registers. They return false if the thread is not stopped.
  bool load(pid_t thread, bool is_before_call);
  bool store(pid_t thread) const;
};
/// Returns the result of the system call that the thread has just completed.
[[nodiscard]] long result_of(pid_t thread);

extern const std::uint64_t kSystemCallBytes;
extern const std::size_t kChildIdArgument;  ///< the index of the child_tid argument of clone(2)
/// The PTRACE_GETREGSET register sets that a snapshot needs in addition to the general registers.
extern const std::initializer_list<long> kOtherRegisterSets;

// Clocks and randomness. Programs read the virtual clock through assembly code that replaces the vDSO. Each architecture's source file
// defines that code, and clock_page.cpp copies it into programs.

/// Maps each vDSO function to its replacement in the simulator's assembly code.
extern const std::initializer_list<std::pair<const char*, const char*>> kVdsoFunctions;
/// Returns machine code that jumps to a 32-bit address.
[[nodiscard]] std::string jump_to(std::uint64_t address);
/// True if the tracer should disable the time stamp counter for itself, to speed up ptrace stops (counter_trap.hpp). This requires that
/// programs inherit the setting (PR_SET_TSC) across execve(2), and helps only if switching between processes with different settings is
/// slow. If false, the counter is disabled separately in each program.
extern const bool kCounterTrapLasts;
using Code = std::array<std::uint8_t, 16>;
/// Emulates an instruction that reads the time stamp counter: sets its result to `nanoseconds` and advances the program counter. Returns
/// false for any other instruction.
bool read_counter(const Code& code, Registers& registers, std::uint64_t nanoseconds);
/// Machine code that makes std::random_device use getrandom(2) instead of the hardware generator. It is patched into libstdc++. Empty on
/// processors where libstdc++ already asks the kernel.
extern const std::string_view kGetrandomCode;
/// These hide nondeterministic processor features from a program. Call them right after execve(2). shown_in_auxiliary_vector() returns the
/// value that the program should see for an entry of its auxiliary vector, such as AT_HWCAP.
void turn_off_features(pid_t thread);
[[nodiscard]] std::uint64_t shown_in_auxiliary_vector(std::uint64_t type, std::uint64_t value);

// For detecting spin loops (spin_probe.hpp).

/// True if single-stepping the instruction has the same effect as running it normally.
[[nodiscard]] bool can_step(const Code& code);
/// Returns the contents of the registers that a program can see, including the vector registers.
[[nodiscard]] std::string visible_registers(pid_t thread, const Registers& registers);
/// Returns the start addresses of the memory ranges that the instruction may write to. The list may include ranges that it does not write.
[[nodiscard]] std::vector<std::uint64_t> written_addresses(const Code& code, const Registers& registers);

// Traps.

/// A decoded instruction, with only the details needed to find the places at which a breakpoint can pause a thread.
struct Instruction {
  enum class Kind : std::uint8_t {
    other,
    call,              ///< `target` is the function, or the memory location that contains its address
    stub,              ///< a jump to the address stored at `target`, as in the procedure linkage table
    compare_exchange,  ///< most inlined locks are acquired this way
    fetch_add,
    exchange  ///< an atomic exchange or store; on x86-64 its opcode is one byte, so decode() often mistakes other bytes for it
  };
  Kind kind = Kind::other;
  std::uint64_t target = 0, length = 0;  ///< `length` is the instruction's size in bytes, or 0 for a tail call
  /// True if decode() recognised a distinctive sequence of instructions, such as `xor eax, eax; lock cmpxchg`, so a false match is ruled
  /// out. In that case, `length` is the offset of the atomic instruction within the sequence.
  bool is_certain = false;
};
/// Instructions begin at multiples of this.
extern const std::uint64_t kAlignment;
/// Decodes the instruction at the start of `code`, whose address is `address`. The caller may not know where instructions begin, so the
/// result can be a false match in the middle of another instruction.
[[nodiscard]] Instruction decode(std::string_view code, std::uint64_t address);

extern const std::string_view kBreakpoint;
/// Returns the address of the breakpoint that caused this signal, or nullopt if no breakpoint did.
[[nodiscard]] std::optional<std::uint64_t> breakpoint_of(const siginfo_t& signal, std::uint64_t program_counter);

}  // namespace clio::tracer::processor

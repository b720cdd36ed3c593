// Encodings are from the Arm Architecture Reference Manual, chapter C4. At the end of a system call the kernel shows a flag in place of x7,
// and ignores a write to it. So registers are only restored at the beginning of one.
//
// Tested by tests/arm64.
#include <elf.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

#include <cstring>

#include "src/simulator/tracer/processor/processor.hpp"

// 0x921 has the bits of wall clocks, and 0xc those of CPU clocks.
asm(R"(
  .pushsection .rodata
  .globl clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_getrandom, clio_vdso_syscall, clio_vdso_end
  .hidden clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_getrandom, clio_vdso_syscall, clio_vdso_end
  .globl clio_lock_stub, clio_lock_stub_end
  .hidden clio_lock_stub, clio_lock_stub_end
  .balign 4
clio_vdso:
clio_vdso_gettimeofday:
  mov x8, 169
  cbz x0, .Lclio_call
  cbnz x1, .Lclio_call
  mov w2, 1
  mov x10, x0
  mov x9, 1000
  b .Lclio_read
clio_vdso_clock_gettime:
  mov x8, 113
  cmp w0, 11
  b.hi .Lclio_call
  mov w2, 0xc
  lsr w2, w2, w0
  tbnz w2, 0, .Lclio_call
  mov w2, 0x921
  lsr w2, w2, w0
  mov x10, x1
  mov x9, 1
.Lclio_read:  // bit 0 of w2 asks for the wall clock, x9 is the unit in nanoseconds, and x10 points to the result
  mov x3, 0x70010000
  ldr x4, [x3, 16]
  subs x4, x4, 1
  str x4, [x3, 16]
  b.mi .Lclio_call
  add x6, x3, x4, lsl 2
  ldr w6, [x6, 32]
  ldp x4, x5, [x3]
  add x4, x4, x6
  tst w2, 1
  csel x5, x5, xzr, ne
  add x4, x4, x5
  mov x5, 0xca00
  movk x5, 0x3b9a, lsl 16  // a billion
  udiv x6, x4, x5
  msub x4, x6, x5, x4
  udiv x4, x4, x9
  stp x6, x4, [x10]
  mov x0, 0
  ret
.Lclio_call:
clio_vdso_syscall:
  svc 0
  ret
clio_vdso_getrandom:  // ENOSYS: glibc then makes the system call
  mov x0, -38
  ret
clio_vdso_end:
clio_lock_stub:
  mov x16, 0x70010000
  ldr x17, [x16, 24]
  subs x17, x17, 1
  str x17, [x16, 24]
  b.ne .Lclio_lock
  mov x17, x0
  mov x8, 124  // sched_yield
  svc 0
  mov x0, x17
.Lclio_lock:
  ldr x16, .Lclio_lock_function
  br x16
.Lclio_lock_function:
clio_lock_stub_end:
  .popsection
)");
extern "C" const char clio_vdso_clock_gettime[], clio_vdso_gettimeofday[], clio_vdso_getrandom[];

namespace clio::tracer::processor {
namespace {

constexpr std::uint64_t kZeroOrStack = 31;  // as the number of a register

struct Word {
  explicit Word(const void* code) { std::memcpy(&bits, code, sizeof bits); }

  [[nodiscard]] bool is(std::uint32_t mask, std::uint32_t pattern) const { return (bits & mask) == pattern; }
  [[nodiscard]] std::uint64_t field(unsigned low, unsigned count) const { return bits >> low & ((1U << count) - 1); }
  [[nodiscard]] std::uint64_t signed_field(unsigned low, unsigned count) const {
    return field(low, count) - (field(low + count - 1, 1) << count);
  }

  std::uint32_t bits = 0;
};

template <class Set>
bool transfer(__ptrace_request request, pid_t thread, long type, Set& set) {
  iovec piece{&set, sizeof set};
  return ptrace(request, thread, type, &piece) == 0;
}

/// What a store adds to its base register. Another instruction gives some number, which does no harm.
std::uint64_t offset_of_store(Word word, const user_regs_struct& all) {
  const bool is_vector = word.field(26, 1) != 0;
  const std::uint64_t size = is_vector && word.field(23, 1) != 0 ? 4 : word.field(30, 2);
  if (word.is(0x3b000000, 0x39000000)) return word.field(10, 12) << size;
  if (word.is(0x3b200000, 0x38000000)) return word.field(10, 2) == 1 ? 0 : word.signed_field(12, 9);
  if (word.is(0x3a000000, 0x28000000))  // of a pair
    return word.field(23, 2) == 1 ? 0 : word.signed_field(15, 7) << (2 + (is_vector ? word.field(30, 2) : word.field(31, 1)));
  if (!word.is(0x3b200c00, 0x38200800) || word.field(16, 5) == kZeroOrStack) return 0;
  std::uint64_t index = all.regs[word.field(16, 5)];
  if (word.field(13, 1) == 0)
    index = word.field(15, 1) != 0 ? static_cast<std::uint64_t>(static_cast<std::int32_t>(index)) : index & 0xffffffff;
  return index << (word.field(12, 1) * size);
}

}  // namespace

const std::string_view kName = "aarch64";
const std::uint64_t kPageBytesMax = 65'536, kSystemCallBytes = 4;
const std::size_t kChildIdArgument = 4;
const std::initializer_list<long> kOtherRegisterSets = {NT_PRFPREG, NT_ARM_TLS};

Register& Registers::program_counter() { return general.pc; }
Register& Registers::stack_pointer() { return general.sp; }
Register& Registers::argument(std::size_t index) { return general.regs[index]; }
Register& Registers::result() { return general.regs[0]; }
Register& Registers::number() { return general.regs[8]; }
std::optional<std::uint64_t> Registers::link() const { return general.regs[30]; }

bool Registers::load(pid_t thread, bool is_before_call) {
  const bool is_stopped = transfer(PTRACE_GETREGSET, thread, NT_PRSTATUS, general);
  call = is_before_call ? static_cast<int>(number()) : kNoCall;
  return is_stopped;
}

bool Registers::store(pid_t thread) const {
  user_regs_struct all = general;
  auto its_call = static_cast<int>(call);
  return transfer(PTRACE_SETREGSET, thread, NT_PRSTATUS, all) && transfer(PTRACE_SETREGSET, thread, NT_ARM_SYSTEM_CALL, its_call);
}

long result_of(pid_t thread) {
  long first = -1;
  transfer(PTRACE_GETREGSET, thread, NT_PRSTATUS, first);
  return first;
}

const std::initializer_list<std::pair<const char*, const char*>> kVdsoFunctions = {{"__kernel_clock_gettime", clio_vdso_clock_gettime},
                                                                                   {"__kernel_gettimeofday", clio_vdso_gettimeofday},
                                                                                   {"__kernel_getrandom", clio_vdso_getrandom}};

std::string jump_to(std::uint64_t address) {
  const auto to = static_cast<std::uint32_t>(address);
  const std::uint32_t code[] = {0xd503245f, 0xd2800010 | (to & 0xffff) << 5, 0xf2a00010 | (to >> 16) << 5,
                                0xd61f0200};  // bti c; mov and movk x16; br x16
  return {reinterpret_cast<const char*>(code), sizeof code};
}

const bool kCounterTrapLasts = false;

bool read_counter(const Code& code, Registers& registers, std::uint64_t nanoseconds) {
  const Word word(code.data());
  const bool is_frequency = word.is(~0x1fU, 0xd53be000);
  if (!is_frequency && !word.is(~0x9fU, 0xd53be040)) return false;  // cntvct_el0 and cntvctss_el0
  if (word.field(0, 5) != kZeroOrStack) registers.general.regs[word.field(0, 5)] = is_frequency ? 1'000'000'000 : nanoseconds;
  registers.general.pc += sizeof word;
  return true;
}

const std::string_view kGetrandomCode;

/// The kernel draws new keys for signed pointers at each execve(2).
void turn_off_features(pid_t thread) {
  std::uint64_t no_keys = 0, generic_key[2] = {};
  transfer(PTRACE_SETREGSET, thread, NT_ARM_PAC_ENABLED_KEYS, no_keys);
  transfer(PTRACE_SETREGSET, thread, NT_ARM_PACG_KEYS, generic_key);
}

/// The second word has random numbers and memory tags, which the ID registers would show too. Snapshots lack the registers of SVE.
std::uint64_t shown_in_auxiliary_vector(std::uint64_t type, std::uint64_t value) {
  constexpr std::uint32_t kIdRegisters = 1U << 11, kSve = 1U << 22;
  return type == AT_HWCAP2 ? 0 : type == AT_HWCAP ? value & ~(kIdRegisters | kSve) : value;
}

/// Not a system call, nor an exclusive store: that always fails after a step, which would look like a cycle.
bool can_step(const Code& code) { return !Word(code.data()).is(0xffe0001f, 0xd4000001) && !Word(code.data()).is(0x3fc00000, 0x08000000); }

std::string visible_registers(pid_t thread, const Registers& registers) {
  user_regs_struct all = registers.general;
  all.pstate &= 0xf0000000;
  user_fpsimd_struct vectors{};
  transfer(PTRACE_GETREGSET, thread, NT_PRFPREG, vectors);
  return std::string(reinterpret_cast<const char*>(&all), sizeof all)
      .append(reinterpret_cast<const char*>(vectors.vregs), sizeof vectors.vregs);
}

std::vector<std::uint64_t> written_addresses(const Code& code, const Registers& registers) {
  const Word word(code.data());
  const user_regs_struct& all = registers.general;
  return {(word.field(5, 5) == kZeroOrStack ? all.sp : all.regs[word.field(5, 5)]) + offset_of_store(word, all)};
}

const std::uint64_t kAlignment = 4;
const std::string_view kBreakpoint("\x00\x00\x20\xd4", 4);

/// No atomic instruction is certain, because code may have tables of constants in it.
Instruction decode(std::string_view code, std::uint64_t address) {
  using enum Instruction::Kind;
  if (code.size() < 2 * sizeof(Word)) return {};
  const Word word(code.data()), next(code.data() + sizeof word);
  if (word.is(0x7c000000, 0x14000000)) return {call, address + 4 * word.signed_field(0, 26), word.field(31, 1) * sizeof word};
  if (word.bits == 0xd503245f && next.is(0x9f00001f, 0x90000010)) return decode(code.substr(sizeof word), address + sizeof word);  // bti c
  if (word.is(0x9f00001f, 0x90000010) && next.is(0xffc003ff, 0xf9400211))  // adrp x16; ldr x17, [x16, offset]
    return {stub, (address & ~0xfffULL) + (word.signed_field(5, 19) << 14 | word.field(29, 2) << 12) + 8 * next.field(10, 12)};
  if (word.is(0x3fa07c00, 0x08a07c00)) return {compare_exchange};
  if (word.is(0x3f20fc00, 0x38200000)) return {fetch_add};
  return {word.is(0x3f20fc00, 0x38208000) || word.is(0x3ffffc00, 0x089ffc00) ? exchange : other};  // swp and stlr
}

std::optional<std::uint64_t> breakpoint_of(const siginfo_t& signal, std::uint64_t program_counter) {
  return signal.si_signo == SIGTRAP && signal.si_code == TRAP_BRKPT ? std::optional(program_counter) : std::nullopt;
}

}  // namespace clio::tracer::processor

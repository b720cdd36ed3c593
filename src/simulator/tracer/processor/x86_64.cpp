// Encodings are from Intel's manual, volume 2.
#include <elf.h>
#include <sys/ptrace.h>

#include <algorithm>
#include <cstring>

#include "src/simulator/tracer/processor/processor.hpp"

// 0x921 has the bits of wall clocks, and 0xc those of CPU clocks.
asm(R"(
  .pushsection .rodata
  .globl clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_time, clio_vdso_getcpu, clio_vdso_getrandom, clio_vdso_end
  .hidden clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_time, clio_vdso_getcpu, clio_vdso_getrandom, clio_vdso_end
  .globl clio_vdso_syscall, clio_lock_stub, clio_lock_stub_end
  .hidden clio_vdso_syscall, clio_lock_stub, clio_lock_stub_end
  .set .Lclio_monotonic, 0x70001000
  .set .Lclio_to_wall, 0x70001008
  .set .Lclio_reads_left, 0x70001010
  .set .Lclio_locks_left, 0x70001018
  .set .Lclio_passed, 0x70001020
clio_vdso:
.Lclio_read:  # takes an offset in rdx; leaves seconds in rax and nanoseconds in rdx
  movq .Lclio_reads_left, %rax
  movl .Lclio_passed(, %rax, 4), %eax
  addq .Lclio_monotonic, %rax
  addq %rdx, %rax
  xorl %edx, %edx
  movl $1000000000, %ecx
  divq %rcx
  ret
clio_vdso_clock_gettime:
  movl $228, %eax
  cmpl $11, %edi
  ja .Lclio_call
  movl $0xc, %ecx
  btl %edi, %ecx
  jc .Lclio_call
  decq .Lclio_reads_left
  js .Lclio_call
  xorl %edx, %edx
  movl $0x921, %ecx
  btl %edi, %ecx
  cmovcq .Lclio_to_wall, %rdx
  call .Lclio_read
.Lclio_store:
  movq %rax, (%rsi)
  movq %rdx, 8(%rsi)
  xorl %eax, %eax
  ret
clio_vdso_gettimeofday:
  movl $96, %eax
  testq %rdi, %rdi
  jz .Lclio_call
  testq %rsi, %rsi
  jnz .Lclio_call
  decq .Lclio_reads_left
  js .Lclio_call
  movq .Lclio_to_wall, %rdx
  call .Lclio_read
  imulq $274877907, %rdx  # with the shift, a division by 1000
  shrq $38, %rdx
  movq %rdi, %rsi
  jmp .Lclio_store
clio_vdso_time:
  movl $201, %eax
  decq .Lclio_reads_left
  js .Lclio_call
  movq .Lclio_to_wall, %rdx
  call .Lclio_read
  testq %rdi, %rdi
  jz .Lclio_return
  movq %rax, (%rdi)
  ret
clio_vdso_getcpu:
  movl $309, %eax
.Lclio_call:
clio_vdso_syscall:
  syscall
.Lclio_return:
  ret
clio_vdso_getrandom:  # ENOSYS: glibc then makes the system call
  movq $-38, %rax
  ret
clio_vdso_end:
clio_lock_stub:
  decq .Lclio_locks_left
  jnz .Lclio_lock
  movl $24, %eax  # sched_yield
  syscall
.Lclio_lock:
  jmp *.Lclio_lock_function(%rip)
.Lclio_lock_function:
clio_lock_stub_end:
  .popsection
)");
extern "C" const char clio_vdso_clock_gettime[], clio_vdso_gettimeofday[], clio_vdso_time[], clio_vdso_getcpu[], clio_vdso_getrandom[];

namespace clio::tracer::processor {
namespace {

/// By their numbers in instructions.
std::array<std::uint64_t, 16> general_registers(const user_regs_struct& r) {
  return {r.rax, r.rcx, r.rdx, r.rbx, r.rsp, r.rbp, r.rsi, r.rdi, r.r8, r.r9, r.r10, r.r11, r.r12, r.r13, r.r14, r.r15};
}

/// The address that the instruction's ModRM byte names (Intel's manual, volume 2, chapter 2). One that is relative to the next instruction
/// is a few bytes too low. An instruction without such a byte gives some other address, which does no harm.
std::uint64_t operand_address(const Code& code, const user_regs_struct& registers) {
  constexpr std::string_view kPrefixes = "\x26\x2e\x36\x3e\x64\x65\x66\x67\xf0\xf2\xf3";
  constexpr std::size_t kPrefixesMax = 4;
  std::size_t at = 0;
  std::uint64_t address = 0;
  for (; at < kPrefixesMax && kPrefixes.contains(static_cast<char>(code[at])); ++at)
    address = code[at] == 0x64 ? registers.fs_base : code[at] == 0x65 ? registers.gs_base : address;
  unsigned extension = (code[at] & 0xf0) == 0x40 ? code[at++] : 0;               // REX
  if (code[at] == 0xc4 || code[at] == 0x62) extension = ~code[at + 1] >> 5 & 7;  // VEX and EVEX
  const bool three_bytes = code[at] == 0x0f && (code[at + 1] == 0x38 || code[at + 1] == 0x3a);
  at += code[at] == 0x62 ? 5 : code[at] == 0xc4 ? 4 : code[at] == 0xc5 || three_bytes ? 3 : code[at] == 0x0f ? 2 : 1;

  const auto values = general_registers(registers);
  const unsigned mode = code[at] >> 6;
  unsigned base = code[at++] & 7;
  const bool has_index = base == 4;
  if (has_index) {
    const unsigned index = (code[at] >> 3 & 7) | (extension & 2) << 2;
    if (index != 4) address += values[index] << (code[at] >> 6);
    base = code[at++] & 7;
  }
  const bool has_base = mode != 0 || base != 5;
  address += has_base ? values[base | (extension & 1) << 3] : has_index ? 0 : registers.rip + at + sizeof(std::int32_t);
  std::int32_t displacement = mode == 1 ? code[at] - (code[at] < 128 ? 0 : 256) : 0;
  if (mode == 2 || !has_base) std::memcpy(&displacement, &code[at], sizeof displacement);
  return address + static_cast<std::uint64_t>(std::int64_t{displacement});
}

}  // namespace

const std::string_view kName = "x86_64";
const std::uint64_t kPageBytesMax = 4096, kSystemCallBytes = 2;
const std::size_t kChildIdArgument = 3;
const std::initializer_list<long> kOtherRegisterSets = {NT_X86_XSTATE};

Register& Registers::program_counter() { return general.rip; }
Register& Registers::stack_pointer() { return general.rsp; }
Register& Registers::argument(std::size_t index) {
  return *std::array{&general.rdi, &general.rsi, &general.rdx, &general.r10, &general.r8, &general.r9}[index];
}
Register& Registers::result() { return general.rax; }
Register& Registers::number() { return general.rax; }
std::optional<std::uint64_t> Registers::link() const { return std::nullopt; }

bool Registers::load(pid_t thread, bool /*is_before_call*/) {
  const bool is_stopped = ptrace(PTRACE_GETREGS, thread, nullptr, &general) == 0;
  call = static_cast<long>(general.orig_rax);
  return is_stopped;
}

bool Registers::store(pid_t thread) const {
  user_regs_struct all = general;
  all.orig_rax = static_cast<Register>(call);
  return ptrace(PTRACE_SETREGS, thread, nullptr, &all) == 0;
}

long result_of(pid_t thread) { return ptrace(PTRACE_PEEKUSER, thread, offsetof(user_regs_struct, rax), nullptr); }

const std::initializer_list<std::pair<const char*, const char*>> kVdsoFunctions = {{"__vdso_clock_gettime", clio_vdso_clock_gettime},
                                                                                   {"__vdso_gettimeofday", clio_vdso_gettimeofday},
                                                                                   {"__vdso_time", clio_vdso_time},
                                                                                   {"__vdso_getcpu", clio_vdso_getcpu},
                                                                                   {"__vdso_getrandom", clio_vdso_getrandom}};

std::string jump_to(std::uint64_t address) {
  const std::uint64_t code = 0x90e0ff00000000b8 | address << 8;  // mov eax, address; jmp rax; nop
  return {reinterpret_cast<const char*>(&code), sizeof code};
}

const bool kCounterTrapLasts = true;

bool read_counter(const Code& code, Registers& registers, std::uint64_t nanoseconds) {
  const bool is_rdtscp = code[1] == 0x01 && code[2] == 0xf9;
  if (code[0] != 0x0f || (code[1] != 0x31 && !is_rdtscp)) return false;
  user_regs_struct& all = registers.general;
  all.rax = nanoseconds & 0xffffffffU, all.rdx = nanoseconds >> 32, all.rip += is_rdtscp ? 3 : 2;
  if (is_rdtscp) all.rcx = 0;  // the core
  return true;
}

const std::string_view kGetrandomCode(
    "\xf3\x0f\x1e\xfa\x50\x48\x89\xe7"  // endbr64; push rax; mov rdi, rsp
    "\xbe\x04\x00\x00\x00\x31\xd2"      // mov esi, 4; xor edx, edx
    "\xb8\x3e\x01\x00\x00\x0f\x05"      // mov eax, SYS_getrandom; syscall
    "\x58\xc3",                         // pop rax; ret
    24);

void turn_off_features(pid_t /*thread*/) {}
std::uint64_t shown_in_auxiliary_vector(std::uint64_t /*type*/, std::uint64_t value) { return value; }

/// A system call and pushf would save the flag that stepping sets. After popf or iret, the kernel takes it for the program's own. Either
/// way the program would later get SIGTRAP.
bool can_step(const Code& code) {
  std::size_t at = code[0] == 0x66 ? 1 : 0;
  if ((code[at] & 0xf0) == 0x40) ++at;  // REX
  return code[at] != 0x9c && code[at] != 0x9d && code[at] != 0xcf && (code[at] != 0x0f || code[at + 1] != 0x05);
}

std::string visible_registers(pid_t thread, const Registers& registers) {
  constexpr std::uint64_t kStatusFlags = 0xcd5;
  std::array<std::uint64_t, 18> words{registers.general.rip, registers.general.eflags & kStatusFlags};
  std::copy_n(general_registers(registers.general).begin(), 16, words.begin() + 2);
  user_fpregs_struct vectors{};
  ptrace(PTRACE_GETFPREGS, thread, nullptr, &vectors);
  return std::string(reinterpret_cast<const char*>(words.data()), sizeof words)
      .append(reinterpret_cast<const char*>(&vectors), offsetof(user_fpregs_struct, padding));
}

/// Its operand, the stack, and the target of a string operation.
std::vector<std::uint64_t> written_addresses(const Code& code, const Registers& registers) {
  const user_regs_struct& all = registers.general;
  return {operand_address(code, all), all.rsp - sizeof all.rsp, all.rdi};
}

const std::uint64_t kAlignment = 1;
const std::string_view kBreakpoint = "\xcc";

Instruction decode(std::string_view code, std::uint64_t address) {
  using enum Instruction::Kind;
  if (code.size() < 6) return {};
  const auto relative = [&](Instruction::Kind kind, std::uint64_t length) {
    std::int32_t distance = 0;
    if (code.size() < length) return Instruction();
    std::memcpy(&distance, &code[length - sizeof distance], sizeof distance);
    return Instruction{kind, address + length + static_cast<std::uint64_t>(std::int64_t{distance}), length};
  };
  switch (code[0]) {
    case '\xe8': return relative(call, 5);
    case '\xe9': return {call, relative(call, 5).target};
    case '\xff': return code[1] == '\x15' ? relative(call, 6) : code[1] == '\x25' ? relative(stub, 6) : Instruction();
    case '\xf3':  // endbr64, and perhaps the prefix bnd
      if (code.starts_with("\xf3\x0f\x1e\xfa\xf2\xff\x25")) return relative(stub, 11);
      return code.starts_with("\xf3\x0f\x1e\xfa\xff\x25") ? relative(stub, 10) : Instruction();
    case '\x31':  // xor eax, eax: the lock is expected to be free
      if (!code.starts_with("\x31\xc0\xf0") || decode(code.substr(2), 0).kind != compare_exchange) return {};
      return {.kind = compare_exchange, .length = 2, .is_certain = true};
    case '\xf0':  // lock cmpxchg and lock xadd
      code.remove_prefix((code[1] & 0xf0) == 0x40 ? 2 : 1);
      return {code[0] != '\x0f' ? other : (code[1] & 0xfe) == 0xb0 ? compare_exchange : (code[1] & 0xfe) == 0xc0 ? fetch_add : other};
    case '\x86':
    case '\x87': return {(code[1] & 0xc0) != 0xc0 ? exchange : other};  // xchg with memory
    default: return {};
  }
}

std::optional<std::uint64_t> breakpoint_of(const siginfo_t& signal, std::uint64_t program_counter) {
  return signal.si_signo == SIGTRAP && signal.si_code == SI_KERNEL ? std::optional(program_counter - 1) : std::nullopt;
}

}  // namespace clio::tracer::processor

// The clocks are a System V segment, because a program attaches that without a path or a descriptor. Where the kernel gives none,
// the page stays zero: no reads are left, and each becomes a system call.
#include "src/tracer/clock_page.hpp"

#include <dlfcn.h>
#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/syscall.h>

#include <utility>

// Each read moves the clock, and after some of them one is a real call. So a loop that waits for the clock ends, and lets others run.
// The numbers are those of Clocks, kClockReadTakes, and the system calls. 0x921 has the bits of wall clocks, 0xc those of CPU clocks.
asm(R"(
  .pushsection .rodata
  .globl clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_time, clio_vdso_getcpu, clio_vdso_getrandom, clio_vdso_end
  .hidden clio_vdso, clio_vdso_clock_gettime, clio_vdso_gettimeofday, clio_vdso_time, clio_vdso_getcpu, clio_vdso_getrandom, clio_vdso_end
  .globl clio_vdso_syscall
  .hidden clio_vdso_syscall
  .set .Lclio_monotonic, 0x70001000
  .set .Lclio_to_wall, 0x70001008
  .set .Lclio_reads_left, 0x70001010
clio_vdso:
.Lclio_read:  # takes an offset in rdx; leaves seconds in rax and nanoseconds in rdx
  addq $200, .Lclio_monotonic
  movq .Lclio_monotonic, %rax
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
  .popsection
)");
extern "C" const char clio_vdso[], clio_vdso_clock_gettime[], clio_vdso_gettimeofday[], clio_vdso_time[], clio_vdso_getcpu[],
    clio_vdso_getrandom[], clio_vdso_syscall[], clio_vdso_end[];

namespace clio::tracer {
namespace {

constexpr Nanos kClockReadTakes = 200;
constexpr std::int64_t kClockReadsMax = 500;

std::uint64_t offset_in_code(const char* label) {
  return reinterpret_cast<std::uintptr_t>(label) - reinterpret_cast<std::uintptr_t>(clio_vdso);
}

/// All processes have the same vDSO, so ours says where its functions begin.
bool redirect_vdso(const Tracee& tracee, Address base) {
  static void* const ours = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
  const std::pair<const char*, const char*> functions[] = {{"__vdso_clock_gettime", clio_vdso_clock_gettime},
                                                           {"__vdso_gettimeofday", clio_vdso_gettimeofday},
                                                           {"__vdso_time", clio_vdso_time},
                                                           {"__vdso_getcpu", clio_vdso_getcpu},
                                                           {"__vdso_getrandom", clio_vdso_getrandom}};
  if (ours == nullptr) return false;
  for (const auto& [name, ours_instead] : functions) {
    const auto entry = reinterpret_cast<std::uintptr_t>(dlsym(ours, name));
    const std::uint64_t jump = 0x90e0ff00000000b8 | (ClockPage::kCode + offset_in_code(ours_instead))
                                                        << 8;  // mov $to, %eax; jmp *%rax; nop
    if (entry != 0 && !tracee.write_word(base + entry - getauxval(AT_SYSINFO_EHDR), jump)) return false;
  }
  return true;
}

}  // namespace

struct ClockPage::Clocks {
  Nanos monotonic, to_wall;
  std::int64_t reads_left;
};

ClockPage::ClockPage() : segment_(sizeof(Clocks)), clocks_(static_cast<Clocks*>(segment_.memory())) {}

void ClockPage::prepare(Tracee& tracee, Host& host) {
  // The stack has argc, the arguments and the environment, each ended by null, and then the auxiliary vector.
  Address place = tracee.registers().rsp + sizeof(Address);
  Address word = 0;
  for (int ends = 0; ends < 2 && tracee.read(place, &word, sizeof word); place += sizeof word) ends += word == 0 ? 1 : 0;
  for (Elf64_auxv_t entry{}; tracee.read(place, &entry, sizeof entry) && entry.a_type != AT_NULL; place += sizeof entry) {
    if (entry.a_type == AT_RANDOM) (void)tracee.write(entry.a_un.a_val, host.random_bytes(16).data(), 16);
    if (entry.a_type == AT_SYSINFO_EHDR && !redirect_vdso(tracee, entry.a_un.a_val)) (void)tracee.write_word(place, AT_IGNORE);
  }
}

void ClockPage::map(Tracee& tracee) const {
  const long mapped = tracee.execute(SYS_mmap, {kCode, kScratch + kScratchBytes - kCode, PROT_READ | PROT_WRITE | PROT_EXEC,
                                                MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, ~0ULL, 0});
  if (mapped != static_cast<long>(kCode) || !tracee.write(kCode, clio_vdso, offset_in_code(clio_vdso_end)))
    throw Error("the simulator cannot put its clock into a program's memory");
  if (clocks_ != nullptr) segment_.attach(tracee, kClocks, SHM_REMAP);
}

Address ClockPage::system_call() { return kCode + offset_in_code(clio_vdso_syscall); }

void ClockPage::share_with_forks() const {
  if (clocks_ != nullptr) madvise(clocks_, sizeof *clocks_, MADV_DOFORK);
}

void ClockPage::show(const Host& host, Nanos now) {
  if (clocks_ == nullptr) return;
  const Nanos monotonic = host.reading(CLOCK_MONOTONIC, now);
  *clocks_ = {monotonic, host.reading(CLOCK_REALTIME, now) - monotonic, kClockReadsMax};
}

Nanos ClockPage::passed() const {
  return clocks_ == nullptr ? 0 : (kClockReadsMax - std::clamp<std::int64_t>(clocks_->reads_left, 0, kClockReadsMax)) * kClockReadTakes;
}

}  // namespace clio::tracer

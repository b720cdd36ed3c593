// The clocks are a System V segment, because a program attaches that without a path or a descriptor. Where the kernel gives none,
// the page stays zero: no reads are left, and each becomes a system call.
#include "src/simulator/tracer/clock_page.hpp"

#include <dlfcn.h>
#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

// The code of processor/. Each read moves the clock, and after some of them one is a real call. So a loop that waits for the clock ends,
// and lets others run. Its offsets are those of Clocks. The stub jumps to the address that follows it.
extern "C" const char clio_vdso[], clio_vdso_syscall[], clio_vdso_end[], clio_lock_stub[], clio_lock_stub_end[];

namespace clio::tracer {
namespace {

constexpr std::size_t kClockReadsMax = 500;
constexpr std::int64_t kLocksUntilYield = 4099;  // a prime, so that a loop with several locks yields before each of them in turn

/// How far the clock has moved since the last system call, by the number of reads that are left.
///
/// Computing takes no time, so a program that doubles some work until it can measure it would never stop. .NET does that at its start.
/// Therefore some reads of a long series are slow. They come in pairs, because a measurement needs two reads.
std::array<std::uint32_t, kClockReadsMax + 1> passed_by_reads(bool has_slow_reads) {
  constexpr std::uint32_t kUsualRead = 200;
  constexpr std::size_t kUsualReads = 16, kSlowPairs = 3;  // each pair takes four times as long as the one before
  std::array<std::uint32_t, kClockReadsMax + 1> passed{};
  for (std::size_t read = 0; read < kClockReadsMax; ++read) {
    const std::size_t place = read % (kUsualReads + 2 * kSlowPairs),
                      pair = place < kUsualReads || !has_slow_reads ? 0 : 1 + (place - kUsualReads) / 2;
    passed[kClockReadsMax - read - 1] = passed[kClockReadsMax - read] + (kUsualRead << 2 * pair);
  }
  return passed;
}

std::uint64_t offset_in_code(const char* label) {
  return reinterpret_cast<std::uintptr_t>(label) - reinterpret_cast<std::uintptr_t>(clio_vdso);
}

/// All processes have the same vDSO, so ours says where its functions begin.
bool redirect_vdso(const Tracee& tracee, Address base) try {
  static void* const ours = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
  if (ours == nullptr) return false;
  std::map<Address, std::string> jumps;
  for (const auto& [name, ours_instead] : processor::kVdsoFunctions) {
    const auto entry = reinterpret_cast<std::uintptr_t>(dlsym(ours, name));
    if (entry != 0) jumps[base + entry - getauxval(AT_SYSINFO_EHDR)] = processor::jump_to(ClockPage::kCode + offset_in_code(ours_instead));
  }
  const auto overlap = [](const auto& one, const auto& next) { return one.first + one.second.size() > next.first; };
  if (std::ranges::adjacent_find(jumps, overlap) != jumps.end()) return false;
  for (const auto& [entry, jump] : jumps) tracee.write_code(entry, jump);
  return true;
} catch (const Error&) {
  return false;
}

}  // namespace

struct ClockPage::Clocks {
  Nanos monotonic, to_wall;
  std::int64_t reads_left, locks_left;
  std::array<std::uint32_t, kClockReadsMax + 1> passed;
};

ClockPage::ClockPage(bool has_slow_reads) : segment_(sizeof(Clocks)), clocks_(static_cast<Clocks*>(segment_.memory())) {
  if (clocks_ != nullptr) clocks_->passed = passed_by_reads(has_slow_reads);
}

void ClockPage::prepare(Tracee& tracee, Host& host) {
  processor::turn_off_features(tracee.id());
  // The stack has argc, the arguments and the environment, each ended by null, and then the auxiliary vector.
  Address place = tracee.stack_pointer() + sizeof(Address);
  Address word = 0;
  for (int ends = 0; ends < 2 && tracee.read(place, &word, sizeof word); place += sizeof word) ends += word == 0 ? 1 : 0;
  for (Elf64_auxv_t entry{}; tracee.read(place, &entry, sizeof entry) && entry.a_type != AT_NULL; place += sizeof entry) {
    const std::uint64_t shown = processor::shown_in_auxiliary_vector(entry.a_type, entry.a_un.a_val);
    if (shown != entry.a_un.a_val) (void)tracee.write_word(place + sizeof entry.a_type, shown);
    if (entry.a_type == AT_RANDOM) (void)tracee.write(entry.a_un.a_val, host.random_bytes(16).data(), 16);
    if (entry.a_type == AT_SYSINFO_EHDR && !redirect_vdso(tracee, entry.a_un.a_val)) (void)tracee.write_word(place, AT_IGNORE);
  }
}

void ClockPage::map(Tracee& tracee) const {
  const long mapped = tracee.execute(SYS_mmap, {kCode, kScratch + kScratchBytes - kCode, PROT_READ | PROT_WRITE | PROT_EXEC,
                                                MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, ~0ULL, 0});
  if (mapped != static_cast<long>(kCode)) throw Error("the simulator cannot map its clock into a program's memory");
  tracee.write_code(kCode, {clio_vdso, offset_in_code(clio_vdso_end)});
  if (!processor::kCounterTrapLasts) tracee.execute(SYS_prctl, {PR_SET_TSC, PR_TSC_SIGSEGV});
  if (clocks_ != nullptr) segment_.attach(tracee, kClocks, SHM_REMAP);
}

Address ClockPage::system_call() { return kCode + offset_in_code(clio_vdso_syscall); }

Address ClockPage::yielding_stub(const Tracee& tracee, Address function) {
  constexpr Address kFirstStub = kCode + 0x400, kStubsEnd = kCode + 0x1000, kStubBytes = 64;
  const std::string_view code(clio_lock_stub, clio_lock_stub_end);
  for (Address stub = kFirstStub, taken = 0; stub < kStubsEnd && tracee.read(stub + code.size(), &taken, sizeof taken);
       stub += kStubBytes) {
    if (taken == 0) tracee.write_code(stub, std::string(code).append(reinterpret_cast<const char*>(&function), sizeof function));
    if (taken == 0 || taken == function) return stub;
  }
  return function;
}

void ClockPage::share_with_forks() const {
  if (clocks_ != nullptr) madvise(clocks_, sizeof *clocks_, MADV_DOFORK);
}

void ClockPage::show(const Host& host, Nanos now) {
  if (clocks_ == nullptr) return;
  const Nanos monotonic = host.reading(CLOCK_MONOTONIC, now);
  clocks_->monotonic = monotonic;
  clocks_->to_wall = host.reading(CLOCK_REALTIME, now) - monotonic;
  clocks_->reads_left = kClockReadsMax;
  clocks_->locks_left = kLocksUntilYield;
}

Nanos ClockPage::passed() const {
  return clocks_ == nullptr
             ? 0
             : clocks_->passed.at(static_cast<std::size_t>(std::clamp<std::int64_t>(clocks_->reads_left, 0, kClockReadsMax)));
}

}  // namespace clio::tracer

// A drawn run sets thousands of traps, and its scenario has only those that held a thread. Both must make the same run. So a breakpoint
// that holds nobody takes no virtual time and no turn, and whether a thread is held never depends on breakpoints that are left over.
// These stay until a thread reaches them.
//
// Tested by tests/races/holds_test.py.
#include "src/simulator/tracer/traps/trap_table.hpp"

#include <sys/syscall.h>

#include <algorithm>

#include "src/simulator/tracer/counter_trap.hpp"
#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/invariant.hpp"
#include "src/simulator/tracer/kernel.hpp"
#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {
namespace {

bool is_any_library(const Mapping& mapping, std::initializer_list<std::string_view> beginnings) {
  const std::string name = mapping.name.substr(mapping.name.rfind('/') + 1);
  return std::ranges::any_of(beginnings, [&](std::string_view beginning) { return name.starts_with(beginning); });
}

/// A held thread of Go would then only pause the process.
bool has_one_processor(const Process& process) {
  constexpr char kSetting[] = "GOMAXPROCS=1";
  return content_of("/proc/" + std::to_string(process.real_id) + "/environ").find(kSetting, 0, sizeof kSetting) != std::string::npos;
}

/// Where the process has the trap's site, and in which file.
std::pair<Address, const FoundSites*> locate(const Trap& trap, const Process& process) {
  for (const MappedSites& code : process.mapped_sites) {
    const FoundSites& sites = *code.sites;
    const Address address = trap.address + code.shift;
    if (trap.host == process.host.id && sites.file == trap.file && address >= code.begin && address < code.end &&
        (std::ranges::binary_search(sites.locks, trap.address) || std::ranges::binary_search(sites.others, trap.address)))
      return {address, &sites};
  }
  return {};
}

void plant(const Thread& thread, Address address) {
  std::string code(processor::kBreakpoint.size(), '\0');
  if (!thread.tracee.read(address, code.data(), code.size()) || code == processor::kBreakpoint) return;
  thread.tracee.write_code(address, processor::kBreakpoint);
  (*thread.process.breakpoints)[address] = code;
}

std::string place_of_site(const Thread& thread, const FoundSites& sites, std::uint64_t address, KnownPlaces& known) {
  const auto line = std::ranges::lower_bound(sites.go_lines, address, {}, &FoundSites::GoLine::address);
  return line != sites.go_lines.end() ? *line->file + ":" + std::to_string(line->number) : place_in_source(thread.tracee.id(), known);
}

}  // namespace

std::vector<const Sites*> TrapTable::sites(HostId host) const {
  return of_hosts_.contains(host) ? of_hosts_.at(host) : std::vector<const Sites*>();
}

Traps::Id TrapTable::set(Trap trap) { return waiting_.emplace(++last_, std::move(trap)).first->first; }

void TrapTable::remove(Id trap) {
  waiting_.erase(trap);
  const auto hold = holds_.extract(trap);
  if (!hold) return;
  Thread& thread = *hold.mapped().thread;
  invariant(thread.state == Thread::State::held, "a paused thread is released only by its trap");
  thread.state = Thread::State::ready;
  kernel_.scheduler().reconsider(thread);
  hold.mapped().ended();
}

void TrapTable::dies(const Thread& thread) {
  remove(std::ranges::find_if(holds_, [&](const auto& entry) { return entry.second.thread == &thread; })->first);
}

void TrapTable::before_run(Thread& thread) {
  Process& process = thread.process;
  if (process.threads.size() > 1 && process.planted_until != last_) {
    read_mappings(thread);
    for (auto trap = waiting_.upper_bound(process.planted_until.value_or(0)); trap != waiting_.end(); ++trap) {
      if (const Address address = locate(trap->second, process).first; address != 0) plant(thread, address);
    }
    process.planted_until = last_;
  }
  if (thread.last_call == SYS_mmap) process.planted_until.reset();  // it may be about to load a library
}

void TrapTable::read_mappings(const Thread& thread) {
  const CounterTrap lifted(false);
  std::vector<MappedSites>& mapped = thread.process.mapped_sites;
  mapped.clear();
  const std::vector<Mapping> mappings = mappings_of(thread);
  // These compile the server's code while it runs, and their own locks say nothing about it.
  if (std::ranges::any_of(mappings,
                          [](const Mapping& one) { return is_any_library(one, {"libjvm.", "libcoreclr.", "beam.smp", "libnode."}); }))
    return;
  for (const Mapping& one : mappings) {
    if (one.permissions != "r-xp" || !one.name.starts_with('/') ||
        is_any_library(one, {"ld-", "libc.", "libc-", "libm.", "libpthread", "libgcc_s.", "libstdc++.", "libc++", "libcrypto.", "libssl."}))
      continue;
    const std::pair key(one.name, one.inode);
    const FoundSites& sites = files_.contains(key) ? files_.at(key) : files_.emplace(key, find_sites(one.name)).first->second;
    if (!sites.go_lines.empty() && has_one_processor(thread.process)) continue;
    mapped.push_back({&sites, one.begin, one.end, one.begin - one.offset + sites.to_offset});
    std::vector<const Sites*>& known = of_hosts_[thread.process.host.id];
    if (std::ranges::count(known, &sites) == 0) known.push_back(&sites);
  }
}

std::optional<int> TrapTable::arrive(Thread& thread, Address address) {
  Process& process = thread.process;
  thread.tracee.write_code(address, process.breakpoints->extract(address).mapped());
  thread.tracee.jump_to(address);
  // Files are mapped by pages, which rules out most traps at once.
  const auto is_here = [&](const auto& entry) {
    return (entry.second.address - address) % 4096 == 0 && locate(entry.second, process).first == address;
  };
  const auto found = std::ranges::find_if(waiting_, is_here);
  if (process.threads.size() == 1) {
    // It may get another thread, or share the memory of its parent.
    for (Process* one : kernel_.processes().of(process.host)) one->planted_until.reset();
    return std::nullopt;
  }
  if (found == waiting_.end()) return std::nullopt;
  if (found->second.skip > 0 && processor::can_step(thread.tracee.instruction())) {
    const std::optional<int> other_stop = step_once(thread.tracee);
    if (!other_stop) --found->second.skip;
    plant(thread, address);
    return other_stop;
  }
  const auto entry = waiting_.extract(found);
  const Trap& trap = entry.mapped();
  if (!trap.reached([&] { return place_of_site(thread, *locate(trap, process).second, trap.address, places_); })) return std::nullopt;
  holds_[entry.key()] = {&thread, trap.ended};
  if (std::ranges::any_of(waiting_, is_here)) plant(thread, address);
  thread.state = Thread::State::held;
  kernel_.scheduler().reconsider(thread);
  return std::nullopt;
}

}  // namespace clio::tracer

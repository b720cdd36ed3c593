// mmap(2) of files. Some mappings need a look: shared ones, through which programs write, and those of libstdc++ and the C library.
//
// std::random_device reads the processor's generator (RDSEED, RDRAND) without a system call. Most machines cannot hide these instructions
// from a program. So when the loader maps libstdc++, the function that returns the numbers is replaced by a call of getrandom(2).
//
// A free mutex is taken without a system call. So a thread that polls a flag under a mutex would run for ever, and if it counts its rounds,
// the spin probe finds no cycle. When the loader maps the C library, the symbols of its locks are redirected to stubs that yield now and
// then. The loader resolves every call by these symbols, so no instruction has to be moved.

#include <elf.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <span>

#include "src/simulator/tracer/clock_page.hpp"
#include "src/simulator/tracer/files/written_file.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr std::string_view kRandomDeviceFunction = "_ZNSt13random_device9_M_getvalEv";
constexpr std::string_view kLockFunctions[] = {"pthread_mutex_lock",
                                               "pthread_mutex_trylock",
                                               "pthread_rwlock_rdlock",
                                               "pthread_rwlock_wrlock",
                                               "pthread_rwlock_tryrdlock",
                                               "pthread_rwlock_trywrlock",
                                               "pthread_spin_lock",
                                               "mtx_lock",
                                               "sem_wait"};
using processor::kGetrandomCode;

/// A function in the dynamic symbol table of a library.
struct Exported {
  std::uint64_t entry_offset = 0, code_offset = 0;  ///< in the file
  Elf64_Sym symbol{};
};

/// All zero where the file is too short.
template <class Record>
Record elf_record(std::string_view file, std::uint64_t table, std::uint64_t index = 0) {
  Record record{};
  const std::uint64_t offset = table + index * sizeof record;
  if (offset < file.size() && file.size() - offset >= sizeof record) std::memcpy(&record, file.data() + offset, sizeof record);
  return record;
}

std::vector<Exported> find_functions(std::string_view file, std::span<const std::string_view> wanted) {
  const auto header = elf_record<Elf64_Ehdr>(file, 0);
  const auto section = [&](std::uint64_t index) { return elf_record<Elf64_Shdr>(file, header.e_shoff, index); };
  std::vector<Exported> found;
  for (std::uint64_t number = 0; number < header.e_shnum; ++number) {
    const Elf64_Shdr symbols = section(number);
    if (symbols.sh_type != SHT_DYNSYM) continue;
    const std::uint64_t names = section(symbols.sh_link).sh_offset;
    for (std::uint64_t index = 0; index < std::min(symbols.sh_size, file.size()) / sizeof(Elf64_Sym); ++index) {
      const auto symbol = elf_record<Elf64_Sym>(file, symbols.sh_offset, index);
      const std::string_view rest = file.substr(std::min(names + symbol.st_name, file.size()));
      const bool is_defined = ELF64_ST_TYPE(symbol.st_info) == STT_FUNC && symbol.st_shndx != SHN_UNDEF;
      if (!is_defined || std::ranges::count(wanted, rest.substr(0, rest.find('\0'))) == 0) continue;
      const Elf64_Shdr code = section(symbol.st_shndx);
      found.push_back({symbols.sh_offset + index * sizeof symbol, symbol.st_value - code.sh_addr + code.sh_offset, symbol});
    }
  }
  return found;
}

class Mappings {
 public:
  Outcome operator()(Call& call) {
    const int protection = call.integer(2), flags = call.integer(3);
    if ((flags & MAP_ANONYMOUS) != 0) return pass();
    WrittenFile::before_read(call, call.integer(4));
    if ((flags & MAP_SHARED) == 0) return (flags & MAP_DENYWRITE) != 0 ? map_library(call) : pass();
    // A mapping without access is a reservation, which mprotect(2) makes writable later.
    const WrittenFile* const file = (protection & (PROT_READ | PROT_WRITE)) != PROT_READ ? WrittenFile::at(call, call.integer(4)) : nullptr;
    if (file != nullptr && file->disk != nullptr) file->disk->follow_mapping(place_of_descriptor(call, call.integer(4)).file());
    if (file != nullptr && file->disk == nullptr)
      call.kernel().files().outside_data().note(call.host().id, file->key, OutsideData::State::mapped);
    return pass();
  }

 private:
  Outcome map_library(Call& call) {
    const bool is_code = (call.integer(2) & PROT_EXEC) != 0, is_beginning = call.argument(5) == 0;
    if (!is_code && !is_beginning) return pass();
    const std::string library = link_target(call.path_of(call.integer(4))), name = library.substr(library.rfind('/') + 1);
    if (is_code && !kGetrandomCode.empty() && name.starts_with("libstdc++.so")) return replace_random_device(call, library);
    // Before glibc 2.34, the locks are in libpthread-2.NN.so.
    return is_beginning && call.kernel().options().yields_at_locks && (name == "libc.so.6" || name.starts_with("libpthread-2."))
               ? redirect_locks(call, library)
               : pass();
  }

  const std::vector<Exported>& functions_of(const std::string& library, std::span<const std::string_view> names) {
    const auto [known, is_new] = functions_.try_emplace(library);
    if (is_new) known->second = find_functions(content_of(library), names);
    return known->second;
  }

  Outcome replace_random_device(Call& call, const std::string& library) {
    const std::vector<Exported>& found = functions_of(library, {&kRandomDeviceFunction, 1});
    if (found.empty() || found.front().symbol.st_size < kGetrandomCode.size()) return pass();
    const std::uint64_t offset = found.front().code_offset, first = call.argument(5);
    if (offset < first || offset + kGetrandomCode.size() > first + call.argument(1)) return pass();

    const long address = call.execute();
    if (address > 0) call.thread().tracee.write_code(static_cast<Address>(address) + offset - first, kGetrandomCode);
    return answer(address);
  }

  /// The library's first segment has its symbol table, and lies at the address to which the values of symbols are added.
  Outcome redirect_locks(Call& call, const std::string& library) {
    const long mapped = call.execute();
    const auto base = static_cast<Address>(mapped);
    const Tracee& tracee = call.thread().tracee;
    for (const Exported& lock : functions_of(library, kLockFunctions)) {
      if (mapped <= 0 || lock.entry_offset + sizeof lock.symbol > call.argument(1)) continue;
      const Address stub = ClockPage::yielding_stub(tracee, base + lock.symbol.st_value);
      (void)tracee.write_word(base + lock.entry_offset + offsetof(Elf64_Sym, st_value), stub - base);
    }
    return answer(mapped);
  }

  std::map<std::string, std::vector<Exported>> functions_;  ///< by library
};

}  // namespace

void add_mapping_calls(CallTable& table, FileSystem& files) {
  // Only glibc's loader sets MAP_DENYWRITE, so the many mappings of allocators stay untraced.
  table.handle_if(SYS_mmap, 3, MAP_DENYWRITE | (files.options.tracks_syncs ? MAP_SHARED : 0), Mappings());
}

}  // namespace clio::tracer

// Tested by tests/races/holds_test.py.
#include "src/simulator/tracer/traps/program_file.hpp"

#include <elfutils/libdw.h>
#include <fcntl.h>
#include <unistd.h>

namespace clio::tracer {

ProgramFile::ProgramFile(const std::string& path) {
  elf_version(EV_CURRENT);
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return;
  elf_.reset(elf_begin(descriptor, ELF_C_READ_MMAP, nullptr), [descriptor](Elf* elf) { elf_end(elf), ::close(descriptor); });
  const auto readable = [](auto* part) { return part != nullptr ? part : throw DamagedFile{elf_errmsg(-1)}; };
  const Elf64_Ehdr* const header = elf64_getehdr(readable(elf_.get()));
  if (header == nullptr || header->e_shoff == 0) return;
  for (Elf_Scn* one = nullptr; (one = elf_nextscn(elf_.get(), one)) != nullptr;) {
    const Elf64_Shdr& head = *readable(elf64_getshdr(one));
    if (head.sh_type == SHT_NOBITS || head.sh_size == 0) continue;
    const Elf_Data& data = *readable(elf_rawdata(one, nullptr));
    sections_.emplace(readable(elf_strptr(elf_.get(), header->e_shstrndx, head.sh_name)),
                      Section{head.sh_addr, head.sh_offset, {static_cast<const char*>(data.d_buf), data.d_size}});
  }
  if (sections_.empty()) throw DamagedFile{"its section table is truncated"};
}

std::vector<std::uint64_t> ProgramFile::lines() const {
  constexpr std::uint64_t kLineBytesMax = 1 << 20, kGapAfterEndMax = 4096;
  const std::unique_ptr<Dwarf, int (*)(Dwarf*)> debug(dwarf_begin_elf(elf_.get(), DWARF_C_READ, nullptr), dwarf_end);
  std::vector<std::uint64_t> all;
  Dwarf_CU* unit = nullptr;
  Dwarf_Lines* rows = nullptr;
  std::size_t count = 0;
  for (Dwarf_Off at = 0; debug && dwarf_next_lines(debug.get(), at, &at, &unit, nullptr, nullptr, &rows, &count) == 0;) {
    // The rows are sorted. Those of functions that the linker has dropped count from 0, and may reach into other code.
    Dwarf_Addr dropped_until = 0;
    for (std::size_t i = 0; i < count; ++i) {
      Dwarf_Line* const row = dwarf_onesrcline(rows, i);
      Dwarf_Addr address = 0;
      bool is_end = true;
      dwarf_lineaddr(row, &address);
      dwarf_lineendsequence(row, &is_end);
      if (address <= dropped_until) dropped_until = address + (is_end ? kGapAfterEndMax : kLineBytesMax);
      if (address > dropped_until && !is_end) all.push_back(address);
    }
  }
  return all;
}

}  // namespace clio::tracer

// A breakpoint in the middle of an instruction would break a correct program, and there is no disassembler here. So a site is either an
// address that a table lists, or five bytes and more that chance hardly gives: a call whose target is exactly a function that locks.
// Shorter patterns only decide whether a listed address counts as a lock. `strip` keeps all these tables but the lines.
//
// Tested by tests/races/holds_test.py.
#include "src/simulator/tracer/traps/sites.hpp"

#include <elf.h>

#include <algorithm>

#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {
namespace {

using FunctionNames = std::map<std::uint64_t, std::string_view>;

constexpr std::size_t kLineTableBytesMax = 4 << 20;  // each cluster start reads it
constexpr std::uint64_t kAtomicWithinBytes = 8;      // of the beginning of its line

bool is_lock_function(std::string_view name) {
  const bool is_of_threads = name.starts_with("pthread_") || name.starts_with("mtx_");
  return (is_of_threads && name.ends_with("lock") && !name.ends_with("clock")) || name == "sem_post" ||
         name.starts_with("__aarch64_");  // GCC's atomics
}

/// By all that a call may name: their code, their slots in the global offset table, and the stubs that jump through these.
FunctionNames lock_functions(const ProgramFile& program) {
  FunctionNames found;
  for (const auto& [table, texts] : {std::pair{".dynsym", ".dynstr"}, {".symtab", ".strtab"}}) {
    const std::string_view symbols = program.section(table).bytes, names = program.section(texts).bytes;
    for (std::size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
      const auto symbol = record_at<Elf64_Sym>(symbols, at);
      const std::string_view name = text_at(names, symbol.st_name);
      if (symbol.st_value != 0 && is_lock_function(name)) found[symbol.st_value] = name;
    }
  }
  const std::string_view symbols = program.section(".dynsym").bytes, names = program.section(".dynstr").bytes;
  for (const std::string_view rows : {program.section(".rela.plt").bytes, program.section(".rela.dyn").bytes}) {
    for (std::size_t at = 0; !symbols.empty() && at < rows.size(); at += sizeof(Elf64_Rela)) {
      const auto row = record_at<Elf64_Rela>(rows, at);
      const std::string_view name = text_at(names, record_at<Elf64_Sym>(symbols, ELF64_R_SYM(row.r_info) * sizeof(Elf64_Sym)).st_name);
      if (is_lock_function(name)) found[row.r_offset] = name;
    }
  }
  for (const ProgramFile::Section& stubs : {program.section(".plt"), program.section(".plt.sec"), program.section(".plt.got")}) {
    for (std::uint64_t at = stubs.address; stubs.has(at); at += processor::kAlignment) {
      const processor::Instruction jump = processor::decode(stubs.from(at), at);
      if (jump.kind == processor::Instruction::Kind::stub && found.contains(jump.target)) found[at] = found[jump.target];
    }
  }
  return found;
}

/// The index for unwinding has a header of 12 bytes, and then two offsets for each function (Linux Standard Base, "Exception Frames").
std::vector<std::uint64_t> function_entries(const ProgramFile& program) {
  const ProgramFile::Section index = program.section(".eh_frame_hdr");
  std::vector<std::uint64_t> entries;
  const std::uint64_t count = index.bytes.starts_with("\x01\x1b\x03\x3b") ? record_at<std::uint32_t>(index.bytes, 8) : 0;
  for (std::uint64_t i = 0; i < count; ++i)
    entries.push_back(index.address + static_cast<std::uint64_t>(record_at<std::int32_t>(index.bytes, 12 + 8 * i)));
  // GCC gives a static program no such index.
  const std::string_view symbols = entries.empty() ? program.section(".symtab").bytes : "";
  for (std::size_t at = 0; at < symbols.size(); at += sizeof(Elf64_Sym)) {
    if (const auto symbol = record_at<Elf64_Sym>(symbols, at); ELF64_ST_TYPE(symbol.st_info) == STT_FUNC)
      entries.push_back(symbol.st_value);
  }
  return entries;
}

void put_in_order(std::vector<std::uint64_t>& addresses, const ProgramFile::Section& code) {
  std::erase_if(addresses, [&](std::uint64_t at) {
    return !code.has(at) || at % processor::kAlignment != 0 || code.from(at).starts_with(processor::kBreakpoint);
  });
  std::ranges::sort(addresses);
  addresses.erase(std::ranges::unique(addresses).begin(), addresses.end());
}

void add_native_sites(const ProgramFile& program, FoundSites& sites) {
  using enum processor::Instruction::Kind;
  const ProgramFile::Section code = program.section(".text");
  sites.others = function_entries(program);
  // The entry of the code that returns from a signal handler is listed one byte before an aligned address.
  std::erase_if(sites.others, [](std::uint64_t at) { return at % 16 == 15; });
  const auto lines = program.section(".debug_line").bytes.size() <= kLineTableBytesMax ? program.lines() : std::vector<std::uint64_t>();
  sites.others.insert(sites.others.end(), lines.begin(), lines.end());
  put_in_order(sites.others, code);

  FunctionNames targets = lock_functions(program);
  // CPython's mutexes only pass the interpreter's lock around, and a held thread keeps that. Another thread asks for it meanwhile, and gets
  // it a few bytecodes later. So the sites are where a threading.Lock is released: a semaphore, or an atomic instruction since 3.13.
  if (sites.file.starts_with("python") || sites.file.starts_with("libpython"))
    std::erase_if(targets, [](const auto& one) { return one.second != "sem_post"; });
  for (std::uint64_t at = code.address; code.has(at); at += processor::kAlignment) {
    const processor::Instruction one = processor::decode(code.from(at), at);
    if (one.kind == other || one.kind == stub) continue;
    if (one.kind == call) {
      // Inside of a critical section, a held thread would only make the others wait.
      if (targets.contains(one.target)) sites.locks.push_back(targets[one.target].ends_with("unlock") ? at + one.length : at);
    } else if (one.is_certain) {
      sites.locks.push_back(at + one.length);
    } else if (const auto next = std::ranges::upper_bound(sites.others, at); next != sites.others.begin()) {
      if (one.kind == compare_exchange || (!lines.empty() && at - next[-1] <= kAtomicWithinBytes)) sites.locks.push_back(next[-1]);
    }
  }
}

}  // namespace

FoundSites find_sites(const std::string& path) try {
  const ProgramFile program(path);
  const ProgramFile::Section code = program.section(".text");
  FoundSites sites{{path.substr(path.rfind('/') + 1)}, code.offset - code.address};
  const bool is_node_js = sites.file == "node" && program.section(".dynstr").bytes.contains("napi_");
  if (code.bytes.empty() || is_node_js) return sites;
  program.section(".go.buildinfo").bytes.empty() ? add_native_sites(program, sites) : add_go_sites(program, sites);
  put_in_order(sites.locks, code);
  put_in_order(sites.others, code);
  std::erase_if(sites.others, [&](std::uint64_t at) { return std::ranges::binary_search(sites.locks, at); });
  return sites;
} catch (const DamagedFile& damage) {
  throw Error("the 'threads' fault cannot read " + path + ": " + damage.why + ". Rebuild the file or copy it again, or disable the fault");
}

}  // namespace clio::tracer

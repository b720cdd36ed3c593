// Every Go program has a table of its functions and lines, for stack traces. The layout is that of pcHeader, moduledata, _func and step()
// in Go's runtime. Each row begins at an instruction, so a wrong guess about its bytes only adds a harmless site.
//
// Tested by tests/races/holds_test.py.
#include <algorithm>

#include "src/simulator/tracer/processor/processor.hpp"
#include "src/simulator/tracer/traps/sites.hpp"

namespace clio::tracer {
namespace {

struct GoHeader {
  std::uint32_t magic, sizes;
  std::uint64_t function_count, file_count, code, names, units, files, rows, functions;
};
struct GoFunction {
  std::uint32_t entry, name, arguments, defer_return, stack_rows, file_rows, line_rows, table_count, unit;
};
/// `value` holds for the code before `end`.
struct GoRow {
  std::uint64_t end;
  std::uint32_t value;
};

std::vector<GoRow> go_rows(std::string_view bytes, std::uint64_t address) {
  std::size_t at = 0;
  const auto varint = [&] {
    std::uint32_t value = 0;
    for (std::uint32_t shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = record_at<std::uint8_t>(bytes, at++);
      value |= (byte & 0x7f) << (shift % 32);
    }
    return value;
  };
  std::vector<GoRow> rows;
  for (std::uint32_t value = ~0U, step = varint(); step != 0 || rows.empty(); step = varint()) {
    value += (step & 1) != 0 ? ~(step >> 1) : step >> 1;
    address += varint() * processor::kAlignment;
    rows.push_back({address, value});
  }
  return rows;
}

/// The standard library, gRPC and generated code would take most holds, and are not what is tested.
bool is_go_library(std::string_view function) {
  constexpr std::string_view kPackages =
      " archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go golang google"
      " hash html image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort strconv strings"
      " sync syscall text time type unicode unique vendor weak ";
  const std::size_t end = function.find_first_of("./:");
  const bool has_domain = function.starts_with("go.") && function.contains('/');  // go.etcd.io
  return end == std::string_view::npos || (!has_domain && kPackages.contains(" " + std::string(function.substr(0, end)) + " "));
}

bool is_go_lock(std::string_view function) {
  constexpr std::string_view kBeginnings[] = {"runtime.chansend",   "runtime.chanrecv",     "runtime.select",
                                              "runtime.closechan",  "runtime.newproc",      "sync.(*Map).",
                                              "sync.(*Mutex).Lock", "sync.(*RWMutex).Lock", "sync.(*RWMutex).RLock",
                                              "sync/atomic.",       "sync.(*WaitGroup).",   "internal/sync.(*HashTrieMap"};
  return std::ranges::any_of(kBeginnings, [&](std::string_view beginning) { return function.starts_with(beginning); });
}

class GoProgram {
 public:
  GoProgram(const ProgramFile& program, std::string_view table)
      : code_(program.section(".text")), table_(table), header_(record_at<GoHeader>(table, 0)) {
    constexpr std::size_t kCodeInModule = 22 * sizeof(std::uint64_t);  // since Go 1.26, the header lacks it
    const std::string_view module = program.section(".go.module").bytes;
    if (header_.code == 0 && !module.empty()) header_.code = record_at<std::uint64_t>(module, kCodeInModule);
    const std::string_view info = program.section(".go.buildinfo").bytes, label = "\nmod\t";
    if (const std::size_t at = info.find(label); at != std::string_view::npos) module_ = info.substr(at + label.size());
    module_ = module_.substr(0, module_.find('\t'));
  }

  void add_to(FoundSites& sites) {
    const std::string_view functions = rest_of(table_, header_.functions);
    std::vector<GoFunction> own;
    for (std::uint64_t i = 0; header_.code != 0 && i < header_.function_count; ++i) {
      const auto function = record_at<GoFunction>(functions, record_at<std::uint32_t>(functions, 8 * i + 4));
      const std::string_view name = text_at(table_, header_.names + function.name);
      if (is_go_lock(name)) locks_.insert(header_.code + function.entry);
      const bool is_own =
          !is_go_library(name) || (!module_.empty() && name.substr(0, name.find('/')) == module_);  // a module may be called "database"
      if (function.file_rows != 0 && function.line_rows != 0 && is_own) own.push_back(function);
    }
    for (const GoFunction& function : own) add_lines(function, sites);
  }

 private:
  void add_lines(const GoFunction& function, FoundSites& sites) const {
    std::uint64_t next = header_.code + function.entry;
    const std::vector<GoRow> files = go_rows(rest_of(table_, header_.rows + function.file_rows), next);
    FoundSites::GoLine line;
    for (const GoRow& row : go_rows(rest_of(table_, header_.rows + function.line_rows), next)) {
      line.address = std::exchange(next, row.end);
      const auto file = std::ranges::upper_bound(files, line.address, {}, &GoRow::end);
      const std::string_view path = file == files.end() || file->value == ~0U ? "" : file_name(function.unit + file->value);
      if (!path.ends_with(".go") || path.ends_with(".pb.go")) continue;  // assembly may hold data
      // Code that is inlined from these packages keeps the line of its caller.
      const bool is_mutex = path.ends_with("sync/mutex.go");
      if (!is_mutex && !path.ends_with("sync/rwmutex.go") && !path.contains("sync/atomic/")) {
        const std::string_view name = path.substr(path.rfind('/') + 1);
        if (line.file == nullptr || *line.file != name) line.file = &*sites.go_files.emplace(name).first;
        line.number = static_cast<int>(row.value);
        sites.others.push_back(line.address);
      }
      if (line.file == nullptr) continue;
      if (has_lock(line.address, row.end, is_mutex)) sites.locks.push_back(line.address);
      sites.go_lines.push_back(line);
    }
  }

  [[nodiscard]] std::string_view file_name(std::uint64_t number) const {
    const auto offset = record_at<std::uint32_t>(table_, header_.units + 4 * number);
    return offset == ~0U ? "" : text_at(table_, header_.files + offset);
  }

  /// An inlined Unlock adds. It lies inside of its critical section, so it does not count.
  [[nodiscard]] bool has_lock(std::uint64_t begin, std::uint64_t end, bool is_mutex) const {
    using enum processor::Instruction::Kind;
    for (std::uint64_t at = begin; at < end && code_.has(at); at += processor::kAlignment) {
      const processor::Instruction one = processor::decode(code_.from(at), at);
      const bool ends_line = end - at == 2 || end - at == 3;
      const bool is_atomic = one.kind == fetch_add || (one.kind == exchange && (processor::kAlignment > 1 || ends_line));
      if (one.kind == compare_exchange || (is_atomic && !is_mutex) || (one.kind == call && locks_.contains(one.target))) return true;
    }
    return false;
  }

  ProgramFile::Section code_;
  std::string_view table_, module_;
  GoHeader header_;
  std::set<std::uint64_t> locks_;
};

}  // namespace

void add_go_sites(const ProgramFile& program, FoundSites& sites) {
  // An external linker merges the table of a position-independent program into the last of these.
  for (const char* name : {".gopclntab", ".data.rel.ro.gopclntab", ".data.rel.ro"}) {
    const std::string_view bytes = program.section(name).bytes;
    for (const char version : {'\xf0', '\xf1'}) {
      const std::size_t at = bytes.find(std::string{version, '\xff', '\xff', '\xff', 0, 0, static_cast<char>(processor::kAlignment), 8});
      if (at != std::string_view::npos) return GoProgram(program, bytes.substr(at)).add_to(sites);
    }
  }
}

}  // namespace clio::tracer

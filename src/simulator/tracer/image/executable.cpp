// The kernel looks up a script's interpreter and a program's dynamic loader in the real root. Clio therefore reads "#!" lines itself, and
// executes a copy of each dynamic program whose PT_INTERP header names the image's loader. The kernel reads that name through the header's
// file offset, whereas loaders use its address (fs/binfmt_elf.c). The copy has the real path at its end, so programs never see that path.
//
// Tested by tests/simulator/images/root_test.py.
#include "src/simulator/tracer/image/executable.hpp"

#include <elf.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <filesystem>
#include <fstream>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/processor/processor.hpp"

namespace clio::tracer {
namespace {

constexpr int kNestedScriptsMax = 4;  // as in execve(2)

/// The PT_INTERP header of a program.
struct LoaderHeader {
  Elf64_Phdr header{};
  std::streamoff position = 0;
  std::string loader;
};

template <class T>
T read_record(std::ifstream& file, std::streamoff position) {
  T record{};
  if (!file.seekg(position).read(reinterpret_cast<char*>(&record), sizeof record)) throw Failure{ENOEXEC};
  return record;
}

/// Returns nullopt for a static program. Throws Failure{ENOEXEC} unless the file is a program for this processor.
std::optional<LoaderHeader> loader_header_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  const auto elf = read_record<Elf64_Ehdr>(file, 0);
  const bool is_native = elf.e_ident[EI_CLASS] == ELFCLASS64 && elf.e_machine == (processor::kName == "x86_64" ? EM_X86_64 : EM_AARCH64);
  if (std::memcmp(elf.e_ident, ELFMAG, SELFMAG) != 0 || !is_native) throw Failure{ENOEXEC};
  for (std::size_t i = 0; i < elf.e_phnum; ++i) {
    const auto position = static_cast<std::streamoff>(elf.e_phoff + i * sizeof(Elf64_Phdr));
    const auto header = read_record<Elf64_Phdr>(file, position);
    if (header.p_type != PT_INTERP) continue;
    std::string loader;
    if (header.p_filesz > PATH_MAX || !std::getline(file.seekg(static_cast<std::streamoff>(header.p_offset)), loader, '\0'))
      throw Failure{ENOEXEC};
    return LoaderHeader{header, position, loader};
  }
  return std::nullopt;
}

/// Parallel runs may write the same copy, so it gets its name only when it is complete.
void write_copy(const std::string& program, const std::filesystem::path& copy, LoaderHeader original, std::string loader) try {
  namespace fs = std::filesystem;
  const fs::path draft = copy.string() + "." + std::to_string(::getpid());
  fs::create_directories(copy.parent_path());
  fs::copy_file(program, draft, fs::copy_options::overwrite_existing);
  fs::permissions(draft, fs::perms::owner_all);
  loader.resize(PATH_MAX);  // programs can see the size
  original.header.p_offset = fs::file_size(draft);
  original.header.p_filesz = loader.size();
  std::fstream file(draft, std::ios::binary | std::ios::in | std::ios::out | std::ios::ate);
  file << loader;
  file.seekp(original.position).write(reinterpret_cast<const char*>(&original.header), sizeof original.header);
  file.close();
  if (!file) throw Error("cannot write " + draft.string());
  fs::rename(draft, copy);
} catch (const std::filesystem::filesystem_error& error) {
  throw Error("cannot write " + copy.string() + ": " + error.code().message());
}

void expect_executable(const std::string& real) {
  FileStatus status{};
  if (::stat(real.c_str(), &status) != 0 || !S_ISREG(status.st_mode) || (status.st_mode & (S_IXUSR | S_IXGRP | S_IXOTH)) == 0)
    throw Failure{EACCES};
}

/// Returns the real path of the program itself if it is static, and otherwise that of its copy.
std::string with_loader_of_image(Root& root, const Root::Resolved& program, const Executable::Resolver& resolve) {
  const std::optional<LoaderHeader> original = loader_header_of(program.real);
  if (!original) return program.real;
  const std::string loader = resolve(original->loader).real;
  expect_executable(loader);
  const Container& container = root.container();
  const std::string identity = is_within(program.real, container.image) ? program.real : content_of(program.real);
  const std::size_t key = std::hash<std::string>()(program.seen + '\0' + loader + '\0' + identity);
  const auto copy = std::filesystem::path(container.programs) / std::to_string(key) / std::filesystem::path(program.seen).filename();
  if (::access(copy.c_str(), F_OK) != 0) write_copy(program.real, copy, *original, loader);
  root.add_copy(copy, program.seen);
  return copy;
}

}  // namespace

std::vector<std::string> interpreter_of(const std::string& file) {
  constexpr std::size_t kFirstLineMax = 256;
  if (std::error_code error; !std::filesystem::is_regular_file(file, error) || access(file.c_str(), X_OK) != 0) return {};
  std::string line(kFirstLineMax, '\0');
  std::ifstream(file, std::ios::binary).read(line.data(), kFirstLineMax);
  const std::size_t line_end = line.find_first_of(std::string_view("\n\0", 2));
  if (!line.starts_with("#!") || line_end == std::string::npos) return {};
  line.erase(line.find_last_not_of(" \t", line_end - 1) + 1);
  line.erase(0, line.find_first_not_of(" \t", 2));
  const std::size_t end = line.find_first_of(" \t");
  if (line.empty()) return {};
  if (end == std::string::npos) return {line};
  return {line.substr(0, end), line.substr(line.find_first_not_of(" \t", end))};
}

std::string padded_path(std::string real) {
  constexpr std::size_t kPaddedLength = 512;
  return real.insert(0, kPaddedLength - std::min(real.size(), kPaddedLength), '/');
}

Executable::Executable(Root& root, const std::string& name, const Resolver& resolve, const std::string& links) {
  Root::Resolved program = resolve(name);
  for (int scripts = 0;; ++scripts) {
    expect_executable(program.real);
    const std::vector<std::string> interpreter = interpreter_of(program.real);
    if (interpreter.empty()) break;
    if (scripts > kNestedScriptsMax) throw Failure{ELOOP};
    if (first_arguments_.empty()) first_arguments_ = {name};
    first_arguments_.insert(first_arguments_.begin(), interpreter.begin(), interpreter.end());
    program = resolve(interpreter.front());
  }
  const std::string target = with_loader_of_image(root, program, resolve);
  const std::string link = links + "/" + std::filesystem::path(name).filename().string();
  ::unlink(link.c_str());
  if (::symlink(target.c_str(), link.c_str()) != 0) throw Error("cannot create " + link + ": " + std::strerror(errno));
  path_ = padded_path(link);
}

Executable::~Executable() { ::unlink(path_.c_str()); }

}  // namespace clio::tracer

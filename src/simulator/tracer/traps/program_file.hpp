#pragma once

#include <cstdint>
#include <cstring>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/tracer/simulator.hpp"

struct Elf;

namespace clio::tracer {

/// Thrown if a table in a program file is inconsistent.
struct DamagedFile {
  std::string why;
};

/// Returns the bytes from `offset` on. Throws DamagedFile if there are fewer than `least`.
[[nodiscard]] inline std::string_view rest_of(std::string_view bytes, std::uint64_t offset, std::size_t least = 0) {
  if (offset > bytes.size() || bytes.size() - offset < least) throw DamagedFile{"an offset in one of its tables is out of range"};
  return bytes.substr(offset);
}
template <class Record>
[[nodiscard]] Record record_at(std::string_view bytes, std::uint64_t offset) {
  Record record;
  std::memcpy(&record, rest_of(bytes, offset, sizeof record).data(), sizeof record);
  return record;
}
[[nodiscard]] inline std::string_view text_at(std::string_view bytes, std::uint64_t offset) {
  bytes = rest_of(bytes, offset);
  return bytes.substr(0, bytes.find('\0'));
}

/// A program or a shared library. Its member functions throw DamagedFile. Their results are valid for the lifetime of this object.
class ProgramFile {
 public:
  struct Section {
    std::uint64_t address = 0, offset = 0;
    std::string_view bytes = {};

    [[nodiscard]] bool has(std::uint64_t wanted) const { return wanted - address < bytes.size(); }
    [[nodiscard]] std::string_view from(std::uint64_t begin) const { return rest_of(bytes, begin - address); }
  };

  /// Opens the file. If it is not an ELF file, it is treated as having no sections.
  explicit ProgramFile(const std::string& path);

  /// Returns an empty Section if the file has no section with this name.
  [[nodiscard]] Section section(std::string_view name) const { return sections_.contains(name) ? sections_.at(name) : Section(); }
  /// Returns the addresses at which source lines begin, according to the debug information.
  [[nodiscard]] std::vector<std::uint64_t> lines() const;

 private:
  std::shared_ptr<Elf> elf_;
  std::map<std::string_view, Section> sections_;
};

}  // namespace clio::tracer

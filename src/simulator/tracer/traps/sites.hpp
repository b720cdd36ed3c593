#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "src/simulator/tracer/traps.hpp"
#include "src/simulator/tracer/traps/program_file.hpp"

namespace clio::tracer {

struct FoundSites : Sites {
  struct GoLine {
    std::uint64_t address = 0;
    const std::string* file = nullptr;
    int number = 0;
  };

  std::uint64_t to_offset = 0;        ///< add this to an address to get its offset in the file
  std::vector<GoLine> go_lines = {};  ///< a Go program's source lines, sorted by address
  std::set<std::string, std::less<>> go_files = {};
};

/// Finds the instructions in a program or library at which a trap can pause a thread. Throws Error if the file is damaged.
[[nodiscard]] FoundSites find_sites(const std::string& path);
/// Adds the sites of a program built with Go 1.18 or later.
void add_go_sites(const ProgramFile& program, FoundSites& sites);

}  // namespace clio::tracer

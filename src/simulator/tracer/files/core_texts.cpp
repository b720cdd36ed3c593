// What programs read about their processor: one package, whose cores have one thread each. The formats are those of proc_cpuinfo(5), and
// of Linux's Documentation/ABI/stable/sysfs-devices-system-cpu.
//
// Tested by tests/simulator/tracer/files_test.cpp.
#include <sstream>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/host.hpp"

namespace clio::tracer {
namespace {

using SysFiles = std::map<std::string, std::string>;

/// Hexadecimal words of 32 bits, with commas between them.
std::string mask_text(std::uint64_t mask) {
  std::ostringstream text;
  text << std::hex;
  if (mask >> 32U != 0) text << (mask >> 32U) << ',', text.fill('0'), text.width(8);
  text << static_cast<std::uint32_t>(mask);
  return text.str();
}

SysFiles files_of_cores(std::size_t cores) {
  const std::string root = "/sys/devices/system/cpu/", all = list_of_cores(cores);
  SysFiles files{{root + "online", all}, {root + "possible", all}, {root + "present", all}};
  for (std::size_t core = 0; core < cores; ++core) {
    const std::string number = std::to_string(core), topology = std::string(root).append("cpu").append(number).append("/topology/");
    files.insert({{topology + "core_id", number},
                  {topology + "physical_package_id", "0"},
                  {topology + "core_siblings", mask_text(mask_of_cores(cores))},
                  {topology + "core_siblings_list", all},
                  {topology + "thread_siblings", mask_text(std::uint64_t{1} << core)},
                  {topology + "thread_siblings_list", number}});
  }
  return files;
}

}  // namespace

std::string list_of_cores(std::size_t cores) { return cores == 1 ? "0" : "0-" + std::to_string(cores - 1); }

std::string cpuinfo_text(std::size_t cores) {
  std::ostringstream text;
  for (std::size_t core = 0; core < cores; ++core) {
    text << "processor\t: " << core << "\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\nphysical id\t: 0\nsiblings\t: " << cores
         << "\ncore id\t\t: " << core << "\ncpu cores\t: " << cores << "\nflags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2\n\n";
  }
  return text.str();
}

Place place_in_sys(const std::string& path, std::size_t cores) {
  std::vector<std::string> names;
  for (const auto& [file, line] : files_of_cores(cores)) {
    if (file == path) return {.kind = Place::Kind::invented, .status = Inodes::invented(S_IFREG | 0444), .text = line + "\n"};
    if (!is_within(file, path)) continue;
    const std::size_t begin = path.size() + 1;
    std::string name = file.substr(begin, file.find('/', begin) - begin);
    if (names.empty() || names.back() != name) names.push_back(std::move(name));
  }
  return names.empty() ? Place::hidden() : Place::invented_folder(std::move(names));
}

}  // namespace clio::tracer

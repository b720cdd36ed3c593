// Which folder may include which. ARCHITECTURE.md says what each is for.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

namespace fs = std::filesystem;
using Folders = std::set<std::string>;

/// Each folder names those that it includes directly. They stand above it, so there is no cycle.
const std::vector<std::pair<std::string, Folders>> kLayers{
    {"checker", {}},
    {"adapters", {"checker"}},
    {"text", {"checker"}},
    {"json", {"checker", "adapters", "text"}},
    {"launcher", {}},
    // Judging.
    {"verify", {"checker"}},
    {"certificate", {"checker", "verify"}},
    {"judgement", {"checker", "adapters", "text"}},
    {"draw", {"checker", "adapters", "text", "judgement"}},
    {"report", {"checker", "adapters", "text", "judgement", "draw"}},
    {"watch", {"checker", "adapters", "judgement"}},
    {"jepsen", {"checker", "adapters", "text", "judgement"}},
    // Running.
    {"tracer", {}},
    {"run", {"checker", "adapters", "text"}},
    {"store", {"checker", "run"}},
    {"runtime", {"checker", "adapters", "text", "run", "tracer"}},
    {"api", {"checker", "adapters", "text", "json", "run", "runtime"}},
    {"clients", {"checker", "adapters", "text", "run", "runtime"}},
    {"images", {"adapters", "text", "tracer", "runtime"}},
    {"compose", {"checker", "adapters", "text", "json", "run", "runtime"}},
    {"servers", {"checker", "adapters", "text", "json", "api", "tracer", "run", "runtime", "clients", "images", "compose"}},
    {"record", {"checker", "adapters", "text", "json", "run", "runtime", "servers", "store"}},
    {"maelstrom", {"checker", "adapters", "text", "json", "judgement", "report", "jepsen", "tracer", "run", "runtime"}},
    {"search", {"checker", "adapters", "text", "run"}},
    {"subjects", {"checker", "adapters", "text", "run", "runtime", "servers", "store", "record", "maelstrom", "search"}},
    {"compare", {"checker", "adapters", "text", "judgement", "runtime", "servers", "store", "record", "search", "subjects"}},
    {"gate",
     {"checker", "adapters", "text", "json", "api", "judgement", "draw", "report", "jepsen", "run", "runtime", "servers", "store", "record",
      "maelstrom", "search", "subjects", "compose"}},
    // Programs and libraries.
    {"c_api", {"checker", "adapters", "judgement", "report"}},
    {"playground", {"checker", "adapters", "text", "json", "judgement", "report", "run", "store", "record"}},
    {"cli", {"checker", "adapters", "text",    "verify",  "certificate", "judgement", "draw",   "report",   "watch",   "jepsen", "run",
             "store",   "runtime",  "clients", "servers", "record",      "maelstrom", "search", "subjects", "compare", "gate",   "api"}}};

/// "checker" for checker/check.hpp, and "gate" for src/testing/gate/gate.hpp.
std::string folder_of(const fs::path& file) {
  const std::vector<std::string> names(file.begin(), file.end());
  return names[names[0] != "src" ? 0 : names[1] == "store" ? 1 : 2];
}

/// For each folder and each other one that it includes, a file that does.
std::map<std::string, std::map<std::string, std::string>> includes() {
  const fs::path root = source_dir();
  const std::regex include(R"(#\s*include\s*["<]((checker|adapters|src|tests|deprecated|\.\.)/[^">]+))");
  std::map<std::string, std::map<std::string, std::string>> found;
  for (const char* top : {"checker", "adapters", "src"}) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root / top)) {
      if (entry.path().extension() != ".cpp" && entry.path().extension() != ".hpp") continue;
      const fs::path file = entry.path().lexically_relative(root);
      auto& included = found[folder_of(file)];
      std::ifstream text(entry.path());
      std::smatch match;
      for (std::string line; std::getline(text, line);) {
        if (line.starts_with('#') && std::regex_search(line, match, include) && folder_of(match.str(1)) != folder_of(file))
          included[folder_of(match.str(1))] = file.string();
      }
    }
  }
  return found;
}

TEST(Includes, FormNoCycle) {
  Folders above;
  for (const auto& [folder, allowed] : kLayers) {
    for (const std::string& other : allowed) EXPECT_TRUE(above.contains(other)) << folder << " may include " << other;
    above.insert(folder);
  }
}

TEST(Includes, AreExactlyThoseThatTheTableAllows) {
  auto found = includes();
  EXPECT_EQ(found.size(), kLayers.size()) << "each folder needs a row";
  for (const auto& [folder, allowed] : kLayers) {
    for (const auto& [other, file] : found[folder]) EXPECT_TRUE(allowed.contains(other)) << file << " includes a header of " << other;
    for (const std::string& other : allowed) EXPECT_TRUE(found[folder].contains(other)) << folder << " no longer needs " << other;
  }
}

TEST(Includes, PointOneWayBetweenTheParts) {
  const std::map<std::string, Folders> parts{{"support", {}},
                                             {"analysis", {"support"}},
                                             {"simulator", {"support"}},
                                             {"store", {"support", "simulator"}},
                                             {"testing", {"support", "simulator", "store", "analysis"}},
                                             {"apps", {"support", "simulator", "store", "analysis", "testing"}}};
  std::map<std::string, std::string> part_of{{"store", "store"}};
  for (const auto& [part, allowed] : parts) {
    if (part == "store") continue;
    for (const fs::directory_entry& entry : fs::directory_iterator(fs::path(source_dir()) / "src" / part))
      part_of[entry.path().filename().string()] = part;
  }
  for (const auto& [folder, others] : kLayers) {
    for (const std::string& other : others) {
      if (other == "checker" || other == "adapters" || part_of.at(folder) == part_of.at(other)) continue;
      EXPECT_TRUE(parts.at(part_of.at(folder)).contains(part_of.at(other))) << folder << " includes " << other;
    }
  }
}

}  // namespace
}  // namespace clio::test

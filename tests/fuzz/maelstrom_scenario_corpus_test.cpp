#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/fuzz/maelstrom_scenario_property.hpp"
#include "tests/support/paths.hpp"

namespace clio::fuzz {
namespace {

TEST(MaelstromScenarioCorpus, HoldsItsPropertyCutOffOrSpoiltAtEveryByte) {
  std::ostringstream read;
  read << std::ifstream(std::filesystem::path(test::source_dir()) / "tests/fuzz/corpus/maelstrom_scenario/every_fault.json").rdbuf();
  const std::string text = read.str();
  ASSERT_FALSE(text.empty());
  for (std::size_t i = 0; i < text.size(); ++i) {
    check_maelstrom_scenario(text.substr(0, i));
    for (const char c : {'\x80', '1', '-', 'e'}) {
      std::string spoilt = text;
      spoilt[i] = c;
      check_maelstrom_scenario(spoilt);
    }
  }
}

}  // namespace
}  // namespace clio::fuzz

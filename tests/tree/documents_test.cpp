// Links in the documents lead somewhere: to a file or folder of the tree and, behind a #, to one of its headings.

#include <gtest/gtest.h>

#include <cctype>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <string>

#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

namespace fs = std::filesystem;

/// The names by which a document's headings are linked to: small letters, digits, _ and -, with - for blanks.
std::set<std::string> headings(const fs::path& document) {
  std::set<std::string> names;
  std::ifstream file(document);
  for (std::string line; std::getline(file, line);) {
    const std::size_t text = line.find_first_not_of('#');
    if (text == 0 || text == std::string::npos || line[text] != ' ') continue;
    std::string name;
    for (const char c : line.substr(text + 1)) {
      if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_')
        name += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
      if (c == ' ') name += '-';
    }
    std::string unique = name;  // of several equal headings, the second is NAME-1
    for (int number = 1; !names.insert(unique).second; ++number) unique = name + "-" + std::to_string(number);
  }
  return names;
}

TEST(Documents, LinkToWhatIsThere) {
  const fs::path root = source_dir();
  std::vector<fs::path> documents;
  for (const fs::directory_entry& entry : fs::directory_iterator(root)) {
    if (entry.path().extension() == ".md") documents.push_back(entry.path());
  }
  for (const char* folder : {"docs", "checker", "base", "adapters", "src", "histories", "recipes", "tests"}) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root / folder)) {
      if (entry.path().extension() == ".md") documents.push_back(entry.path());
    }
  }
  const std::regex link(R"(\]\(([^)#:\s]*)(#([^)\s]*))?\))");
  std::size_t links = 0;
  for (const fs::path& document : documents) {
    std::ifstream file(document);
    std::string line;
    for (std::size_t number = 1; std::getline(file, line); ++number) {
      if (line.starts_with("    ")) continue;
      for (std::sregex_iterator at(line.begin(), line.end(), link), end; at != end; ++at, ++links) {
        const fs::path target = at->str(1).empty() ? document : document.parent_path() / at->str(1);
        const std::string where = fs::relative(document, root).string() + ":" + std::to_string(number) + " links to " + at->str(0);
        EXPECT_TRUE(fs::exists(target)) << where;
        EXPECT_TRUE(at->length(3) == 0 || target.extension() != ".md" || headings(target).count(at->str(3)) == 1) << where;
      }
    }
  }
  EXPECT_GT(links, 100u);
}

}  // namespace
}  // namespace clio::test

#include "tests/support/expected_rows.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "adapters/formats/csv/csv.hpp"
#include "base/json/strict_json.hpp"

namespace clio::test {

std::vector<ExpectedRow> rows_of(const std::string& root) {
  std::vector<ExpectedRow> rows;
  std::ifstream table(root + "/EXPECTED.tsv");
  for (std::string line; std::getline(table, line);) {
    if (line.empty() || line.front() == '#') continue;
    ExpectedRow row{.root = root};
    std::istringstream fields(line);
    for (std::string* field : {&row.file, &row.model, &row.holds, &row.options}) std::getline(fields, *field, '\t');
    rows.push_back(std::move(row));
  }
  return rows;
}

ReadOptions options_of(const ExpectedRow& row) {
  std::istringstream words(row.options);
  ReadOptions options;
  for (std::string option, value; words >> option >> value;) {
    if (option == "--initial") {
      const auto json = parse_json(value);
      EXPECT_TRUE(json) << value;
      if (json) options.initial = json->scalar;
    } else if (option == "--read-nil") {
      options.read_nil = value == "unknown" ? ReadOptions::ReadNil::unknown : ReadOptions::ReadNil::initial;
    } else if (option == "--fail-cas") {
      options.fail_cas = value == "none" ? ReadOptions::FailCas::none : ReadOptions::FailCas::mismatch;
    } else if (option == "--columns") {
      const auto columns = read_columns(row.root + "/" + value);
      EXPECT_TRUE(columns) << value;
      if (columns) options.columns = *columns;
    } else {
      ADD_FAILURE() << "unknown option " << option;
    }
  }
  return options;
}

}  // namespace clio::test

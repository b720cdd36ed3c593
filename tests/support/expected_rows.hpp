#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "adapters/format.hpp"

namespace clio::test {

/// A row of `root`/EXPECTED.tsv. `holds` is the expected verdict when `file` is checked against `model` with the command-line `options`.
struct ExpectedRow {
  std::string root, file, model, holds, options;
};

inline std::ostream& operator<<(std::ostream& out, const ExpectedRow& row) {
  return out << row.file << " " << row.model << " " << row.holds;
}

[[nodiscard]] std::vector<ExpectedRow> rows_of(const std::string& root);

/// Returns the options for reading the row's file. Fails the test on an unknown option.
[[nodiscard]] ReadOptions options_of(const ExpectedRow& row);

}  // namespace clio::test

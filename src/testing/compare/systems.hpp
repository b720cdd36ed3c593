#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "src/testing/compare/promises.hpp"
#include "src/testing/compare/table.hpp"
#include "src/testing/search/subject.hpp"

namespace clio {

/// Creates the system under test for one row of the table that `clio compare systems` prints.
using SubjectOfWay = std::function<std::unique_ptr<run::Subject>(const SystemWay&)>;

/// Tests the subjects that `subject_of` creates, and returns the table that `clio compare systems` prints. `rows` selects entries of
/// system_ways(), counting from 1. An empty list selects all entries.
[[nodiscard]] Table compare_subjects(std::uint64_t seed, std::size_t seeds, const SubjectOfWay& subject_of,
                                     std::vector<std::size_t> rows = {});
/// Like compare_subjects(), but runs the real stores.
[[nodiscard]] Table compare_some_systems(std::uint64_t seed, std::size_t seeds, std::vector<std::size_t> rows);

}  // namespace clio

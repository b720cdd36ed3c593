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

/// Makes the subject of a row.
using SubjectOfWay = std::function<std::unique_ptr<run::Subject>(const SystemWay&)>;

/// The table of compare_systems(), with these subjects. `rows` chooses among system_ways(), counting from 1; empty: all.
[[nodiscard]] Table compare_subjects(std::uint64_t seed, std::size_t seeds, const SubjectOfWay& subject_of,
                                     std::vector<std::size_t> rows = {});
/// The same with real runs.
[[nodiscard]] Table compare_some_systems(std::uint64_t seed, std::size_t seeds, std::vector<std::size_t> rows);

}  // namespace clio

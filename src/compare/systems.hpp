#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "src/compare/table.hpp"
#include "src/record/system_run.hpp"

namespace clio {

/// Makes one run, as record_system() does. It is called from several threads.
using SystemRecorder = std::function<Result<RecordedRun, std::string>(const store::RunConfig&, const SystemRun&, const std::string& path)>;

/// The table of compare_systems(), with the runs that `record` makes. `rows` chooses among system_ways(), counting from 1; empty: all.
[[nodiscard]] Table compare_recorded_systems(std::uint64_t seed, std::size_t seeds, const SystemRecorder& record,
                                             std::vector<std::size_t> rows = {});
/// The same with real runs.
[[nodiscard]] Table compare_some_systems(std::uint64_t seed, std::size_t seeds, std::vector<std::size_t> rows);

}  // namespace clio

#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/gate/config.hpp"
#include "src/gate/run.hpp"

namespace clio::gate {

/// What a run's folder calls the text of the case's object. Empty if the case has none.
[[nodiscard]] std::string object_file(const Case& one);

/// The repro.sh of a kept run. It makes the run again, as far as that can be done, and judges it for `models`. It replays and compares what
/// `folder` holds now, so write the smallest run first.
[[nodiscard]] std::string repro_script(const Case& one, const Run& run, const Config& limits, const std::string& program,
                                       const std::vector<const Model*>& models, const std::filesystem::path& folder);

}  // namespace clio::gate

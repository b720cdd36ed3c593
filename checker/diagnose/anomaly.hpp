#pragma once

#include "checker/diagnose/contradiction.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The usual name of a contradiction.
[[nodiscard]] Anomaly anomaly_of(const Case& at, const Contradiction& contradiction);

/// The class of the cycle, which is G2 rather than G2-item if a scan missed a row.
[[nodiscard]] std::optional<Phenomenon> phenomenon_of(const Case& at, const Contradiction& contradiction);

}  // namespace clio

#pragma once

#include <string>

#include "src/report/html/trace.hpp"

namespace clio {

/// The member `trace` of a page's data (docs/formats/report.md).
[[nodiscard]] std::string trace_json(const Trace& trace);

}  // namespace clio

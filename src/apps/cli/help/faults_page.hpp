#pragma once

#include <string>

// These functions format run::fault_table() as descriptions of the injectable faults, for --help and the manual.
namespace clio {

/// Returns "The fault kinds (docs/runs.md) are delay, loss, ...", without a full stop.
[[nodiscard]] std::string kinds_of_faults_text();
/// Generates the Markdown table of faults that appears in docs/runs.md.
[[nodiscard]] std::string faults_page();

}  // namespace clio

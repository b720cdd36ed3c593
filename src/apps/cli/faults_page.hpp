#pragma once

#include <string>

// These functions generate the descriptions of the injectable faults, for --help and the manual, from run::fault_table().
namespace clio {

/// Returns "The fault kinds (docs/runs.md) are delay, loss, ...", without a full stop.
[[nodiscard]] std::string kinds_of_faults_text();
/// Returns the table of faults in docs/runs.md, as Markdown.
[[nodiscard]] std::string faults_page();

}  // namespace clio

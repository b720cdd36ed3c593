#pragma once

#include <string>

// What the help and the manual say of the table of faults.
namespace clio {

/// "The kinds (docs/runs.md) are delay, loss, ...", without a full stop.
[[nodiscard]] std::string kinds_of_faults_text();
/// The table of docs/runs.md, as Markdown.
[[nodiscard]] std::string faults_page();

}  // namespace clio

#pragma once

#include <array>
#include <string>
#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// The three files in which Jepsen (jepsen.store) saves the events of a run, in order of preference.
inline constexpr std::array<std::string_view, 3> kEventsOfRun{"history.edn", "history.txt", "jepsen.log"};

/// Detects archives and Jepsen's binary test files by their magic bytes. Returns an error message that says what kind of file this is and
/// how to get the history from it. Returns an empty string for text files and for unknown binary files.
[[nodiscard]] std::string about_other_file(std::string_view text, const std::string& path, const ReadOptions& options = {});

/// True if the text begins like the output of --anomalies, even if a spreadsheet has saved it again.
[[nodiscard]] bool is_list_of_anomalies(std::string_view text);

}  // namespace clio

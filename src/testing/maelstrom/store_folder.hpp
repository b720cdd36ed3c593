#pragma once

#include <filesystem>
#include <functional>
#include <iosfwd>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/testing/maelstrom/analysis.hpp"

// As in Maelstrom, each run is saved in a directory STORE/WORKLOAD/TIMESTAMP, where STORE is the value of --store (docs/maelstrom.md).
// Failed writes throw UnwritableStore.
namespace clio::maelstrom {

class UnwritableStore : public std::runtime_error {
 public:
  UnwritableStore(const std::filesystem::path& path, const std::string& why)
      : std::runtime_error("cannot write " + path.string() + ": " + why) {}
};

/// Creates a new, uniquely named directory for a run, and calls link_as_latest() on it.
[[nodiscard]] std::filesystem::path make_run_folder(const std::filesystem::path& store, Workload workload);
/// Points STORE/latest, STORE/current and STORE/WORKLOAD/latest to a run's directory. Each link is replaced atomically.
void link_as_latest(const std::filesystem::path& folder);

/// Writes a file, and creates its directory if necessary.
void write_stored(const std::filesystem::path& file, const std::function<void(std::ostream&)>& write);
void write_stored(const std::filesystem::path& file, std::string_view text);

struct StoredRun {
  std::vector<std::string> options;  ///< the options that the run was started with; empty if they were not saved
  Run run;                           ///< Run::invoked and Run::faults are not loaded, and stay empty
  bool by_maelstrom = false;
};

/// Reads a run directory that Clio or Maelstrom wrote.
[[nodiscard]] Result<StoredRun, std::string> read_stored_run(const std::filesystem::path& folder);

/// A run and its full analysis.
struct JudgedRun {
  Run run;
  Analysis analysis;
  run::Coverage coverage = {};  ///< what the run exercised; set by stored_new_run(), but not by judged_again()
};
/// Runs the test, checks the run, and saves the run and the results in `outputs.folder`. A run that was stopped by a signal is not checked.
/// Returns an error message if the run could not be executed.
[[nodiscard]] Result<JudgedRun, std::string> stored_new_run(const Test& test, const Outputs& outputs);
/// Checks a stored run again. The faults are taken from its scenario file, if it has one. Throws UsageError if that file is invalid.
[[nodiscard]] JudgedRun judged_again(const Test& test, Run run, const std::filesystem::path& folder);

}  // namespace clio::maelstrom

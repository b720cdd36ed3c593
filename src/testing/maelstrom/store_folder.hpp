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

// The store: a folder STORE/WORKLOAD/TIMESTAMP for each run (docs/maelstrom.md). Whatever writes throws UnwritableStore.
namespace clio::maelstrom {

class UnwritableStore : public std::runtime_error {
 public:
  UnwritableStore(const std::filesystem::path& path, const std::string& why)
      : std::runtime_error("cannot write " + path.string() + ": " + why) {}
};

/// Makes an empty folder that no other command gets, and links it as the latest.
[[nodiscard]] std::filesystem::path make_run_folder(const std::filesystem::path& store, Workload workload);
/// Points STORE/latest, STORE/current and STORE/WORKLOAD/latest to a run's folder. Each link is replaced atomically.
void link_as_latest(const std::filesystem::path& folder);

/// Makes the file's folder too.
void write_stored(const std::filesystem::path& file, const std::function<void(std::ostream&)>& write);
void write_stored(const std::filesystem::path& file, std::string_view text);

struct StoredRun {
  std::vector<std::string> options;  ///< of `maelstrom test`; empty if the folder does not tell them
  Run run;                           ///< without its calls and faults
  bool by_maelstrom = false;
};

/// Reads a folder of Clio's or of Maelstrom's.
[[nodiscard]] Result<StoredRun, std::string> read_stored_run(const std::filesystem::path& folder);

/// A run and its analysis in full.
struct JudgedRun {
  Run run;
  Analysis analysis;
  run::Coverage coverage = {};  ///< only of a new run
};
/// Runs the test in `outputs.folder`, judges it, and stores both. A run that a signal has stopped is not judged. The error says why there
/// is no run.
[[nodiscard]] Result<JudgedRun, std::string> stored_new_run(const Test& test, const Outputs& outputs);
/// Judges a stored run again. Its scenario, if it has one, says which faults it had. Throws UsageError if that cannot be read.
[[nodiscard]] JudgedRun judged_again(const Test& test, Run run, const std::filesystem::path& folder);

}  // namespace clio::maelstrom

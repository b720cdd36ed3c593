#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <stdexcept>
#include <string>

#include "src/testing/maelstrom/command_line/request.hpp"
#include "src/testing/maelstrom/store_folder.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::maelstrom::cli {

// Maelstrom's exit statuses. After a signal, the status is kSignalled plus the signal's number, as in a shell.
inline constexpr int kValid = 0, kInvalid = 1, kUnknown = 2, kSignalled = 128, kBadArguments = 254, kBroken = 255;

/// Thrown if the run could not be executed. The exit status is kBroken.
class NoRun : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

[[nodiscard]] int status_of(const Run& run, const Analysis& analysis);
/// Returns the end of the output: Maelstrom's results in EDN, then the line that scripts search for, such as "Everything looks good!".
[[nodiscard]] std::string last_lines(const Analysis& analysis);
/// Describes the test (program, seeds, faults, arguments, simulated or real time), followed by warnings about the options.
[[nodiscard]] std::string first_lines(const Request& request, std::uint64_t seed, std::size_t count);

struct Screen {
  std::ostream& out;
  bool coloured = false;
  /// Points to stderr if both stdout and stderr are terminals, and is null otherwise. On a terminal, the long EDN results scroll the
  /// findings out of view, so a short summary is printed to this stream afterwards.
  std::ostream* terminal = nullptr;
  std::ostream* progress = nullptr;  ///< where progress is shown: standard error
};

/// Represents the run of `clio maelstrom` for one seed. The run's files are stored in a directory, and its output is copied to jepsen.log
/// there. The methods may throw NoRun or UnwritableStore.
class SeedRun {
 public:
  /// Executes and checks the run, printing nothing but progress and the output of the --log options. `request` must outlive this object.
  SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen);
  /// Loads a run that another process has stored in `folder`. `record` is the result that the process reported.
  SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen, const run::RunRecord& record);

  [[nodiscard]] int status() const;
  /// Returns "Seed 7 is valid", or a sentence with the first reason why the run is not valid.
  [[nodiscard]] std::string summary() const;
  /// Prints the findings, shrinks a failure, writes the remaining files, and prints last_lines().
  void finish();

 private:
  void open_log();
  void say(const std::string& text);
  void say_findings(const JudgedRun& judged);
  [[nodiscard]] std::optional<JudgedRun> find_smallest(const run::Subject& nodes);
  void tell_how_to_replay(const run::Subject& nodes, const std::optional<JudgedRun>& smallest);

  const Request& request_;
  Test test_;
  std::filesystem::path folder_;
  Screen screen_;
  std::ofstream log_;
  std::ostream nowhere_{nullptr};
  /// The stream for normal output. If another Clio process started this run, that output is discarded and only --log output is printed.
  std::ostream& out_ = request_.into.empty() ? screen_.out : nowhere_;
  JudgedRun whole_;
};

}  // namespace clio::maelstrom::cli

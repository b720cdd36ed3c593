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

// Maelstrom's exit statuses. After a signal the status is kSignalled plus its number, as in a shell.
inline constexpr int kValid = 0, kInvalid = 1, kUnknown = 2, kSignalled = 128, kBadArguments = 254, kBroken = 255;

/// The run could not be made. The exit status is kBroken.
class NoRun : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

[[nodiscard]] int status_of(const Run& run, const Analysis& analysis);
/// The map of results, then the line that scripts search for.
[[nodiscard]] std::string last_lines(const Analysis& analysis);
/// What is tested, with which seeds, faults and arguments, and in which kind of time. Then the warnings about the options.
[[nodiscard]] std::string first_lines(const Request& request, std::uint64_t seed, std::size_t count);

struct Screen {
  std::ostream& out;
  bool coloured = false;
  std::ostream* terminal = nullptr;  ///< standard error, if a person reads both streams; the map scrolls the findings out of sight
  std::ostream* progress = nullptr;  ///< standard error
};

/// The run of one seed and its folder. What it prints also goes to jepsen.log there. Its members throw NoRun and UnwritableStore.
class SeedRun {
 public:
  /// Runs and judges. It prints only its progress, and what the --log options ask for. It borrows `request`.
  SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen);
  /// The run that another process has left in the folder. `record` is what that has handed over.
  SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen, const run::RunRecord& record);

  [[nodiscard]] int status() const;
  /// "Seed 7 is valid", or the first reason why it is not.
  [[nodiscard]] std::string summary() const;
  /// Prints the findings, shrinks a failure, completes the folder, and prints the last lines.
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
  /// A run for another Clio prints only what the --log options ask for.
  std::ostream& out_ = request_.into.empty() ? screen_.out : nowhere_;
  JudgedRun whole_;
};

}  // namespace clio::maelstrom::cli

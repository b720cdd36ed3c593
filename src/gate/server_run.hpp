#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "src/gate/config.hpp"
#include "src/gate/shell_run.hpp"

namespace clio::gate {

/// The folder of a second run, below that of the first. It stays only if the two differ.
inline constexpr const char* kSecondRun = "again";

/// "record --server ... --seed 7": the arguments of clio for a run of a client, a system or a server, without its outputs. If `scenario` is
/// given, as a word of the shell, the run follows that file.
[[nodiscard]] std::string record_arguments(const Case& one, std::uint64_t seed, const std::string& scenario = "");

/// Makes runs of one seed of a case that has servers, each with a `clio record` process. It borrows all that it is given.
struct ServerRuns {
  const Case& one;
  std::uint64_t seed;
  const Config& config;
  const std::string& program;
  const std::atomic<int>* stop = nullptr;  ///< as in ShellRun

  enum class Traced : std::uint8_t { no, yes };
  /// Leaves history.jsonl, output.txt, logs/ and perhaps trace.jsonl in `folder`, without passwords. The servers' data is removed.
  [[nodiscard]] ShellEnd record(const std::filesystem::path& folder, Traced traced, const std::filesystem::path& scenario = {}) const;

  /// Makes the simulated run in `folder` again. Returns the first difference, and keeps the second run, if there is one. Otherwise the run
  /// in `folder` has a trace afterwards.
  [[nodiscard]] std::string repeat(const std::filesystem::path& folder) const;
};

/// A server that ended by itself.
struct ServerExit {
  std::int64_t at = 0;
  std::string node;    ///< "n1"
  std::string how;     ///< "exited with status 1"
  std::string output;  ///< the node's last lines before that, printable
};
/// The first one in a trace. Nothing if there is none, or no such file.
[[nodiscard]] std::optional<ServerExit> first_exit(const std::filesystem::path& trace);

}  // namespace clio::gate

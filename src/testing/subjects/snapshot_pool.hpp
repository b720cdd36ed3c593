#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/files/temporary.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/testing/record/job.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// A `clio record` process that has started servers, and executes runs from snapshots of those servers (src/testing/record/job.hpp).
class StartedCluster {
 public:
  static constexpr const char* kOutputs = ".clio-out";  ///< a subdirectory of data() that the servers do not see

  /// Throws std::system_error.
  StartedCluster(bool stops_at_exit, Scenario start);
  ~StartedCluster();
  StartedCluster(const StartedCluster&) = delete;
  StartedCluster& operator=(const StartedCluster&) = delete;

  [[nodiscard]] bool can_make(bool stops_at_exit, const Scenario& scenario) const;
  /// The servers' data directory.
  [[nodiscard]] const std::filesystem::path& data() const { return data_.path(); }
  /// The directory to which each run must write its files. It is inside data(), because a snapshot restores only that directory. The
  /// process's standard output and error also go there, to kOutputFile.
  [[nodiscard]] std::filesystem::path outputs() const { return data() / kOutputs; }

  /// Executes a job, and returns the same result as run_job(). Returns `nullopt` if this cluster cannot run it. Precondition:
  /// `job.goes_on` is set, so that the process stays alive for further jobs.
  [[nodiscard]] std::optional<Result<Ending, RunRecord>> run(const Job& job, const Site& site);
  [[nodiscard]] bool is_new() const { return is_new_; }
  /// True if the cluster can execute another run.
  [[nodiscard]] bool is_alive() { return process_ && !process_->ended(); }

 private:
  const bool stops_at_exit_;
  const Scenario start_;
  const TemporaryFolder data_, inputs_;
  int wake_ = -1;  ///< a FIFO that tells the process to read the next job; opened read-write so that a write never raises SIGPIPE
  bool is_new_ = true;
  std::optional<ClientProcess> process_;
};

/// Idle clusters that are kept for later runs. The pool is thread-safe.
class SnapshotPool final : public KeptSnapshots {
 public:
  explicit SnapshotPool(std::size_t capacity) : capacity_(capacity) {}

  /// Returns an idle cluster that can execute the run, or else a new cluster that has not been started.
  [[nodiscard]] std::unique_ptr<StartedCluster> take(bool stops_at_exit, const Scenario& scenario);
  /// Puts a cluster back into the pool. If the pool is full, the cluster that has been idle longest is stopped.
  void give_back(std::unique_ptr<StartedCluster> cluster);

 private:
  const std::size_t capacity_;
  std::mutex mutex_;
  std::list<std::unique_ptr<StartedCluster>> idle_;  ///< most recently used first
};

/// The setting of the environment variable CLIO_SNAPSHOTS.
enum class SnapshotPolicy : std::uint8_t { never, where_they_pay, always, misspelt };
[[nodiscard]] SnapshotPolicy snapshot_policy();

}  // namespace clio::run

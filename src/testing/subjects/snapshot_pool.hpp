#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "adapters/input/temporary.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/testing/record/order.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// A `clio record` process that has started servers, and makes runs from its snapshots (src/testing/record/order.hpp).
class StartedCluster {
 public:
  static constexpr const char* kOutputs = ".clio-out";  ///< servers do not see such a name

  /// Throws std::system_error.
  StartedCluster(bool stops_at_exit, Scenario start);
  ~StartedCluster();
  StartedCluster(const StartedCluster&) = delete;
  StartedCluster& operator=(const StartedCluster&) = delete;

  [[nodiscard]] bool can_make(bool stops_at_exit, const Scenario& scenario) const;
  /// The servers' folder.
  [[nodiscard]] const std::filesystem::path& data() const { return data_.path(); }
  /// Each run must write its files there, because only data() is put back. It has printed to kOutputFile.
  [[nodiscard]] std::filesystem::path outputs() const { return data() / kOutputs; }

  /// As run_order(), for an order that goes on. Nothing if the run must be made in another way.
  [[nodiscard]] std::optional<Result<Ending, RunRecord>> run(const Order& order, const Site& site);
  [[nodiscard]] bool is_new() const { return is_new_; }
  /// Whether it can make another run.
  [[nodiscard]] bool is_alive() { return process_ && !process_->ended(); }

 private:
  const bool stops_at_exit_;
  const Scenario start_;
  const TemporaryFolder data_, inputs_;
  int wake_ = -1;  ///< a FIFO that is also open for reading, so that a write never raises SIGPIPE
  bool is_new_ = true;
  std::optional<ClientProcess> process_;
};

/// Clusters that wait for further runs. Several threads may use it.
class SnapshotPool final : public KeptSnapshots {
 public:
  explicit SnapshotPool(std::size_t capacity) : capacity_(capacity) {}

  /// A cluster that can make the run, or else one that is not started yet.
  [[nodiscard]] std::unique_ptr<StartedCluster> take(bool stops_at_exit, const Scenario& scenario);
  /// If the pool is full, the cluster that has waited longest ends.
  void give_back(std::unique_ptr<StartedCluster> cluster);

 private:
  const std::size_t capacity_;
  std::mutex mutex_;
  std::list<std::unique_ptr<StartedCluster>> idle_;  ///< the latest first
};

/// What the variable CLIO_SNAPSHOTS says.
enum class SnapshotPolicy : std::uint8_t { never, where_they_pay, always, misspelt };
[[nodiscard]] SnapshotPolicy snapshot_policy();

}  // namespace clio::run

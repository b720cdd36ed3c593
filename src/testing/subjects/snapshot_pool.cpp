// Tested by tests/simulator/servers/snapshots_test.cpp.
#include "src/testing/subjects/snapshot_pool.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/text/shell_word.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio::run {

StartedCluster::StartedCluster(bool stops_at_exit, Scenario start) : stops_at_exit_(stops_at_exit), start_(std::move(start)) {
  std::filesystem::create_directory(outputs());
  const std::string fifo = inputs_ / "wake";
  if (::mkfifo(fifo.c_str(), 0600) != 0 || (wake_ = ::open(fifo.c_str(), O_RDWR | O_CLOEXEC)) < 0)
    throw std::system_error(errno, std::generic_category(), fifo);
}

StartedCluster::~StartedCluster() { ::close(wake_); }

bool StartedCluster::can_make(bool stops_at_exit, const Scenario& scenario) const {
  return stops_at_exit == stops_at_exit_ && same_start(start_, scenario);
}

std::optional<Result<Ending, RunRecord>> StartedCluster::run(const Job& job, const Site& site) {
  const std::string command = command_for(job, inputs_.path());
  if (!process_) {
    Result<ClientProcess, std::string> started =
        ClientProcess::start(with_program(command, site) + " <" + shell_quoted(inputs_ / "wake") + " " + std::to_string(Job::kAnswers) +
                                 ">&1 >" + shell_quoted((outputs() / kOutputFile).string()) + " 2>&1",
                             site.environment);
    if (!started) return std::nullopt;
    process_ = std::move(started).value();
  } else if (::write(wake_, "", 1) != 1) {
    return std::nullopt;
  }
  std::string answer;
  const auto answered = [&](std::string_view bytes) { return answer.append(bytes).size() >= sizeof(int); };
  if (std::optional<RunRecord> cut_short = await(*process_, site, answered, Runs::simulated))
    return process_.reset(), Unexpected(*std::move(cut_short));
  int status = 0;
  std::memcpy(&status, answer.data(), std::min(answer.size(), sizeof status));
  Ending ending = answer.empty() ? process_->end() : ending_of(status);
  // After the first run, an end without an answer is that of the snapshot, not that of a run.
  const bool is_of_run = std::exchange(is_new_, false) || !answer.empty();
  if (is_of_run && !ending.has_status(Job::kRefused) && !ending.has_status(Job::kFailed)) return ending;
  process_.reset();
  return std::nullopt;
}

std::unique_ptr<StartedCluster> SnapshotPool::take(bool stops_at_exit, const Scenario& scenario) {
  const std::lock_guard lock(mutex_);
  const auto found = std::ranges::find_if(idle_, [&](const auto& cluster) { return cluster->can_make(stops_at_exit, scenario); });
  if (found == idle_.end()) return std::make_unique<StartedCluster>(stops_at_exit, scenario);
  std::unique_ptr<StartedCluster> cluster = std::move(*found);
  idle_.erase(found);
  return cluster;
}

void SnapshotPool::give_back(std::unique_ptr<StartedCluster> cluster) {
  if (!cluster->is_alive()) return;
  std::unique_ptr<StartedCluster> oldest;  // it ends after the lock is released
  const std::lock_guard lock(mutex_);
  idle_.push_front(std::move(cluster));
  if (idle_.size() > capacity_) oldest = std::move(idle_.back()), idle_.pop_back();
}

SnapshotPolicy snapshot_policy() {
  const char* const value = std::getenv("CLIO_SNAPSHOTS");
  const std::string_view said = value == nullptr ? "" : value;
  if (said.empty()) return SnapshotPolicy::where_they_pay;
  return said == "never" ? SnapshotPolicy::never : said == "always" ? SnapshotPolicy::always : SnapshotPolicy::misspelt;
}

}  // namespace clio::run

// A final read is fair only if the store had time to settle. The estimate follows the slowest way in which a replica learns of a write:
// it waits for a timer, and then up to three messages travel (a hint, a question and the answer).
//
// Tested by tests/store/convergence_test.cpp.

#include "src/store/run/settling.hpp"

#include <algorithm>

namespace clio::store {
namespace {

/// Where every replica takes writes, one that was cut off or down catches up write by write: each takes a sync and a share of a retry.
Time catch_up_time(const RunConfig& config) {
  constexpr Time kWritesPerRetry = 64;
  const Faults& faults = config.faults;
  const run::Workload& workload = config.workload;
  const Time usual_outage = std::max({faults.partition_every > 0 ? faults.partition_for : 0, faults.crash_every > 0 ? faults.crash_for : 0,
                                      faults.pause_every > 0 ? faults.pause_for : 0});
  const double long_outage = std::min(static_cast<double>(config.duration), 4 * static_cast<double>(usual_outage));
  const double per_operation =
      static_cast<double>(workload.think) * (1 - workload.bursts) + 2 * static_cast<double>(faults.delay_min + faults.delay_mean) + 1;
  const double operations =
      std::min(static_cast<double>(workload.operations), static_cast<double>(workload.sessions) * long_outage / per_operation);
  return static_cast<Time>(operations * (1 - workload.reads)) * (faults.sync + config.options.timing.retry / kWritesPerRetry);
}

}  // namespace

Time settling_time(const RunConfig& config) {
  if (!reads_are_local(config.reads)) return 0;
  const Timing& timing = config.options.timing;
  Time timer = 2 * timing.retry;
  if (config.options.when == When::pull) timer = std::max(timer, timing.time_to_live + timing.time_to_live / 100);  // clocks drift
  if (config.options.when == When::poll) timer = std::max(timer, timing.poll + timing.poll / 100);
  if (config.protocol->managed) timer += timing.suspect_after + timing.lease;  // the view may have to change first
  if (config.protocol->any_writer) timer += catch_up_time(config);
  const Faults& faults = config.faults;
  const Time slow_message = faults.delay_min + faults.far_min + 4 * (faults.delay_mean + faults.far_mean);
  if (faults.swarm) timer += 8 * faults.swarm->scale;  // a message may be held back, and a slow replica far behind
  return timer + 3 * slow_message;
}

bool has_final_reads(const RunConfig& config) { return config.workload.final_reads && config.settle >= settling_time(config); }

Promise promise_of(const RunConfig& config) {
  Promise promise = config.protocol->promise(config.protocol_options(), config.reads);
  if (!has_final_reads(config)) std::erase(promise.keeps, "eventual");
  return promise;
}

}  // namespace clio::store

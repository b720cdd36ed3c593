#include "src/run/workload.hpp"

namespace clio::run {
namespace {

/// The next update of a key hides whether the one before was lost, so it comes as late as possible. A stale read shows best right after
/// an update, so each doubling of a key's age is about as likely to be read as the next.
std::size_t rotating_key(std::size_t keys, const Call& call, std::int64_t updates, Random& random) {
  const auto newest = static_cast<std::size_t>(updates) % keys;
  if (call.operation != Operation::read) return newest;
  return (newest + keys + 1 - static_cast<std::size_t>(random.across(1, static_cast<Time>(keys)))) % keys;
}

}  // namespace

Plan draw_plan(const Workload& workload, Random random) {
  Plan plan;
  const Zipf keys(workload.keys, workload.skew);
  std::int64_t value = 0;
  for (std::size_t i = 0; i < workload.operations; ++i) {
    Call& planned = plan.emplace_back(Call{.session = i % workload.sessions});
    if (!random.chance(workload.reads)) {
      planned.operation = random.chance(workload.cas) ? Operation::cas : Operation::write;
      planned.value = ++value;
    }
    planned.key = static_cast<Key>(workload.rotates ? rotating_key(workload.keys, planned, value, random) : keys.draw(random));
    planned.think = random.chance(workload.bursts) ? 0 : random.waiting(workload.think);
  }
  return plan;
}

}  // namespace clio::run

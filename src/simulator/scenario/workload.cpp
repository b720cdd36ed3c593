#include "src/simulator/scenario/workload.hpp"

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

std::size_t key_for(const Workload& workload, std::size_t session, bool reads, std::size_t drawn, Random& random) {
  // Read-your-writes needs reads of a session's own keys, and the other session guarantees need reads of the others'.
  if (!workload.one_writer || (reads && random.chance(0.5))) return drawn;
  const std::size_t own = drawn - drawn % workload.sessions + session;
  return own < workload.keys ? own : session % workload.keys;
}

Call CallDraw::next(std::size_t session, bool reads, Random& random) {
  Call call{.session = session};
  if (!reads) {
    call.operation = random.chance(workload_.cas) ? Operation::cas : Operation::write;
    call.value = ++value_;
  }
  const std::size_t drawn = workload_.rotates ? rotating_key(workload_.keys, call, value_, random) : keys_.draw(random);
  call.key = static_cast<Key>(key_for(workload_, session, reads, drawn, random));
  return call;
}

Plan draw_plan(const Workload& workload, Random random) {
  Plan plan;
  CallDraw calls(workload);
  for (std::size_t i = 0; i < workload.operations; ++i) {
    Call& planned = plan.emplace_back(calls.next(i % workload.sessions, random.chance(workload.reads), random));
    planned.think = random.chance(workload.bursts) ? 0 : random.waiting(workload.think);
  }
  return plan;
}

}  // namespace clio::run

#include "src/run/workload.hpp"

namespace clio::run {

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
    planned.key = static_cast<Key>(keys.draw(random));
    planned.think = random.chance(workload.bursts) ? 0 : random.waiting(workload.think);
  }
  return plan;
}

}  // namespace clio::run

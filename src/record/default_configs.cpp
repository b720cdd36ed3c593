// These stand apart from the code that starts processes, because scenario reading needs them in the browser too.

#include "src/record/client_run.hpp"
#include "src/record/system_run.hpp"

namespace clio {

store::RunConfig default_client_config() {
  store::RunConfig config;
  config.policy.deadline = 2 * store::kSecond;
  config.liveness = 30 * store::kSecond;
  return config;
}

store::RunConfig default_system_config() {
  store::RunConfig config = default_client_config();
  config.options.nodes = 3;
  config.workload.operations = 2000;
  config.workload.think = 20 * store::kMillisecond;
  config.duration = 10 * store::kSecond;
  config.settle = store::kSecond;
  return config;
}

}  // namespace clio

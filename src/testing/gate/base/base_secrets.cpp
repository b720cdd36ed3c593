// Tested by tests/testing/gate/compare_test.cpp.
#include "src/testing/gate/base/base_secrets.hpp"

#include <algorithm>

#include "src/testing/record/test_secrets.hpp"

namespace clio::gate {

GateResult without_secrets(GateResult base, const Config& config) {
  for (CaseResult& before : base.cases) {
    const auto now = std::ranges::find(config.cases, before.name, &Case::name);
    if (now == config.cases.end()) continue;
    Case test = *now;
    test.expect = before.expect;
    before.expect = without_passwords(test).expect;
    const Secrets secrets = secrets_of(test);
    Described described = described_test(*now);
    for (auto& [name, value] : before.description) {
      const std::string& current = described[name];
      const bool is_same = value == current || Secrets(secrets.hidden_in(value)).command() == current;
      value = is_same ? current : secrets.hidden_in_command(value);
    }
  }
  return base;
}

}  // namespace clio::gate

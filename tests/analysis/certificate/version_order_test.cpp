#include <gtest/gtest.h>

#include <map>

#include "checker/check.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "tests/oracle/random_versions.hpp"

namespace clio::oracle {
namespace {

TEST(VersionOrder, NearlyAllVerdictsGetACertificateAndWrongOnesNone) {
  std::map<bool, int> certified;
  for_random_plans(400, [&](const Plan& plan) {
    const History history = declared(plan);
    for (Verdict verdict : check(history, models_for(history), {.witness = true})) {
      if (verdict.answer == Answer::unknown || *verdict.model == kStrongSnapshotIsolation) continue;
      Budget budget(Limits{});
      ++certified[certificate::make(history, verdict, budget).has_value()];
      verdict = {.model = verdict.model, .answer = verdict.answer == Answer::satisfied ? Answer::violated : Answer::satisfied};
      EXPECT_FALSE(certificate::make(history, verdict, budget).has_value()) << verdict.model->id;
    }
  });
  EXPECT_LT(certified[false], certified[true] / 100);
}

}  // namespace
}  // namespace clio::oracle

// Certificates of users' objects that are queues, stacks or lists: what may go unnamed of these may go of them, and nothing else.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <string>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/history/digest.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "src/analysis/verify/verify.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/random_transactions.hpp"

namespace clio {
namespace {

class OwnObjects : public testing::TestWithParam<Object> {};

TEST_P(OwnObjects, HaveCertificatesThatAreAccepted) {
  const std::shared_ptr<const UserObject> own = object_named_or_built_in(name_of(GetParam()));
  int violated = 0, named_in_part = 0;
  oracle::Dice dice(7);
  for (int round = 0; round < 150 && !HasFailure(); ++round) {
    const History built_in = round % 3 == 0
                                 ? oracle::history_of(oracle::random_transactions(
                                       dice, {.object = GetParam(), .transactions_min = 2, .transactions_max = 4, .length_max = 3}))
                                 : oracle::history_of(oracle::random_plan(dice, {.object = GetParam(), .steps_min = 4, .steps_max = 9}));
    const HistoryOrErrors history = native::as_calls(built_in, own);
    if (!history) continue;  // it begins with a value of its own
    for (const Model* model : {&kLinearizable, &kSequential, &kStrictSerializable, &kAdyaSerializable}) {
      if (!not_applicable(*history, *model).empty()) continue;
      const Verdict verdict = check(*history, *model, {.witness = true});
      EXPECT_EQ(verdict.answer, check(built_in, *model, {.explain = false}).answer) << model->id << ", round " << round;
      Budget budget{Limits{}};
      const Result<std::string, std::string> certificate = certificate::make(*history, verdict, budget);
      ASSERT_TRUE(certificate) << certificate.error() << ", round " << round;
      EXPECT_EQ(verify::verify(*history, *certificate).outcome, verify::Ruling::accepted) << *certificate;
      if (verdict.answer == Answer::satisfied) {  // whatever part of it is named, that proves nothing
        std::string lines =
            "clio-certificate 1\nmodel " + std::string(model->id) + "\nverdict violated\nhistory " + digest(*history) + "\nonly";
        const std::size_t before = lines.size();
        for (std::size_t i = 0; i < history->size(); ++i) {
          if (history->status(id_at<OpId>(i)) != Status::fail && dice.chance(50)) lines += " " + std::to_string(i);
        }
        EXPECT_TRUE(lines.size() == before || verify::verify(*history, lines + "\n").outcome == verify::Ruling::refused) << lines;
        continue;
      }
      ++violated;
      // A space before each number, and four above them.
      named_in_part += std::count(certificate->begin(), certificate->end(), ' ') < static_cast<std::ptrdiff_t>(history->size()) ? 1 : 0;
    }
  }
  EXPECT_GT(violated, 20);
  EXPECT_GT(named_in_part, 10);
}

INSTANTIATE_TEST_SUITE_P(As, OwnObjects, testing::Values(Object::queue, Object::stack, Object::list),
                         [](const auto& of) { return std::string(name_of(of.param)); });

}  // namespace
}  // namespace clio

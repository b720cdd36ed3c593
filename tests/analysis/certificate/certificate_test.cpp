// Certificates of true verdicts are made and accepted, on every sample history and on random ones; of a false verdict none can be made.
#include "src/analysis/certificate/certificate.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "adapters/format.hpp"
#include "adapters/formats/native/native.hpp"
#include "checker/check.hpp"
#include "src/analysis/verify/verify.hpp"
#include "tests/analysis/certificate/random_transactions.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/oracle/reference_transactions.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

verify::Ruling verified(const History& history, const std::string& certificate) { return verify::verify(history, certificate).outcome; }

class SampleCertificates : public testing::TestWithParam<std::string> {};

TEST(Certificates, ProveAViolationOfLinearizableAcrossKeys) {
  for (const char* text : {"P1: W(x)1\nP1:     R(y)-\nP2: W(y)1\nP2:     R(x)-",
                           "# object: counter\nP1: A(x)1\nP1:     R(y)0\nP2: A(y)1\nP2:     R(x)0"}) {
    const History history = test::history_of(text);
    Budget budget{Limits{}};
    const Result<std::string, std::string> proof = certificate::make(history, check(history, kLinearizable), budget);
    ASSERT_TRUE(proof.has_value()) << proof.error();
    EXPECT_EQ(verify::verify(history, *proof).message, "linearizable is violated");
  }
}

TEST(Certificates, OfLinearizableSayIfTheyCoverOnlyEachKey) {
  const auto message_for = [](const char* text) {
    const History history = test::history_of(text);
    Budget budget{Limits{}};
    return verify::verify(history, certificate::make(history, check(history, kLinearizable), budget).value()).message;
  };
  EXPECT_EQ(message_for("P1: W(x)1 R(y)-"), "linearizable is satisfied");
  EXPECT_EQ(message_for("P1: W(x)1\nP1:     R(y)-"), "linearizable is satisfied for each key; the order across keys is not certified");
}

TEST_P(SampleCertificates, AreMadeAndAcceptedForEveryModelThatIsJudged) {
  const auto loaded = load(GetParam());
  ASSERT_TRUE(loaded);
  const History& history = loaded->history;
  for (const Model* model : history.transactional() ? transaction_models() : operation_models()) {
    if (!not_applicable(history, *model).empty()) continue;
    const Verdict verdict = check(history, *model, {.witness = true});
    Budget budget({});
    const auto certificate = certificate::make(history, verdict, budget);
    if (history.has_scans()) {
      EXPECT_EQ(certificate ? "made" : certificate.error(), "certificates do not support scans");
      continue;
    }
    if (history.object() == Object::counter && model->unit == Unit::either) {
      EXPECT_EQ(certificate ? "made" : certificate.error(), "the results of a counter do not reveal which operations they saw; this model needs to know which write each read saw");
      continue;
    }
    ASSERT_TRUE(certificate) << verdict.model->id << ": " << certificate.error();
    EXPECT_EQ(verified(history, *certificate), verify::Ruling::accepted) << verdict.model->id << "\n" << *certificate;
  }
}

std::vector<std::string> sample_files() {
  const auto found = histories_at((fs::path(test::source_dir()) / "histories").string());
  std::vector<std::string> files = found ? *found : std::vector<std::string>();
  std::erase_if(files, [](const std::string& file) { return file.find("/scenarios/") != std::string::npos; });  // how runs are made, not histories
  return files;
}

INSTANTIATE_TEST_SUITE_P(All, SampleCertificates, testing::ValuesIn(sample_files()), [](const auto& tested) {
  std::string name = fs::path(tested.param).lexically_relative(fs::path(test::source_dir()) / "histories").generic_string();
  std::replace_if(
      name.begin(), name.end(), [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; }, '_');
  return name;
});

TEST(Certificates, AreMadeOfListsThatShowAnAppendTwice) {
  const History history = test::history_of("# object: list\nP1: A(x)1       R(x)[]\nP2: A(x)2 A(x)3\nP3:                    R(x)[2,3,2]");
  for (const Model* model : {&kLinearizable, &kSequential, &kCache}) {
    Budget budget({});
    const auto certificate = certificate::make(history, check(history, *model), budget);
    ASSERT_TRUE(certificate) << model->id << ": " << certificate.error();
    EXPECT_NE(certificate->find("verdict violated"), std::string::npos);
  }
}

class StalenessCertificates : public testing::TestWithParam<Object> {};

TEST_P(StalenessCertificates, ProveTheVerdictForTheirOwnBoundOnly) {
  oracle::Dice dice(test::random_seed(36));
  std::size_t bound_matters = 0;
  for (std::size_t i = 0, count = test::random_count(400); i < count; ++i) {
    const oracle::Plan plan = oracle::random_plan(dice, {.object = GetParam(), .steps_min = 3, .steps_max = 7});
    const Time bound = dice.between(1, 12);
    const History plain = oracle::history_of(plan), history = with_staleness(oracle::history_of(plan), bound);
    if (!not_applicable(history, kBoundedStaleness).empty()) continue;
    SCOPED_TRACE(oracle::show(plan));
    const Verdict verdict = check(history, kBoundedStaleness);
    Budget budget({});
    const auto made = certificate::make(history, verdict, budget);
    ASSERT_TRUE(made) << made.error();
    EXPECT_EQ(verified(plain, *made), verify::Ruling::accepted);
    EXPECT_EQ(verified(with_staleness(oracle::history_of(plan), bound + 1), *made), verify::Ruling::refused);
    if (check(plain, kLinearizable).answer == verdict.answer) continue;
    ++bound_matters;
    const std::string line = "staleness " + std::to_string(bound);
    EXPECT_EQ(verified(plain, std::string(*made).replace(made->find(line), line.size(), "staleness 0")), verify::Ruling::refused);
  }
  EXPECT_GT(bound_matters, 0u);
}

INSTANTIATE_TEST_SUITE_P(All, StalenessCertificates, testing::Values(Object::register_, Object::set, Object::list, Object::counter, Object::text));

class RandomCertificates : public testing::TestWithParam<Object> {};

TEST_P(RandomCertificates, ExistForTheTrueVerdictAndForNoOther) {
  oracle::Dice dice(test::random_seed(4711));
  const std::size_t count = test::random_count(GetParam() == Object::register_ ? 1500 : 300);
  std::size_t satisfied = 0, violated = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const oracle::Plan plan = oracle::random_plan(dice, {.object = GetParam(), .steps_min = 3, .steps_max = 7});
    const History history = oracle::history_of(plan);
    const oracle::Reference reference(history);
    for (const Model* model : operation_models()) {
      if (!not_applicable(history, *model).empty()) continue;
      const bool holds = reference.satisfies(*model);
      ++(holds ? satisfied : violated);
      for (const bool claimed : {true, false}) {
        const Verdict verdict{.model = model, .answer = claimed ? Answer::satisfied : Answer::violated};
        Budget budget({});
        const auto certificate = certificate::make(history, verdict, budget);
        const bool expected = claimed == holds;
        // A value that was appended twice to a list, and read: replay_test.cpp has what is certified of it, with the verdict's evidence.
        const bool twice = !certificate && (certificate.error().find("appended twice") != std::string::npos || certificate.error().find("rejected the verdict's evidence") != std::string::npos);
        if (!twice) {
          ASSERT_EQ(certificate.has_value(), expected) << model->id << (claimed ? " satisfied\n" : " violated\n") << (certificate ? *certificate : certificate.error()) << "\n" << oracle::show(plan);
        }
      }
    }
  }
  EXPECT_GT(satisfied, count / 10);
  EXPECT_GT(violated, count / 10);
}

INSTANTIATE_TEST_SUITE_P(Objects, RandomCertificates, testing::Values(Object::register_, Object::set, Object::list), [](const auto& tested) { return tested.param == Object::register_ ? std::string("register") : std::string(name_of(tested.param)); });

class RandomTransactions : public testing::TestWithParam<Object> {};

TEST_P(RandomTransactions, HaveCertificatesOfTheTrueVerdictAndOfNoOther) {
  oracle::Dice dice(test::random_seed(815));
  const std::size_t count = test::random_count(600);
  std::map<std::string_view, std::array<std::size_t, 2>> seen;
  for (std::size_t i = 0; i < count; ++i) {
    const History history = test::random_transactions(dice, GetParam());
    const oracle::TransactionReference reference(history);
    for (const Model* model : transaction_models()) {
      if (!not_applicable(history, *model).empty()) continue;
      const bool holds = reference.satisfies(*model);
      ++seen[model->id][holds];
      for (const bool claimed : {true, false}) {
        Budget budget({});
        const auto certificate = certificate::make(history, {.model = model, .answer = claimed ? Answer::satisfied : Answer::violated}, budget);
        std::ostringstream text;
        if (certificate.has_value() != (claimed == holds)) (void)write_native(history, text, {});
        ASSERT_EQ(certificate.has_value(), claimed == holds) << model->id << (claimed ? " satisfied\n" : " violated\n") << (certificate ? *certificate : certificate.error()) << "\n" << text.str();
      }
    }
  }
  for (const auto& [model, answers] : seen) {
    EXPECT_GT(answers[0], count / 100) << model;
    EXPECT_GT(answers[1], count / 100) << model;
  }
}

INSTANTIATE_TEST_SUITE_P(Objects, RandomTransactions, testing::Values(Object::register_, Object::set, Object::list),
                         [](const auto& tested) { return tested.param == Object::register_ ? std::string("register") : std::string(name_of(tested.param)); });

}  // namespace
}  // namespace clio

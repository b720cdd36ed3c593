// Certificates of right verdicts that only break a rule which came after version 0.5.0.
#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "checker/history/digest.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "src/migrations/certificate.hpp"

namespace clio::certificate {
namespace {

/// The answer of `clio verify` to a certificate of "satisfied".
verify::Answer ruling_on(const std::string& rows, const std::string& model, const std::string& lines) {
  const Loaded loaded = load_bytes("h.csv", "process,op,value,call,return\n" + rows, {.allow_untested = true}).value();
  const History& history = loaded.history;
  const std::string text = "clio-certificate 1\nmodel " + model + "\nverdict satisfied\nhistory " + digest(history) + "\n" + lines;
  const verify::Answer refusal = verify::verify(history, text);
  EXPECT_EQ(refusal.outcome, verify::Ruling::refused) << text;
  return migrations::migrated_certificate(text, refusal, loaded);
}

/// The answer of `clio verify` to a certificate of "violated" that 0.7.0 wrote with --version-order. `proof` begins with the digest.
verify::Answer ruling_by_versions(const std::string& table, const std::string& model, const std::string& proof) {
  const Loaded loaded = load_bytes("h.csv", table, {.allow_untested = true}).value();
  const History& history = loaded.history;
  const std::string text = "clio-certificate 1\nmodel " + model + "\nverdict violated\nversion-order\nhistory " + proof + "# rules 2\n";
  const verify::Answer refusal = verify::verify(history, text);
  EXPECT_EQ(refusal.outcome, verify::Ruling::refused) << text;
  return migrations::migrated_certificate(text, refusal, loaded);
}

TEST(Migration, AcceptsAProofByAnIgnoredVersionOnlyIfThereIsAnother) {
  const verify::Answer right = ruling_by_versions(
      "process,op,key,value,expected,success,call,return,version\n0,write,x,2,,,0,1,2\n0,cas,x,2,2,true,2,3,2\n0,read,x,9,,,4,5,\n",
      "sequential", "40ea4cdf21b57251\nread 1\n");
  EXPECT_EQ(right.outcome, verify::Ruling::accepted) << right.message;
  const verify::Answer wrong = ruling_by_versions("process,op,key,value,call,return,version\n0,read,x,,0,1,2\n0,delete,x,,2,3,2\n",
                                                  "linearizable", "7419c84a2e65aecd\natom source 0 1\nread 0\nbase 0 0 s1 r0\n");
  EXPECT_EQ(wrong.outcome, verify::Ruling::refused);
  EXPECT_NE(wrong.message.find("linearizable is satisfied"), std::string::npos) << wrong.message;
}

constexpr const char* kTouchingWrites = "a,write,1,0,1\na,write,2,1,2\n";

TEST(Migration, AcceptsAnOrderThatSwapsTouchingOperationsIfAnotherKeepsThem) {
  for (const auto& [model, bound] : {std::pair("linearizable", ""), {"bounded-staleness", "staleness 5\n"}}) {
    const verify::Answer answer = ruling_on(kTouchingWrites, model, std::string(bound) + "order 0 1 0\n");
    EXPECT_EQ(answer.outcome, verify::Ruling::accepted) << answer.message;
    EXPECT_NE(answer.message.find("migrated"), std::string::npos) << answer.message;
  }
}

TEST(Migration, AcceptsASourceInTheReadersFutureIfThereIsAnother) {
  const verify::Answer answer = ruling_on("b,write,1,0,1\na,read,1,2,3\na,write,1,4,5\n", "read-your-writes", "source 1 2\norder 1 0 2\n");
  EXPECT_EQ(answer.outcome, verify::Ruling::accepted) << answer.message;
}

TEST(Migration, RejectsAVerdictThatIsNowWrongAndSaysWhy) {
  const verify::Answer answer = ruling_on(std::string(kTouchingWrites) + "b,read,1,7,8\n", "linearizable", "source 2 0\norder 0 1 0 2\n");
  EXPECT_EQ(answer.outcome, verify::Ruling::refused);
  EXPECT_NE(answer.message.find("linearizable is violated"), std::string::npos) << answer.message;
}

TEST(Migration, RejectsADamagedCertificateOfTheCurrentRulesAlthoughItsVerdictIsRight) {
  for (const std::string lines : {"order 0 1\n", "order 0 1 0 1\n", "order 0 1 0\n"})
    EXPECT_EQ(ruling_on(kTouchingWrites, "linearizable", lines + std::string(kCurrentRules)).outcome, verify::Ruling::refused) << lines;
}

TEST(Migration, RejectsACertificateOfAnotherHistory) {
  const Loaded loaded = load_bytes("h.csv", "process,op,value,call,return\na,read,,0,1\n").value();
  const std::string text = "clio-certificate 1\nmodel linearizable\nverdict satisfied\nhistory 0123456789abcdef\n";
  EXPECT_EQ(migrations::migrated_certificate(text, verify::verify(loaded.history, text), loaded).outcome, verify::Ruling::refused);
}

}  // namespace
}  // namespace clio::certificate

// Certificates that version 0.5.0 wrote. Those of a verdict that was corrected since are rejected with the reason, and the others accepted.
#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "src/analysis/verify/verify.hpp"
#include "tests/support/histories.hpp"

namespace clio::certificate {
namespace {

struct OldCertificate {
  std::string history, text;
  std::string reason;  ///< empty: it is right
};

const OldCertificate kOldCertificates[] = {
    {"P1: W(x)3 R(x)- D(x)", "model read-your-writes\nverdict satisfied\nhistory 68036822d4a22780\nsource 1 2\norder 0 0 2\n",
     "it would read from a later write of its own process"},
    {"# object: list\nP1: [R(l)[1,2]] [A(l)1]\nP2: [A(l)2]",
     "model monotonic-reads\nverdict satisfied\nhistory ca81c5e539d431c7\nsource 0 2\norder 0 1 2\n",
     "its result contains an element that its own process appended only later"},
    {"P1: W(x)1\nP1:     R(x)-", "model linearizable\nverdict satisfied\nhistory bed04ead40556050\nsource 1 initial\norder 0 1 0\n",
     "the session order of a process"},
    {"# object: list\nP1: [A(m)7] [A(l)1]\nP2: [A(l)2]\nP3: [R(l)[1,2]] [R(m)[]]",
     "model causal-convergent\nverdict satisfied\nhistory 2862c64007be8393\nsource 3 2\nsource 4 initial\norder 0 0 1 2 3 4\n",
     "it must see a later write than its source"},
    {"# object: list\nP1: A(m)7 A(l)1\nP2: A(l)2\nP3: R(l)[1,2] R(m)[]",
     "model causal-convergent\nverdict satisfied\nhistory 999b9ffeb7d85bb2\nsource 3 2\nsource 4 initial\norder 0 0 1 2 3 4\n",
     "does not match the appends that it must see"},
    {"# object: list\nP1: A(l)1 R(l)[1]\nP2: A(l)2 R(l)[2]",
     "model causal-convergent\nverdict violated\nhistory 1eccf7969182b5c4\nread 3\n",
     "a list read need not be a prefix of the longest one"},
    {"# object: list\nP1: A(l)1 R(l)[]",
     "model read-your-writes\nverdict violated\nhistory 2c69447ba378b989\natom source 1 initial\nread 1\nsees 0 1 initial 0 s1\n", ""},
    {"# object: list\nP1: A(l)1 R(l)[1]", "model monotonic-writes\nverdict satisfied\nhistory 2cda1b4f7eeed0cd\nsource 1 0\norder 0 0\n",
     ""},
};

TEST(OldCertificates, AreRejectedExactlyIfTheirVerdictWasWrong) {
  for (const OldCertificate& old : kOldCertificates) {
    const verify::Answer answer = verify::verify(test::history_of(old.history), "clio-certificate 1\n" + old.text);
    EXPECT_EQ(answer.outcome, old.reason.empty() ? verify::Ruling::accepted : verify::Ruling::refused) << old.history;
    EXPECT_NE(answer.message.find(old.reason), std::string::npos) << answer.message;
  }
}

TEST(OldCertificates, HaveSuccessorsThatProveTheRightVerdict) {
  for (const OldCertificate& old : kOldCertificates) {
    const History history = test::history_of(old.history);
    const std::string model = old.text.substr(6, old.text.find('\n') - 6);
    const Verdict verdict = check(history, *model_named(model), {.witness = true});
    Budget budget{Limits{}};
    const Result<std::string, std::string> made = make(history, verdict, budget);
    ASSERT_TRUE(made) << old.history << ": " << made.error();
    EXPECT_EQ(old.text.contains("verdict " + std::string(name_of(verdict.answer))), old.reason.empty()) << old.history;
  }
}

}  // namespace
}  // namespace clio::certificate

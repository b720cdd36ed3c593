// Certificates that earlier versions wrote are still verified.
#include <gtest/gtest.h>

#include <string>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

TEST(StoredCertificates, OfEtcdReportsAreVerifiedOnTheObjectTheyWereMadeFor) {
  const test::TemporaryFolder folder;
  const auto report_with = [&](const std::string& revision) {
    return folder.write("report.json", R"({"ClientId":1,"Input":{"Type":"leaseGrant","LeaseGrant":{"LeaseID":7}},"Call":0,)"
                                       R"("Output":{"Revision":)" +
                                           revision + "},\"Return\":1}\n");
  };
  const std::string certificate =
      folder.write("old.cert", "clio-certificate 1\nmodel linearizable\nverdict satisfied\nhistory 19da0065dfd3d8ff\norder 0 0\n");
  const test::Said said = test::run_clio({"verify", certificate, report_with("1")});
  EXPECT_EQ(said.status, 0) << said.text;
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "uses the object type 'etcd',", said.text);
  EXPECT_EQ(test::run_clio({"verify", "--object", "etcd", certificate, report_with("1")}).status, 0);
  EXPECT_EQ(test::run_clio({"verify", certificate, report_with("2")}).status, 1);
}

}  // namespace
}  // namespace clio

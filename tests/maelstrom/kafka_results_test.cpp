#include "src/maelstrom/kafka_results.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/maelstrom/maelstrom.hpp"

namespace clio::maelstrom {
namespace {

/// Of operations that follow each other, one in each millisecond: the function, the invocation's value and the completion's.
KafkaResults kafka_results_of(const std::vector<std::vector<std::string>>& operations) {
  std::string text;
  for (std::size_t i = 0; i < 2 * operations.size(); ++i) {
    text += "{:process 0, :time " + std::to_string((i + 1) * 500'000) + ", :type :" + (i % 2 == 0 ? "invoke" : "ok") +
            ", :f :" + operations[i / 2][0] + ", :value " + operations[i / 2][1 + i % 2] + "}\n";
  }
  const std::size_t size = text.size();
  text.append(kPaddingBytes, '\0');
  return kafka_results(read_maelstrom(std::string_view(text).substr(0, size)).value());
}

const std::vector<std::string> kKafkaSend{"send", R"([[:send "a" 1]])", R"([[:send "a" [0 1]]])"};

TEST(KafkaResults, OfAValidRunHaveEmptyListsOfErrorTypes) {
  for (const KafkaResults& results :
       {kafka_results_of({kKafkaSend, {"poll", "[[:poll]]", R"([[:poll {"a" [[0 1]]}]])"}}), kafka_results_of({})}) {
    EXPECT_EQ(results.validity, Validity::valid);
    EXPECT_TRUE(results.findings.empty());
    ASSERT_EQ(results.members.size(), 2U);
    EXPECT_EQ(results.members[0].name + " " + results.members[0].edn + " " + results.members[0].json, "bad-error-types () []");
  }
}

TEST(KafkaResults, HaveAFindingAndAMemberForEachAnomaly) {
  const KafkaResults results = kafka_results_of({kKafkaSend, {"poll", "[[:poll]]", R"([[:poll {"a" [[1 2]]}]])"}});
  EXPECT_EQ(results.validity, Validity::invalid);
  ASSERT_EQ(results.findings.size(), 2U);
  EXPECT_EQ(results.findings[0].kind, "unsent-message");
  EXPECT_NE(results.findings[0].stricter, "");
  EXPECT_EQ(results.findings[1].kind, "lost-write");
  EXPECT_EQ(results.findings[1].stricter, "");
  EXPECT_EQ(results.findings[1].operations, (std::vector<std::size_t>{0, 1}));
  EXPECT_EQ(results.findings[1].at, 2 * kMillisecond);
  ASSERT_EQ(results.members.size(), 4U);
  EXPECT_EQ(results.members[1].edn, "(:lost-write :unseen :unsent-message)");
  EXPECT_TRUE(results.members[3].edn.starts_with(R"({:count 1, :errs ({:key "a", :text "Process 0 sent 1 at offset 0)"));
}

TEST(KafkaResults, AreUnknownWithoutFinalPollsOrWithAMalformedOffset) {
  for (const char* answer : {R"([[:send "a" [0 1]]])", R"([[:send "a" [18446744073709551615 1]]])"}) {
    const KafkaResults results = kafka_results_of({{"send", kKafkaSend[1], answer}});
    EXPECT_EQ(results.validity, Validity::unknown);
    ASSERT_EQ(results.findings.size(), 1U);
    EXPECT_EQ(results.findings[0].validity, Validity::unknown);
  }
}

}  // namespace
}  // namespace clio::maelstrom

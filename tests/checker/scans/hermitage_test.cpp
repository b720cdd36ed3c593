// Hermitage's cases (histories/hermitage) get the verdicts that its table implies: the database's level holds, and a case that the level
// does not prevent violates the next model, under the case's name.
#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

struct HermitageCase {
  const char* file;
  const Model* holds;  ///< null for READ UNCOMMITTED
  const Model* violated = nullptr;
  const char* name = "";
};

const HermitageCase kCases[] = {
    {"g0_prevented", &kReadCommitted},
    {"g1a", nullptr, &kAdyaReadCommitted, "aborted-read (G1a)"},
    {"g1a_prevented", &kReadCommitted},
    {"g1b", nullptr, &kAdyaReadCommitted, "intermediate-read (G1b)"},
    {"g1b_prevented", &kReadCommitted},
    {"g1c", nullptr, &kAdyaReadCommitted, "circular-information-flow (G1c)"},
    {"g1c_prevented", &kReadCommitted},
    {"otv", nullptr, &kReadCommitted, "fractured-read (G-single)"},
    {"otv_prevented", &kReadCommitted},
    {"pmp", &kReadCommitted, &kSnapshotIsolation, "predicate-many-preceders (G-single)"},
    {"pmp_prevented", &kSnapshotIsolation},
    {"pmp_write_postgres", &kReadCommitted, &kSnapshotIsolation, "(G-single)"},
    {"pmp_write_mysql", &kReadCommitted, &kSnapshotIsolation, "(G-single)"},
    {"pmp_write_prevented", &kSnapshotIsolation},
    {"p4", &kReadCommitted, &kSnapshotIsolation, "lost-update (G-single)"},
    {"p4_prevented", &kSerializable},
    {"g_single", &kReadCommitted, &kSnapshotIsolation, "(G-single)"},
    {"g_single_prevented", &kSnapshotIsolation},
    {"g_single_predicate_prevented", &kSnapshotIsolation},
    // The table has monotonic atomic view for this level. But the delete has seen T2, and the read after it has not.
    {"g_single_write", &kAdyaReadCommitted, &kSnapshotIsolation, "(G-single)"},
    {"g2_item", &kSnapshotIsolation, &kSerializable, "write-skew (G2-item)"},
    {"g2_item_prevented", &kSerializable},
    {"g2", &kSnapshotIsolation, &kSerializable, "phantom (G2)"},
    {"g2_prevented", &kSerializable},
    {"g2_read_only_prevented", &kSerializable},
};

TEST(Hermitage, HasTheVerdictsOfItsTable) {
  const std::string folder = test::source_dir() + "/histories/hermitage/";
  EXPECT_EQ(histories_at(folder).value().size(), std::size(kCases));
  for (const HermitageCase& one : kCases) {
    SCOPED_TRACE(one.file);
    const History history = load(folder + one.file + ".jsonl").value().history;
    EXPECT_TRUE(one.holds == nullptr || check(history, *one.holds).answer == Answer::satisfied);
    if (one.violated == nullptr) continue;
    const Verdict verdict = check(history, *one.violated);
    ASSERT_TRUE(verdict.counterexample);
    EXPECT_TRUE(name_of(*verdict.counterexample).ends_with(one.name)) << name_of(*verdict.counterexample);
  }
}

}  // namespace
}  // namespace clio

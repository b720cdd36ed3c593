// What explanations say about the elements of sets, lists and texts.
#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "checker/explain/object_story.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

/// "anomaly of the blamed operation: sentence", with all operations as the core.
std::string element_story(const std::string& object, const std::string& picture, const Model& model = kLinearizable) {
  const History history = history_of("# object: " + object + "\n" + picture);
  EXPECT_EQ(check(history, model, {.explain = false}).answer, Answer::violated) << picture;
  Budget budget{Limits{}};
  const std::optional<Story> story = story_of_object(history, model, participants_of(history), Words(history, {}), budget);
  if (!story) return "nothing";
  return std::string(name_of(story->anomaly)) + " of " + std::to_string(index(story->blamed)) + ": " + story->explanation;
}

TEST(TextStory, NamesAnAppendThatWasAppliedTwice) {
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)b R(k)abb A(k)c R(k)abbc"),
            "duplicate-elements of 2: P1's read shows b twice; it was appended once.");
}

TEST(TextStory, NamesAPieceWithoutASource) {
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)b R(k)azzb"), "thin-air-read of 2: P1's read shows zz, but nobody had appended it.");
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)b! R(k)ab"), "aborted-read of 2: P1's read shows b, but P1's append of it failed.");
  EXPECT_EQ(element_story("text", "P1: W(k)a! R(k)a"), "aborted-read of 1: P1's read shows a, but P1's write of it failed.");
  EXPECT_EQ(element_story("text", "P1: R(k)a A(k)a"), "future-read of 0: P1's read shows a, but P1 appended it only later.");
}

TEST(TextStory, NamesATornAppend) {
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)bc R(k)ab"),
            "thin-air-read of 2: P1's read shows b, which is only a part of P1's append of bc.");
}

TEST(TextStory, PrefersAnOldTextToAPieceFromTheFuture) {
  EXPECT_EQ(element_story("text", "P1: W(k)ab W(k)a R(k)ab A(k)b"),
            "stale-read of 2: P1's read shows a stale value, though P1 itself had written a before.");
}

TEST(ListStory, ShowsWhereLongElementsDiffer) {
  const std::string side(60, 'p'), a = side + "1" + side, b = side + "2" + side;
  const std::string told = element_story("list", "P1: A(l)" + a + " A(l)" + b + " R(l)[" + b + "," + a + "]");
  EXPECT_NE(told.find("p1p"), std::string::npos) << told;
  EXPECT_NE(told.find("p2p"), std::string::npos) << told;
}

TEST(TextStory, NamesPiecesInTheWrongOrder) {
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)b\nP2: R(k)ba", kSequential),
            "order-violation of 2: P2's read shows b before a, which P1 had appended first.");
  EXPECT_EQ(element_story("text", "P1: A(k)a R(k)ab\nP2: A(k)b R(k)ba"),
            "divergence of 3: P1's read shows a first, but P2's read shows b at that position.");
}

TEST(TextStory, KnowsThatAWriteResetsTheText) {
  EXPECT_EQ(element_story("text", "P1: A(k)a W(k)w A(k)b A(k)c R(k)wb"),
            "stale-read of 4: P1's read misses c, though P1 itself had appended it before.");
  EXPECT_EQ(element_story("text", "P1: A(k)a W(k)w R(k)a R(k)w"),
            "stale-read of 2: P1's read shows a stale value, though P1 itself had written w before.");
  EXPECT_EQ(element_story("text", "P1: A(k)a W(k)w R(k)wa"),
            "order-violation of 2: P1's read shows w before a, which P1 had appended first.");
}

TEST(TextStory, CutsPiecesThatArePrefixesOfEachOther) {
  EXPECT_EQ(element_story("text", "P1: A(k)a A(k)ab R(k)aabab"),
            "duplicate-elements of 2: P1's read shows ab twice; it was appended once.");
}

TEST(TextStory, SaysNothingIfTheCutIsAmbiguous) { EXPECT_EQ(element_story("text", "P1: A(k)a A(k)aa R(k)aaaa"), "nothing"); }

TEST(ListStory, TellsALostAppendFromAStaleRead) {
  EXPECT_EQ(element_story("list", "P1: A(l)1 A(l)2 R(l)[1] R(l)[1] R(l)[1]"),
            "lost-write of 1: P1's acknowledged append of 2 is lost: P1's read misses it, and so do 2 later reads.");
  EXPECT_EQ(element_story("list", "P1: A(l)1 A(l)2 R(l)[2]"),
            "lost-write of 0: P1's acknowledged append of 1 is lost: P1's read misses it, but shows the later 2.");
  EXPECT_EQ(element_story("list", "P1: A(l)1 A(l)2 R(l)[1] R(l)[1] R(l)[1,2]"),
            "stale-read of 2: P1's read misses 2, though P1 itself had appended it before.");
}

TEST(ListStory, FindsWhichOfEqualAppendsWasLost) {
  EXPECT_EQ(element_story("list", "P1: A(l)1 A(l)2 A(l)1 A(l)3 A(l)1 R(l)[1,2,3,1]"),
            "lost-write of 2: P1's acknowledged append of 1 is most likely lost: P1's read has one copy too few, but shows the later 3.");
}

TEST(ListStory, CountsEqualAppends) {
  EXPECT_EQ(element_story("list", "P1: A(l)1 A(l)1 R(l)[1,1,1]"),
            "duplicate-elements of 2: P1's read shows 3 copies of 1; it was appended twice.");
}

TEST(ListStory, SpeaksForTheSessionGuaranteesToo) {
  const Verdict verdict = check(history_of("# object: list\nP1: A(l)1 A(l)2\nP2: R(l)[2,1]"), kMonotonicWrites);
  const Counterexample told = verdict.counterexample.value_or(Counterexample{});
  EXPECT_EQ(name_of(told) + ": " + told.explanation,
            "monotonic-writes-violation: P2's read shows 2 before 1, which P1 had appended first.");
  EXPECT_EQ(told.degraded, "");
}

TEST(SetStory, TellsALostUpdateFromAStaleRead) {
  EXPECT_EQ(element_story("set", "P1: A(s)1 X(s)1 R(s)[1] R(s)[1]"),
            "lost-write of 1: P1's acknowledged remove of 1 is lost: P1's read still shows it, and so does another read.");
  EXPECT_EQ(element_story("set", "P1: A(s)1 R(s)[] R(s)[1]"), "stale-read of 1: P1 did not find 1, though P1 itself had added it before.");
}

TEST(SetStory, UsesATimedOutAddOnlyOnce) {
  EXPECT_EQ(element_story("set", "P1: A(s)1?\nP2:        R(s)[1] X(s)1 R(s)[1]"),
            "stale-read of 3: P2's read shows 1, though P2 itself had removed it before.");
}

TEST(SetStory, BlamesTheReadThatOnlyAnOldTimeoutWouldExplain) {
  EXPECT_EQ(element_story("set", "P1: A(s)1?\nP2:        A(s)1 X(s)1 R(s)[1] R(s)[]"),
            "stale-read of 3: P2's read shows 1, though P2 itself had removed it before.");
}

TEST(SetStory, LooksAtTheWholeHistoryIfReadsWereCutDown) {
  std::string adds, all;
  for (int i = 0; i < 80; ++i) adds += " A(s)" + std::to_string(i), all += i == 7 ? "" : "," + std::to_string(i);
  const std::string without = " R(s)[" + all.substr(1) + "]", with = " R(s)[7" + all + "]";
  const auto told = [&](const std::string& reads) {
    return check(history_of("# object: set\nP1:" + adds + reads), kLinearizable).counterexample.value_or(Counterexample{});
  };
  EXPECT_EQ(told(without + with).explanation, "P1 did not find 7, though P1 itself had added it before.");
  EXPECT_EQ(told(without + without).explanation, "P1's acknowledged add of 7 is lost: P1's read misses it, and so does another read.");
}

// A story claims a violation, so a history that satisfies the model must have none.
TEST(ElementStory, IsNeverToldOfACorrectHistory) {
  oracle::Dice dice(random_seed(37));
  std::size_t correct = 0, told = 0;
  for (const Object object : {Object::set, Object::list, Object::text}) {
    for (std::size_t i = 0; i < random_count(400); ++i) {
      const oracle::Plan plan = oracle::random_plan(dice, {.object = object, .steps_min = 3, .steps_max = 8});
      const History history = oracle::history_of(plan);
      for (const Model* model : {&kLinearizable, &kSequential, &kCache, &kRegular}) {
        const Answer answer = check(history, *model, {.explain = false}).answer;
        if (answer == Answer::unknown) continue;
        Budget budget{Limits{}};
        const std::optional<Story> story = story_of_object(history, *model, participants_of(history), Words(history, {}), budget);
        correct += answer == Answer::satisfied ? 1 : 0;
        if (!story) continue;
        ++told;
        ASSERT_EQ(answer, Answer::violated) << model->id << ": " << story->explanation << "\n" << show(plan);
        ASSERT_NE(story->blamed, kNoOp) << story->explanation;
      }
    }
  }
  EXPECT_GT(std::min(correct, told), 300U);
}

}  // namespace
}  // namespace clio::test

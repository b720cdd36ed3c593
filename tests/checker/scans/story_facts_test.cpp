// A story is false if the facts that it tells fit the model. So each random violation is cut down to the reads that its story tells, and
// the reference must still find it violated. Stories that say that they leave something out are passed over.
#include <gtest/gtest.h>

#include <map>
#include <regex>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/history/scan.hpp"
#include "tests/checker/scans/native_text.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio {
namespace {

/// Three or four transactions on two keys, each of a process of its own. They read from random snapshots, and write 101, 102, ...
std::string stale_transactions(oracle::Dice& dice) {
  std::vector<std::map<std::string, std::string>> states{{{"kx", "null"}, {"ky", "null"}}};
  std::string text;
  int values = 100;
  for (std::size_t t = 0, count = 3 + dice.below(2); t < count; ++t) {
    const auto snapshot = states[dice.below(states.size())];
    states.push_back(states.back());
    std::string reads, writes;
    for (const auto& [key, value] : snapshot) {
      const std::string row = value == "null" ? "" : "[\"" + key + "\"," + value + "]";
      if (dice.chance(55)) {
        reads += dice.chance(70) ? R"(,{"op":"read","key":")" + key + R"(","value":)" + value + "}"
                                 : R"(,{"op":"scan","prefix":")" + key + R"(","value":[)" + row + "]}";
      }
      if (dice.chance(35))
        writes += R"(,{"op":"write","key":")" + key + R"(","value":)" + (states.back()[key] = std::to_string(++values)) + "}";
    }
    if (!(reads + writes).empty()) text += R"({"process":"T)" + std::to_string(t) + R"(","txn":[)" + (reads + writes).substr(1) + "]}\n";
  }
  return text;
}

/// Whether a clause about the read's process tells what it returned, or that it missed a write of its key.
bool tells(const std::string& story, const History& history, OpId read) {
  const bool scans = history.kind(read) == Kind::scan;
  const std::string process = *history.process_name(history.process(read)).as_string();
  const std::string key = *(scans ? *Scan(history, read).prefix : history.key_name(history.key(read))).as_string();
  const Value value = !scans                           ? history.value_at(history.value(read))
                      : rows_of(history, read).empty() ? Value()
                                                       : rows_of(history, read).front().as_array()->back();
  const std::string number = value.to_json();
  const std::string found =
      value.is_null() ? "found no value|did not return " + key : "(read|found|saw T.'s write of) (the newer )?" + number;
  const std::string missed = "missed (T.'s write of \\d+ to )?" + key + "|both read " + key + "|(but not|saw the second)";
  return std::regex_search(story, std::regex(process + "\\b[^;]*?(" + found + "|" + missed + ")"));
}

TEST(Stories, TellFactsThatContradictTheModelOnTheirOwn) {
  const std::regex incomplete("similar result|other read");
  oracle::Dice dice(0x570);
  std::size_t told = 0;
  for (std::uint64_t left = oracle::random_count(1'500, 30'000); left > 0 && !HasFailure(); --left) {
    const std::string text = stale_transactions(dice);
    const History history = test::history_in(text);
    for (const Model* model : {&kSerializable, &kSnapshotIsolation}) {
      const Verdict verdict = check(history, *model);
      if (!verdict.counterexample || std::regex_search(verdict.counterexample->explanation, incomplete)) continue;
      const std::string& story = verdict.counterexample->explanation;
      std::vector<OpId> facts;
      for (std::size_t i = 0; i < history.size(); ++i) {
        if (history.kind(id_at<OpId>(i)) == Kind::write || tells(story, history, id_at<OpId>(i))) facts.push_back(id_at<OpId>(i));
      }
      EXPECT_FALSE(oracle::satisfied_by_definition(sub_history(history, facts).history, *model)) << model->id << ": " << story << "\n"
                                                                                                 << text;
      ++told;
    }
  }
  EXPECT_GT(told, 200U);
}

}  // namespace
}  // namespace clio

// Explanations must find a known fault among repeated values, timeouts and failed updates: its name, and the operation at fault.
//
// CLIO_RANDOM sets the number of histories, up to 1,000, and CLIO_SEED picks other ones. If CLIO_PLANTED_FOLDER names a folder, every
// history with a wrong explanation is written there, instead of being printed.

#include "tests/checker/evidence/planted_faults.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "checker/check.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "tests/checker/evidence/random_evidence.hpp"

namespace clio::test {
namespace {

constexpr std::size_t kHistoriesMax = 1000;  // for each case; more would add hours to the nightly run

struct PlantedCase {
  const char* name;
  FaultyStore store;
  Anomaly anomaly;
};

std::ostream& operator<<(std::ostream& out, const PlantedCase& planted) { return out << planted.name; }

const PlantedCase kPlantedCases[] = {
    {"StaleReadOfRegister", {StoreFault::stale_read, Object::register_}, Anomaly::stale_read},
    {"StaleReadOfCasRegister", {StoreFault::stale_read, Object::register_, true}, Anomaly::stale_read},
    {"StaleReadOfList", {StoreFault::stale_read, Object::list}, Anomaly::stale_read},
    {"StaleReadOfText", {StoreFault::stale_read, Object::text}, Anomaly::stale_read},
    {"StaleReadOfSet", {StoreFault::stale_read, Object::set}, Anomaly::stale_read},
    {"LostWriteOfRegister", {StoreFault::lost_write, Object::register_}, Anomaly::lost_write},
    {"LostWriteOfCasRegister", {StoreFault::lost_write, Object::register_, true}, Anomaly::lost_write},
    {"LostWriteOfList", {StoreFault::lost_write, Object::list}, Anomaly::lost_write},
    {"LostWriteOfText", {StoreFault::lost_write, Object::text}, Anomaly::lost_write},
    {"LostWriteOfSet", {StoreFault::lost_write, Object::set}, Anomaly::lost_write},
    {"DoubledAppendOfList", {StoreFault::doubled_append, Object::list}, Anomaly::duplicate_elements},
    {"DoubledAppendOfText", {StoreFault::doubled_append, Object::text}, Anomaly::duplicate_elements},
    {"DirtyReadOfRegister", {StoreFault::dirty_read, Object::register_}, Anomaly::aborted_read},
    {"DirtyReadOfCasRegister", {StoreFault::dirty_read, Object::register_, true}, Anomaly::aborted_read},
    {"DirtyReadOfList", {StoreFault::dirty_read, Object::list}, Anomaly::aborted_read},
    {"DirtyReadOfText", {StoreFault::dirty_read, Object::text}, Anomaly::aborted_read},
    {"DirtyReadOfSet", {StoreFault::dirty_read, Object::set}, Anomaly::aborted_read},
};

bool is_among(OpId op, const std::vector<OpId>& operations) { return std::ranges::contains(operations, op); }

bool blames_the_culprit(const Counterexample& told, const FaultyHistory& faulty) {
  return is_among(told.blamed, faulty.culprits) && (faulty.doubled == kNoOp || is_among(faulty.doubled, told.shown));
}

/// A stale read that also breaks a session guarantee may have the name of that.
bool has_the_name(Anomaly planted, const Counterexample& told, const History& history) {
  const Model* guarantee = told.anomaly == Anomaly::read_your_writes_violation ? &kReadYourWrites
                           : told.anomaly == Anomaly::non_monotonic_read       ? &kMonotonicReads
                                                                               : nullptr;
  if (planted != Anomaly::stale_read || guarantee == nullptr) return told.anomaly == planted;
  return check(history, *guarantee, {.explain = false}).answer == Answer::violated;
}

class PlantedFaults : public testing::TestWithParam<PlantedCase> {
 protected:
  /// The next violated history that no other fault gives.
  FaultyHistory next_history() {
    while (true) {
      std::optional<FaultyHistory> faulty = faulty_history(GetParam().store, ++seed_);
      if (faulty && !faulty->ambiguous) return *std::move(faulty);
      if (faulty) ++ambiguous_;
    }
  }

  /// Notes an explanation of the latest history if its name or its blamed operation is wrong.
  void note_if_wrong(const FaultyHistory& faulty, const Verdict& verdict) {
    const Counterexample& told = *verdict.counterexample;
    if (has_the_name(GetParam().anomaly, told, faulty.history) && blames_the_culprit(told, faulty)) return;
    const auto place = [&](OpId op) { return op == kNoOp ? std::string("nothing") : "line " + std::to_string(faulty.history.line(op)); };
    ++mistakes_[std::string(name_of(told.anomaly)) + (blames_the_culprit(told, faulty) ? "" : " with another operation")];
    const bool first = details_.empty();
    if (++mistake_count_ <= 5) {
      details_ += "seed " + std::to_string(seed_) + ": planted at " + place(faulty.culprits.front()) +
                  (faulty.doubled == kNoOp ? "" : " (the append is at " + place(faulty.doubled) + ")") + ", but " +
                  std::string(verdict.model->id) + " has " + name_of(told) + " and blames " + place(told.blamed) + ": " +
                  told.explanation.substr(0, 300) + "\n";
    }
    std::ostringstream lines;
    EXPECT_TRUE(write_native(faulty.history, lines).empty());
    if (const char* folder = std::getenv("CLIO_PLANTED_FOLDER")) {
      std::filesystem::create_directories(folder);
      std::ofstream(std::string(folder) + "/" + GetParam().name + "_" + std::to_string(seed_) + ".jsonl") << lines.str();
    } else if (first) {
      first_history_ = "The history of seed " + std::to_string(seed_) + ":\n" + lines.str();
    }
  }

  /// Prints the rate, and fails below 95 of 100.
  void expect_few_mistakes(const std::string& how, std::size_t count) const {
    std::cout << GetParam() << ", " << how << ": " << count - mistake_count_ << " of " << count << " right (" << ambiguous_
              << " ambiguous ones skipped)";
    for (const auto& [mistake, times] : mistakes_) std::cout << "; " << times << " " << mistake;
    std::cout << '\n';
    EXPECT_LE(100 * mistake_count_, 5 * count) << details_ << first_history_;
  }

 private:
  std::uint64_t seed_ = random_seed(0);
  std::size_t ambiguous_ = 0, mistake_count_ = 0;
  std::map<std::string, std::size_t> mistakes_;  // how often each was made
  std::string details_, first_history_;
};

TEST_P(PlantedFaults, AreNamedAndBlamedUnderLinearizable) {
  const std::size_t count = std::min(random_count(100), kHistoriesMax);
  for (std::size_t i = 0; i < count; ++i) {
    const FaultyHistory faulty = next_history();
    const Verdict verdict = check(faulty.history, kLinearizable);
    ASSERT_TRUE(verdict.counterexample);
    note_if_wrong(faulty, verdict);
  }
  expect_few_mistakes("linearizable", count);
}

INSTANTIATE_TEST_SUITE_P(All, PlantedFaults, testing::ValuesIn(kPlantedCases), testing::PrintToStringParamName());

/// Registers only: the weaker models of other objects take about a second for each history.
class PlantedFaultsWithoutAModel : public PlantedFaults {};

TEST_P(PlantedFaultsWithoutAModel, AreNamedAndBlamedInOneBlock) {
  const std::size_t count = std::min(random_count(100), kHistoriesMax);
  // Each step of a search adds to its tables. So this limit cuts off the few long searches of weaker models alike on every machine.
  const auto judge_within = [](const History& history, std::size_t bytes) {
    return judge("planted", history, {.options = {.limits = {.search_memory = bytes, .explain_time = std::nullopt}}, .warn = false});
  };
  std::size_t told_twice = 0;
  for (std::size_t i = 0; i < count; ++i) {
    const FaultyHistory faulty = next_history();
    Judgement judgement = judge_within(faulty.history, 256 << 10);
    if (telling_violations(judgement).empty()) judgement = judge_within(faulty.history, 4 << 20);
    const std::vector<TellingViolation> told = telling_violations(judgement);
    ASSERT_FALSE(told.empty());
    // A second block is due if the first one's picture does not show why sequential or causal is violated.
    const auto is_unexplained = [&](const Model& model) {
      const Verdict* const verdict = verdict_on(judgement, model);
      const std::vector<const Verdict*>& first = told.front().verdicts;
      return verdict->counterexample && std::ranges::none_of(first, [&](const Verdict* v) { return implies(model, *v->model); });
    };
    if (told.size() > 1 && !is_unexplained(kSequential) && !is_unexplained(kCausal)) ++told_twice;
    note_if_wrong(faulty, *told.front().verdicts.front());
  }
  expect_few_mistakes("without a model (" + std::to_string(told_twice) + " told twice)", count);
  EXPECT_LE(100 * told_twice, 5 * count);
}

std::vector<PlantedCase> cases_of_registers() {
  std::vector<PlantedCase> cases(std::begin(kPlantedCases), std::end(kPlantedCases));
  std::erase_if(cases, [](const PlantedCase& planted) { return planted.store.object != Object::register_; });
  return cases;
}

INSTANTIATE_TEST_SUITE_P(Registers, PlantedFaultsWithoutAModel, testing::ValuesIn(cases_of_registers()), testing::PrintToStringParamName());

}  // namespace
}  // namespace clio::test

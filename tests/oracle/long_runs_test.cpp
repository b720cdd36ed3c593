// Histories of 15 to 300 operations, against a plain exact search. Tiny histories skip the stages and most methods; these reach them all.
// CLIO_LONG_RUNS=N compares N histories of each object, beginning with the seed CLIO_FIRST_SEED.
#include "tests/oracle/long_runs.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <string>

#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/linearizable/methods.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/validate/validate.hpp"

namespace clio::oracle {
namespace {

constexpr std::size_t kReferenceStatesMax = 4'000;
constexpr std::uint64_t kEngineStepsMax = 10'000;

/// The methods beside those for linearizability, as findings name them.
constexpr std::string_view kOrderMethods[] = {
    "clusters",          "growing sets",           "reads of texts", "counting",           "values",
    "order of dequeues", "orders of transactions", "along times",    "search for sources", "search by specification",
    "script as queue",   "script as stack"};

std::uint64_t from_environment(const char* name, std::uint64_t otherwise) {
  const char* const text = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): no thread runs yet
  return text == nullptr ? otherwise : std::stoull(text);
}

class LongRuns : public testing::Test {
 protected:
  void compare(const LongRun& run, std::uint64_t seed) {
    const History history = history_of(run);
    const BaseRelations relations(history);
    std::vector<const Model*> models;
    expected_.clear();
    for (const Model* model : {&kLinearizable, &kSequential, &kCache, &kStrictSerializable, &kSerializable, &kAdyaSerializable}) {
      if (!not_applicable(history, *model).empty()) continue;
      const std::optional<bool> holds = has_order(run, *model, kReferenceStatesMax);
      if (!holds) continue;
      models.push_back(model);
      ++compared_[{run.object, model->id}][*holds ? 1 : 0];
      expected_[model] = *holds ? Answer::satisfied : Answer::violated;
      for (const Path path : {Path::fast, Path::guess, Path::search, Path::complete}) compare_path(relations, *model, path);
      if (*model == kSequential && run.object == Object::queue) compare_path(relations, *model, Path::automatic);
      if (*model == kLinearizable && run.keys == 1) compare_later_methods(relations);
      if (*model != kLinearizable || !*holds || relations.gaps()) continue;
      // The engine checks each key, and check() also the order across keys.
      Model across_keys = kLinearizable;
      across_keys.scope = Scope::all_keys;
      const std::optional<bool> has_one_order = has_order(run, across_keys, kReferenceStatesMax);
      if (!has_one_order) models.pop_back();
      if (has_one_order == false) expected_[model] = Answer::violated;
    }
    // check() has its evidence validated. Alone a model has helpers, and together the models settle each other.
    // Without time for shrinking, the validator gets a core as its engine gave it.
    CheckOptions options{.explain = seed % 4 != 0};
    options.limits.time = std::chrono::seconds(1);
    options.limits.explain_time = std::chrono::milliseconds(seed % 4 == 1 ? 10 : 0);
    if (models.empty()) return;
    const Model* const alone = models[seed / 4 % models.size()];
    expect(*alone, check(relations, std::array{alone}, options).front());
    for (const Verdict& verdict : check(relations, models, options)) expect(*verdict.model, verdict);
  }

  std::map<std::string, std::size_t, std::less<>> reached_;                             // by method: how often it decided
  std::map<std::pair<Object, std::string_view>, std::array<std::size_t, 2>> compared_;  // by model: violated and satisfied histories
  std::size_t verdicts_ = 0, unknown_ = 0;

 private:
  void expect(const Model& model, const Verdict& verdict) {
    ++verdicts_;
    unknown_ += verdict.answer == Answer::unknown ? 1 : 0;
    expect(model, verdict.answer, verdict.engine);
  }

  void expect(const Model& model, Answer answer, const std::string& methods) {
    if (answer == Answer::unknown) return;
    EXPECT_EQ(name_of(answer), name_of(expected_.at(&model))) << model.id << " by " << methods;
    for (std::size_t begin = 0, end = 0; begin < methods.size(); begin = end + 2) {
      end = std::min(methods.find(", ", begin), methods.size());
      ++reached_[methods.substr(begin, end - begin)];
    }
  }

  void expect_evidence(const History& history, const Model& model, const Finding& finding) {
    expect(model, finding.answer, finding.engine);
    if (finding.answer == Answer::satisfied) {
      EXPECT_EQ(check_witness(history, model, finding.witness, finding.sources).wrong, "") << model.id << " by " << finding.engine;
    } else if (finding.answer == Answer::violated) {
      EXPECT_NE(validate_counterexample(history, model, finding.core, 2'000), Confirmation::refuted)
          << model.id << " by " << finding.engine;
    }
  }

  void compare_path(const BaseRelations& relations, const Model& model, Path path) {
    Budget whole{Limits{}};
    Budget turn(whole, kEngineStepsMax);
    expect_evidence(relations.history(), model,
                    model == kLinearizable ? decide_linearizable(relations, turn, path)
                    : model == kSequential ? decide_sequential(relations, turn, path)
                    : model == kCache      ? decide_cache(relations, turn, path)
                                           : TransactionalEngine(relations).decide(model, turn, path));
  }

  /// The later methods for linearizability get only what is too hard for the earlier ones, and so for the plain search. Here each gets the
  /// key as if all before it had declined.
  void compare_later_methods(const BaseRelations& relations) {
    const std::vector<std::string_view> names = linearizable::method_names();
    for (std::size_t skipped = 0; skipped < names.size(); ++skipped) {
      if (names[skipped] == "register search") continue;  // it needs narrowing before it
      Budget whole{Limits{}};
      Budget turn(whole, kEngineStepsMax);
      const linearizable::KeyFinding finding = linearizable::decide_key(relations, KeyId{0}, turn, Path::automatic, skipped);
      if (finding.answer == Answer::unknown) continue;
      Finding found{.answer = finding.answer, .witness = finding.witness, .core = finding.core, .engine = finding.method};
      if (found.answer == Answer::satisfied) found = linearizable::keep_own_order(relations, std::move(found), turn, std::nullopt);
      expect_evidence(relations.history(), kLinearizable, found);
      while (!finding.method.starts_with(names[skipped])) ++skipped;
    }
  }

  std::map<const Model*, Answer> expected_;
};

TEST_F(LongRuns, ATimedOutPushIsTriedAlthoughAnEqualOneIsNotCalledYet) {
  const RunStep push{.kind = Kind::push, .argument = 7}, pop{.kind = Kind::pop, .answer = {7}};
  compare({.object = Object::stack,
           .transactions = true,
           .units = {{0, 9, 9, Status::unknown, {push}}, {1, 3, 4, Status::ok, {pop}}, {2, 1, 1, Status::unknown, {push}}}},
          0);
  EXPECT_EQ((compared_[{Object::stack, kStrictSerializable.id}][1]), 1U);
}

TEST_F(LongRuns, AnUnseenEnqueueMayFeedATimedOutTransaction) {
  const auto enqueue = [](int value) { return RunStep{.kind = Kind::enqueue, .argument = value}; };
  const auto dequeue = [](int value) { return RunStep{.kind = Kind::dequeue, .answer = {value}}; };
  compare({.object = Object::queue,
           .transactions = true,
           .units = {{0, 1, 1, Status::unknown, {enqueue(1)}},
                     {1, 2, 2, Status::unknown, {enqueue(2), dequeue(0)}},
                     {2, 3, 4, Status::ok, {dequeue(2)}}}},
          0);
  EXPECT_EQ((compared_[{Object::queue, kSerializable.id}][1]), 1U);
}

TEST_F(LongRuns, AreJudgedAsByAPlainSearchAndReachEveryMethod) {
  const std::uint64_t first = from_environment("CLIO_FIRST_SEED", 0), count = from_environment("CLIO_LONG_RUNS", 50);
  for (const Object object : {Object::register_, Object::counter, Object::set, Object::queue, Object::stack, Object::list, Object::mutex,
                              Object::text, Object::user}) {
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
      const LongRun run = long_run(object, seed);
      SCOPED_TRACE("seed " + std::to_string(seed) + " of " + std::string(name_of(object)));
      compare(run, seed);
      ASSERT_FALSE(HasFailure()) << native_text(run);
    }
  }
  // Earlier methods decide most queues. So look further for one that is left to the order of dequeues.
  for (std::uint64_t seed = first + count; seed < first + count + 20'000 && !reached_.contains("order of dequeues"); ++seed) {
    const LongRun run = long_run(Object::queue, seed);
    const History history = history_of(run);
    Budget whole{Limits{}};
    Budget turn(whole, kEngineStepsMax);
    if (!run.transactions && decide_sequential(BaseRelations(history), turn, Path::automatic).engine == "order of dequeues")
      compare(run, seed);
  }
  std::vector<std::string_view> methods = linearizable::method_names();
  methods.insert(methods.end(), std::begin(kOrderMethods), std::end(kOrderMethods));
  for (const std::string_view method : methods) EXPECT_TRUE(reached_.contains(method)) << "no history reached " << method;
  for (const auto& [method, decided] : reached_) {
    const bool inferred = method.ends_with(" holds") || method.ends_with(" is violated") || method == "linearizable";
    EXPECT_TRUE(inferred || std::ranges::contains(methods, method)) << "add to kOrderMethods: " << method;
    std::cout << method << ": " << decided << "\n";
  }
  EXPECT_EQ(compared_.size(), 9 * 6U);
  for (const auto& [what, answers] : compared_) {
    const bool seldom_refuted = what.second == kAdyaSerializable.id;  // without sessions the plain search has too many orders to try
    EXPECT_TRUE((answers[0] > 0 || seldom_refuted) && answers[1] > 0)
        << what.second << " of " << name_of(what.first) << " had only one answer";
  }
  EXPECT_LE(unknown_, verdicts_ / 50) << "of " << verdicts_;
}

}  // namespace
}  // namespace clio::oracle

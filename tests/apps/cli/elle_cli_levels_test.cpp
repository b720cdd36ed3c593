// Elle's levels strong-snapshot-isolation and read-uncommitted, compared with brute force on small random histories.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <numeric>
#include <random>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

/// A list, or a register as a list of at most one value.
using LevelValue = std::vector<int>;
using LevelState = std::array<LevelValue, 2>;

struct LevelStep {
  std::size_t key = 0;
  int written = 0;  ///< 0: it reads
  LevelValue read;
};

struct LevelTransaction {
  std::vector<LevelStep> steps;
  std::string outcome;  ///< ok, info or fail
  std::size_t call = 0, response = 0;

  [[nodiscard]] bool writes(std::size_t key) const {
    return std::ranges::any_of(steps, [&](const LevelStep& step) { return step.key == key && step.written != 0; });
  }
};

struct LevelHistory {
  bool lists = false;
  std::vector<LevelTransaction> transactions;

  void write(const LevelStep& step, LevelState& state) const {
    if (step.written != 0 && !lists) state[step.key].clear();
    if (step.written != 0) state[step.key].push_back(step.written);
  }

  [[nodiscard]] std::string step_text(const LevelStep& step, bool answered) const {
    const std::string key = std::to_string(step.key);
    if (step.written != 0) return (lists ? "[:append " : "[:w ") + key + " " + std::to_string(step.written) + "]";
    std::string read;
    for (const int value : step.read) read += " " + std::to_string(value);
    return "[:r " + key + (!answered || read.empty() ? " nil" : lists ? " [" + read + "]" : read) + "]";
  }

  [[nodiscard]] std::string text() const {
    std::map<std::size_t, std::string> events;
    for (std::size_t i = 0; i < transactions.size(); ++i) {
      const LevelTransaction& txn = transactions[i];
      for (const bool completes : {false, true}) {
        std::string& event = events[completes ? txn.response : txn.call];
        event = "{:type :" + (completes ? txn.outcome : "invoke") + " :process " + std::to_string(i) + " :f :txn :value [";
        for (const LevelStep& step : txn.steps) event += step_text(step, completes && txn.outcome == "ok");
        event += "]}\n";
      }
    }
    std::string all;
    for (const auto& [position, event] : events) all += event;
    return all;
  }
};

/// Transactions commit in turn, and each reads a random earlier state. `values`: how many different values are written; 0: all differ.
LevelHistory random_level_history(std::mt19937& random, bool lists, unsigned values) {
  LevelHistory history{.lists = lists, .transactions = std::vector<LevelTransaction>(2 + random() % 4)};
  std::vector<LevelState> states(1);
  int written = 0;
  for (std::size_t i = 0; i < history.transactions.size(); ++i) {
    LevelTransaction& txn = history.transactions[i];
    const std::size_t start = 2 * i + random() % 5;
    txn.call = 16 * start + i;
    txn.response = 16 * (start + random() % 6) + 8 + i;
    txn.outcome = random() % 6 != 0 ? "ok" : random() % 3 != 0 ? "info" : "fail";
    LevelState seen = states[i - std::min<std::size_t>(i, random() % 3)], after = states.back();
    txn.steps.resize(1 + random() % 3);
    for (LevelStep& step : txn.steps) {
      step.key = random() % 2;
      if (random() % 2 == 0) step.written = values == 0 ? ++written : static_cast<int>(1 + random() % values);
      step.read = seen[step.key];
      history.write(step, seen);
      history.write(step, after);
    }
    states.push_back(txn.outcome == "ok" || random() % 2 == 0 ? after : states.back());
  }
  return history;
}

/// Whether the last transaction of `order` can have a snapshot. `states[n]` is the state after the first n transactions.
bool has_strong_snapshot(const LevelHistory& history, const std::vector<std::size_t>& order, const std::vector<LevelState>& states) {
  const LevelTransaction& txn = history.transactions[order.back()];
  std::size_t least = 0;
  for (std::size_t other = 0; other < history.transactions.size(); ++other) {
    const LevelTransaction& earlier = history.transactions[other];
    const auto place = static_cast<std::size_t>(std::find(order.begin(), order.end() - 1, other) - order.begin());
    const bool conflicts = place + 1 < order.size() && ((txn.writes(0) && earlier.writes(0)) || (txn.writes(1) && earlier.writes(1)));
    if (conflicts || (earlier.outcome == "ok" && earlier.response < txn.call)) least = std::max(least, place + 1);
  }
  for (std::size_t snapshot = least; snapshot < order.size(); ++snapshot) {
    LevelState state = states[snapshot];
    const auto fits = [&](const LevelStep& step) {
      history.write(step, state);
      return step.written != 0 || txn.outcome != "ok" || step.read == state[step.key];
    };
    if (std::ranges::all_of(txn.steps, fits)) return true;
  }
  return false;
}

/// Tries every order of commits that begins with `order`.
bool is_strong_snapshot_isolated(const LevelHistory& history, std::vector<std::size_t> order = {}, std::vector<LevelState> states = {{}}) {
  bool complete = true;
  for (std::size_t next = 0; next < history.transactions.size(); ++next) {
    const LevelTransaction& txn = history.transactions[next];
    if (txn.outcome == "fail" || std::ranges::contains(order, next)) continue;
    complete = complete && txn.outcome != "ok";
    order.push_back(next);
    states.push_back(states.back());
    for (const LevelStep& step : txn.steps) history.write(step, states.back());
    if (has_strong_snapshot(history, order, states) && is_strong_snapshot_isolated(history, order, states)) return true;
    order.pop_back();
    states.pop_back();
  }
  return complete;
}

/// Whether the appends to a key, made in this order of transactions, begin with the transactions that `list` shows.
bool appends_fit(const LevelHistory& history, const std::vector<std::size_t>& order, std::size_t key, const LevelValue& list) {
  std::map<int, std::size_t> place_of;
  for (std::size_t place = 0; place < order.size(); ++place) {
    const LevelTransaction& txn = history.transactions[order[place]];
    for (const LevelStep& step : txn.steps) {
      if (step.key == key && step.written != 0 && txn.outcome != "fail") place_of[step.written] = place;
    }
  }
  std::size_t reached = 0;
  for (const int value : list) {
    if (const auto append = place_of.extract(value)) {
      if (append.mapped() < reached) return false;
      reached = append.mapped();
    }
  }
  return std::ranges::all_of(place_of, [&](const auto& unread) { return unread.second >= reached; });
}

/// Tries every order of the transactions. The longest read of each list has to fit it, and no read may have an element twice.
bool has_no_write_cycle(LevelHistory history) {
  std::ranges::sort(history.transactions, [](const auto& a, const auto& b) { return a.call < b.call; });
  LevelState longest;
  for (const LevelTransaction& txn : history.transactions) {
    for (const LevelStep& step : txn.steps) {
      if (step.written != 0 || txn.outcome != "ok") continue;
      if (std::ranges::any_of(step.read, [&](int v) { return std::count(step.read.begin(), step.read.end(), v) > 1; })) return false;
      if (step.read.size() >= longest[step.key].size()) longest[step.key] = step.read;
    }
  }
  std::vector<std::size_t> order(history.transactions.size());
  std::ranges::iota(order, 0);
  do {
    if (appends_fit(history, order, 0, longest[0]) && appends_fit(history, order, 1, longest[1])) return true;
  } while (std::ranges::next_permutation(order).found);
  return false;
}

/// Lets a few reads show any of the key's appends in any order, as a store without isolation might.
void scramble_reads(std::mt19937& random, LevelHistory& history) {
  LevelState appended;
  for (const LevelTransaction& txn : history.transactions) {
    for (const LevelStep& step : txn.steps) history.write(step, appended);
  }
  for (LevelTransaction& txn : history.transactions) {
    for (LevelStep& step : txn.steps) {
      if (step.written != 0 || random() % 2 == 0) continue;
      step.read.clear();
      for (const int value : appended[step.key]) {
        if (random() % 5 != 0) step.read.insert(step.read.begin() + static_cast<std::ptrdiff_t>(random() % (step.read.size() + 1)), value);
      }
      if (!step.read.empty() && random() % 30 == 0) step.read.push_back(step.read.front());
    }
  }
}

/// Counts the answers of clio elle-cli, and expects each to be the reference's.
class LevelComparison {
 public:
  void compare(const std::string& level, const LevelHistory& history, bool holds) {
    const std::string file = folder_.write("history.edn", history.text());
    const Said said = run_clio({"elle-cli", "--verbose", "-m", history.lists ? "list-append" : "rw-register", "-c", level, file});
    const bool untested = said.status == 3 && said.text.contains(R"("verdict":"satisfied")");  // no dependencies
    EXPECT_EQ(untested ? 0 : said.status, holds ? 0 : 1) << history.text() << said.text;
    EXPECT_EQ(said.text.find("a bug in Clio"), std::string::npos) << history.text() << said.text;
    ++(holds ? satisfied_ : violated_);
  }
  [[nodiscard]] int rarer_answer() const { return std::min(satisfied_, violated_); }

 private:
  TemporaryFolder folder_;
  int satisfied_ = 0, violated_ = 0;
};

constexpr int kLevelHistories = 400;

TEST(ElleCliLevels, StrongSnapshotIsolationAgreesWithBruteForce) {
  std::mt19937 random(1);
  for (const auto& [lists, values] : {std::pair{true, 0U}, {false, 0U}, {false, 2U}}) {
    LevelComparison comparison;
    for (int i = 0; i < kLevelHistories && !HasFailure(); ++i) {
      const LevelHistory history = random_level_history(random, lists, values);
      comparison.compare("strong-snapshot-isolation", history, is_strong_snapshot_isolated(history));
    }
    EXPECT_GT(comparison.rarer_answer(), kLevelHistories / 10);
  }
}

TEST(ElleCliLevels, ReadUncommittedAgreesWithBruteForce) {
  std::mt19937 random(2);
  LevelComparison comparison;
  for (int i = 0; i < 2 * kLevelHistories && !HasFailure(); ++i) {
    LevelHistory history = random_level_history(random, true, 0);
    scramble_reads(random, history);
    comparison.compare("read-uncommitted", history, has_no_write_cycle(history));
  }
  EXPECT_GT(comparison.rarer_answer(), kLevelHistories / 10);
}

}  // namespace
}  // namespace clio::test

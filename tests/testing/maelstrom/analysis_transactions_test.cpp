// The verdicts on transactions: written anomalies, and runs of small models of stores.
#include <array>
#include <vector>

#include "tests/testing/maelstrom/written_run.hpp"

namespace clio::maelstrom {
namespace {

WrittenRun register_run(const std::string& model) { return WrittenRun(Workload::txn_rw_register, model); }
WrittenRun list_run(const std::string& model) { return WrittenRun(Workload::txn_list_append, model); }

/// One letter for each level from read-uncommitted to strict-serializable: "." valid, "x" invalid, "!" invalid only to Clio, "?" unknown.
std::string verdicts_by_level(WrittenRun written) {
  std::string letters;
  for (const char* model :
       {"read-uncommitted", "read-committed", "snapshot-isolation", "serializable", "strong-session-serializable", "strict-serializable"}) {
    written.test.consistency_models = {model};
    const std::string verdict = written.verdict();
    letters += verdict == "valid" ? '.' : verdict.back() == '?' || verdict.back() == '!' ? verdict.back() : 'x';
  }
  return letters;
}

/// Two transactions that overlap, each with its request and its reply.
WrittenRun overlapping_txns(WrittenRun written, const std::array<std::string, 4>& texts) {
  return written.invoke(0, "txn", texts[0]).invoke(2, "txn", texts[2]).complete(0, "ok", texts[1]).complete(2, "ok", texts[3]);
}

TEST(TransactionVerdict, EachLevelForbidsWhatAdyaForbids) {
  const WrittenRun w = register_run("");
  const auto after_write = [&] { return WrittenRun(w).ok(0, "txn", "[[:w 1 1] [:w 1 2] [:w 2 1]]"); };
  EXPECT_EQ(verdicts_by_level(after_write().ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 2]]")), "......");
  EXPECT_EQ(verdicts_by_level(after_write().ok(1, "txn", "[[:r 1 nil]]")), ".....x");  // stale
  EXPECT_EQ(verdicts_by_level(after_write().ok(0, "txn", "[[:r 1 nil]]")), "....xx");  // and in the same session
  EXPECT_EQ(verdicts_by_level(overlapping_txns(w, {"[[:r 1 nil] [:w 2 1]]", "", "[[:r 2 nil] [:w 1 1]]", ""})), "...xxx");  // write skew
  EXPECT_EQ(verdicts_by_level(overlapping_txns(w, {"[[:r 1 nil] [:w 1 1]]", "", "[[:r 1 nil] [:w 1 2]]", ""})), "..xxxx");  // lost update
  EXPECT_EQ(verdicts_by_level(after_write().ok(1, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 2] [:r 2 nil]]")), "..xxxx");  // fractured read
  EXPECT_EQ(verdicts_by_level(after_write().ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 1]]")), ".xxxxx");                        // G1b
  EXPECT_EQ(verdicts_by_level(after_write().fail(0, "txn", "[[:w 1 3]]").ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 3]]")), ".xxxxx");  // G1a
  EXPECT_EQ(verdicts_by_level(
                overlapping_txns(w, {"[[:w 1 1] [:r 2 nil]]", "[[:w 1 1] [:r 2 1]]", "[[:w 2 1] [:r 1 nil]]", "[[:w 2 1] [:r 1 1]]"})),
            ".xxxxx");                                                                                                 // G1c
  EXPECT_EQ(verdicts_by_level(after_write().ok(1, "txn", "[[:w 1 3] [:r 1 nil]]", "[[:w 1 3] [:r 1 2]]")), ".!xxxx");  // internal
}

TEST(TransactionVerdict, ListsShowTheOrderOfWrites) {
  const auto read = [](const std::string& first, const std::string& second) {
    return list_run("read-uncommitted")
        .ok(0, "txn", "[[:append 1 1] [:append 2 1]]")
        .ok(1, "txn", "[[:append 1 2] [:append 2 2]]")
        .ok(0, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 " + first + "] [:r 2 " + second + "]]");
  };
  EXPECT_EQ(verdicts_by_level(read("[1 2]", "[1 2]")), "......");
  EXPECT_EQ(verdicts_by_level(read("[1 2]", "[2 1]")), "xxxxxx");
  EXPECT_TRUE(has_part(read("[1 2]", "[2 1]").results(), ":anomaly-types (:G0)"));
  EXPECT_EQ(verdicts_by_level(read("[1 2 1]", "[1 2]")), "xxxxxx");
  EXPECT_EQ(verdicts_by_level(read("[1 2]", "[1 2]").ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 [2]]]")), ".xxxxx");  // incompatible order
  EXPECT_EQ(read("[1 2 7]", "[1 2]").verdict(), "foreign-value");
}

TEST(TransactionVerdict, G0OnListsNamesTheRealReader) {
  const std::string printed = overlapping_txns(list_run("read-uncommitted"), {"[[:append 1 1] [:append 1 2]]", "", "[[:append 1 3]]", ""})
                                  .ok(3, "txn", "[[:r 1 nil]]", "[[:r 1 [1 3 2]]]")
                                  .printed();
  EXPECT_TRUE(has_part(printed, "process_3's read (line 5) has 3 between 1 and 2"));
  EXPECT_FALSE(has_part(printed, "implied"));
}

TEST(TransactionVerdict, NoLevelLetsAReadReturnWhatIsWrittenOnlyLater) {
  const WrittenRun guessed = register_run("serializable").ok(0, "txn", "[[:r 1 nil]]", "[[:r 1 1]]").ok(1, "txn", "[[:w 1 1]]");
  EXPECT_EQ(verdicts_by_level(guessed), "!!!!!x");
  EXPECT_TRUE(has_part(guessed.printed(),
                       "n0 read 1 from key 1 (line 1), but the transaction that writes that value was not sent until later (line 3)."));
  EXPECT_EQ(verdicts_by_level(overlapping_txns(register_run(""), {"[[:r 1 nil]]", "[[:r 1 1]]", "[[:w 1 1]]", ""})), "......");
  const WrittenRun writes_first = list_run("read-uncommitted")
                                      .ok(0, "txn", "[[:append 1 1]]")
                                      .ok(1, "txn", "[[:r 1 nil] [:append 1 2]]", "[[:r 1 [1 2]] [:append 1 2]]");
  EXPECT_EQ(verdicts_by_level(writes_first), "!xxxxx");
  EXPECT_EQ(writes_first.verdict(), "future-read!");
}

TEST(TransactionVerdict, AReplyMustRepeatItsRequest) {
  const auto answered = [](const std::string& reply) {
    return register_run("read-uncommitted")
        .ok(0, "txn", "[[:w 1 1]]")
        .ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 1]]")
        .ok(1, "txn", "[[:r 1 nil] [:w 2 1]]", reply);
  };
  EXPECT_EQ(answered("[[:r 1 1] [:w 2 1]]").verdict(), "valid");
  for (const char* reply :
       {"[[:r 1 1]]", "[]", "[[:w 2 1] [:r 1 1]]", "[[:r 1 1] [:w 2 5]]", "[[:r 3 nil] [:w 2 1]]", "[[:r 1 1] [:w 2 1] [:r 2 1]]"})
    EXPECT_EQ(answered(reply).verdict(), "changed-transaction!") << reply;
  EXPECT_EQ(answered("[[:r 1 1] [:x]]").verdict(), "changed-transaction");
  EXPECT_EQ(answered("[[:r 1 0] [:w 2 1]]").verdict(), "foreign-value!");
}

TEST(TransactionVerdict, RegistersShowG0WhereTransactionsOverwriteWhatTheyReadFromEachOther) {
  const WrittenRun w = register_run("read-uncommitted");
  EXPECT_EQ(verdicts_by_level(overlapping_txns(w, {"[[:w 1 1] [:r 2 nil] [:w 2 2]]", "[[:w 1 1] [:r 2 1] [:w 2 2]]",
                                                   "[[:w 2 1] [:r 1 nil] [:w 1 2]]", "[[:w 2 1] [:r 1 1] [:w 1 2]]"})),
            "xxxxxx");
  const WrittenRun one_key = overlapping_txns(
      w, {"[[:w 1 1] [:r 1 nil] [:w 1 2]]", "[[:w 1 1] [:r 1 3] [:w 1 2]]", "[[:r 1 nil] [:w 1 3]]", "[[:r 1 1] [:w 1 3]]"});
  EXPECT_EQ(verdicts_by_level(one_key), "!xxxxx");
  EXPECT_TRUE(has_part(one_key.printed(),
                       "For key 1, the transaction in line 2 overwrote the value 1 (written in line 1) with 3 after reading it."));
}

TEST(TransactionVerdict, RegistersShowG0WhereANodeKeepsOneKeyOfEachOfTwoTransactions) {
  const auto both = [] {
    return overlapping_txns(register_run("read-uncommitted"), {"[[:w 1 1] [:w 2 1]]", "", "[[:w 1 2] [:w 2 2]]", ""});
  };
  const auto mixed = [&](int process) { return both().ok(process, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 1] [:r 2 2]]"); };
  EXPECT_EQ(verdicts_by_level(mixed(0)), "!!xxxx");
  EXPECT_TRUE(has_part(mixed(0).printed(), "read-uncommitted is violated: dirty write (G0)"));
  EXPECT_FALSE(has_part(mixed(0).printed(), "warning"));
  EXPECT_EQ(mixed(0).analysis().findings.front().operations, (std::vector<std::size_t>{0, 1, 2}));
  EXPECT_EQ(mixed(1).verdict(), "valid");                                             // n1 may not have got all the writes yet
  EXPECT_EQ(mixed(0).ok(0, "txn", "[[:r 1 nil]]", "[[:r 1 2]]").verdict(), "valid");  // n0 serves stale reads
  WrittenRun apart = both().ok(0, "txn", "[[:r 1 nil]]", "[[:r 1 1]]").ok(0, "txn", "[[:r 2 nil]]", "[[:r 2 2]]");
  EXPECT_EQ(apart.verdict(), "valid");  // n1 may have sent the second transaction back
  apart.test.nodes = {"n0"};
  EXPECT_EQ(apart.verdict(), "read-uncommitted!");
}

TEST(TransactionVerdict, IsUnknownWhereNothingIsTestedOrDecided) {
  EXPECT_EQ(register_run("serializable").ok(0, "txn", "[[:w 1 1]]").ok(1, "txn", "[[:r 2 nil]]").verdict(), "nothing-tested?");
  EXPECT_EQ(overlapping_txns(register_run("cursor-stability"), {"[[:r 1 nil] [:w 1 1]]", "", "[[:r 1 nil] [:w 1 2]]", ""}).verdict(),
            "undecided?");
  EXPECT_EQ(list_run("serializable").ok(0, "txn", "[[:append 1 1]]").ok(1, "txn", "[[:r 1 nil]]", "[[:r 1 1]]").verdict(), "unreadable?");
}

TEST(TransactionVerdict, RefusesModelsByName) {
  EXPECT_EQ(models_refusal({"read-uncommitted", "PL-SI", "strong-session-serializable", "repeatable-read"}, Workload::txn_rw_register),
            std::nullopt);
  EXPECT_TRUE(has_part(models_refusal({"serializible"}, Workload::txn_rw_register).value_or(""),
                       "\"serializible\" is not supported; did you mean serializable?"));
  for (const char* name : {"causal-cerone", "linearizable", "eventual-consistency", ""})
    EXPECT_NE(models_refusal({name}, Workload::txn_rw_register), std::nullopt) << name;
  EXPECT_NE(models_refusal({}, Workload::txn_rw_register), std::nullopt);
}

/// A totally available store of registers. Random steps run transactions and deliver their writes in any order.
class ModelledRegisters {
 public:
  enum class Design : std::uint8_t {
    plain,             ///< applies whole transactions as they come
    repeating,         ///< and some of them twice
    last_writer_wins,  ///< sends each write alone, with its transaction's timestamp
    stale,             ///< reads any committed version
    unlocked           ///< runs the steps of transactions in turns
  };

  ModelledRegisters(Design design, std::size_t nodes, std::uint64_t seed) : design_(design), random_(seed), copies_(nodes) {
    written_.test.nodes.resize(nodes);
  }

  WrittenRun run(int transactions) {
    while (begun_ < transactions) {
      if (!messages_.empty() && random_.between(0, 2) == 0) deliver();
      step(static_cast<int>(random_.between(0, 3)));
    }
    return written_;
  }

 private:
  struct Step {
    bool writes;
    int key, value;
  };
  struct Txn {
    std::vector<Step> steps;
    std::size_t done = 0;
    int stamp = 0;
  };
  struct Version {
    int value, stamp;
  };

  static std::string text_of(const Txn& txn) {
    std::string text = "[";
    for (const Step& step : txn.steps)
      text +=
          (step.writes ? "[:w " : "[:r ") + std::to_string(step.key) + " " + (step.value == 0 ? "nil" : std::to_string(step.value)) + "]";
    return text + "]";
  }
  void write(std::size_t node, const Step& step, int stamp) {
    std::vector<Version>& versions = copies_[node][step.key];
    if (design_ != Design::last_writer_wins || versions.empty() || versions.back().stamp <= stamp) versions.push_back({step.value, stamp});
  }
  void deliver() {
    std::swap(messages_[random_.below(messages_.size())], messages_.back());
    const auto [node, txn] = messages_.back();
    for (const Step& step : txn.steps) write(node, step, txn.stamp);
    if (design_ != Design::repeating || random_.between(0, 19) != 0) messages_.pop_back();
  }
  void step(int process) {
    Txn& txn = running_[process];
    const std::size_t node = static_cast<std::size_t>(process) % copies_.size();
    if (txn.steps.empty()) {
      ++begun_;
      for (auto left = random_.between(1, 4); left > 0; --left) {
        const bool writes = random_.between(0, 1) == 0;
        txn.steps.push_back({writes, static_cast<int>(random_.between(0, 2)), writes ? ++values_ : 0});
      }
      written_.invoke(process, "txn", text_of(txn));
    } else if (txn.done == txn.steps.size()) {
      written_.complete(process, "ok", text_of(txn));
      txn = {};
    } else if (design_ == Design::unlocked) {
      Step& next = txn.steps[txn.done++];
      if (next.writes) write(node, next, 0);
      if (!copies_[node][next.key].empty()) next.value = copies_[node][next.key].back().value;
    } else {
      commit(node, txn);
    }
  }
  void commit(std::size_t node, Txn& txn) {
    std::map<int, Step> own;
    for (Step& step : txn.steps) {
      const std::vector<Version>& versions = copies_[node][step.key];
      const std::size_t behind = design_ == Design::stale && random_.between(0, 9) == 0 ? 2 : 1;
      if (step.writes) own[step.key] = step;
      step.value = own.contains(step.key) ? own[step.key].value : versions.size() < behind ? 0 : versions[versions.size() - behind].value;
    }
    txn.done = txn.steps.size();
    std::vector<Txn> updates;
    ++clock_;
    for (const auto& [key, step] : own) {
      write(node, step, clock_);
      if (updates.empty() || design_ == Design::last_writer_wins) updates.push_back({.stamp = clock_});
      updates.back().steps.push_back(step);
    }
    for (const Txn& update : updates) {
      if (copies_.size() == 2) messages_.emplace_back(1 - node, update);
    }
  }

  Design design_;
  run::Random random_;
  std::vector<std::map<int, std::vector<Version>>> copies_;
  std::vector<std::pair<std::size_t, Txn>> messages_;
  std::map<int, Txn> running_;
  int begun_ = 0, values_ = 0, clock_ = 0;
  WrittenRun written_ = register_run("read-uncommitted");
};

TEST(TransactionVerdict, CorrectTotallyAvailableStoresPassReadCommitted) {
  using enum ModelledRegisters::Design;
  for (const auto design : {plain, repeating, last_writer_wins, stale}) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      WrittenRun written = ModelledRegisters(design, 1 + seed % 2, seed).run(500);
      written.test.consistency_models = {"read-committed"};
      EXPECT_EQ(analyze(written.test, written.run, Depth::findings).validity, Validity::valid) << static_cast<int>(design) << ' ' << seed;
    }
  }
}

TEST(TransactionVerdict, AStoreWithoutLocksFailsReadUncommitted) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const WrittenRun written = ModelledRegisters(ModelledRegisters::Design::unlocked, 1, seed).run(2000);
    EXPECT_TRUE(has_part(written.results(), ":anomaly-types (:G0)")) << seed;
  }
}

}  // namespace
}  // namespace clio::maelstrom

// What `clio check` prints about a violation is short and names an operation. The tests read the real output for every violated history
// of three collections: those of other tools, those in histories/, and those of the gate's self-test.

#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <fstream>
#include <iostream>
#include <iterator>
#include <optional>
#include <regex>
#include <set>
#include <sstream>

#include "adapters/formats/axe/axe.hpp"
#include "adapters/formats/native/native.hpp"
#include "base/json/strict_json.hpp"
#include "checker/wording/describe.hpp"
#include "src/testing/gate/run.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/expected_rows.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {
namespace explanation_limits {

constexpr std::size_t kLinesMax = 20, kColumnsMax = 100, kMedianWordsMax = 80, kSentencesMax = 2;
constexpr const char* kNoPeers = "the conformance data is not here: set CLIO_PEER_HISTORIES to its folder";

using Strings = std::vector<std::string>;

// Reading the text.

Strings words_in(const std::string& text) {
  std::istringstream in(text);
  return {std::istream_iterator<std::string>(in), std::istream_iterator<std::string>()};
}

Strings lines_in(const std::string& text) {
  Strings lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

std::string unwrapped(const std::string& text) {
  std::string line;
  for (const std::string& word : words_in(text)) line += word + " ";
  return line;
}

std::size_t columns_in(const std::string& line) {
  return static_cast<std::size_t>(std::count_if(line.begin(), line.end(), [](unsigned char byte) { return (byte & 0xc0U) != 0x80U; }));
}

std::size_t sentences_in(const std::string& text) {
  static const std::regex kQuoted(R"("([^"\\]|\\.)*"|\.\.\.)"), kBreak(R"([.?!] )");
  const std::string plain = std::regex_replace(text, kQuoted, "_");
  return 1 + static_cast<std::size_t>(std::distance(std::sregex_iterator(plain.begin(), plain.end(), kBreak), std::sregex_iterator()));
}

/// Each block is a line "... is violated: ..." with the lines that are indented below it.
Strings blocks_in(const std::string& output) {
  static const std::regex kHeadline("^ *[a-z].* (is|are) violated: ");  // the summary above begins with a sign
  const Strings lines = lines_in(output);
  Strings blocks;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!std::regex_search(lines[i], kHeadline)) continue;
    const std::size_t indent = lines[i].find_first_not_of(' ');
    std::string block = lines[i];
    while (i + 1 < lines.size() && lines[i + 1].find_first_not_of(' ') > indent) block += "\n" + lines[++i];
    blocks.push_back(block.substr(0, block.find_last_not_of(" \n") + 1));
  }
  return blocks;
}

/// The line that counts the anomalous reads is about the whole history, not about the counterexample.
std::string without_counts(const std::string& block) {
  static const std::regex kCounts(R"( *anomalous: .*(\n.+)*)");
  return std::regex_replace(block, kCounts, "");
}

/// Whether the text has this number in a phrase such as "line 7" or "lines 3, 5-8 and 12".
bool mentions_line(const std::string& text, std::uint32_t line) {
  static const std::regex kList(R"([Ll]ines? \d+((, | and |-| to )\d+)*)"), kRange(R"((\d+)(?:(?:-| to )(\d+))?)");
  for (auto list = std::sregex_iterator(text.begin(), text.end(), kList); list != std::sregex_iterator(); ++list) {
    for (auto range = std::sregex_iterator((*list)[0].first, (*list)[0].second, kRange); range != std::sregex_iterator(); ++range) {
      if (std::stoul(range->str(1)) <= line && line <= std::stoul(range->str((*range)[2].matched ? 2 : 1))) return true;
    }
  }
  return false;
}

/// Whether the text has these words, in any case, and not as a part of longer ones.
bool mentions(std::string text, std::string name) {
  for (std::string* one : {&text, &name}) {
    for (char& c : *one) c = std::isalnum(static_cast<unsigned char>(c)) != 0 ? static_cast<char>(std::tolower(c)) : ' ';
  }
  return (" " + text + " ").contains(" " + name + " ");
}

// Running the program.

std::string string_at(const Json& object, std::string_view name) { return *object.find(name)->scalar.as_string(); }

/// JSON numbers operations in the order of their file, which some formats do not keep.
OpId operation_of(const Json& id, const History& history) {
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (index(history.id_in_file(op(i))) == static_cast<std::size_t>(*id.scalar.as_int())) return op(i);
  }
  ADD_FAILURE() << "the history has no operation " << id.scalar.to_json();
  return op(0);
}

/// What `clio check` prints for the row's file; without a model it classifies.
std::string output_for(const ExpectedRow& row, const std::string& model, const Strings& more = {}) {
  Strings arguments = words_in("check --jobs 1 " + row.options + (model.empty() ? "" : " -m " + model));
  arguments.insert(arguments.end(), more.begin(), more.end());
  arguments.push_back(row.root + "/" + row.file);
  return run_clio(arguments).text;
}

struct Violation {
  std::string model;
  Json json;
  bool weakest = false;
};

std::vector<Violation> violations_for(const ExpectedRow& row, const std::string& model) {
  const std::string output = output_for(row, model, {"--json"});
  const auto report = parse_json(output);
  std::vector<Violation> violations;
  if (!report || report->find("results") == nullptr) {
    ADD_FAILURE() << row.file << ": " << output;
    return violations;
  }
  const std::vector<Json>& weakest = report->find("weakest_violated")->items;
  for (const Json& result : report->find("results")->items) {
    if (result.find("violation") == nullptr) continue;
    const std::string id = string_at(result, "model");
    violations.push_back(
        {id, *result.find("violation"), std::ranges::any_of(weakest, [&](const Json& one) { return *one.scalar.as_string() == id; })});
  }
  return violations;
}

// The limits.

Strings faults_of_layout(const std::string& block) {
  static const std::regex kStamp(R"(\bt=-?\d)");
  const Strings lines = lines_in(block);
  Strings faults;
  if (lines.size() > kLinesMax) faults.emplace_back("too many lines");
  if (std::ranges::any_of(lines, [](const std::string& line) { return columns_in(line) > kColumnsMax; }))
    faults.emplace_back("a line is too wide");
  if (std::regex_search(block, kStamp)) faults.emplace_back("a raw time stamp");
  return faults;
}

Strings faults_of_story(const std::string& block, const Json& violation, const History& history) {
  const std::string explanation = string_at(violation, "explanation");
  Strings faults;
  if (sentences_in(explanation) > kSentencesMax) faults.emplace_back("too many sentences");
  if (explanation.starts_with("No order of")) faults.emplace_back("it begins with \"No order of\"");
  if (violation.find("blamed") == nullptr) {
    faults.emplace_back("no operation is blamed");
    return faults;
  }
  const OpId blamed = operation_of(*violation.find("blamed"), history);
  const Json* shown = violation.find("shown");
  if (shown == nullptr || std::ranges::none_of(shown->items, [&](const Json& id) { return operation_of(id, history) == blamed; }))
    faults.emplace_back("the blamed operation is not shown");
  const std::uint32_t line = history.line(blamed);
  if (line != 0 && !mentions_line(unwrapped(block), line)) faults.emplace_back("the line of the blamed operation is missing");
  if (!mentions(explanation, describe(history, history.process(blamed))) && !mentions_line(explanation, line))
    faults.emplace_back("the explanation names neither the process nor the line of the blamed operation");
  return faults;
}

/// Finds the block's violation by its explanation. Several models can have the same sentence, about different operations.
Strings faults_of_block(const std::string& block, const std::vector<Violation>& violations, const History& history) {
  const std::string body = unwrapped(block.substr(block.find('\n') + 1));
  std::optional<Strings> fewest;
  for (const Violation& violation : violations) {
    if (!body.starts_with(unwrapped(string_at(violation.json, "explanation")))) continue;
    Strings faults = faults_of_story(block, violation.json, history);
    if (!fewest || faults.size() < fewest->size()) fewest = std::move(faults);
  }
  return fewest.value_or(Strings{"the block does not begin with an explanation that JSON has"});
}

class ExplanationLimits : public testing::Test {
 protected:
  /// Checks the plain command, and -m with the row's model, the strongest violated model and the weakest ones.
  void check_file(const ExpectedRow& row) {
    const auto loaded = load(row.root + "/" + row.file, nullptr, options_of(row));
    ASSERT_TRUE(loaded) << row.file << ": " << loaded.error().front().message;
    const std::vector<Violation> violations = violations_for(row, "");
    std::set<std::string> models;
    if (row.holds == "false") models.insert(row.model);
    for (const Violation& violation : violations) {
      if (violation.weakest || &violation == &violations.front()) models.insert(violation.model);
    }
    if (!violations.empty()) check_output(row, "", violations, loaded->history);
    for (const std::string& model : models) check_output(row, model, violations_for(row, model), loaded->history);
    if (!models.empty()) ++violated_files_;
  }

  /// `files_min` guards against a test that finds nothing to read.
  void expect_short_in_the_median(std::size_t files_min) {
    ASSERT_GE(violated_files_, files_min);
    for (std::vector<std::size_t>* words : {&words_with_model_, &words_classified_}) {
      ASSERT_FALSE(words->empty());
      std::ranges::sort(*words);
      const std::size_t median = (*words)[words->size() / 2];
      const char* const how = words == &words_with_model_ ? "with -m" : "without -m";
      std::cout << violated_files_ << " violated histories " << how << ": " << words->size() << " blocks, " << median
                << " words in the median, " << words->back() << " at most\n";
      EXPECT_LE(median, kMedianWordsMax) << how;
    }
  }

 private:
  void check_output(const ExpectedRow& row, const std::string& model, const std::vector<Violation>& violations, const History& history) {
    const std::string command = "clio check " + (model.empty() ? "" : "-m " + model + " ") + row.file;
    const std::string output = output_for(row, model);
    const Strings blocks = blocks_in(output);
    EXPECT_FALSE(blocks.empty()) << command << ": no violation is explained\n" << output;
    for (const std::string& block : blocks) {
      (model.empty() ? words_classified_ : words_with_model_).push_back(words_in(without_counts(block)).size());
      Strings faults = faults_of_layout(block);
      const Strings more = faults_of_block(block, violations, history);
      faults.insert(faults.end(), more.begin(), more.end());
      if (!faults.empty()) ADD_FAILURE() << command << ": " << testing::PrintToString(faults) << "\n" << block;
    }
  }

  std::size_t violated_files_ = 0;
  std::vector<std::size_t> words_with_model_, words_classified_;  // of each block
};

bool is_of_axe(const ExpectedRow& row) { return row.file.starts_with("axe/"); }

TEST_F(ExplanationLimits, HoldForTheHistoriesOfOtherTools) {
  if (peer_histories().empty()) GTEST_SKIP() << kNoPeers;
  for (const ExpectedRow& row : rows_of(peer_histories())) {
    if (!is_of_axe(row)) check_file(row);
  }
  expect_short_in_the_median(70);
}

/// One file holds many tiny histories. They have a median of their own, so that they cannot hide long explanations of the other files.
TEST_F(ExplanationLimits, HoldForTheLitmusTestsOfAxe) {
  if (peer_histories().empty()) GTEST_SKIP() << kNoPeers;
  const TemporaryFolder folder;
  for (const ExpectedRow& row : rows_of(peer_histories())) {
    if (!is_of_axe(row)) continue;
    std::ostringstream text;
    text << std::ifstream(row.root + "/" + row.file).rdbuf();
    std::size_t number = 0;
    for (const std::string_view test : axe_tests(text.view())) {
      const std::string name = "litmus_" + std::to_string(++number) + ".axe";
      folder.write(name, std::string(test));
      check_file({.root = folder.path().string(), .file = name});
    }
  }
  expect_short_in_the_median(100);
}

TEST_F(ExplanationLimits, HoldForTheSampleHistories) {
  const auto paths = histories_at(source_dir() + "/histories");
  ASSERT_TRUE(paths);
  for (const std::string& path : *paths) check_file({.root = source_dir(), .file = path.substr(source_dir().size() + 1)});
  expect_short_in_the_median(300);
}

/// The first run of the case that violates the model, as a file. Empty if there is none among the seeds of the nightly self-test.
std::string first_caught(const gate::Case& one, const Model& model) {
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    const run::RunRecord run = one.runs->run(one.runs->draw(seed), {});
    if (check(*run.history, model, {.explain = false}).answer != Answer::violated) continue;
    std::ostringstream text;
    EXPECT_TRUE(write_native(*run.history, text).empty());
    return text.str();
  }
  return {};
}

/// Takes one history for each deliberate bug, and for each model that a correct protocol is known to violate.
TEST_F(ExplanationLimits, HoldForTheSelfTestOfTheGate) {
  const TemporaryFolder folder;
  for (const gate::Case& one : gate::self_test(1).cases) {
    for (const Model* model : one.expect.caught) {
      const std::string text = first_caught(one, *model);
      ASSERT_FALSE(text.empty()) << one.name() << " never violates " << model->id;
      const std::string name = std::regex_replace(one.name() + " " + std::string(model->id), std::regex("[ ,/]+"), "_") + ".jsonl";
      folder.write(name, text);
      check_file({.root = folder.path().string(), .file = name, .model = std::string(model->id), .holds = "false"});
    }
  }
  expect_short_in_the_median(30);
}

/// Whether an update that may have succeeded was called before `reader` returned, and wrote the value that it found.
bool was_written_earlier(const History& history, OpId reader) {
  const ValueId found = history.kind(reader) == Kind::cas ? history.expected(reader) : history.value(reader);
  for (std::size_t i = 0; i < history.size(); ++i) {
    const Operation other = history.at(op(i));
    const bool writes = other.kind != Kind::read && other.status != Status::fail && other.success;
    if (writes && op(i) != reader && other.value == found && other.call < history.response(reader)) return true;
  }
  return false;
}

TEST(ExplanationsOfEtcd, CallNoReadAFutureReadIfItsValueWasWrittenEarlier) {
  if (peer_histories().empty()) GTEST_SKIP() << kNoPeers;
  std::size_t files = 0;
  for (const ExpectedRow& row : rows_of(peer_histories())) {
    if (!row.file.starts_with("jepsen-etcd-log/") || row.holds != "false") continue;
    ++files;
    const auto loaded = load(row.root + "/" + row.file, nullptr, options_of(row));
    ASSERT_TRUE(loaded) << row.file;
    for (const char* model : {"linearizable", ""}) {
      for (const Violation& violation : violations_for(row, model)) {
        if (string_at(violation.json, "anomaly") != "future-read") continue;
        const Json* blamed = violation.json.find("blamed");
        EXPECT_TRUE(blamed != nullptr && loaded->history.kind(operation_of(*blamed, loaded->history)) != Kind::write &&
                    !was_written_earlier(loaded->history, operation_of(*blamed, loaded->history)))
            << row.file << ", " << violation.model << ": " << string_at(violation.json, "explanation");
      }
    }
  }
  EXPECT_GE(files, 40U);
}

}  // namespace explanation_limits
}  // namespace
}  // namespace clio::test

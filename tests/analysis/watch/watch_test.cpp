// What clio watch says of a recording in pieces, against clio check on all of it.

#include "src/analysis/watch/watch.hpp"

#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <cstdlib>
#include <map>
#include <random>
#include <set>
#include <span>
#include <sstream>

#include "adapters/formats/recording/recording.hpp"
#include "src/analysis/watch/earlier_view.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio::watch {
namespace {

constexpr std::array kModels{&kLinearizable,   &kCache,           &kCausalConvergent, &kReadYourWrites,
                             &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads};

/// How a random recording is made: clients of a register that is mostly right.
struct Sort {
  int processes = 3, keys = 2, operations = 30;
  int values = 0;       ///< that are written again and again; 0: every value once
  double stale = 0.03;  ///< of reads
  double unknown = 0.05, failed = 0.05, cas = 0;
  int ticks_max = 1;  ///< 0: times repeat
};

std::string random_recording(const Sort& sort, std::mt19937& dice) {
  const auto roll = [&](int sides) { return static_cast<int>(dice() % static_cast<unsigned>(sides)); };
  const auto chance = [&](double p) { return roll(10'000) < p * 10'000; };
  struct Running {
    int id, key, value, expected;
    char what;
  };
  std::string text = "{\"clio_recording\":1}\n";
  std::map<int, std::vector<std::string>> past;  // values of a key, the last one current
  std::vector<std::optional<Running>> running(static_cast<std::size_t>(sort.processes));
  int next = 0, time = 0, fresh = 0;
  for (int key = 0; key < sort.keys; ++key) past[key] = {"null"};
  const auto tick = [&] { return time += sort.ticks_max == 0 ? roll(2) : 1 + roll(sort.ticks_max); };
  while (next < sort.operations) {
    const int process = roll(sort.processes);
    std::optional<Running>& now = running[static_cast<std::size_t>(process)];
    if (!now) {
      Running asked{.id = next++,
                    .key = roll(sort.keys),
                    .value = sort.values == 0 ? ++fresh : 1 + roll(sort.values),
                    .expected = 1 + roll(std::max(sort.values, 1)),
                    .what = chance(0.5) ? 'r' : 'w'};
      if (chance(sort.cas)) asked.what = 'c';
      text += "{\"invoke\":" + std::to_string(asked.id) + ",\"process\":" + std::to_string(process) + ",\"op\":\"" +
              (asked.what == 'r'   ? "read"
               : asked.what == 'w' ? "write"
                                   : "cas") +
              "\",\"key\":" + std::to_string(asked.key);
      if (asked.what == 'c') text += ",\"expected\":" + std::to_string(asked.expected);
      if (asked.what != 'r') text += ",\"value\":" + std::to_string(asked.value);
      text += ",\"time\":" + std::to_string(tick()) + "}\n";
      now = asked;
      continue;
    }
    std::vector<std::string>& values = past[now->key];
    std::string end = "\"ok\"";
    const bool unknown = chance(sort.unknown), failed = !unknown && chance(sort.failed);
    if (unknown) end = "\"unknown\"";
    if (failed) end = "\"fail\"";
    const bool happens = !failed && (!unknown || chance(0.5));
    if (now->what == 'r' && !unknown && !failed)
      end += ",\"value\":" + (chance(sort.stale) ? values[static_cast<std::size_t>(roll(static_cast<int>(values.size())))] : values.back());
    if (now->what == 'w' && happens) values.push_back(std::to_string(now->value));
    if (now->what == 'c') {
      const bool fits = values.back() == std::to_string(now->expected);
      if (!unknown && !failed) end += fits ? ",\"success\":true" : ",\"success\":false";
      if (fits && happens) values.push_back(std::to_string(now->value));
    }
    text += "{\"complete\":" + std::to_string(now->id) + ",\"status\":" + end + ",\"time\":" + std::to_string(tick()) + "}\n";
    now.reset();
  }
  return text;
}

Answer check_all(const std::string& text, const Model& model) {
  return check(test::history_of(read_recording, text), model, {.explain = false}).answer;
}

std::string first_lines(const std::string& text, std::uint64_t lines) {
  std::size_t end = 0;
  for (; lines > 0; --lines) end = text.find('\n', end) + 1;
  return text.substr(0, end);
}

/// The lines of the shortest beginning that check() says is violated, where what still runs is unknown; 0: there is none.
std::uint64_t earliest_violation(const std::string& text, const Model& model) {
  const auto lines = static_cast<std::uint64_t>(std::count(text.begin(), text.end(), '\n'));
  for (std::uint64_t line = 1; line <= lines; ++line) {
    if (check_all(first_lines(text, line), model) == Answer::violated) return line;
  }
  return 0;
}

/// Feeds pieces, judges now and then, and sometimes goes on from a checkpoint.
struct Watched {
  Answer answer = Answer::unknown;
  std::uint64_t line = 0;  ///< of the violation
  Violation violation;
};
Watched watch_pieces(const std::string& text, const Settings& settings, std::mt19937& dice) {
  Watch watch(settings);
  const auto told = [&](Result<std::vector<Violation>, InputError> judged) -> std::optional<Watched> {
    EXPECT_TRUE(judged.has_value()) << judged.error().line << ": " << judged.error().message << '\n' << text;
    if (!judged || judged->empty()) return std::nullopt;
    return Watched{.answer = Answer::violated, .line = judged->front().line, .violation = std::move(judged->front())};
  };
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = std::min<std::size_t>(text.size() - at, dice() % 400);
    watch.feed(std::string_view(text).substr(at, size));
    at += size;
    if (dice() % 2 == 0) continue;
    if (auto found = told(watch.judge())) return std::move(*found);
    if (dice() % 4 != 0) continue;
    std::ostringstream checkpoint;
    watch.save(checkpoint);
    Result<Watch, std::string> resumed = Watch::resume(settings, checkpoint.str());
    EXPECT_TRUE(resumed.has_value()) << resumed.error();
    watch = std::move(resumed).value();
    at = watch.position();
  }
  if (auto found = told(watch.finish())) return std::move(*found);
  return {.answer = watch.standings().front().answer()};
}

/// What a comparison with check() expects.
struct Expected {
  std::span<const Model* const> models = kModels;
  bool room = true;      ///< enough for everything: then the answers are the same
  bool distinct = true;  ///< values: else a later write may explain to check() what was wrong before it, for models without real time
};

/// CLIO_RECORDINGS says how many random recordings are made in all, instead of 1,600.
unsigned scaled(unsigned seeds) {
  const char* const wanted = std::getenv("CLIO_RECORDINGS");
  return wanted == nullptr ? seeds : static_cast<unsigned>(std::strtoul(wanted, nullptr, 10) * seeds / 1'600);
}

void compare(const Sort& sort, unsigned seeds, const Settings& settings, const Expected& expected = {}) {
  seeds = scaled(seeds);
  std::size_t violated = 0, satisfied = 0, unknown = 0;
  for (unsigned seed = 0; seed < seeds; ++seed) {
    std::mt19937 dice(seed);
    const std::string text = random_recording(sort, dice);
    for (const Model* model : expected.models) {
      Settings one = settings;
      one.models = {model};
      const Watched watched = watch_pieces(text, one, dice);
      const std::string about =
          std::string(model->id) + ", seed " + std::to_string(seed) + ", line " + std::to_string(watched.line) + "\n" + text;
      if ((expected.room || watched.answer != Answer::unknown) && (expected.distinct || model->needs_times)) {
        ASSERT_EQ(name_of(watched.answer), name_of(check_all(text, *model))) << about;
      }
      ++(watched.answer == Answer::violated ? violated : watched.answer == Answer::satisfied ? satisfied : unknown);
      if (watched.answer != Answer::violated) continue;
      if (expected.room && (expected.distinct || model->needs_times)) {
        ASSERT_EQ(watched.line, earliest_violation(text, *model)) << about;
      } else {
        ASSERT_EQ(check_all(first_lines(text, watched.line), *model), Answer::violated) << about;
      }
      ASSERT_EQ(watched.violation.judgement.verdicts.front().answer, Answer::violated) << about;
      ASSERT_LE(watched.violation.judgement.history().size(), 16u) << about;
    }
  }
  EXPECT_GT(violated, seeds / 20);
  EXPECT_GT(satisfied, seeds / 20);
  EXPECT_EQ(unknown == 0, expected.room);
}

constexpr std::array kOnlyLinearizable{&kLinearizable};
const Settings kNothingLate{.late_operations = 0};

TEST(Watch, AgreesWithCheckOnDistinctValues) { compare({}, 200, kNothingLate); }
TEST(Watch, AgreesWithCheckWhereTimesRepeat) { compare({.ticks_max = 0}, 100, kNothingLate); }
TEST(Watch, AgreesWithCheckOnOneBusyKey) { compare({.processes = 6, .keys = 1, .operations = 50, .stale = 0.01}, 100, kNothingLate); }
TEST(Watch, AgreesWithCheckOnCompareAndSet) {
  compare({.operations = 50, .values = 4, .stale = 0.02, .unknown = 0.1, .cas = 0.3}, 1'000, kNothingLate, {.models = kOnlyLinearizable});
}
TEST(Watch, ReportsWhatViolatesSoFarWhereValuesRepeat) {
  compare({.values = 4, .stale = 0.1, .cas = 0.2}, 100, kNothingLate, {.distinct = false});
}
TEST(Watch, SaysUnknownWhereThereIsNoRoom) {
  compare({.operations = 60, .stale = 0.02}, 100, {.text_max = 4'000, .late_operations = 0}, {.room = false});
}

TEST(Watch, HoldsLittleOfALongRecording) {
  for (const Sort& sort : {Sort{.operations = 5'000, .stale = 0, .unknown = 0},
                           Sort{.operations = 5'000, .values = 100, .stale = 0, .unknown = 0, .cas = 0.2}}) {
    std::mt19937 dice(1);
    const std::string text = random_recording(sort, dice);
    Watch watch({.models = {&kLinearizable}, .late_operations = 10});
    std::size_t held_max = 0;
    for (std::size_t at = 0; at < text.size(); at += 10'000) {
      watch.feed(std::string_view(text).substr(at, 10'000));
      const auto judged = watch.judge();
      ASSERT_TRUE(judged.has_value() && judged->empty());
      held_max = std::max(held_max, watch.operations_held());
    }
    EXPECT_LT(held_max, 200u);
    EXPECT_EQ(watch.standings().front().answer(), Answer::satisfied);
  }
}

/// When a line was written; 0: it is the header.
std::int64_t time_of(const std::string& line) {
  const std::size_t found = line.find("\"time\":");
  return found == std::string::npos ? 0 : std::stoll(line.substr(found + 7));
}

/// With real time a violation is certain with the first invocation after the answer that completes it; else at once.
TEST(Watch, TellsAViolationWithTheLineThatMakesItCertain) {
  std::size_t told = 0;
  for (unsigned seed = 0; seed < scaled(100); ++seed) {
    std::mt19937 dice(seed);
    const std::string text = random_recording({.stale = 0.1, .ticks_max = static_cast<int>(seed % 2)}, dice);
    for (const Model* model : kModels) {
      const std::uint64_t violated = earliest_violation(text, *model);
      if (violated == 0) continue;
      Watch watch({.models = {model}, .late_operations = 0});
      std::int64_t answered = 0;
      std::istringstream lines(text);
      std::string line;
      for (std::uint64_t number = 1; std::getline(lines, line); ++number) {
        watch.feed(line + "\n");
        const auto judged = watch.judge();
        ASSERT_TRUE(judged.has_value());
        if (number == violated) answered = time_of(line);
        const bool certain = number >= violated && (!model->needs_times || (line.starts_with("{\"invoke\"") && time_of(line) > answered));
        ASSERT_EQ(judged->size(), certain ? 1u : 0u)
            << model->id << ", seed " << seed << ", line " << number << ", violated in " << violated << "\n"
            << text;
        if (!certain) continue;
        ASSERT_EQ(judged->front().line, violated);
        ++told;
        break;
      }
    }
  }
  EXPECT_GT(told, scaled(100));
}

std::string line_of(const std::string& members) { return "{" + members + "}\n"; }

TEST(Watch, LeavesOutWhatAKilledRecorderHasBegun) {
  const std::string whole = line_of("\"clio_recording\":1") +
                            line_of("\"invoke\":0,\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1,\"time\":1") +
                            line_of("\"complete\":0,\"status\":\"ok\",\"time\":2");
  const std::string last = "{\"invoke\":1,\"process\":0,\"op\":\"write\",\"key\":\"{x}\",\"value\":2,\"time\":3}";
  for (std::size_t size = 1; size <= last.size(); ++size) {
    Watch watch({.models = {&kLinearizable}, .late_operations = 0});
    watch.feed(whole + last.substr(0, size));
    const auto judged = watch.finish();
    ASSERT_TRUE(judged.has_value() && judged->empty()) << size;
    EXPECT_EQ(watch.operations(), size == last.size() ? 2u : 1u) << size;
  }
}

TEST(Watch, ExplainsAReadOfWhatWasOverwrittenLongAgo) {
  std::string text = line_of("\"clio_recording\":1");
  for (int i = 0; i < 100; ++i) {
    const std::string id = std::to_string(i), value = std::to_string(i + 1);
    text += line_of("\"invoke\":" + id + ",\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":" + value +
                    ",\"time\":" + std::to_string(2 * i));
    text += line_of("\"complete\":" + id + ",\"status\":\"ok\",\"time\":" + std::to_string(2 * i + 1));
  }
  Watch watch({.models = {&kLinearizable}, .late_operations = 0});
  watch.feed(text);
  ASSERT_TRUE(watch.judge()->empty());
  EXPECT_LT(watch.operations_held(), 5u);
  watch.feed(line_of("\"invoke\":100,\"process\":1,\"op\":\"read\",\"key\":\"x\",\"time\":300") +
             line_of("\"complete\":100,\"status\":\"ok\",\"value\":7,\"time\":301"));
  EXPECT_TRUE(watch.judge()->empty()) << "a write called at 301 could explain it";
  watch.feed(line_of("\"invoke\":101,\"process\":1,\"op\":\"read\",\"key\":\"y\",\"time\":302"));
  const auto found = watch.judge();
  ASSERT_EQ(found->size(), 1u);
  EXPECT_EQ(found->front().line, 203u);
  const Judgement& judgement = found->front().judgement;
  EXPECT_EQ(judgement.verdicts.front().counterexample->anomaly, Anomaly::stale_read);
  ASSERT_EQ(judgement.history().size(), 3u);
  EXPECT_EQ(index(judgement.in_file(id_at<OpId>(0))), 6u);
  EXPECT_EQ(judgement.history().line(id_at<OpId>(0)), 14u);
}

TEST(Watch, GoesOnAfterAViolationAndTellsEachOnce) {
  std::mt19937 dice(7);
  const std::string text = random_recording({.operations = 150, .stale = 0.3}, dice);
  Watch watch({.models = {&kLinearizable, &kMonotonicReads}, .keep_going = true, .late_operations = 0});
  std::vector<std::uint64_t> lines;
  for (std::size_t at = 0; at < text.size(); at += 5'000) {
    watch.feed(std::string_view(text).substr(at, 5'000));
    const auto judged = watch.judge();
    ASSERT_TRUE(judged.has_value());
    for (const Violation& violation : *judged) {
      if (violation.judgement.verdicts.front().model == &kLinearizable) lines.push_back(violation.line);
    }
  }
  EXPECT_GT(lines.size(), 3u);
  EXPECT_TRUE(std::ranges::is_sorted(lines) && std::ranges::adjacent_find(lines) == lines.end());
  EXPECT_EQ(watch.standings().front().violations, lines.size());
}

/// Returns all violations. It feeds pieces of random sizes, and sometimes resumes from a checkpoint.
std::vector<Violation> keep_watching(const std::string& text, Settings settings, std::mt19937& dice) {
  std::vector<Violation> all;
  settings.keep_going = true;
  settings.report = [&](Violation violation) { all.push_back(std::move(violation)); };
  Watch watch(settings);
  const std::size_t piece_max = dice() % 2 == 0 ? 400 : 8'000;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = std::min<std::size_t>(text.size() - at, dice() % piece_max);
    watch.feed(std::string_view(text).substr(at, size));
    at += size;
    EXPECT_TRUE(watch.judge(dice() % 2 == 0 ? Backlog::none : Backlog::some).has_value());
    if (dice() % 8 != 0) continue;
    std::ostringstream checkpoint;
    watch.save(checkpoint);
    watch = Watch::resume(settings, checkpoint.str()).value();
    at = watch.position();
  }
  EXPECT_TRUE(watch.finish().has_value());
  EXPECT_EQ(watch.standings().front().violations, all.size());
  return all;
}

/// The id of the operation that a line completes. random_recording() numbers the operations in the order of their invocations.
OpId completed_in(const std::string& text, std::uint64_t line) {
  return id_at<OpId>(std::stoul(text.substr(first_lines(text, line - 1).size() + std::string_view("{\"complete\":").size())));
}

void compare_with_list(const Sort& sort, std::span<const Model* const> models) {
  std::size_t total = 0;
  for (unsigned seed = 0; seed < scaled(40); ++seed) {
    std::mt19937 dice(seed);
    const std::string text = random_recording(sort, dice);
    const History history = test::history_of(read_recording, text);
    for (const Model* model : models) {
      std::multiset<OpId> listed, reported;
      const AnomalyList list = list_anomalies(BaseRelations(history), {.model = model, .answer = Answer::violated});
      ASSERT_EQ(list.extent, AnomalyList::Extent::exact);
      for (const AnomalousOperation& read : list.operations) listed.insert(read.op);
      for (const Violation& violation : keep_watching(text, {.models = {model}, .late_operations = 0, .explained_max = 3}, dice)) {
        reported.insert(completed_in(text, violation.line));
        const std::optional<Counterexample>& why = violation.judgement.verdicts.front().counterexample;
        ASSERT_EQ(why.has_value(), reported.size() <= 3) << model->id << ", seed " << seed;
        ASSERT_EQ(why.has_value(), violation.operation.empty());
        ASSERT_TRUE(!why || why->anomaly != Anomaly::thin_air_read) << "each value was written; seed " << seed;
      }
      ASSERT_EQ(reported, listed) << model->id << ", seed " << seed << '\n' << text;
      total += listed.size();
    }
  }
  EXPECT_GT(total, scaled(40));
}

TEST(WatchKeepGoing, ReportsTheListedReadsIfValuesAreDistinct) { compare_with_list({.operations = 120, .stale = 0.3}, kModels); }
TEST(WatchKeepGoing, ReportsTheListedReadsOfOneBusyKey) {
  compare_with_list({.processes = 8, .keys = 1, .operations = 200, .stale = 0.2, .ticks_max = 0}, kOnlyLinearizable);
}
TEST(WatchKeepGoing, ReportsTheListedReadsUnderRealTimeIfValuesRepeat) {
  compare_with_list({.operations = 150, .values = 6, .stale = 0.3, .failed = 0}, kOnlyLinearizable);
}

/// The list may blame other reads here, because it also knows the later updates.
TEST(WatchKeepGoing, ProvesEachViolationAndMissesNoneAmongCompareAndSets) {
  for (unsigned seed = 0; seed < scaled(40); ++seed) {
    std::mt19937 dice(seed);
    const std::string text = random_recording({.operations = 100, .values = 6, .stale = 0.1, .cas = 0.2}, dice);
    const History history = test::history_of(read_recording, text);
    std::vector<Shown> shown(history.size(), Shown::as_recorded);
    const Settings settings{.models = {&kLinearizable}, .late_operations = 0};
    std::mt19937 same_dice = dice;
    const std::vector<Violation> explained = keep_watching(text, settings, dice);
    const std::vector<Violation> brief =
        keep_watching(text, {.models = settings.models, .late_operations = 0, .explained_max = 0}, same_dice);
    const auto same_line = [](const Violation& a, const Violation& b) { return a.line == b.line; };
    ASSERT_TRUE(std::ranges::equal(explained, brief, same_line)) << "seed " << seed;
    for (const Violation& violation : explained) {
      shown[index(completed_in(text, violation.line))] = Shown::as_unknown;
      ASSERT_EQ(check(history, kLinearizable).answer, Answer::violated) << "seed " << seed;
      ASSERT_TRUE(violation.judgement.verdicts.front().counterexample.has_value()) << "seed " << seed;
    }
    ASSERT_EQ(check(earlier_view(history, shown).history, kLinearizable).answer, Answer::satisfied) << "seed " << seed;
  }
}

std::string completed_write(int id, int value, const std::string& status, int time) {
  return line_of("\"invoke\":" + std::to_string(id) + ",\"process\":0,\"op\":\"write\",\"value\":" + std::to_string(value) +
                 ",\"time\":" + std::to_string(time)) +
         line_of("\"complete\":" + std::to_string(id) + ",\"status\":\"" + status + "\",\"time\":" + std::to_string(time + 1));
}
std::string completed_read(int id, int value, int time) {
  return line_of("\"invoke\":" + std::to_string(id) + ",\"process\":1,\"op\":\"read\",\"time\":" + std::to_string(time)) +
         line_of("\"complete\":" + std::to_string(id) + ",\"status\":\"ok\",\"value\":" + std::to_string(value) +
                 ",\"time\":" + std::to_string(time + 1));
}

TEST(WatchKeepGoing, AcceptsAReadOfARunningWriteUntilThatFails) {
  Watch watch({.models = {&kLinearizable}, .keep_going = true, .late_operations = 0});
  watch.feed(line_of("\"clio_recording\":1") + completed_write(0, 1, "ok", 1) +
             line_of("\"invoke\":1,\"process\":2,\"op\":\"write\",\"value\":2,\"time\":3") + completed_read(2, 2, 4) +
             completed_read(3, 1, 6) + completed_write(4, 3, "ok", 8));
  const auto stale = watch.judge();
  ASSERT_EQ(stale->size(), 1u);
  EXPECT_EQ(stale->front().line, 8u);
  watch.feed(line_of("\"complete\":1,\"status\":\"fail\",\"time\":10"));
  const auto aborted = watch.finish();
  ASSERT_EQ(aborted->size(), 1u);
  EXPECT_EQ(aborted->front().line, 6u);
  EXPECT_EQ(aborted->front().judgement.verdicts.front().counterexample->anomaly, Anomaly::aborted_read);
}

TEST(WatchKeepGoing, TellsDroppedWritesFromFailedAndMissingOnes) {
  Watch watch({.models = {&kLinearizable}, .keep_going = true, .late_operations = 0});
  watch.feed(line_of("\"clio_recording\":1"));
  for (int i = 0; i < 50; ++i) watch.feed(completed_write(i, i, i == 5 ? "fail" : "ok", 2 * i));
  ASSERT_TRUE(watch.judge()->empty());
  ASSERT_LT(watch.operations_held(), 5u);
  watch.feed(completed_read(50, 7, 200) + completed_read(51, 5, 202) + completed_read(52, 99, 204));
  std::vector<Anomaly> names;
  const auto found = watch.finish();
  for (const Violation& violation : *found) names.push_back(violation.judgement.verdicts.front().counterexample->anomaly);
  EXPECT_EQ(names, (std::vector{Anomaly::stale_read, Anomaly::aborted_read, Anomaly::thin_air_read}));
}

TEST(WatchKeepGoing, ReportsAWrongUpdateBetweenAnomalousReads) {
  Watch watch({.models = {&kLinearizable}, .keep_going = true});
  watch.feed(line_of("\"clio_recording\":1") + completed_write(0, 1, "ok", 1) + completed_write(1, 2, "ok", 3) + completed_read(2, 1, 5) +
             line_of("\"invoke\":3,\"process\":0,\"op\":\"cas\",\"expected\":1,\"value\":3,\"time\":7") +
             line_of("\"complete\":3,\"status\":\"ok\",\"success\":true,\"time\":8") + completed_read(4, 1, 9));
  std::vector<std::uint64_t> lines;
  const auto found = watch.finish();
  for (const Violation& violation : *found) lines.push_back(violation.line);
  EXPECT_EQ(lines, (std::vector<std::uint64_t>{7, 9, 11}));
}

TEST(WatchKeepGoing, StopsWhenItIsInterrupted) {
  std::atomic<bool> interrupted{false};
  Settings settings{.models = {&kLinearizable}, .keep_going = true, .report = [&](const Violation&) { interrupted = true; }};
  settings.limits.interrupted = &interrupted;
  Watch watch(settings);
  std::mt19937 dice(7);
  watch.feed(random_recording({.operations = 150, .stale = 0.3}, dice));
  ASSERT_TRUE(watch.finish().has_value());
  const Standing& standing = watch.standings().front();
  EXPECT_EQ(standing.violations, 1u);
  EXPECT_FALSE(standing.judged);
  EXPECT_NE(standing.unknown_from, 0u);
}

TEST(Watch, RefusesWhatItCannotJudge) {
  const auto wrong = [](const std::vector<const Model*>& models, const std::string& text) {
    Watch watch({.models = models, .late_operations = 0});
    watch.feed(text);
    const auto judged = watch.judge();
    return judged ? std::string("nothing") : judged.error().message;
  };
  const std::string header = line_of("\"clio_recording\":1");
  EXPECT_EQ(wrong({&kLinearizable}, header + line_of("\"invoke\":0,\"process\":0,\"txn\":[{\"op\":\"read\",\"key\":1}],\"time\":1")),
            "found a transaction; expected single operations ('clio check' can check transactions once the recording has ended)");
  EXPECT_NE(wrong({&kCache}, line_of("\"clio_recording\":1,\"object\":\"queue\"") +
                                 line_of("\"invoke\":0,\"process\":0,\"op\":\"dequeue\",\"key\":1,\"time\":1"))
                .find("expected registers"),
            std::string::npos);
  EXPECT_NE(wrong({&kLinearizable}, header + line_of("\"complete\":4,\"status\":\"ok\",\"time\":7")).find("was not invoked"),
            std::string::npos);
}

}  // namespace
}  // namespace clio::watch

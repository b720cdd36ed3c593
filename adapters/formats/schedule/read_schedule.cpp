// Each step is a statement of its transaction, and its place in the text is its time. The steps are read first, because what a schedule
// leaves out depends on all of them: the values, the initial values and the commits.
//
// Tested by tests/adapters/schedule_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "adapters/formats/schedule/schedule.hpp"
#include "adapters/formats/schedule/steps.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/load/lines.hpp"
#include "adapters/names/names.hpp"
#include "adapters/table/statements.hpp"
#include "base/text/plain_text.hpp"
#include "base/text/utf8.hpp"

namespace clio {
namespace schedule {
namespace {

using Boundary = table::Statements::Boundary;

constexpr std::size_t kQuotedMax = 40;  // characters

std::string transaction_name(const Step& step) { return "T" + std::to_string(step.transaction); }

bool lacks_value(const Step& step) { return step.has_key() && !step.value; }

/// Letters, digits and the like. The bytes E2 begin arrows and subscripts.
bool is_plain_key(std::string_view key) {
  return std::ranges::all_of(key, [](char c) {
    return continues_identifier(c) || c == '\'' || c == '.' || (static_cast<unsigned char>(c) >= 0x80 && c != '\xE2');
  });
}

/// "A1" for T1's first write of A, and "A1_2" for its second.
Value name_of_write(const Step& step, std::size_t count) {
  const std::string between = is_digit(step.key.back()) ? "_" : "";
  return std::string(step.key) + between + std::to_string(step.transaction) + (count == 1 ? "" : "_" + std::to_string(count));
}

/// A key that seems to be a version of another, as in w1[x1=5] r2[x1=5] w2[x2=6]; empty if there is none. Then each written key ends with
/// its transaction's number, and nobody reads it before that write.
std::string_view key_of_a_version(const std::vector<Step>& steps) {
  std::map<std::string_view, std::string_view> by_stem;  // the first written key
  std::set<std::string_view> unwritten_reads;
  std::set<std::string_view> written;
  std::string_view version;
  for (const Step& step : steps) {
    if (step.does == Step::Does::read && !written.contains(step.key)) unwritten_reads.insert(step.key);
    if (step.does != Step::Does::write) continue;
    const std::string number = std::to_string(step.transaction);
    if (!step.key.ends_with(number)) return {};
    written.insert(step.key);
    if (by_stem.emplace(step.key.substr(0, step.key.size() - number.size()), step.key).first->second != step.key) version = step.key;
  }
  for (const std::string_view key : unwritten_reads) {
    if (key.ends_with('0')) return key;
    if (written.contains(key)) version = {};
  }
  return version;
}

/// Two keys such as "A0 and A1" that may count the versions of one; empty if there are none. Only the first step on a version can write it.
std::string keys_like_versions(const std::vector<Step>& steps) {
  std::map<std::string_view, std::string_view> by_stem;  // the first key
  std::set<std::string_view> used;
  std::string keys;
  for (const Step& step : steps) {
    if (!step.has_key()) continue;
    const std::string_view stem = step.key.substr(0, step.key.find_last_not_of("0123456789") + 1);
    const std::string_view first = by_stem.emplace(stem, step.key).first->second;
    const bool is_new = used.insert(step.key).second;
    if (step.does != Step::Does::write || stem.empty() || stem == step.key) continue;
    if (!is_new) return {};
    if (keys.empty() && first != step.key) keys = shortened(first, kQuotedMax) + " and " + shortened(step.key, kQuotedMax);
  }
  return keys;
}

class ScheduleReader {
 public:
  ScheduleReader(std::string_view text, const ReadOptions& options) : options_(options), lines_(text, options) {
    builder_.set_timed(true);
    builder_.header().order_for_times = "a schedule has no times";
  }

  HistoryOrErrors read() {
    while (const auto line = lines_.next()) read_line(LineCursor(*line));
    if (const std::string key(key_of_a_version(steps_)); !key.empty())
      lines_.error_at(0, "found keys such as " + key + ", which seem to include a version number; expected keys without version numbers");
    if (const std::string keys = keys_like_versions(steps_); !keys.empty()) {
      const std::string text = keys + " are treated as two keys; if they are versions of one key, drop the numbers";
      add_note(builder_.header(), {"similar-names", text, text});
    }
    set_initial_values();
    if (std::ranges::any_of(steps_, lacks_value) && !refuses_to_fill_in()) fill_in_values();
    if (!lines_.failed()) add_steps();
    return lines_.finish(std::move(builder_));
  }

 private:
  void read_line(LineCursor cursor) {
    if (!cursor.is_utf8()) return lines_.error(cursor.wrong("UTF-8"));
    if (cursor.take('#')) return read_header(cursor);
    if (take_label(cursor) && !steps_.empty())
      return lines_.error("found a label after the first step; expected one schedule per file, and no line numbers");
    constexpr std::size_t kGapColumns = 6;  // room for a step of another line
    for (std::size_t last_end = std::string::npos; has_further_step(cursor); last_end = cursor.position()) {
      has_gaps_ = has_gaps_ || (last_end != std::string::npos && cursor.position() >= last_end + kGapColumns);
      const Result<Step, std::string> step = take_step(cursor);
      if (const std::string wrong = step ? keep(*step) : step.error(); !wrong.empty()) return lines_.error(wrong);
    }
  }

  void read_header(LineCursor& cursor) {
    const std::string name = names::plain_word(cursor.word(":"));
    if (!cursor.take(':')) return;
    if (name == "object" || name == "expect" || name == "staleness")
      return lines_.error("found # " + name + ":, but the only header allowed in a schedule is \"# initial:\"");
    while (name == "initial" && has_further_step(cursor)) {
      const std::string_view first = cursor.word("=,;");
      const bool is_key = cursor.take('=');
      const std::optional<Value> value = value_of_word(is_key ? cursor.word("=,;") : first);
      if (first.empty() || !value || (!is_key && has_initial_for_all_))
        return lines_.error("found unexpected text after \"# initial:\"; expected one value for all keys, or values such as x=8 y=0");
      (is_key ? builder_.header().initial_of[std::string(first)] : builder_.header().initial) = *value;
      has_initial_for_all_ = has_initial_for_all_ || !is_key;
    }
  }

  /// Returns what is wrong with the step's place, or nothing.
  std::string keep(Step step) {
    if (ended_.contains(step.transaction))
      return "found a step of " + transaction_name(step) +
             " after its commit or abort; if this step begins a new transaction, give it a new number";
    if (last_steps_.contains(step.transaction) && step.does == Step::Does::begin)
      return "found b" + std::to_string(step.transaction) + " after a step of " + transaction_name(step) +
             "; expected the begin step before the transaction's other steps";
    if (step.ends()) ended_.insert(step.transaction);
    last_steps_[step.transaction] = steps_.size();
    step.line = lines_.short_number();
    if (step.does == Step::Does::erase) step.value = Value();
    steps_.push_back(std::move(step));
    return {};
  }

  void set_initial_values() {
    Header& header = builder_.header();
    if (options_.initial) {
      header.initial = *options_.initial;
      header.initial_of.clear();
    }
    if (options_.initial || has_initial_for_all_) return;
    const std::size_t given = header.initial_of.size();
    std::map<std::string_view, std::vector<const Step*>> writes;  // before the key's first read
    std::set<std::string_view> read_keys;
    for (const Step& step : steps_) {
      if (!step.has_key() || read_keys.contains(step.key)) continue;
      std::vector<const Step*>& before = writes[step.key];
      const auto is_undone = [&](const Step* write) {
        const Step& end = steps_[last_steps_[write->transaction]];
        return end.does == Step::Does::abort && &end < &step && write->value != step.value;
      };
      if (step.does != Step::Does::read) {
        before.push_back(&step);
      } else if (read_keys.insert(step.key).second && step.value && std::ranges::all_of(before, is_undone)) {
        header.initial_of.emplace(step.key, *step.value);
      }
    }
    if (header.initial_of.size() == given) return;
    add_note(header, {"initial-from-reads",
                      "if a key's first step is a read, the value read is used as the key's initial value; \"# initial:\" overrides that",
                      "the initial value of each key was taken from its first read"});
  }

  /// Without values, nothing else would show that a step was misread. True if there is an error.
  bool refuses_to_fill_in() {
    const bool reads_have_values =
        std::ranges::any_of(steps_, [](const Step& step) { return step.does == Step::Does::read && step.value; });
    std::set<std::string_view> keys;
    for (const Step& step : steps_) keys.insert(step.key);
    for (const Step& step : steps_) {
      const std::string* const word = step.value ? step.value->as_string() : nullptr;
      if (reads_have_values && lacks_value(step)) {
        lines_.error_at(step.line, "found a step of " + transaction_name(step) +
                                       " without a value; if any read has a value, every read and write must have one");
      } else if (!is_plain_key(step.key)) {
        lines_.error_at(step.line, "found the key " + shortened(step.key, kQuotedMax) + "; expected one word, as in w1(A)");
      } else if (word != nullptr && keys.contains(*word)) {
        lines_.error_at(step.line, "found a step of " + transaction_name(step) + " with two keys; expected a separate step for each key");
      } else if (has_gaps_ && step.line != steps_.front().line) {
        lines_.error_at(
            step.line,
            "found rows with gaps, as in a diagram; expected one sequence of steps, because columns do not represent time in a schedule");
      }
      if (lines_.failed()) return true;
    }
    return false;
  }

  /// Names a write without a value after its key and transaction. A read without one sees the last write that no abort has undone by then.
  void fill_in_values() {
    const Header& header = builder_.header();
    std::map<std::string_view, std::vector<const Step*>> writes;
    std::map<std::pair<std::uint64_t, std::string_view>, std::size_t> counts;
    std::set<std::uint64_t> aborted;
    for (Step& step : steps_) {
      if (step.does == Step::Does::abort) aborted.insert(step.transaction);
      if (!step.has_key()) continue;
      std::vector<const Step*>& before = writes[step.key];
      if (step.does == Step::Does::read) {
        while (!before.empty() && aborted.contains(before.back()->transaction)) before.pop_back();
        const auto own = header.initial_of.find(step.key);
        step.value = !before.empty() ? before.back()->value : own != header.initial_of.end() ? own->second : header.initial;
        continue;
      }
      const std::size_t count = ++counts[{step.transaction, step.key}];
      if (!step.value) step.value = name_of_write(step, count);
      before.push_back(&step);
    }
    add_note(builder_.header(), {"no-values", "each read is assumed to see the last write; A1 stands for the value that T1 writes to A"});
  }

  void add_steps() {
    const bool has_commits = std::ranges::any_of(steps_, [](const Step& step) { return step.does == Step::Does::commit; });
    table::Statements statements;
    std::map<std::uint64_t, std::size_t> numbers;    // of the transactions, in the order of their beginnings
    std::vector<std::vector<std::uint32_t>> places;  // by that number: of its reads and writes
    Time time = 0;
    for (std::uint32_t place = 0; place < steps_.size(); ++place) {
      const Step& step = steps_[place];
      const std::string name = transaction_name(step);
      time += 2;
      Operation row{.process = builder_.process(Value(name)), .call = time, .response = time + 1, .line = step.line};
      // keep() has refused all that the statements could refuse.
      if (numbers.emplace(step.transaction, places.size()).second) {
        places.emplace_back();
        (void)statements.add(Boundary::begin, row, name);
      }
      if (step.has_key()) {
        row.kind = step.does == Step::Does::read ? Kind::read : step.does == Step::Does::write ? Kind::write : Kind::erase;
        row.key = builder_.key(step.key);
        row.value = builder_.value(step.value.value_or(Value()));
        (void)statements.add(row, name);
        places[numbers[step.transaction]].push_back(place);
      }
      if (last_steps_[step.transaction] != place) continue;
      if (has_commits && !step.ends()) row.status = Status::unknown;
      (void)statements.add(step.does == Step::Does::abort ? Boundary::rollback : Boundary::commit, row, name);
    }
    statements.finish(builder_, table::Statements::Commits::logged);
    note_missing_ends(has_commits);
    auto by_operation = std::make_shared<std::vector<std::uint32_t>>();
    for (const std::vector<std::uint32_t>& some : places) by_operation->insert(by_operation->end(), some.begin(), some.end());
    builder_.header().typed = {.as = Typed::As::schedule, .steps = std::move(by_operation)};
  }

  void note_missing_ends(bool has_commits) {
    const auto open = std::ranges::find_if(steps_, [&](const Step& step) { return !ended_.contains(step.transaction); });
    if (open == steps_.end()) return;
    const std::string which =
        transaction_name(*open) + (last_steps_.size() - ended_.size() == 1 ? " never commits" : " and others never commit");
    add_note(
        builder_.header(),
        has_commits
            ? Warning{"no-end", which + "; only committed transactions are checked, so add \"c" + std::to_string(open->transaction) + '"'}
            : Warning{"implied-commits", "no commits found, so each transaction is assumed to commit at its end unless it aborts"});
  }

  const ReadOptions& options_;
  Lines lines_;
  HistoryBuilder builder_;
  std::vector<Step> steps_;
  std::map<std::uint64_t, std::size_t> last_steps_;  // by transaction: the place of its last step so far
  std::set<std::uint64_t> ended_;
  bool has_initial_for_all_ = false;
  bool has_gaps_ = false;  // between the steps of a line
};

}  // namespace
}  // namespace schedule

HistoryOrErrors read_schedule(std::string_view text, const ReadOptions& options) {
  return with_some_operation(schedule::ScheduleReader(text, options).read(), text);
}

}  // namespace clio

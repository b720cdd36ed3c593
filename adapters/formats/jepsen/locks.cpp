// Tested by tests/adapters/jepsen_objects_test.cpp.
#include "adapters/formats/jepsen/locks.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/jepsen/form.hpp"

namespace clio::jepsen {
namespace {

struct Process {
  std::uint32_t first_at = 0;           ///< position of its first event
  std::uint32_t crashed_at = 0;         ///< of the :info that was its last event; 0: it did not crash
  std::optional<Function> begins_with;  ///< the first of its operations that may have taken effect
};
using Processes = std::map<std::int64_t, Process>;

Processes processes_of(const Log& log) {
  Processes processes;
  for (const Recorded& recorded : log.operations) {
    if (recorded.by != Recorded::By::number) continue;
    const auto [entry, added] = processes.try_emplace(recorded.process);
    if (added) entry->second.first_at = recorded.called_at;
    entry->second.crashed_at = recorded.outcome == Outcome::info ? recorded.returned_at : 0;
    if (!entry->second.begins_with && recorded.outcome != Outcome::fail) entry->second.begins_with = recorded.function;
  }
  return processes;
}

/// Whether each process from `threads` on follows one that had crashed; takes from `steps`.
bool explains(const Processes& processes, std::int64_t threads, std::size_t& steps) {
  for (auto process = processes.lower_bound(threads); process != processes.end(); ++process) {
    if (steps == 0) return false;
    --steps;
    const auto before = processes.find(process->first - threads);
    if (before == processes.end() || before->second.crashed_at == 0 || before->second.crashed_at >= process->second.first_at) return false;
  }
  return true;
}

/// A number that an acquire answered, alone, behind its key, or in a map under a name such as :fence.
struct Answer {
  const Recorded* acquire;
  std::int64_t number;
};

std::optional<std::int64_t> integer_at(const edn::Lexer& lexer) {
  if (lexer.token() != edn::Token::number) return std::nullopt;
  const std::optional<Value> number = lexer.integer();
  return number ? number->as_int() ? std::optional(*number->as_int()) : std::nullopt : std::nullopt;
}

std::optional<std::int64_t> token_of(std::string_view answer, edn::Lexer& lexer) {
  lexer.restart(answer);
  if (lexer.next() != edn::Token::open || lexer.bracket() != '{') return integer_at(lexer);
  while (lexer.next() != edn::Token::close) {
    const bool named = lexer.text().find("fence") != std::string_view::npos || lexer.text().find("token") != std::string_view::npos;
    if (!lexer.skip() || lexer.next() == edn::Token::fault) return std::nullopt;
    if (named) return integer_at(lexer);
    if (!lexer.skip()) return std::nullopt;
  }
  return std::nullopt;
}

void note_tokens(Log& log, std::vector<Answer> answers) {
  std::vector<Answer> called = answers;
  std::sort(answers.begin(), answers.end(),
            [](const Answer& a, const Answer& b) { return a.acquire->returned_at < b.acquire->returned_at; });
  std::sort(called.begin(), called.end(), [](const Answer& a, const Answer& b) { return a.acquire->called_at < b.acquire->called_at; });
  const Answer* greatest = nullptr;
  auto returned = answers.begin();
  for (const Answer& answer : called) {
    for (; returned != answers.end() && returned->acquire->returned_at < answer.acquire->called_at; ++returned) {
      if (!greatest || returned->number > greatest->number) greatest = &*returned;
    }
    if (!greatest || answer.number > greatest->number) continue;
    if (answer.number == greatest->number && answer.acquire->process == greatest->acquire->process) continue;  // a reentrant lock's
    add_reader_note(log, "an acquire returned " + std::to_string(answer.number) + " (line " +
                             std::to_string(answer.acquire->line_completed) + ") after an earlier acquire returned " +
                             std::to_string(greatest->number) + " (line " + std::to_string(greatest->acquire->line_completed) +
                             "): if these are fencing tokens, this is a bug, because tokens must increase. No model detects this bug");
    return;
  }
}

}  // namespace

void note_tokens_and_reentry(Log& log, std::string_view text, edn::Lexer& lexer) {
  std::map<std::string_view, std::vector<Answer>> answers;                    // by key
  std::map<std::pair<std::string_view, std::int64_t>, const Recorded*> held;  // by key and process
  const Recorded *again = nullptr, *before = nullptr;
  for (const Recorded& recorded : log.operations) {
    std::string_view key = recorded.key.of(text), answer = recorded.answered.of(text);
    lexer.restart(recorded.asked.of(text));
    const bool keyed = lexer.next() == edn::Token::open && lexer.bracket() == '[' && lexer.next() != edn::Token::close;
    const std::size_t begin = lexer.begin();
    if (keyed && lexer.skip()) key = recorded.asked.of(text).substr(begin, lexer.end() - begin);
    const auto holder = held.try_emplace({key, recorded.process}).first;
    if (recorded.function == Function::release && recorded.outcome != Outcome::fail) holder->second = nullptr;
    if (recorded.function != Function::acquire || recorded.outcome != Outcome::ok || !recorded.called) continue;
    if (holder->second && !again) {
      again = &recorded;
      before = holder->second;
    }
    holder->second = &recorded;
    if (seek_value(lexer, recorded.answered, text, keyed)) answer.remove_prefix(lexer.begin());
    if (const auto number = answer.empty() ? std::nullopt : token_of(answer, lexer)) answers[key].push_back({&recorded, *number});
  }
  if (again) {
    const std::string what = "a process acquired a lock that it already held (line " + std::to_string(again->line);
    add_note(log, {"reentrant-lock",
                   what + ", held since line " + std::to_string(before->line) +
                       "): a reentrant lock allows that, but Clio checks every lock as non-reentrant",
                   what + "); is the lock reentrant?"});
  }
  for (auto& [key, numbers] : answers) note_tokens(log, std::move(numbers));
}

void follow_locks(Log& log) {
  const Processes processes = processes_of(log);
  if (processes.size() < 2 || processes.begin()->first < 0) return;
  const std::int64_t greatest = processes.rbegin()->first;
  std::size_t steps = 64 * processes.size();
  std::int64_t threads = 0;
  // The greatest process follows one of the others.
  for (auto before = processes.rbegin(); before != processes.rend() && threads == 0 && steps != 0; ++before) {
    const std::int64_t candidate = greatest - before->first;
    if (candidate >= 2 && before->second.crashed_at != 0 && explains(processes, candidate, steps)) threads = candidate;
  }
  if (threads == 0) return;
  std::map<std::int64_t, std::int64_t> same_as;
  for (const auto& [number, process] : processes) {
    if (number < threads || process.begins_with != Function::release) continue;
    const auto before = same_as.find(number - threads);
    same_as[number] = before == same_as.end() ? number - threads : before->second;
  }
  if (same_as.empty()) return;
  for (Recorded& recorded : log.operations) {
    if (recorded.by != Recorded::By::number) continue;
    if (const auto same = same_as.find(recorded.process); same != same_as.end()) recorded.process = same->second;
  }
  add_reader_note(log, "the process numbers suggest " + std::to_string(threads) + " threads, so Clio assumes that process " +
                           std::to_string(same_as.begin()->first) + " runs on the same thread as process " +
                           std::to_string(same_as.begin()->second) + " (which ended with :info) and may release that process's locks");
}

}  // namespace clio::jepsen

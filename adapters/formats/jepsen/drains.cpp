// Tested by tests/adapters/jepsen_objects_test.cpp.
#include "adapters/formats/jepsen/drains.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace clio::jepsen {
namespace {

using edn::Lexer;
using edn::Token;

/// The first token of what was returned; behind its key, where it was asked for one.
Token begin_answer(const Recorded& recorded, std::string_view text, Lexer& lexer) {
  if (recorded.answered.absent()) return Token::nil;
  lexer.restart(recorded.asked.of(text));
  const bool keyed = !recorded.asked.absent() && recorded.called && lexer.next() == Token::open;
  lexer.restart(recorded.answered.of(text));
  const Token token = lexer.next();
  if (token != Token::open || !keyed) return token;
  return lexer.next() == Token::close || !lexer.skip() ? Token::fault : lexer.next();
}

/// What a drain returned, element by element. False where it is no collection.
bool elements_of(const Recorded& drain, std::string_view text, Lexer& lexer, std::vector<Span>& elements) {
  elements.clear();
  const Token token = begin_answer(drain, text, lexer);
  if (token == Token::nil) return true;
  if (token != Token::open || lexer.bracket() == '{') return false;
  while (lexer.next() != Token::close) {
    const std::size_t begin = lexer.begin();
    if (!lexer.skip()) return false;
    elements.push_back({drain.answered.begin + begin, static_cast<std::uint32_t>(lexer.end() - begin)});
  }
  return true;
}

/// How many ok answers stand before each position of the file.
std::vector<std::uint32_t> answers_before(const Log& log) {
  std::vector<std::uint32_t> count;
  for (const Recorded& recorded : log.operations) {
    if (recorded.outcome != Outcome::ok) continue;
    if (count.size() < recorded.returned_at + std::size_t{2}) count.resize(recorded.returned_at + std::size_t{2}, 0);
    ++count[recorded.returned_at + 1];
  }
  for (std::size_t i = 1; i < count.size(); ++i) count[i] += count[i - 1];
  return count;
}

/// The queues, by the value that their drains are called with, from which a drain took something after the last enqueue.
std::set<std::string_view> emptied_at_the_end(const Log& log, std::string_view text, Lexer& lexer) {
  std::uint32_t filled_at = 0;
  for (const Recorded& recorded : log.operations) {
    if (recorded.function == Function::enqueue && recorded.outcome == Outcome::ok) filled_at = std::max(filled_at, recorded.returned_at);
  }
  std::set<std::string_view> queues;
  std::vector<Span> elements;
  for (const Recorded& recorded : log.operations) {
    if (recorded.function != Function::drain || recorded.outcome != Outcome::ok || recorded.called_at < filled_at) continue;
    if (elements_of(recorded, text, lexer, elements) && !elements.empty()) queues.insert(recorded.asked.of(text));
  }
  return queues;
}

/// Notes elements that were in before the last drain and came out nowhere.
void note_lost(Log& log, const Recorded& drain, bool stack) {
  std::size_t put = 0, taken = 0;
  for (const Recorded& recorded : log.operations) {
    const bool puts = recorded.function == Function::enqueue || recorded.function == Function::push;
    if (puts)
      put += recorded.outcome == Outcome::ok && recorded.returned_at < drain.called_at ? 1 : 0;
    else if (!recorded.element || !recorded.answered.absent())
      taken += recorded.outcome != Outcome::fail ? 1 : 0;
  }
  if (put <= taken) return;
  add_reader_note(log, "at least " + std::to_string(put - taken) + (put - taken == 1 ? " element was" : " elements were") +
                           " added before the drain in line " + std::to_string(drain.line) +
                           " and never removed. If the drain emptied the object, this is data loss, which " +
                           (stack ? "no model" : "the model 'eventual'") + " checks for");
}

}  // namespace

void expand_drains(Log& log, std::string_view text, Lexer& lexer) {
  const auto is_drain = [](const Recorded& recorded) { return recorded.function == Function::drain; };
  if (std::ranges::none_of(log.operations, is_drain)) return;
  log.drained = true;
  const std::vector<std::uint32_t> answers = answers_before(log);
  const bool stack =
      std::ranges::any_of(log.operations, [](const Recorded& r) { return r.function == Function::push || r.function == Function::pop; });
  const std::set<std::string_view> emptied = emptied_at_the_end(log, text, lexer);
  std::vector<Recorded> all;
  all.reserve(log.operations.size());
  std::vector<Span> elements;
  std::size_t put = 0, taken = 0, beside = 0;
  std::vector<const Recorded*> crashed;  // the first of each key
  for (const Recorded& recorded : log.operations) {
    const bool puts = recorded.function == Function::enqueue || recorded.function == Function::push;
    const bool takes = recorded.function == Function::dequeue || recorded.function == Function::pop;
    put += puts && recorded.outcome != Outcome::fail ? 1 : 0;
    taken += takes && recorded.outcome == Outcome::ok && begin_answer(recorded, text, lexer) != Token::nil ? 1 : 0;
    if (!is_drain(recorded)) {
      all.push_back(recorded);
      continue;
    }
    if (recorded.outcome == Outcome::fail) continue;
    const auto same_key = [&](const Recorded* other) { return other->asked.of(text) == recorded.asked.of(text); };
    if (recorded.outcome != Outcome::ok && std::ranges::none_of(crashed, same_key)) crashed.push_back(&recorded);
    if (recorded.outcome == Outcome::open) continue;
    if (!elements_of(recorded, text, lexer, elements)) {
      if (recorded.outcome == Outcome::ok) all.push_back(recorded);  // whoever reads its value says what is wrong
      continue;
    }
    taken += elements.size();
    // Answers between the drain's own two events.
    const bool alone =
        log.sorted && recorded.called &&
        answers[recorded.returned_at] == answers[std::min<std::size_t>(recorded.called_at + std::size_t{1}, answers.size() - 1)];
    beside += !alone && elements.size() > 1 ? 1 : 0;
    // A drain that returned [] needs a dequeue to carry its mark, unless another drain has one. With nil it says nothing.
    const bool found_empty = elements.empty() && recorded.outcome == Outcome::ok && begin_answer(recorded, text, lexer) == Token::open;
    if (found_empty && !stack && !emptied.contains(recorded.asked.of(text))) elements.emplace_back();
    for (std::size_t i = 0; i < elements.size(); ++i) {
      Recorded& one = all.emplace_back(recorded);
      one.function = stack ? Function::pop : Function::dequeue;
      one.outcome = Outcome::ok;
      one.element = true;
      one.final = recorded.outcome == Outcome::ok;
      one.answered = elements[i];
      if (i == 0) continue;
      if (alone) {
        one.call = recorded.response;
        one.called_at = recorded.returned_at;
      } else if (recorded.called) {
        one.by = Recorded::By::name;
        one.process = static_cast<std::int64_t>(log.names.size());
        log.names.push_back("drain in line " + std::to_string(recorded.line) + ", element " + std::to_string(i + 1));
      }
    }
  }
  for (const Recorded* drain : crashed) {
    if (put <= taken) break;
    for (std::size_t i = 0; i < put - taken; ++i) {
      Recorded& one = all.emplace_back(*drain);
      one.function = stack ? Function::pop : Function::dequeue;
      one.outcome = Outcome::open;
      one.by = Recorded::By::name;
      one.process = static_cast<std::int64_t>(log.names.size());
      log.names.push_back("drain in line " + std::to_string(drain->line) + ", perhaps " + std::to_string(i + 1));
    }
    add_reader_note(log, "the drain in line " + std::to_string(drain->line) +
                             " did not complete successfully: it may have removed any of the " + std::to_string(put - taken) +
                             " elements that no other operation removed");
  }
  if (beside != 0)
    add_reader_note(log, "other operations completed while " + std::to_string(beside) + (beside == 1 ? " drain" : " drains") +
                             " ran, so the order of the drained elements is ignored");
  std::optional<Recorded> last;
  for (const Recorded& recorded : log.operations) {
    if (is_drain(recorded) && recorded.outcome == Outcome::ok && recorded.called) last = recorded;
  }
  log.operations = std::move(all);
  if (last) note_lost(log, *last, stack);
}

}  // namespace clio::jepsen

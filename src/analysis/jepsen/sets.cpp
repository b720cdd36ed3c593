// The checkers set and set-full. They follow jepsen.checker of Jepsen 0.3.11.
//
// set-full asks three things of each element: when it became known, which read is the last to show it, and which is the last to miss it.
// Jepsen updates every element at every read. Here the reads are taken from the last call to the first, and an element leaves the list of
// candidates once a read has missed it. So a read costs only as much as it shows. Tested by tests/apps/cli/elle_cli_checkers_test.cpp.
#include <algorithm>
#include <array>
#include <unordered_map>
#include <utility>

#include "adapters/formats/jepsen/values.hpp"
#include "src/analysis/jepsen/checkers.hpp"
#include "src/support/text/words.hpp"

namespace clio::jepsen {
namespace {

/// Numbers the elements of a file from 0, and keeps a `State` for each.
template <class State>
class SetElements {
 public:
  explicit SetElements(const CheckerInput& input) : text_(input.text), lexer_({}, input.syntax) {}

  /// The element that an add names.
  std::size_t added(const Span& span) { return start(span) ? next_element() : number_of(kNull); }

  /// Calls visit(element) for each element of a read's answer. Returns false if the answer is nil.
  template <class Visit>
  bool each_shown(const Recorded& read, const Visit& visit) {
    if (!start(read.answered)) return false;
    if (lexer_.token() != edn::Token::open || lexer_.bracket() == '{')
      throw Unjudgeable("found " + shown(read.answered.of(text_)) + in_line(read.line_completed) + "; expected the elements of a set");
    while (lexer_.next() != edn::Token::close) visit(next_element());
    return true;
  }

  /// Throws Unjudgeable if two elements that differ, :x and "x", have got one number.
  void require_one_spelling() const {
    if (const std::vector<std::string> errors = reader_.spelling_errors(); !errors.empty()) throw Unjudgeable(errors.front());
  }
  [[nodiscard]] Value value(std::size_t element) const { return builder_.value_at(ids_[element]); }
  [[nodiscard]] std::size_t size() const { return states_.size(); }
  State& operator[](std::size_t element) { return states_[element]; }

 private:
  bool start(const Span& span) {
    lexer_.restart(span.of(text_));
    return !span.absent() && lexer_.next() != edn::Token::nil;
  }
  std::size_t next_element() {
    const std::optional<ValueId> id = reader_.value(lexer_);
    if (!id) throw Unjudgeable("in an element of the set: " + reader_.message());
    return number_of(*id);
  }
  std::size_t number_of(ValueId id) {
    const auto [entry, is_new] = numbers_.try_emplace(id, ids_.size());
    if (is_new) {
      ids_.push_back(id);
      states_.emplace_back();
    }
    return entry->second;
  }

  std::string_view text_;
  edn::Lexer lexer_;
  HistoryBuilder builder_;  // only holds the values
  ValueReader reader_{builder_, ValueReader::Others::texts};
  std::unordered_map<ValueId, std::size_t> numbers_;
  std::vector<ValueId> ids_;
  std::vector<State> states_;
};

Value::Array sorted_elements(Value::Array elements) {
  std::ranges::sort(elements);
  return elements;
}

/// Jepsen's short form of a set: #{1..3 7}.
std::string ranges_text(const Value::Array& unsorted) {
  const Value::Array elements = sorted_elements(unsorted);
  const auto follows = [&](std::size_t i) {
    return i < elements.size() && elements[i - 1].as_int() != nullptr && elements[i].as_int() != nullptr &&
           *elements[i - 1].as_int() + 1 == *elements[i].as_int();
  };
  std::string text = "#{";
  for (std::size_t first = 0, end = 1; first < elements.size(); first = end++) {
    while (follows(end)) ++end;
    text.append(first == 0 ? "" : " ").append(elements[first].to_json());
    if (end > first + 1) text.append("..").append(elements[end - 1].to_json());
  }
  return text + "}";
}

Value element_count(const Value::Array& elements) { return std::uint64_t{elements.size()}; }

/// What set-full knows of an element so far. Only events after the last invocation of its add count.
struct ElementTimeline : SetElement {
  std::uint32_t added_at = 0;        ///< the position of that invocation; 0: nobody added it
  const Recorded* marked = nullptr;  ///< the read that was most recently found to show it
  std::size_t shown = 0;             ///< how often that read shows it

  void learn(const Recorded& operation) {
    if (operation.returned_at > added_at && (known == nullptr || operation.returned_at < known->returned_at)) known = &operation;
  }
  void mark(const Recorded* read) {
    shown = marked == read ? shown + 1 : 1;
    marked = read;
    if (shown > 1 && shown >= most_shown) repeated_in = read;
    most_shown = std::max(most_shown, shown);
  }
  /// Whole milliseconds from `known` until just after the call of a read.
  [[nodiscard]] std::int64_t milliseconds_until(const Recorded* read) const {
    constexpr std::uint64_t kNanoseconds = 1'000'000;
    if (read == nullptr || read->call < known->response) return 0;
    return static_cast<std::int64_t>((static_cast<std::uint64_t>(read->call) - static_cast<std::uint64_t>(known->response) + 1) /
                                     kNanoseconds);
  }
  void settle() {
    const std::uint32_t present = last_present != nullptr ? last_present->called_at : 0;
    const std::uint32_t absent = last_absent != nullptr ? last_absent->called_at : 0;
    if (add == nullptr) return;
    fate = present > absent ? Fate::stable : known != nullptr && known->returned_at < absent ? Fate::lost : Fate::never_read;
    if (fate != Fate::never_read) latency_ms = milliseconds_until(fate == Fate::stable ? last_absent : last_present);
  }
};

void follow_adds(const CheckerInput& input, SetElements<ElementTimeline>& elements) {
  for (const Recorded& add : input.log.operations) {
    if (!input.is(add, input.add)) continue;
    ElementTimeline& element = elements[elements.added(add.asked)];
    element.add = &add;
    element.added_at = add.called_at;
  }
  for (const Recorded& add : input.log.operations) {
    if (!input.is(add, input.add) || add.outcome == Outcome::open) continue;
    ElementTimeline& element = elements[elements.added(add.answered)];
    if (element.added_at == 0)
      throw Unjudgeable("an add" + in_line(add.line_completed) + " completed with an element that no client tried to add");
    if (add.outcome == Outcome::ok) element.learn(add);
  }
}

void follow_reads(const CheckerInput& input, SetElements<ElementTimeline>& elements) {
  std::vector<std::size_t> never_missed, still_shown;  // the earliest add is at the back of the first
  for (std::size_t i = 0; i < elements.size(); ++i) never_missed.push_back(i);
  std::ranges::sort(never_missed, [&](std::size_t a, std::size_t b) { return elements[a].added_at > elements[b].added_at; });
  std::vector<const Recorded*> reads = input.ok_reads();
  std::ranges::sort(reads, [](const Recorded* a, const Recorded* b) { return a->called_at > b->called_at; });
  for (const Recorded* read : reads) {
    elements.each_shown(*read, [&](std::size_t i) {
      ElementTimeline& element = elements[i];
      element.mark(read);
      element.learn(*read);
      if (element.last_present == nullptr && element.added_at < read->returned_at) element.last_present = read;
    });
    for (; !never_missed.empty() && elements[never_missed.back()].added_at < read->returned_at; never_missed.pop_back()) {
      if (elements[never_missed.back()].marked == read)
        still_shown.push_back(never_missed.back());
      else
        elements[never_missed.back()].last_absent = read;
    }
    never_missed.insert(never_missed.end(), still_shown.rbegin(), still_shown.rend());
    still_shown.clear();
  }
}

}  // namespace

Value::Members latency_quantiles(std::vector<std::int64_t> latencies) {
  constexpr std::array<std::pair<const char*, std::size_t>, 5> kPercents{{{"0", 0}, {"0.5", 50}, {"0.95", 95}, {"0.99", 99}, {"1", 100}}};
  std::ranges::sort(latencies);
  Value::Members quantiles;
  for (const auto& [point, percent] : kPercents)
    quantiles.emplace_back(point, latencies[std::min(latencies.size() - 1, latencies.size() * percent / 100)]);
  return quantiles;
}

CheckerResult check_set(const CheckerInput& input) {
  struct State {
    bool attempted = false, acknowledged = false, read = false;
  };
  SetElements<State> elements(input);
  for (const Recorded& add : input.log.operations) {
    if (!input.is(add, "add")) continue;
    if (add.called) elements[elements.added(add.asked)].attempted = true;
    if (add.outcome == Outcome::ok) elements[elements.added(add.answered)].acknowledged = true;
  }
  const std::vector<const Recorded*> reads = input.ok_reads();
  if (reads.empty() || !elements.each_shown(*reads.back(), [&](std::size_t i) { elements[i].read = true; }))
    throw Unjudgeable(reads.empty() ? "the set was never read" : "the last read of the set returned nil");
  elements.require_one_spelling();
  const auto all = [&](const auto& wanted) {
    Value::Array found;
    for (std::size_t i = 0; i < elements.size(); ++i) {
      if (wanted(elements[i])) found.push_back(elements.value(i));
    }
    return found;
  };
  const Value::Array ok = all([](State e) { return e.read && e.attempted; }), lost = all([](State e) { return e.acknowledged && !e.read; }),
                     unexpected = all([](State e) { return e.read && !e.attempted; }),
                     recovered = all([](State e) { return e.read && e.attempted && !e.acknowledged; });
  CheckerResult result;
  result.answer = lost.empty() && unexpected.empty() ? Answer::satisfied : Answer::violated;
  result.fields = {{"attempt-count", element_count(all([](State e) { return e.attempted; }))},
                   {"acknowledged-count", element_count(all([](State e) { return e.acknowledged; }))}};
  for (const auto& [name, group] : {std::pair{"ok", &ok}, {"lost", &lost}, {"unexpected", &unexpected}, {"recovered", &recovered}}) {
    result.fields.emplace_back(std::string(name) + "-count", element_count(*group));
    result.fields.emplace_back(name, ranges_text(*group));
  }
  const std::string last_read = "the last read" + in_line(reads.back()->line_completed);
  if (!lost.empty())
    result.explanation = last_read + " is missing " + counted(lost.size(), "acknowledged element") + ": " + shown(ranges_text(lost));
  else if (!unexpected.empty())
    result.explanation =
        last_read + " has " + counted(unexpected.size(), "element") + " that no client added: " + shown(ranges_text(unexpected));
  return result;
}

std::vector<SetElement> follow_set(const CheckerInput& input) {
  input.require_invocations();
  SetElements<ElementTimeline> elements(input);
  follow_adds(input, elements);
  follow_reads(input, elements);
  elements.require_one_spelling();
  std::vector<SetElement> all;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    elements[i].value = elements.value(i);
    elements[i].settle();
    all.push_back(static_cast<const SetElement&>(elements[i]));
  }
  return all;
}

CheckerResult check_set_full(const CheckerInput& input) {
  CheckerResult result;
  Value::Array lost, stale, never_read;
  std::vector<std::int64_t> stable_latencies, lost_latencies;
  for (const SetElement& element : follow_set(input)) {
    if (element.fate == SetElement::Fate::stable) {
      stable_latencies.push_back(element.latency_ms);
      if (element.latency_ms > 0) stale.push_back(element.value);
    } else if (element.fate == SetElement::Fate::lost) {
      if (lost.empty()) {
        result.explanation = element.value.to_json() + " was acknowledged or read" + in_line(element.known->line_completed) +
                             ", but the last read" + in_line(element.last_absent->line_completed) + " does not contain it";
      }
      lost.push_back(element.value);
      lost_latencies.push_back(element.latency_ms);
    } else if (element.fate == SetElement::Fate::never_read) {  // Jepsen ignores elements that nobody added
      never_read.push_back(element.value);
    }
  }
  const std::size_t attempts = stable_latencies.size() + lost.size() + never_read.size();
  result.answer = !lost.empty() ? Answer::violated : stable_latencies.empty() ? Answer::unknown : Answer::satisfied;
  if (result.answer == Answer::unknown)
    result.explanation = "no element is known to be lost, but no read confirms that any added element stayed in the set";
  result.fields = {{"attempt-count", std::uint64_t{attempts}}, {"stable-count", std::uint64_t{stable_latencies.size()}}};
  for (const auto& [name, group] : {std::pair{"lost", &lost}, {"never-read", &never_read}, {"stale", &stale}}) {
    result.fields.emplace_back(std::string(name) + "-count", element_count(*group));
    result.fields.emplace_back(name, sorted_elements(*group));
  }
  if (!stable_latencies.empty()) result.fields.emplace_back("stable-latencies", Value::object(latency_quantiles(stable_latencies)));
  if (!lost_latencies.empty()) result.fields.emplace_back("lost-latencies", Value::object(latency_quantiles(lost_latencies)));
  return result;
}

}  // namespace clio::jepsen

// The verdicts on broadcast, g-set and the counters, which end with final reads.
//
// The model is `eventual`. The usual failures are looked for first, because they have kinds of their own and can name the node. Two of
// them go beyond the model, which lets an add that timed out take effect at any time: an element that was read must stay, and final reads
// must agree. Tested by tests/testing/maelstrom/analysis_test.cpp.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "adapters/formats/jepsen/values.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/analysis/evidence.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"

namespace clio::maelstrom::judging {
namespace {

using jepsen::SetElement;
using SetElementList = std::vector<const SetElement*>;
using SumRanges = std::vector<std::pair<std::int64_t, std::int64_t>>;

Operations answered_final_reads(const Evidence& evidence) {
  Operations reads = evidence.events().ok_reads();
  std::erase_if(reads, [](const Recorded* read) { return !read->final; });
  return reads;
}

std::string final_read_text(const Evidence& evidence, const Recorded& read) {
  return "final read from node " + evidence.node_name(read) + in_line(read.line);
}

/// Nothing is known of the final state of a node whose final reads have all failed.
void doubt_silent_nodes(const Evidence& evidence, WorkloadResults& results) {
  std::map<std::size_t, bool> answered;
  for (const Recorded& read : evidence.operations()) {
    if (read.final) answered[evidence.node_of(read.process)] |= read.outcome == Outcome::ok;
  }
  std::vector<std::string_view> silent;
  for (const auto& [node, ok] : answered) {
    if (!ok) silent.emplace_back(evidence.test().nodes[node]);
  }
  if (!answered.empty() && silent.empty()) return;
  const std::string text =
      answered.empty() ? "The history has no final reads" : "No final read from " + listed(silent, "or") + " succeeded";
  results.findings.push_back(Evidence::doubt("no-final-read", text + ", so it is unknown whether every node received every update.",
                                             "Maelstrom does not require a final read to succeed."));
}

void judge_eventual(const Evidence& evidence, const ReadOptions& options, const char* stricter, WorkloadResults& results) {
  if (!evidence.in_full() && results.invalid()) return;
  Judgement judgement = evidence.judged(evidence.read(options), {&kEventual});
  std::optional<Finding> finding = evidence.finding_of(judgement, kEventual);
  if (finding && finding->validity == Validity::invalid) finding->stricter = stricter;
  results.take(std::move(judgement), std::move(finding));
}

template <class Wanted>
SetElementList elements_where(const std::vector<SetElement>& elements, const Wanted& wanted) {
  SetElementList found;
  for (const SetElement& element : elements) {
    if (wanted(element)) found.push_back(&element);
  }
  std::sort(found.begin(), found.end(), [](const SetElement* a, const SetElement* b) { return a->value < b->value; });
  return found;
}

SetElementList elements_that_are(const std::vector<SetElement>& elements, SetElement::Fate fate) {
  return elements_where(elements, [&](const SetElement& element) { return element.fate == fate; });
}

/// "4", "4 and 7", "4, 7, 9, 12, 13 and 20 more".
std::string elements_text(const SetElementList& elements) {
  constexpr std::size_t kNamedMax = 5;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(elements.size(), kNamedMax); ++i) names.push_back(jepsen::shown(elements[i]->value.to_json()));
  if (elements.size() > kNamedMax) names.push_back(std::to_string(elements.size() - kNamedMax) + " more");
  return listed(names, "and");
}

/// The first final read that lacks some of the wanted elements, and these.
template <class Wanted>
std::pair<const Recorded*, SetElementList> first_lack(const Evidence& evidence, const std::vector<SetElement>& elements,
                                                      const Wanted& wanted) {
  for (const Recorded* read : answered_final_reads(evidence)) {
    const Value answer = evidence.value(read->answered);
    const std::set<Value> shown =
        answer.as_array() != nullptr ? std::set(answer.as_array()->begin(), answer.as_array()->end()) : std::set<Value>();
    SetElementList lacking = elements_where(
        elements, [&](const SetElement& element) { return element.add != nullptr && wanted(element) && !shown.contains(element.value); });
    if (!lacking.empty()) return {read, std::move(lacking)};
  }
  return {};
}

void find_missing_elements(const Evidence& evidence, const std::vector<SetElement>& elements, WorkloadResults& results) {
  const char* const stricter = "Maelstrom looks for each element only in the read that was invoked last, and ignores the other nodes.";
  const auto acknowledged = [](const SetElement& element) { return element.add->outcome == Outcome::ok; };
  if (const auto [read, lacking] = first_lack(evidence, elements, acknowledged); read != nullptr) {
    const Recorded& add = *lacking.front()->add;
    const std::string text = "The " + final_read_text(evidence, *read) + " lacks " + elements_text(lacking) + ", although " +
                             evidence.node_name(add) + " had acknowledged " + elements_text({lacking.front()}) + in_line(add.line) + ".";
    results.findings.push_back(evidence.finding("lost-element", text, {&add, read}, stricter));
    return;
  }
  const auto was_read = [](const SetElement& element) { return element.add->outcome != Outcome::fail && element.last_present != nullptr; };
  if (const auto [read, lacking] = first_lack(evidence, elements, was_read); read != nullptr) {
    const Recorded& other = *lacking.front()->last_present;
    const std::string text = "The " + final_read_text(evidence, *read) + " lacks " + elements_text(lacking) + ", although " +
                             (other.final ? "the final read from node " : "an earlier read from node ") + evidence.node_name(other) +
                             in_line(other.line) + " contains the element " + elements_text({lacking.front()}) + ".";
    results.findings.push_back(
        evidence.finding(other.final ? "final-reads-disagree" : "lost-element", text, {lacking.front()->add, &other, read}, stricter));
  }
}

void find_surplus_elements(const Evidence& evidence, const std::vector<SetElement>& elements, WorkloadResults& results) {
  const auto read_text = [&](const Recorded& read) { return "A read from node " + evidence.node_name(read) + in_line(read.line); };
  if (const SetElementList foreign = elements_that_are(elements, SetElement::Fate::never_added); !foreign.empty()) {
    const Recorded& read = *foreign.front()->last_present;
    const bool is_text = foreign.front()->value.as_string() != nullptr;
    const std::string text = read_text(read) + " contains the element " + elements_text({foreign.front()}) + ", which no client added." +
                             (is_text ? " Clients add numbers, and a string is not a number." : "");
    results.findings.push_back(evidence.finding("foreign-element", text, {&read}, "Maelstrom ignores elements that no client added."));
  }
  const auto refused = [](const SetElement& element) {
    return element.add != nullptr && element.add->outcome == Outcome::fail && element.last_present != nullptr;
  };
  if (const SetElementList failed = elements_where(elements, refused); !failed.empty()) {
    const SetElement& first = *failed.front();
    const std::string text = read_text(*first.last_present) + " contains the element " + elements_text({&first}) + ", although " +
                             evidence.node_name(*first.add) + " rejected the request to add it with a definite error" +
                             in_line(first.add->line) + ".";
    results.findings.push_back(evidence.finding("refused-element", text, {first.add, first.last_present},
                                                "Maelstrom does not check that a failed add has no effect."));
  }
  if (const SetElementList twice = elements_where(elements, [](const SetElement& element) { return element.most_shown > 1; });
      !twice.empty()) {
    const SetElement& first = *twice.front();
    const std::string text = read_text(*first.repeated_in) + " lists " + elements_text({&first}) +
                             (first.most_shown == 2 ? " twice" : " as many as " + counted(first.most_shown, "time")) +
                             "; a set must contain each element only once.";
    Operations operations{first.repeated_in};
    if (first.add != nullptr) operations.push_back(first.add);
    results.findings.push_back(evidence.finding("duplicate-element", text, operations,
                                                "Maelstrom intends to reject duplicate elements in a read, but its check never triggers."));
  }
}

std::string latencies_member(std::string_view name, const SetElementList& elements) {
  if (elements.empty()) return {};
  std::vector<std::int64_t> latencies;
  for (const SetElement* element : elements) latencies.push_back(element->latency_ms);
  std::string quantiles;
  for (const auto& [point, latency] : jepsen::latency_quantiles(std::move(latencies)))
    quantiles.append(point).append(" ").append(latency.to_json()).append(" ");
  return map_member(name, quantiles);
}

std::string worst_stale_edn(const Evidence& evidence, SetElementList stale) {
  constexpr std::size_t kWorstMax = 8;
  std::ranges::stable_sort(stale, [](const SetElement* a, const SetElement* b) { return a->latency_ms < b->latency_ms; });
  std::vector<std::string> worst;
  for (auto at = stale.rbegin(); at != stale.rend() && worst.size() < kWorstMax; ++at) {
    const SetElement& element = **at;
    worst.push_back("{" + member("element", evidence.edn(element.add->asked)) + member("outcome", ":stable") +
                    member("stable-latency", std::to_string(element.latency_ms)) + member("lost-latency", "nil") +
                    member("known", evidence.event_edn(*element.known, jepsen::Type::ok, element.known == element.add ? "add" : "read")) +
                    member("last-absent", evidence.event_edn(*element.last_absent, jepsen::Type::invoke)) + "}");
  }
  return list_edn(worst);
}

/// The figures of Jepsen's set-full, in the order in which Maelstrom prints them.
void add_set_figures(const Evidence& evidence, const std::vector<SetElement>& elements, WorkloadResults& results) {
  using Fate = SetElement::Fate;
  const SetElementList stable = elements_that_are(elements, Fate::stable), lost = elements_that_are(elements, Fate::lost),
                       never_read = elements_that_are(elements, Fate::never_read),
                       stale = elements_where(elements, [](const SetElement& e) { return e.fate == Fate::stable && e.latency_ms > 0; }),
                       twice = elements_where(elements, [](const SetElement& e) { return e.add != nullptr && e.most_shown > 1; });
  const auto list = [&](const SetElementList& some) {
    std::vector<std::string> items;
    for (const SetElement* element : some) items.push_back(evidence.edn(element->add->asked));
    return list_edn(items);
  };
  constexpr std::size_t kDuplicatesMax = 48;
  std::string duplicated;
  for (std::size_t i = 0; i < std::min(twice.size(), kDuplicatesMax); ++i)
    duplicated.append(evidence.edn(twice[i]->add->asked)).append(" ").append(std::to_string(twice[i]->most_shown)).append(" ");
  results.before_valid = member("worst-stale", worst_stale_edn(evidence, stale)) + member("duplicated-count", twice.size());
  results.after_valid =
      member("lost-count", lost.size()) + member("lost", list(lost)) + member("stable-count", stable.size()) +
      member("stale-count", stale.size()) + member("stale", list(stale)) + member("never-read-count", never_read.size()) +
      latencies_member("stable-latencies", stable) + member("attempt-count", stable.size() + lost.size() + never_read.size()) +
      latencies_member("lost-latencies", lost) + member("never-read", list(never_read)) + map_member("duplicated", duplicated);
}

/// The sum of the acknowledged adds plus any of those whose outcome is unknown, as closed ranges in ascending order.
SumRanges acceptable_sums(const Evidence& evidence) {
  SumRanges sums{{0, 0}};
  std::int64_t acknowledged = 0;
  for (const Recorded& add : evidence.operations()) {
    if (!evidence.events().is(add, "add") || add.outcome == Outcome::fail) continue;
    const Value amount = evidence.value(add.asked);
    const std::int64_t* const delta = amount.as_int();
    if (delta == nullptr || *delta != static_cast<std::int32_t>(*delta))
      throw jepsen::Unjudgeable("the delta" + in_line(add.line) + " is not a 32-bit integer");
    if (add.outcome == Outcome::ok) {
      acknowledged += *delta;
      continue;
    }
    SumRanges both = sums;
    for (const auto& [low, high] : sums) both.emplace_back(low + *delta, high + *delta);
    std::ranges::sort(both);
    sums.clear();
    for (const auto& range : both) {
      if (sums.empty() || range.first > sums.back().second + 1) sums.push_back(range);
      sums.back().second = std::max(sums.back().second, range.second);
    }
  }
  for (auto& [low, high] : sums) {
    low += acknowledged;
    high += acknowledged;
  }
  return sums;
}

std::string expected_sum_text(const SumRanges& sums) {
  const std::string low = std::to_string(sums.front().first), high = std::to_string(sums.back().second);
  if (low == high) return "the acknowledged adds sum to " + low;
  return "that is not a possible sum of the acknowledged adds plus any adds with an unknown outcome; the possible sums range from " + low +
         " to " + high;
}

}  // namespace

WorkloadResults judge_set(const Evidence& evidence) {
  const std::vector<SetElement> elements = jepsen::follow_set(evidence.events());
  WorkloadResults results;
  find_missing_elements(evidence, elements, results);
  find_surplus_elements(evidence, elements, results);
  doubt_silent_nodes(evidence, results);
  const bool none_stable = elements_that_are(elements, SetElement::Fate::stable).empty();
  if (none_stable && results.findings.empty())
    results.findings.push_back(Evidence::doubt("nothing-tested", "No element was added and then read, so the run tested nothing."));
  const auto is_added = [](const SetElement& element) { return element.add != nullptr; };
  if (std::ranges::any_of(elements, is_added))  // else nothing tells the reader that this is a set
    judge_eventual(evidence, {}, "Maelstrom checks only that no element is lost.", results);
  if (none_stable || !elements_that_are(elements, SetElement::Fate::lost).empty()) results.claim_nothing_of_maelstrom();
  if (evidence.in_full()) add_set_figures(evidence, elements, results);
  return results;
}

WorkloadResults judge_counter(const Evidence& evidence) {
  const SumRanges sums = acceptable_sums(evidence);
  const Operations reads = answered_final_reads(evidence);
  WorkloadResults results;
  std::vector<std::string> errors, values, ranges;
  const Recorded* differing = nullptr;
  for (const Recorded* read : reads) {
    const Value value = evidence.value(read->answered);
    values.push_back(evidence.edn(read->answered));
    if (differing == nullptr && values.back() != values.front()) differing = read;
    const auto holds_it = [&](const auto& range) { return range.first <= *value.as_int() && *value.as_int() <= range.second; };
    if (value.as_int() != nullptr && std::ranges::any_of(sums, holds_it)) continue;
    if (errors.empty()) {
      const std::string text = "The " + final_read_text(evidence, *read) + " returned " + evidence.shown(read->answered) + ", but " +
                               expected_sum_text(sums) + ".";
      results.findings.push_back(evidence.finding("wrong-sum", text, {read}));
    }
    errors.push_back(evidence.event_edn(*read, jepsen::Type::ok));
  }
  if (errors.empty() && differing != nullptr) {
    const std::string text = "The " + final_read_text(evidence, *reads.front()) + " returned " + values.front() + ", but the " +
                             final_read_text(evidence, *differing) + " returned " + evidence.shown(differing->answered) + ".";
    results.findings.push_back(
        evidence.finding("final-reads-disagree", text, {reads.front(), differing},
                         "Maelstrom checks each final read separately, so it does not require the nodes to agree on the final value."));
  }
  doubt_silent_nodes(evidence, results);
  ReadOptions options;
  options.initial = Value(0);  // without adds, the reader takes the counter for a register
  judge_eventual(evidence, options, "Maelstrom checks only the final reads of a counter.", results);
  if (!errors.empty()) results.claim_nothing_of_maelstrom();
  for (const auto& [low, high] : sums) ranges.push_back("[" + std::to_string(low) + " " + std::to_string(high) + "]");
  results.after_valid = member("errors", errors.empty() ? "nil" : list_edn(errors)) + member("final-reads", list_edn(values)) +
                        member("acceptable", list_edn(ranges));
  return results;
}

}  // namespace clio::maelstrom::judging

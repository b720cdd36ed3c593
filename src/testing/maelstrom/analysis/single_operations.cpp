// The verdicts on echo, unique-ids and lin-kv. Tested by tests/testing/maelstrom/analysis_test.cpp.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/analysis/error_text.hpp"
#include "src/testing/maelstrom/analysis/evidence.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"
#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/clients/client.hpp"

namespace clio::maelstrom::judging {
namespace {

/// " The same happened to 3 other requests."; empty if there is only one.
std::string others_alike(std::size_t all, std::string_view noun) {
  return all > 1 ? " The same happened to " + counted(all - 1, "other " + std::string(noun)) + "." : "";
}

/// The stretches of the history's clock in which some node was down or paused. Each includes the time that a node may need for init.
std::vector<std::pair<Time, Time>> outages_of(const Evidence& evidence) {
  constexpr Time kGraceNanos = clients::kReplyTimeout * 1000;  // with the request's own timeout, the 10 s of init
  std::vector<std::pair<Time, Time>> outages;
  int active = 0;
  for (const Annotation& event : evidence.events().log.nemesis.annotations(jepsen::Nemesis::Times::clock)) {
    const std::string_view function = jepsen::nemesis_words(event.text).function;
    if ((function == "kill" || function == "pause") && active++ == 0) outages.emplace_back(event.begin, kNever);
    if ((function == "start" || function == "resume") && active > 0 && --active == 0) outages.back().second = event.begin + kGraceNanos;
  }
  return outages;
}

std::vector<OpId> every_operation(const History& history) {
  std::vector<OpId> all(history.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = id_at<OpId>(i);
  return all;
}

/// The two operations with the same id that the engine's explanation is about.
std::optional<Operations> explained_duplicate(const Evidence& evidence, const std::optional<Judgement>& judgement) {
  if (!judgement) return std::nullopt;
  const Verdict* const verdict = verdict_of(*judgement, kLinearizable);
  if (verdict == nullptr || !verdict->counterexample) return std::nullopt;
  Operations twice = evidence.recorded(judgement->history(), verdict->counterexample->operations);
  if (twice.size() != 2 || evidence.value(twice[0]->answered) != evidence.value(twice[1]->answered)) return std::nullopt;
  if (twice[1]->line < twice[0]->line) std::swap(twice[0], twice[1]);
  return twice;
}

/// The reader takes a cas that failed with error 20 for one that found some other value. But it found none, like a read of nil. Nothing if
/// there is no such cas.
std::optional<History> with_missing_keys_read(const Evidence& evidence, const History& history) {
  std::set<std::uint32_t> lines;
  for (const Recorded& operation : evidence.operations()) {
    if (operation.function == jepsen::Function::cas && operation.outcome == Outcome::fail && operation.error == jepsen::Error::missing_key)
      lines.insert(operation.line);
  }
  if (lines.empty()) return std::nullopt;
  const auto retell = [&](Operation& row, HistoryBuilder& builder) {
    if (lines.contains(row.line)) {
      row.kind = Kind::read;
      row.status = Status::ok;
      row.success = true;
      row.value = row.expected = kNull;
    }
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
  };
  return retold(history, every_operation(history), history.header(), retell).history;
}

/// Maelstrom's :results and :failures, which have a verdict for each key.
std::string verdicts_by_key(const Evidence& evidence, const Judgement& judgement) {
  const History& history = judgement.history();
  std::map<Value, std::vector<OpId>> by_key;
  for (const OpId op : every_operation(history)) by_key[history.key_name(history.key(op))].push_back(op);
  std::string results, failures;
  for (const auto& [key, operations] : by_key) {
    Answer answer = judgement.verdicts.front().answer;
    if (answer == Answer::violated && by_key.size() > 1) {
      const Judgement own = evidence.judged(sub_history(history, operations).history, {&kLinearizable}, Depth::findings);
      answer = own.judged() ? own.verdicts.front().answer : Answer::unknown;
    }
    const std::string valid = valid_member(answer == Answer::satisfied  ? Validity::valid
                                           : answer == Answer::violated ? Validity::invalid
                                                                        : Validity::unknown);
    const std::string name = key.is_null() ? "nil" : key.to_json();
    results.append(name)
        .append(" {")
        .append(map_member("linearizable", valid))
        .append(map_member("timeline", valid_member(Validity::valid)));
    results.append(valid).append("} ");
    if (answer == Answer::violated) failures.append(name).append(" ");
  }
  return map_member("results", results) + member("failures", "[" + failures + "]");
}

/// The weakest model that is violated, because its violation explains those of the stronger ones. Otherwise, one that is undecided.
std::optional<Finding> finding_of_weakest(const Evidence& evidence, const Judgement& judgement, const std::vector<const Model*>& models) {
  std::optional<Finding> undecided;
  for (auto model = models.rbegin(); model != models.rend(); ++model) {
    std::optional<Finding> finding = evidence.finding_of(judgement, **model);
    if (finding && finding->validity == Validity::invalid) return finding;
    if (!undecided) undecided = std::move(finding);
  }
  return undecided;
}

}  // namespace

WorkloadResults judge_echo(const Evidence& evidence) {
  constexpr std::size_t kErrorsMax = 32;
  // Maelstrom wants every request answered, but it has no nemesis that stops a node.
  const std::vector<std::pair<Time, Time>> outages = outages_of(evidence);
  const auto timed_out_in_outage = [&](const Recorded& echo) {
    const auto overlaps = [&](const auto& outage) { return outage.first <= echo.response && echo.call <= outage.second; };
    return echo.response - echo.call >= clients::kReplyTimeout * 1000 && std::ranges::any_of(outages, overlaps);
  };
  Operations wrong, unanswered;
  std::vector<std::string> errors;
  for (const Recorded& echo : evidence.operations()) {
    if (echo.outcome == Outcome::open || (echo.outcome == Outcome::info && timed_out_in_outage(echo))) continue;
    const Value reply = evidence.value(echo.answered);
    const Value* const payload = reply.member("echo");
    if (echo.outcome == Outcome::ok && payload != nullptr && *payload == evidence.value(echo.asked)) continue;
    (echo.outcome == Outcome::ok ? wrong : unanswered).push_back(&echo);
    if (errors.size() < kErrorsMax)
      errors.push_back(R"(["Expected a message with :echo" )" + evidence.edn(echo.asked) + R"( "But received" )" +
                       evidence.edn(echo.answered) + "]");
  }
  WorkloadResults results;
  results.after_valid = member("errors", list_edn(errors));
  if (errors.size() == kErrorsMax) results.after_valid += member("error-count", wrong.size() + unanswered.size());
  if (!wrong.empty()) {
    const Recorded& first = *wrong.front();
    const std::string text = evidence.node_name(first) + " was asked to echo " + evidence.shown(first.asked) + " but replied with " +
                             evidence.shown(first.answered) + in_line(first.line_completed) + ".";
    results.findings.push_back(evidence.finding("wrong-echo", text + others_alike(wrong.size(), "request"), {&first}));
  }
  if (!unanswered.empty()) {
    const Recorded& first = *unanswered.front();
    const std::string text = evidence.node_name(first) + " did not echo " + evidence.shown(first.asked) + in_line(first.line_completed) +
                             ". The request ended with " + error_text(evidence, first) + ".";
    const std::string others = unanswered.size() > 1 ? " " + counted(unanswered.size() - 1, "other request") + " got no echo either." : "";
    results.findings.push_back(evidence.finding("no-echo", text + others, {&first}));
  }
  return results;
}

WorkloadResults judge_unique_ids(const Evidence& evidence) {
  constexpr std::size_t kDuplicatesMax = 48;
  struct Given {
    const Recorded *first = nullptr, *second = nullptr;
    std::size_t count = 0;
  };
  std::map<Value, Given> ids;
  std::uint64_t acknowledged = 0;
  const Given* earliest = nullptr;
  for (const Recorded& generate : evidence.operations()) {
    if (generate.outcome != Outcome::ok) continue;
    ++acknowledged;
    Given& given = ids[evidence.value(generate.answered)];
    if (++given.count <= 2) (given.count == 1 ? given.first : given.second) = &generate;
    if (given.count == 2 && earliest == nullptr) earliest = &given;
  }
  std::vector<const std::pair<const Value, Given>*> repeated;
  for (const auto& id : ids) {
    if (id.second.count > 1) repeated.push_back(&id);
  }
  WorkloadResults results;
  // The count above decides, because the object `ids` knows no id nil. The engine adds its explanation.
  if (evidence.in_full()) results.take(evidence.judged(evidence.read(), {&kLinearizable}), std::nullopt);
  if (earliest != nullptr) {
    const Operations twice = explained_duplicate(evidence, results.judgement).value_or(Operations{earliest->first, earliest->second});
    const std::string text = "The id " + evidence.shown(twice[0]->answered) + " was given out by " + evidence.node_name(*twice[0]) +
                             in_line(twice[0]->line) + " and again by " + evidence.node_name(*twice[1]) + in_line(twice[1]->line) + ".";
    results.findings.push_back(evidence.finding("duplicate-id", text + others_alike(repeated.size(), "id"), twice));
  }
  if (!evidence.in_full()) return results;

  results.after_valid = member("attempted-count", evidence.operations().size()) + member("acknowledged-count", acknowledged) +
                        member("duplicated-count", repeated.size());
  std::ranges::stable_sort(repeated, [](const auto* a, const auto* b) { return a->second.count < b->second.count; });
  repeated.erase(repeated.begin(), repeated.end() - static_cast<std::ptrdiff_t>(std::min(repeated.size(), kDuplicatesMax)));
  std::ranges::sort(repeated, [](const auto* a, const auto* b) { return a->first < b->first; });
  const auto id_edn = [&](const Given& given) { return evidence.edn(given.first->answered); };
  std::string duplicated;
  for (const auto* id : repeated) duplicated.append(id_edn(id->second)).append(" ").append(std::to_string(id->second.count)).append(" ");
  results.after_valid += map_member("duplicated", duplicated);
  results.after_valid +=
      member("range", ids.empty() ? "[nil nil]" : "[" + id_edn(ids.begin()->second) + " " + id_edn(ids.rbegin()->second) + "]");
  return results;
}

WorkloadResults judge_lin_kv(const Evidence& evidence) {
  const std::vector<const Model*> models = claimed_models(evidence.test().consistency_models);
  if (models.empty()) return {};
  ReadOptions options;
  options.initial = Value();  // these are registers, even if a node answers only lists or 0
  Judgement judgement = evidence.judged(evidence.read(options), models);
  std::optional<Finding> finding = finding_of_weakest(evidence, judgement, models);
  if (std::optional<History> exact = finding ? std::nullopt : with_missing_keys_read(evidence, judgement.history())) {
    Judgement second = evidence.judged(*std::move(exact), models);
    finding = finding_of_weakest(evidence, second, models);
    if (finding && finding->validity == Validity::invalid) {
      finding->text +=
          " A cas got error 20 (key-does-not-exist) although its key existed; Clio treats that cas as a read that found no value.";
      judgement = std::move(second);
    }
  }
  WorkloadResults results;
  if (models.front() != &kLinearizable) {
    results.after_valid = member("models", "[:" + joined(models, " :", &Model::id) + "]");
    results.take(std::move(judgement), std::move(finding));
    return results;
  }
  if (evidence.in_full() && judgement.judged()) results.after_valid = verdicts_by_key(evidence, judgement);
  if (evidence.in_full() && finding && finding->validity == Validity::invalid) {
    ReadOptions as_knossos = options;
    as_knossos.read_nil = ReadOptions::ReadNil::unknown;
    as_knossos.fail_cas = ReadOptions::FailCas::none;
    if (all_hold(evidence.judged(evidence.read(as_knossos), {&kLinearizable}, Depth::findings)))
      finding->stricter =
          "Maelstrom does not check whether a read of null, an error 20 (key-does-not-exist) or an error 22 (precondition-failed) "
          "was the correct response.";
  }
  results.take(std::move(judgement), std::move(finding));
  return results;
}

}  // namespace clio::maelstrom::judging

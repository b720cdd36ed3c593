#include "src/testing/maelstrom/analysis/evidence.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/values.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"

namespace clio::maelstrom::judging {

Evidence::Evidence(const Test& test, const Run& run, Depth depth, const std::string& path, std::string_view text, const jepsen::Log& log)
    : test_(test),
      run_(run),
      depth_(depth),
      path_(path),
      events_{.log = log, .text = text, .syntax = edn::Syntax::edn, .add = test.workload == Workload::broadcast ? "broadcast" : "add"} {}

std::string Evidence::function(const Recorded& operation) const {
  const std::string_view name = operation.name.of(events_.text);
  return std::string(name.substr(name.starts_with(':') ? 1 : 0));
}

std::size_t Evidence::node_of(std::int64_t process) const {
  // After an :info a worker goes on as a process whose number is greater by the number of workers.
  return static_cast<std::size_t>(process) % std::max<std::size_t>(test_.concurrency, 1) % test_.nodes.size();
}

bool Evidence::suffered(Fault::Kind nemesis) const {
  const auto is_it = [&](const Fault& fault) { return fault.kind == nemesis; };
  return std::ranges::any_of(run_.faults, is_it) || std::ranges::contains(test_.nemeses, nemesis);
}

std::string Evidence::shown(const jepsen::Span& span) const { return span.absent() ? "nil" : jepsen::shown(span.of(events_.text), 100); }

std::string Evidence::edn(const jepsen::Span& span) const {
  constexpr std::size_t kBytesMax = 110;  // too few to nest deeper than the lexer reads
  return span.absent() ? "nil" : span.size <= kBytesMax ? std::string(span.of(events_.text)) : string_literal(shown(span));
}

std::string Evidence::event_edn(const Recorded& operation, jepsen::Type type, std::string_view function) const {
  const bool invoked = type == jepsen::Type::invoke;
  std::string text = "#jepsen.history.Op{" + member("index", std::uint64_t{invoked ? operation.called_at : operation.returned_at} - 1);
  text += member("time", std::to_string(invoked ? operation.call : operation.response));
  text += member("type", invoked ? ":invoke" : type == jepsen::Type::ok ? ":ok" : type == jepsen::Type::fail ? ":fail" : ":info");
  text += member("process", std::to_string(operation.process));
  text += member("f", function.empty() ? edn(operation.name) : ":" + std::string(function));
  text += member("value", edn(invoked ? operation.asked : operation.answered));
  return text + (operation.final ? member("final?", "true") : "") + "}";
}

Finding Evidence::finding(std::string kind, std::string text, const Operations& operations, std::string stricter) const {
  Finding found{.part = "workload", .kind = std::move(kind), .text = std::move(text), .stricter = std::move(stricter)};
  for (const Recorded* operation : operations) {
    found.operations.push_back(static_cast<std::size_t>(operation - events_.log.operations.data()));
    const Time nanoseconds = operation->outcome == Outcome::open ? operation->call : operation->response;
    found.at = std::max(found.at.value_or(0), static_cast<Micros>(nanoseconds / 1000));
  }
  sort_and_unique(found.operations);
  return found;
}

Finding Evidence::doubt(std::string kind, std::string text, std::string stricter) {
  return {
      .part = "workload", .kind = std::move(kind), .validity = Validity::unknown, .text = std::move(text), .stricter = std::move(stricter)};
}

Finding Evidence::refusal(const InputError& error) {
  return doubt("unreadable", "Clio cannot check the history" + in_line(error.line) + ": " + error.message + ".");
}

HistoryOrErrors Evidence::read(const ReadOptions& options) const {
  return jepsen::history_of(events_.log, events_.text, edn::Syntax::edn, jepsen::Dialect::maelstrom, options);
}

Judgement Evidence::judged(HistoryOrErrors history, std::vector<const Model*> models, Depth depth) const {
  Question question;
  question.models = std::move(models);
  question.warn = false;
  question.options.explain = depth == Depth::everything;
  question.options.keep_witnesses = false;
  // Only a search that may take exponential time has a limit, so a slow machine decides the same as a fast one.
  question.options.limits.search_time = std::chrono::seconds(60);
  question.options.limits.search_memory = std::size_t{2} << 30;
  if (!history) return judge(path_, Unexpected(std::move(history).error()), question);
  return judge(path_, Loaded{.history = std::move(history).value(), .format = format_named("maelstrom")}, question);
}

Operations Evidence::recorded(const History& history, std::span<const OpId> operations) const {
  const std::vector<Recorded>& all = events_.log.operations;
  Operations found;
  for (const OpId op : operations) {
    const auto at = std::ranges::lower_bound(all, history.line(op), {}, &Recorded::line);
    if (at != all.end() && at->line == history.line(op)) found.push_back(&*at);
  }
  return found;
}

std::optional<Finding> Evidence::finding_of(const Judgement& judgement, const Model& model, std::string_view name) const {
  if (judgement.error) return refusal(*judgement.error);
  if (!judgement.judged()) return doubt("internal-error", "Clio's checker has failed, which is a bug in Clio: " + judgement.internal_error);
  const Verdict* const verdict = verdict_of(judgement, model);
  if (verdict != nullptr && verdict->answer == Answer::satisfied) return std::nullopt;
  if (verdict == nullptr || verdict->answer == Answer::unknown) {
    // The reason for a spent limit names times, and the results must not.
    const std::string why = verdict != nullptr && !verdict->applies
                                ? ": " + verdict->reason
                                : " within its limits. A shorter --time-limit or a lower --rate makes the search smaller";
    return doubt("undecided", "Clio could not decide whether the history satisfies " + std::string(name) + why + ".");
  }
  std::string text = "The history violates " + std::string(name);
  if (!verdict->counterexample) return finding(std::string(name), text + ".", {});
  const Counterexample& counterexample = *verdict->counterexample;
  if (!counterexample.explanation.empty()) {
    text += ": " + anomaly_title(judgement.history(), model, counterexample);
  }
  // The proof may need a hundred operations that go on long after the wrong answer.
  const std::vector<OpId>& operations = counterexample.shown.empty() ? counterexample.operations : counterexample.shown;
  Finding found = finding(std::string(name), text + ".", recorded(judgement.history(), operations));
  found.model = model.id;
  return found;
}

void WorkloadResults::take(Judgement made, std::optional<Finding> finding) {
  if (finding && (finding->validity == Validity::invalid ? !invalid() : findings.empty())) findings.push_back(*std::move(finding));
  if (made.judged()) judgement = std::move(made);
}

bool WorkloadResults::invalid() const {
  return std::ranges::any_of(findings, [](const Finding& finding) { return finding.validity == Validity::invalid; });
}

void WorkloadResults::claim_nothing_of_maelstrom() {
  for (Finding& finding : findings) finding.stricter.clear();
}

const Verdict* verdict_of(const Judgement& judgement, const Model& model) {
  const auto found = std::ranges::find_if(judgement.verdicts, [&](const Verdict& verdict) { return *verdict.model == model; });
  return found == judgement.verdicts.end() ? nullptr : &*found;
}

bool all_hold(const Judgement& judgement) { return exit_status_of(judgement) == ExitStatus::holds; }

}  // namespace clio::maelstrom::judging

// Puts the results of a run together from Maelstrom's parts. The workloads' checkers are in analysis/.
// Tested by tests/testing/maelstrom/analysis_results_test.cpp.
#include "src/testing/maelstrom/analysis.hpp"

#include <algorithm>
#include <map>
#include <ostream>
#include <utility>

#include "adapters/formats/jepsen/read_maps.hpp"
#include "adapters/formats/jepsen/values.hpp"
#include "adapters/formats/jepsen_log/jepsen_log.hpp"
#include "adapters/formats/maelstrom/maelstrom.hpp"
#include "adapters/lint/gaps.hpp"
#include "src/analysis/report/text.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/analysis/error_text.hpp"
#include "src/testing/maelstrom/analysis/evidence.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"
#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/kafka_results.hpp"

namespace clio::maelstrom {
namespace judging {
namespace {

/// Of the findings of one part, or of all if `part` is empty.
Validity validity_of_part(const std::vector<Finding>& findings, std::string_view part = {}) {
  Validity validity = Validity::valid;
  for (const Finding& finding : findings) {
    if ((part.empty() || finding.part == part) && validity != Validity::invalid) validity = finding.validity;
  }
  return validity;
}

/// g-set does not mark its final reads. They are the reads that follow the last pause of 10 s.
void mark_reads_after_recovery(jepsen::Log& log) {
  constexpr Time kPauseMinNanos = (kRecovery - 100 * kMillisecond) * 1000;
  std::size_t first = log.operations.size();
  Time busy_until = 0;
  for (std::size_t i = 0; i < log.operations.size(); ++i) {
    const Recorded& operation = log.operations[i];
    if (operation.call - busy_until >= kPauseMinNanos) first = i;
    if (operation.function != jepsen::Function::read) first = log.operations.size();
    busy_until = std::max(busy_until, operation.outcome == Outcome::open ? operation.call : operation.response);
  }
  for (; first < log.operations.size(); ++first) log.operations[first].final = log.says_final = true;
}

WorkloadResults judge_kafka_run(const Evidence& evidence) {
  // The shared log lacks the members that only kafka has, such as :offsets and :committed. So the text is read again.
  const std::string& printed = evidence.run().printed_history;
  const std::string padded_printed = printed + std::string(kPaddingBytes, '\0');
  HistoryOrErrors history =
      printed.empty() ? read_maelstrom(evidence.events().text) : read_jepsen_log({padded_printed.data(), printed.size()});
  if (!history) return {.findings = {Evidence::refusal(history.error().front())}};
  KafkaResults kafka = kafka_results(*history);
  WorkloadResults results{.findings = std::move(kafka.findings), .after_valid = std::move(kafka.members)};
  if (evidence.in_full()) results.take(evidence.judged(std::move(history), {&kKafka}), std::nullopt);
  return results;
}

/// The first operation whose :f the workload does not have, as in a stored run that is judged under the wrong name.
const Recorded* first_foreign_operation(const Evidence& evidence) {
  // In the order of Workload.
  constexpr std::string_view kFunctions[] = {
      " echo ", " generate ", " broadcast read ",        " add read ", " add read ", " add read ", " read write cas ",
      " txn ",  " txn ",      " send poll assign crash "};
  const std::string_view known = kFunctions[static_cast<std::size_t>(evidence.test().workload)];
  for (const Recorded& operation : evidence.operations()) {
    if (!known.contains(" " + evidence.function(operation) + " ")) return &operation;
  }
  return nullptr;
}

/// The first number with a fraction or an exponent in a form of EDN; empty if there is none.
std::string_view first_float_in(std::string_view form) {
  for (std::size_t at = 0; at < form.size(); ++at) {
    if (form[at] == '"') {
      for (++at; at < form.size() && form[at] != '"'; ++at) at += form[at] == '\\' ? 1 : 0;
    } else if (form[at] >= '0' && form[at] <= '9') {
      const std::string_view number = form.substr(at, form.find_first_not_of("0123456789.eE+-", at) - at);
      if (number.find_first_of(".eE") != std::string_view::npos) return number;
      at += number.size() - 1;
    }
  }
  return {};
}

/// Clio's checkers take 1.0 for 1. Maelstrom's do not, and clients write only integers.
void find_float_answer(const Evidence& evidence, WorkloadResults& results) {
  if (evidence.test().workload == Workload::echo || evidence.test().workload == Workload::unique_ids) return;
  for (const Recorded& operation : evidence.operations()) {
    if (operation.outcome != Outcome::ok || operation.repeats || operation.answered.absent()) continue;
    const std::string_view number = first_float_in(operation.answered.of(evidence.events().text));
    if (number.empty()) continue;
    const std::string text =
        evidence.node_name(operation) + " answered " + evidence.function(operation) + " with the number " + jepsen::shown(number) +
        in_line(operation.line_completed) +
        ". Clients send integers, and Maelstrom does not treat 1.0 as equal to 1. Write integers without a fraction or an exponent.";
    results.claim_nothing_of_maelstrom();
    results.findings.push_back(evidence.finding("float-for-integer", text, {&operation}));
    return;
  }
}

bool only_reads(const Evidence& evidence) {
  const auto reads = [&](const Recorded& operation) {
    const std::string function = evidence.function(operation);
    return function == "read" || function == "poll" || function == "assign" || function == "crash";
  };
  return std::all_of(evidence.operations().begin(), evidence.operations().end(), reads);
}

WorkloadResults judge_by_checker(const Evidence& evidence) {
  switch (evidence.test().workload) {
    case Workload::echo: return judge_echo(evidence);
    case Workload::unique_ids: return judge_unique_ids(evidence);
    case Workload::broadcast:
    case Workload::g_set: return judge_set(evidence);
    case Workload::g_counter:
    case Workload::pn_counter: return judge_counter(evidence);
    case Workload::lin_kv: return judge_lin_kv(evidence);
    case Workload::txn_list_append:
    case Workload::txn_rw_register: return judge_transactions(evidence);
    case Workload::kafka: break;
  }
  return judge_kafka_run(evidence);
}

/// The other workloads end with final reads that must show every update, or have no state.
void doubt_untested_reads(const Evidence& evidence, WorkloadResults& results) {
  const Workload workload = evidence.test().workload;
  if (workload != Workload::lin_kv && workload != Workload::txn_list_append && workload != Workload::txn_rw_register) return;
  const HistoryOrErrors history = evidence.read();
  const Need* const need = history ? gaps_of(*history, std::array{&kSerializable}).first(&kSerializable) : nullptr;
  if (need == nullptr) return;
  results.findings.push_back(Evidence::doubt("nothing-tested", "The run tested nothing, because " + std::string(need->lack) + ".",
                                             "Maelstrom does not check whether a run could have revealed a violation."));
}

WorkloadResults judge_workload(const Evidence& evidence) {
  if (evidence.operations().empty())
    return {.findings = {Evidence::doubt("nothing-tested", "The history has no operations, so the run tested nothing.")}};
  if (const Recorded* const foreign = first_foreign_operation(evidence)) {
    const std::string message =
        "the workload " + std::string(name_of(evidence.test().workload)) + " has no operation " + evidence.shown(foreign->name);
    return {.findings = {Evidence::refusal({.line = foreign->line, .message = message})}};
  }
  try {
    WorkloadResults results = judge_by_checker(evidence);
    if (!results.invalid()) find_float_answer(evidence, results);
    if (results.findings.empty() && only_reads(evidence)) {
      results.findings.push_back(Evidence::doubt("nothing-tested", "No client wrote anything, so the run tested nothing.",
                                                 "Maelstrom accepts a run that has no writes."));
    }
    if (results.findings.empty()) doubt_untested_reads(evidence, results);
    return results;
  } catch (const jepsen::Unjudgeable& reason) {
    return {.findings = {Evidence::refusal({.line = 0, .message = reason.what()})}};
  }
}

struct OutcomeCounts {
  std::uint64_t ok = 0, fail = 0, info = 0;
  std::uint64_t observations = 0;  // the failures with error 20 or 22, which report the state of a key
  const Recorded* first = nullptr;

  void add(const Recorded& operation) {
    if (first == nullptr) first = &operation;
    ++(operation.outcome == Outcome::ok ? ok : operation.outcome == Outcome::fail ? fail : info);
    if (operation.error == jepsen::Error::missing_key || operation.error == jepsen::Error::mismatch) ++observations;
  }
  [[nodiscard]] std::string members() const {
    return member("count", ok + fail + info) + member("ok-count", ok) + member("fail-count", fail) + member("info-count", info);
  }
};

/// Adds the findings of :stats and :availability, and returns these two members. A run that ended early is not held to them.
std::string judge_outcomes(const Evidence& evidence, bool complete, std::vector<Finding>& findings) {
  OutcomeCounts all;
  std::map<std::string, OutcomeCounts> by_function;
  Operations unsuccessful;
  for (const Recorded& operation : evidence.operations()) {
    if (operation.outcome != Outcome::ok && unsuccessful.empty()) unsuccessful.push_back(&operation);
    if (operation.outcome == Outcome::open) continue;
    all.add(operation);
    by_function[evidence.function(operation)].add(operation);
  }
  const auto add = [&](const char* part, const char* kind, const std::string& text, const Operations& operations) {
    if (complete) findings.emplace_back(evidence.finding(kind, text, operations)).part = part;
  };
  // Under a weak model, a correct node may be too far behind for any cas to match.
  const bool accepts_observations = clients_of(evidence.test()) != Clients::as_in_maelstrom;
  std::string functions;
  for (const auto& [function, counts] : by_function) {
    const bool works = counts.ok > 0 || (accepts_observations && counts.observations > 0);
    functions += map_member(function, valid_member(works ? Validity::valid : Validity::invalid) + counts.members());
    if (works || function == "crash") continue;  // kafka's replacement of a client never succeeds
    add("stats", "never-succeeded",
        "No " + function + " succeeded: " + std::to_string(counts.fail) + " failed, and " + std::to_string(counts.info) +
            " had an unknown outcome." + commonest_error_text(evidence, function) + " Each kind of operation must succeed at least once.",
        {counts.first});
  }
  const std::uint64_t invoked = evidence.operations().size();
  const std::string fraction = invoked == 0 ? "1" : float_edn(all.ok, invoked);
  const std::optional<double> wanted = evidence.test().availability;
  if (wanted && invoked > 0 && static_cast<double>(all.ok) / static_cast<double>(invoked) < *wanted) {
    add("availability", "unavailable",
        std::to_string(all.ok) + " of " + counted(invoked, "operation") + " succeeded, but --availability asks for " +
            (*wanted == 1 ? "all" : "a fraction of " + Value(*wanted).to_json()) + ".",
        unsuccessful);
  }
  const auto valid = [&](std::string_view part) { return valid_member(complete ? validity_of_part(findings, part) : Validity::unknown); };
  return map_member("stats", valid("stats") + all.members() + map_member("by-f", functions)) +
         map_member("availability", valid("availability") + member("ok-fraction", fraction));
}

std::string net_member(const std::optional<Traffic>& traffic, std::uint64_t invoked) {
  if (!traffic) return map_member("net", valid_member(Validity::valid));
  const auto counts = [](const Traffic::Count& count) {
    return member("send-count", count.sent) + member("recv-count", count.received) + member("msg-count", count.sent);
  };
  const auto with_ratio = [&](const Traffic::Count& count) {
    return counts(count) + (invoked == 0 ? "" : member("msgs-per-op", float_edn(count.sent, invoked)));
  };
  const Traffic::Count all{.sent = traffic->clients.sent + traffic->servers.sent,
                           .received = traffic->clients.received + traffic->servers.received};
  return map_member("net", map_member("all", with_ratio(all)) + map_member("clients", counts(traffic->clients)) +
                               map_member("servers", with_ratio(traffic->servers)) + valid_member(Validity::valid));
}

/// Maelstrom lists the operations whose client threw, by the class of the exception. Here they are one group.
std::string exceptions_member(const Evidence& evidence) {
  const std::string_view text = evidence.events().text;
  Operations thrown;
  for (const Recorded& operation : evidence.operations()) {
    if (operation.outcome != Outcome::info || operation.answered.absent()) continue;
    const std::string_view rest = text.substr(operation.answered.begin + operation.answered.size);
    if (rest.substr(0, rest.find('\n')).contains(" :exception ")) thrown.push_back(&operation);
  }
  std::string members = valid_member(Validity::valid);
  if (!thrown.empty())
    members += member("exceptions", "({" + member("count", thrown.size()) +
                                        member("example", evidence.event_edn(*thrown.front(), jepsen::Type::info)) + "})");
  return map_member("exceptions", members);
}

/// A message of kafka counts as lost if no poll has returned it, and the final polls might have.
bool may_come_from_early_end(const Finding& finding) {
  return finding.validity == Validity::unknown || finding.kind == kafka::name_of(kafka::Fault::lost_write) ||
         finding.kind == kafka::name_of(kafka::Fault::unseen);
}

std::string first_line_of(const std::string& text) { return text.substr(0, text.find('\n')); }

std::vector<Finding> findings_about_nodes(const Run& run) {
  std::vector<Finding> findings;
  for (std::size_t i = 0; i < run.mistakes.size(); ++i) {
    if (const Mistake& mistake = run.mistakes[i]; mistake.weight != Mistake::Weight::warning)
      findings.push_back(
          {.part = "nodes", .kind = mistake.kind, .text = first_line_of(mistake.sentence()), .at = mistake.at, .mistake = i});
  }
  if (findings.empty() && !run.abandoned.empty())
    findings.push_back({.part = "nodes",
                        .kind = "abandoned",
                        .validity = Validity::unknown,
                        .text = "The run ended early: " + first_line_of(run.abandoned)});
  return findings;
}

/// The sentences of a part's findings. Maelstrom has no such member, so it is left out where there are none.
std::string problems_member(const std::vector<Finding>& findings, std::string_view part) {
  std::vector<std::string> sentences;
  for (const Finding& finding : findings) {
    if (finding.part == part) sentences.push_back(string_literal(finding.text));
  }
  return sentences.empty() ? "" : member("problems", list_edn(sentences));
}

std::string results_as_json(const std::string& members, const Test& test, const std::vector<Finding>& findings) {
  std::vector<std::string> list;
  for (const Finding& finding : findings) {
    const std::string valid = finding.validity == Validity::invalid ? "false" : ":unknown";
    list.push_back("{" + member("part", string_literal(finding.part)) + member("kind", string_literal(finding.kind)) +
                   member("valid", valid) + member("text", string_literal(finding.text)) +
                   member("stricter", finding.stricter.empty() ? "nil" : string_literal(finding.stricter)) + "}");
  }
  const std::string runtime = test.runtime == RuntimeKind::sim ? ":sim" : ":real";
  return json_of_edn("{" + members + member("findings", list_edn(list)) + member("seed", test.seed) + member("runtime", runtime) + "}") +
         "\n";
}

}  // namespace
}  // namespace judging

Analysis analyze(const Test& test, const Run& run, Depth depth, const std::string& path) {
  using judging::map_member, judging::valid_member, judging::validity_of_part;
  const std::string padded_text = run.history + std::string(kPaddingBytes, '\0');
  const std::string_view text(padded_text.data(), run.history.size());
  const bool blank = text.find_first_not_of(" \n") == std::string_view::npos;
  Result<jepsen::Log, std::vector<InputError>> paired = blank ? jepsen::Log() : jepsen::read_maps(text, edn::Syntax::edn, {});
  jepsen::Log log = paired ? std::move(*paired) : jepsen::Log();
  if (test.workload == Workload::g_set && !log.says_final) judging::mark_reads_after_recovery(log);
  const judging::Evidence evidence(test, run, depth, path, text, log);

  judging::WorkloadResults workload;
  if (paired)
    workload = judging::judge_workload(evidence);
  else
    workload.findings.push_back(judging::Evidence::refusal(paired.error().front()));
  const bool complete = run.abandoned.empty();
  if (!complete) std::erase_if(workload.findings, judging::may_come_from_early_end);
  const Validity of_workload = !complete && workload.findings.empty() ? Validity::unknown : validity_of_part(workload.findings);

  Analysis analysis{.findings = judging::findings_about_nodes(run)};
  std::vector<Finding>& findings = analysis.findings;
  findings.insert(findings.end(), workload.findings.begin(), workload.findings.end());
  const std::string outcomes = judging::judge_outcomes(evidence, complete, findings);
  // Silence may follow from what else is wrong.
  std::ranges::stable_partition(findings, [](const Finding& finding) { return finding.kind != kWentSilent; });
  std::ranges::stable_partition(findings, [](const Finding& finding) { return finding.validity == Validity::invalid; });
  analysis.validity = validity_of_part(findings);
  if (depth == Depth::findings) return analysis;

  analysis.judgement = std::move(workload.judgement);
  const std::string fine = valid_member(Validity::valid);
  std::string members = map_member("perf", map_member("latency-graph", fine) + map_member("rate-graph", fine) + fine);
  members += map_member("timeline", fine) + judging::exceptions_member(evidence) + outcomes +
             judging::net_member(run.traffic, log.operations.size());
  members += map_member("workload", workload.before_valid + valid_member(of_workload) + workload.after_valid +
                                        judging::problems_member(findings, "workload"));
  if (const std::string problems = judging::problems_member(findings, "nodes"); !problems.empty())
    members += map_member("nodes", valid_member(validity_of_part(findings, "nodes")) + problems);
  members += valid_member(analysis.validity);
  analysis.results_edn = judging::laid_out("{" + members + "}");
  analysis.results_json = judging::results_as_json(members, test, findings);
  return analysis;
}

void print_findings(std::ostream& out, const Analysis& analysis, const Run& run, bool coloured) {
  constexpr std::size_t kWidth = 100;
  const Palette palette(coloured);
  // Only the first line is running text; further lines quote a node.
  const auto paragraph = [&](const std::string& sign, const std::string& text) {
    const std::string first = judging::first_line_of(text);
    out << sign << ' ' << wrapped(printable(first), kWidth, "  ").substr(first.empty() ? 0 : 2) << '\n';
    if (text.size() > first.size() + 1) out << indented(printable_text(text.substr(first.size() + 1)), "  ") << '\n';
  };
  const std::vector<std::string> sentences = sentences_of(run.mistakes);
  for (std::size_t i = 0; i < sentences.size(); ++i) {
    paragraph(run.mistakes[i].weight == Mistake::Weight::warning ? palette.doubtful("!") : palette.sign(Answer::violated), sentences[i]);
  }
  if (!run.abandoned.empty()) paragraph(palette.sign(Answer::unknown), "The run ended early: " + run.abandoned);
  for (const Finding& finding : analysis.findings) {
    if (finding.part == "nodes") continue;
    paragraph(palette.sign(finding.validity == Validity::invalid ? Answer::violated : Answer::unknown), finding.text);
    if (!finding.stricter.empty()) paragraph(" ", "Clio is stricter than Maelstrom here. " + finding.stricter);
  }
  const auto is_violated = [](const Verdict& verdict) { return verdict.answer == Answer::violated; };
  if (analysis.judgement && judging::validity_of_part(analysis.findings, "workload") != Validity::valid &&
      std::any_of(analysis.judgement->verdicts.begin(), analysis.judgement->verdicts.end(), is_violated)) {
    const std::string text = judgement_text(*analysis.judgement, {.palette = palette, .width = kWidth, .offers_proof = false});
    out << '\n' << printable_text(text, coloured);
  }
  if (analysis.validity != Validity::valid) {
    for (const std::string& hint : run.hints) paragraph(palette.faint("i"), hint);
  }
  for (const Warning& remark : run.remarks) paragraph(palette.faint("i"), remark.text);
}

}  // namespace clio::maelstrom

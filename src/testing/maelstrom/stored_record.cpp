// Tested by tests/testing/gate/maelstrom_test.cpp.
#include "src/testing/maelstrom/stored_record.hpp"

#include <algorithm>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/read_maps.hpp"
#include "adapters/load/asked_durations.hpp"
#include "checker/history/duration.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/updates.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/testing/maelstrom/run_record.hpp"
#include "src/testing/maelstrom/store_folder.hpp"

namespace clio::maelstrom {
namespace {

/// Throws if `results` is not what analyze() makes. It reports the mistakes of one kind in their order.
std::vector<Finding> findings_in_results(const nlohmann::json& results, const std::vector<Mistake>& mistakes) {
  std::vector<Finding> findings;
  std::map<std::string, std::size_t> next_of_kind;
  for (const nlohmann::json& one : results.at("findings")) {
    findings.push_back({.part = one.at("part"),
                        .kind = one.at("kind"),
                        .validity = one.at("valid") == false ? Validity::invalid : Validity::unknown,
                        .text = one.at("text"),
                        .stricter = one.at("stricter").is_string() ? one.at("stricter").get<std::string>() : ""});
    Finding& finding = findings.back();
    std::size_t& next = next_of_kind[finding.kind];
    while (next < mistakes.size() && (mistakes[next].kind != finding.kind || mistakes[next].weight == Mistake::Weight::warning)) ++next;
    if (finding.part == "nodes" && next < mistakes.size()) finding.mistake = next++;
  }
  const bool invalid = !findings.empty() && findings.front().validity == Validity::invalid;
  if ((results.at("valid?") == true) != findings.empty() || (results.at("valid?") == false) != invalid)
    throw std::runtime_error("its verdict does not fit its findings");
  return findings;
}

/// As Maelstrom counts, so that availability and messages for each operation are its figures. It works for every workload.
void count_as_maelstrom(const jepsen::Log& log, run::Figures& figures) {
  for (const jepsen::Recorded& operation : log.operations) {
    const bool ok = operation.outcome == jepsen::Outcome::ok;
    figures.add(ok ? Status::ok : operation.outcome == jepsen::Outcome::fail ? Status::fail : Status::unknown);
    if (ok && !operation.final) figures.latencies.push_back((operation.response - operation.call) / 1000);
  }
}

/// Unlike `clio check`, this knows the unit of the times of a very short run. Echo has no history that the checkers read.
void add_history(const std::string& edn, const std::string& staleness, run::RunRecord& record) {
  const std::string padded = edn + std::string(kPaddingBytes, '\0');
  const std::string_view text(padded.data(), edn.size());
  ReadOptions options;
  if (!staleness.empty()) options.staleness = duration_of(staleness).value();
  Result<jepsen::Log, std::vector<InputError>> log = jepsen::read_maps(text, edn::Syntax::edn, options);
  if (!log) {
    record.why_no_history = log.error().front().message;
    return;
  }
  count_as_maelstrom(*log, record.figures);
  log->time_unit = TimeUnit{.exponent = -9};
  HistoryOrErrors history = jepsen::history_of(std::move(log).value(), text, edn::Syntax::edn, jepsen::Dialect::maelstrom, options);
  if (history) history = with_asked_durations(std::move(history).value(), format_named("maelstrom"), options);
  if (history)
    record.history = std::make_shared<const History>(std::move(history).value());
  else
    record.why_no_history = history.error().front().message;
}

/// Whether one of the last updates succeeded. Nothing is asked if there are too few to tell.
run::AnsweredShare last_updates(const History& history) {
  constexpr std::size_t kLast = 20;
  std::size_t failed = 0;
  for (std::size_t i = history.size(); i-- > 0 && failed < kLast;) {
    const OpId op = id_at<OpId>(i);
    if (is_read(history, op)) continue;
    if (has_updated(history, op)) return {1, 1};
    ++failed;
  }
  return {failed == kLast ? 1U : 0U, 0};
}

}  // namespace

run::Contacts contacts_of(const Test& test, const std::vector<run::Invoked>& invoked, const History& history, OpId op) {
  const std::int64_t* const process = history.process_name(history.process(op)).as_int();
  if (process == nullptr || test.nodes.size() > run::kNodesMax) return {};
  const auto found = std::ranges::lower_bound(invoked, std::uint64_t{history.line(op)}, {}, &run::Invoked::id);
  const bool is_of_main_phase = found != invoked.end() && found->id == history.line(op);
  const std::size_t worker = static_cast<std::size_t>(*process) % test.concurrency;
  const run::Node node = run::node_at(test.node_of(is_of_main_phase ? invocation_of(found->call) : Invocation{.worker = worker}));
  return {.asked = run::NodeSet().with(node), .heard = run::NodeSet().with(node), .last_heard = node};
}

run::Coverage coverage_of(const Test& test, const Run& run) {
  run::RunRecord record;
  add_history(run.history, "", record);
  run::Coverage coverage{.runs = 1};
  if (const History* const history = record.history.get()) {
    coverage = run::coverage_of(*history, test.nodes, [&](OpId op) { return contacts_of(test, run.invoked, *history, op); });
    coverage.gaps = gaps_of(*history, catalogue());
    if (run.faults.empty()) coverage.write_after_faults = last_updates(*history);  // faults may last until the final reads
  } else {
    for (const run::Invoked& one : run.invoked) {
      const run::Coverage::Names node{test.nodes[test.node_of(invocation_of(one.call))]};
      coverage.count(invocation_of(one.call).f, one.outcome == "ok" ? run::Coverage::Outcome::ok : run::Coverage::Outcome::none, node,
                     node);
    }
  }
  coverage.operations.erase("crash");  // kafka's replacement of a client never succeeds
  coverage.faults = run.fault_effects;
  if (!test.fail_on.empty()) coverage.logs_heard = {1, run.has_logged ? 1U : 0U};
  coverage.exposed_us = test.duration();
  return coverage;
}

run::RunRecord stored_record(const std::filesystem::path& folder, const std::string& staleness) {
  const auto damaged = [] {
    return run::RunRecord::unfinished(run::Grade::not_run,
                                      "the run's history.edn, run.json, results.json or tested.json is missing or damaged");
  };
  const Result<StoredRun, std::string> stored = read_stored_run(folder);
  if (!stored || stored->by_maelstrom) return damaged();
  run::RunRecord record;
  try {
    const nlohmann::json results = nlohmann::json::parse(std::ifstream(folder / "results.json"));
    record = record_of({}, stored->run, findings_in_results(results, stored->run.mistakes));
    if (record.find(run::Grade::not_run) != nullptr) return record;
    if (const nlohmann::json& workload = results.at("workload"); workload.contains("stable-latencies")) {
      const nlohmann::json& quantiles = workload["stable-latencies"];
      record.figures.stable = {.runs = 1, .median_ms = quantiles.at("0.5"), .greatest_ms = quantiles.at("1")};
    }
    if (std::ifstream tested(folder / "tested.json"); tested) record.coverage = nlohmann::json::parse(tested);
  } catch (const std::exception&) {
    return damaged();
  }
  record.hash = run::hash_of(stored->run.history);
  record.figures.messages = stored->run.traffic ? stored->run.traffic->servers.sent : 0;
  add_history(stored->run.history, staleness, record);
  return record;
}

}  // namespace clio::maelstrom

// What a coverage means, in words. Every rule is about all runs together, so one unlucky run changes nothing.
//
// Tested by tests/testing/gate/coverage_test.cpp and gallery_test.cpp.
#include "src/testing/search/coverage_warnings.hpp"

#include <algorithm>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/search/coverage_words.hpp"
#include "src/testing/search/unmatched_responses.hpp"

namespace clio::run {
namespace {

std::string unusable_text(const Coverage& coverage) {
  const auto& all = coverage.unusable_answers;
  std::uint64_t count = 0;
  for (const auto& [reason, times] : all) count += times;
  const auto commonest = std::ranges::max_element(all, [](const auto& a, const auto& b) { return a.second < b.second; });
  return many(count, "client response") + " could not be used" + (all.empty() ? "" : " (" + commonest->first + ")");
}

/// Names only what the runs have had.
std::string advice_on_starving(const Coverage& coverage) {
  const auto comes_and_goes = [](const auto& entry) {
    const FaultType* const type = fault_type_named(entry.first);
    return entry.second.came > 0 && (type == nullptr || (type->kind && type->chance.ratio == nullptr));
  };
  std::string advice;
  const std::size_t serving = names_where(coverage.nodes, serves).size();
  if (serving > 0 && serving < coverage.nodes.size())
    advice = ". Some nodes served no requests, so make the client try another node when a request is rejected";
  if (coverage.slowest_us >= kMillisecond) {
    advice += ". With injected delays, disk syncs could take up to " + milliseconds_text(coverage.slowest_us) +
              "; if that is too slow, lower \"slow_sync\" in the fault list (or \"slowest\" for a swarm)";
  }
  if (coverage.faults.contains(name_of(Fault::Kind::round)))
    advice += ". If a failover takes longer than the swarm's time scale, add its duration to the fault list, as in \"swarm,scale=10s\"";
  const bool had_faults = std::ranges::any_of(coverage.faults, comes_and_goes);
  return advice + (had_faults || advice.empty() ? ". If faults are the cause, inject fewer or shorter faults" : "");
}

void add_warnings_of_operations(const Coverage& coverage, std::vector<Warning>& found) {
  const Coverage::Share all = coverage.all_operations();
  const auto never = names_where(coverage.operations, [](const Coverage::Share& share) { return share.answered == 0; });
  const bool had_rounds = coverage.faults.contains(name_of(Fault::Kind::round));
  // With many keys, most operations are final reads. Their answers say nothing of the time of the faults.
  const auto finals = coverage.operations.find("final read");
  const bool mostly_final = finals != coverage.operations.end() && 2 * finals->second.asked > all.asked;
  const Coverage::Share earlier =
      mostly_final ? Coverage::Share{all.asked - finals->second.asked, all.answered - finals->second.answered} : all;
  if (is_mostly_unanswered(all, had_rounds)) {
    found.push_back({"unanswered", "only " + percentage(all) + " of the operations succeeded" + advice_on_starving(coverage)});
  } else if (coverage.quiet_runs * 2 > coverage.runs || (coverage.quiet_runs > 1 && coverage.quiet_runs * 10 > coverage.runs)) {
    found.push_back({"unanswered", "no update succeeded in " + with_commas(coverage.quiet_runs) + " of " + many(coverage.runs, "run") +
                                       advice_on_starving(coverage)});
  } else if (is_mostly_unanswered(earlier, had_rounds)) {
    found.push_back({"unanswered",
                     "only " + percentage(earlier) + " of the operations before the final reads succeeded" + advice_on_starving(coverage)});
  }
  if (!never.empty() && all.answered > 0)
    found.push_back(
        {"kind-unanswered",
         "no " + listed(never, "or") +
             " operation ever succeeded; read the \"why\" field of the clients' responses, raise the setting \"ops\", or run more seeds"});
  if (!coverage.unmatched.empty() && !rules_are_in_doubt(coverage)) found.push_back({"unmatched-responses", unmatched_text(coverage)});
  if (!coverage.unusable_answers.empty() && coverage.unusable_ok == 0) found.push_back({"unusable-answers", unusable_text(coverage)});
}

/// `all_took_part`: nodes that serve no client have shown otherwise that they are well, as followers that only redirect do.
void add_warnings_of_nodes(const Coverage& coverage, bool compares_replicas, bool all_took_part, std::vector<Warning>& found) {
  const auto silent =
      names_where(coverage.nodes, [](const Coverage::OfNode& node) { return node.at_end.asked > 0 && node.at_end.answered == 0; });
  if (!all_took_part && !silent.empty() && coverage.all_operations().answered > 0) {
    found.push_back({"silent-node", listed(silent) + " did not serve requests at the end of " +
                                        (coverage.runs == 1 ? "the run" : "any run") + ": the last requests failed or got no response"});
  }
  const auto idle = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return !serves(node); });
  if (!all_took_part && silent.empty() && !idle.empty() && idle.size() < coverage.nodes.size()) {
    const bool were_asked = std::ranges::all_of(idle, [&](const std::string& node) { return coverage.nodes.at(node).at_end.asked > 0; });
    found.push_back(
        {"idle-node", were_asked
                          ? listed(idle) + " only rejected requests; read the \"why\" field of the clients' responses"
                          : "no response came from " + listed(idle, "or") +
                                "; let clients contact every node, or force a failover with faults that begin after all nodes are ready"});
  }
  const auto asked = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return !node.operations.empty(); });
  if (asked.empty() && !coverage.nodes.empty() && coverage.all_operations().answered > 0)
    found.push_back({"no-node-asked", "no client sent anything to a node's port, so the responses may not come from the servers"});
  const auto unread = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return node.final_reads == 0; });
  if (compares_replicas && unread != idle && !unread.empty() && unread.size() < coverage.nodes.size()) {
    found.push_back(
        {"few-final-readers", "no final read came from " + listed(unread, "or") +
                                  ", so the model \"eventual\" was not checked for every node; let clients contact every node"});
  }
  if (const std::vector<std::string> left(coverage.late.unconfirmed.begin(), coverage.late.unconfirmed.end()); !left.empty()) {
    found.push_back({"replica-unconfirmed", "some updates became visible late, and no final read reached " + listed(left, "or") +
                                                " after that, so a replica may still be out of date; let clients "
                                                "read from every replica, or raise the setting \"settle\""});
  }
  const Coverage::Share& writes = coverage.write_after_faults;
  if (writes.asked > 0 && writes.answered == 0)
    found.push_back({"recovery-untested",
                     "the servers may not have recovered: no update of the workload's keys succeeded after all faults were healed"});
}

void add_warnings_of_faults(const Coverage& coverage, std::vector<Warning>& found) {
  const auto quoted = [](const std::string& name) { return "\"" + name + (name == "split" ? "\" (split packets)" : "\""); };
  if (auto absent = names_where(coverage.faults, [](const FaultEffect& effect) { return effect.came == 0; }); !absent.empty()) {
    std::ranges::replace(absent, std::string(kPowerFailures), std::string("power failure"));
    const Time exposed = coverage.exposed_us / static_cast<Time>(coverage.runs);
    found.push_back(
        {"no-fault-met", "no " + listed(absent, "or", quoted) + " fault was injected; the fault phase lasted " +
                             milliseconds_text(exposed) + (coverage.runs == 1 ? "" : " on average") +
                             ". Run a swarm with more seeds, inject faults more often, or lengthen the runs with the setting \"ops\" or "
                             "\"think\" (\"duration\" is only an upper limit)" +
                             (exposed < run::kMillisecond ? ". A duration is in microseconds unless it has a unit, as in 10s" : "")});
  }
  auto idle = names_where(coverage.faults, [](const FaultEffect& effect) { return effect.came > 0 && effect.had_effect == 0; });
  std::erase(idle, kPowerFailures);  // a server that syncs everything rightly loses nothing
  if (std::erase(idle, "stall") > 0)
    found.push_back({"no-data", "the fault \"stall\" had no effect: it only delays file syncs, and no sync began during a stall"});
  std::vector<std::string> own, of_files, of_links;
  for (const std::string& name : idle) {
    const FaultType* const type = fault_type_named(name);
    (type == nullptr || type->hits == FaultType::Hits::node ? own
     : type->hits == FaultType::Hits::disk                  ? of_files
                                                            : of_links)
        .push_back(name);
  }
  if (!own.empty())
    found.push_back({"command-failed", "the command for the fault " + listed(own, "and", quoted) +
                                           " never succeeded in time; its output is next to the server logs"});
  // The changes that restore the cluster after the faults count as effects above, but test little.
  if (coverage.member_changes.asked > 0 && coverage.member_changes.answered == 0) {
    found.push_back({"members-unchanged",
                     "no membership change succeeded during the faults; read the logs of the add and remove commands, or run more seeds"});
  }
  if (!of_files.empty()) {
    found.push_back({"no-data", "no file was affected by the fault " + listed(of_files, "or", quoted) +
                                    "; check that the servers write to {folder} and that the runs are long enough"});
  }
  if (!of_links.empty()) {
    const bool misses_clients = coverage.simulated_runs > 0 && std::count(of_links.begin(), of_links.end(), "partition") > 0;
    found.push_back(
        {"no-traffic",
         "no message was affected by the fault " + listed(of_links, "or", quoted) +
             "; check that the nodes connect to each other at {ports} or {peer_ports} and that the runs are long enough" +
             (misses_clients
                  ? ". Partitions do not affect clients by default; if only clients talk to the nodes, add \"with_clients=1\" to the "
                    "fault list"
                  : "")});
  }
  for (const auto& [role, sites] : coverage.sites) {
    if (!sites.held_locks.empty() || !sites.held_others.empty()) continue;
    const char* const why =
        sites.locks + sites.others > 0
            ? "no thread reached a site (code location) where it can be paused; run more seeds, or build the program with -g"
            : "it has no sites (code locations) where threads can be paused. The program has a single thread or GOMAXPROCS=1, or runs in a "
              "runtime such as the JVM (docs/races.md)";
    found.push_back({"no-thread-held", "race conditions in the " + role + " are not tested, because " + why});
  }
  if (coverage.mixed_versions.answered > 0 && coverage.whole_upgrades.asked > 0 && coverage.whole_upgrades.answered == 0) {
    found.push_back({"upgrade-unfinished",
                     "no run upgraded every node. If the upgrade loses data, a node on the old version may hide the loss by serving its "
                     "own copy; run more seeds, or make the runs longer"});
  }
}

void add_warnings_of_values(const Coverage& coverage, std::vector<Warning>& found) {
  for (const auto& [setting, values] : coverage.values) {
    const std::vector<std::string> untried = names_where(values, [](std::uint64_t runs) { return runs == 0; });
    if (untried.empty()) continue;
    const bool is_size = setting == "nodes" || setting.ends_with(".nodes");
    found.push_back({is_size ? "size-not-tried" : "value-not-tried",
                     "no run had \"" + setting + "\" set to " + listed(untried, "or") + "; run more seeds, or lower \"seeds_per_start\""});
  }
}

void add_warnings_of_hearing(const Coverage& coverage, std::vector<Warning>& found) {
  if (coverage.logs_heard.asked > 0 && coverage.logs_heard.answered == 0) {
    found.push_back(
        {"logs-unheard",
         "no server printed a line, so \"fail_on\" and the log rules had nothing to check. Output to a pipe may wait in a buffer until the "
         "server is killed; flush each line or use standard error, and print a line at startup"});
  }
  if ((coverage.sdk_heard.asked > 0 && coverage.sdk_heard.answered == 0) || coverage.sdk_cut_off > 0) {
    found.push_back(
        {"sdk-unheard", std::string("the Antithesis SDK's output file ") +
                            (coverage.sdk_cut_off > 0 ? "ended in the middle of a line" : "was opened, but stayed empty") +
                            ", so failed assertions may have been lost in a buffer; use an SDK that flushes (docs/assertions.md)"});
  }
}

void add_warnings_of_assertions(const Coverage& coverage, std::vector<Warning>& found) {
  constexpr std::size_t kNamedMax = 20;
  std::vector<std::string> unmet = names_where(coverage.goals, [](std::uint64_t runs) { return runs == 0; });
  const std::size_t count = unmet.size();
  unmet.resize(std::min(count, kNamedMax));
  if (count == 0) return;
  found.push_back({"not-reached", "not tested: no run reached the situation described by " + many(count, "assertion") + ": " +
                                      joined(unmet, ", ", [](const std::string& goal) { return "\"" + goal + "\""; }) +
                                      (count > kNamedMax ? ", and more (result.json and --tested list them all)" : "")});
}

}  // namespace

bool is_mostly_unanswered(const Coverage::Share& operations, bool had_rounds) {
  return operations.answered * (had_rounds ? 10 : 2) < operations.asked;
}

std::optional<Warning> why_untested(const Coverage& coverage, const Model& model) {
  if (coverage.runs == 0) return std::nullopt;
  if (coverage.unusable_ok > 0)
    return Warning{"unusable-answers", unusable_text(coverage) + ", which may hide a violation; fix the server or its client"};
  if (rules_are_in_doubt(coverage)) return Warning{"unmatched-responses", unmatched_text(coverage)};
  const Need* const need = coverage.gaps.first(&model);
  if (need == nullptr) {
    const auto transactions = coverage.operations.find("txn");
    if (model.unit == Unit::transaction && (transactions == coverage.operations.end() || transactions->second.asked == 0)) {
      return Warning{
          std::string(needs::kTransaction.code),
          std::string(model.id) +
              " is not tested: no run had a transaction of several operations; use the setting \"transactions\", or choose a model "
              "for single operations, such as linearizable"};
    }
    const auto reads = coverage.operations.find("read");
    if (reads == coverage.operations.end() || reads->second.answered > 0 || &model == &kEventual) return std::nullopt;
    return Warning{std::string(needs::kAnswer.code), "no read succeeded during the runs; find out why reads get no response"};
  }
  Warning warning = warning_of(*need);
  warning.text.insert(0, need->concerns == nullptr ? "no model is tested: " : std::string(model.id) + " is not tested: ");
  return warning;
}

bool prevents_pass(const Warning& warning, const Coverage& coverage, std::span<const Model* const> keeps) {
  const auto never_came = [](const auto& fault) { return fault.second.came == 0; };
  const auto has_no_site = [](const auto& role) { return role.second.locks + role.second.others == 0; };
  if (warning.code == "no-fault-met") return std::ranges::all_of(coverage.faults, never_came);
  if (warning.code == "no-thread-held") return std::ranges::all_of(coverage.sites, has_no_site);
  if (warning.code == "replica-unconfirmed") return std::ranges::count(keeps, &kEventual) > 0;
  static const std::set<std::string> kCodes{"command-failed", "invariant-not-called", "logs-unheard",    "no-overlap",
                                            "rule-forgot",    "rule-long-line",       "rule-unreadable", "sdk-unheard"};
  return kCodes.contains(warning.code);
}

std::string unreadable_assertions(const Coverage& coverage) {
  std::uint64_t count = 0;
  for (const auto& [line, times] : coverage.sdk_unreadable) count += times;
  if (count == 0) return "";
  return many(count, "line") +
         " from the Antithesis SDK could not be parsed, which may hide a failed assertion: " + coverage.sdk_unreadable.begin()->first;
}

std::vector<Warning> coverage_warnings(const Coverage& coverage, std::span<const Model* const> keeps) {
  std::vector<Warning> found;
  if (coverage.runs == 0) return found;
  const auto is_kept = [&](const Model& model) { return std::ranges::contains(keeps, &model); };
  add_warnings_of_operations(coverage, found);
  // In a weaker store, one node may take an update without the others.
  const auto needs_majority = [](const Model* model) { return implies(*model, kSequential) || implies(*model, kSnapshotIsolation); };
  const bool all_took_part = coverage.rejoined.answered > 0 && (keeps.empty() || std::ranges::any_of(keeps, needs_majority));
  add_warnings_of_nodes(coverage, is_kept(kEventual) && !is_kept(kLinearizable), all_took_part, found);
  if (const Coverage::Share& keys = coverage.written_keys; is_kept(kEventual) && keys.answered > 0 && keys.answered < keys.asked) {
    found.push_back({"few-final-reads", with_commas(keys.asked - keys.answered) + " of " + many(keys.asked, "written key") +
                                            " had no final read, so the model \"eventual\" was not checked for these keys"});
  }
  const auto is_isolation = [](const Model* model) { return model->unit == Unit::transaction; };
  if (coverage.overlaps.asked > 0 && coverage.overlaps.answered == 0 && std::ranges::any_of(keeps, is_isolation))
    found.push_back({"no-overlap", "no two transactions ever overlapped, so isolation was not tested; use more clients"});
  add_warnings_of_faults(coverage, found);
  add_warnings_of_values(coverage, found);
  add_warnings_of_hearing(coverage, found);
  add_warnings_of_assertions(coverage, found);
  for (const std::string& rule : names_where(coverage.rules, [](std::uint64_t lines) { return lines == 0; })) {
    found.push_back({"rule-untested", "not tested: no complete log line matched the rule \"" + rule +
                                          "\"; check that the servers print and flush matching lines"});
  }
  if (coverage.leader_named.asked > 0 && coverage.leader_named.answered == 0 && coverage.all_operations().answered > 0 &&
      !coverage.calibration.contains(kPeersTalk)) {
    found.push_back({"leader-unseen",
                     "no log line announced a new leader, so Clio guessed the leader from the network traffic and may find fewer bugs; "
                     "set \"leader\" to text that a node logs when it becomes leader, or to \"none\""});
  }
  if (coverage.majority_served.asked > 0 && coverage.majority_served.answered == 0)
    found.push_back({"majority-untested",
                     "no update succeeded while a minority was partitioned away; read the \"why\" field of the clients' responses"});
  return found;
}

}  // namespace clio::run

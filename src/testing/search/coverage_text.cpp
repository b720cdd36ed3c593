// What runs have tested, in words.
//
// Tested by tests/testing/gate/coverage_test.cpp, gallery_test.cpp and brief_test.cpp.
#include "src/testing/search/coverage_text.hpp"

#include <algorithm>
#include <array>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/search/coverage_words.hpp"

namespace clio::run {
namespace {

/// Faults such as crashes count as `events_by` says. Those such as lost messages count by what they have hit.
std::vector<std::string> fault_counts(const Coverage& coverage, std::uint64_t FaultEffect::* events_by = &FaultEffect::had_effect) {
  std::vector<std::string> events, amounts;
  for (const auto& [kind, effect] : coverage.faults) {
    const bool is_users = kind == name_of(Fault::Kind::threads) && coverage.sites.empty();
    const FaultType* const type = is_users ? nullptr : fault_type_named(kind);
    if (type != nullptr && type->family == kMembersName && coverage.member_changes.asked > 0) continue;  // these have a line of their own
    const FaultType::Words words = type == nullptr || type->words.one.empty() ? FaultType::Words{kind} : type->words;
    const std::uint64_t count = words.by_amount ? effect.amount : kind == kPowerFailures ? effect.had_effect : effect.*events_by;
    if (count > 0) (words.by_amount ? amounts : events).push_back(many(count, words.one, words.several));
  }
  events.insert(events.end(), amounts.begin(), amounts.end());
  return events;
}

/// Those that `all` and `swarm` leave out.
std::vector<std::string> untried_disk_faults(const Coverage& coverage) {
  std::vector<std::string> kinds;
  for (const FaultType& type : fault_table()) {
    if (coverage.simulated_runs > 0 && type.by_name && type.hits == FaultType::Hits::disk && !coverage.faults.contains(type.name))
      kinds.emplace_back(type.name);
  }
  return kinds;
}

std::string untried_faults(const Coverage& coverage) {
  if (coverage.simulated_runs == 0) return "";
  const std::vector<std::string> kinds = untried_disk_faults(coverage);
  const auto quoted = [](const std::string& name) { return "\"" + name + "\""; };
  std::vector<std::string> parts;
  if (!kinds.empty())
    parts.push_back((kinds.size() == 1 ? "the disk fault " : "the disk faults ") + listed(kinds, "and", quoted) +
                    "; if your store tolerates " + (kinds.size() == 1 ? "it" : "them") + ", use a fault list such as \"swarm," +
                    kinds.back() + "\"");
  if (coverage.sites.empty())
    parts.push_back(std::string(kinds.empty() ? "the fault \"threads\". " : "") + "Race conditions were not tested" +
                    (coverage.faults.contains("threads") ? "" : "; to test them, use the fault list \"swarm,threads\""));
  return joined(parts, ". ");
}

}  // namespace

std::string followed_lines(const Coverage& coverage) {
  const auto quoted = [](const auto& entry) { return "\"" + entry.first + "\" (" + many(entry.second, "time") + ")"; };
  return coverage.leader_lines.empty()
             ? ""
             : "during rounds, Clio recognised a new leader by the log text " + joined(coverage.leader_lines, " and ", quoted);
}

std::string catching_up_text(const Coverage& coverage) {
  if (coverage.late.runs == 0) return "";
  return "updates arrived late" +
         (coverage.runs == 1 ? "; the run"
                             : " in " + with_commas(coverage.late.runs) + " of " + many(coverage.runs, "run") + "; the slowest run") +
         " needed " + milliseconds_text(coverage.late.needed_us) + " until all updates were visible";
}

std::string still_missing_text(const Coverage& coverage) {
  const Lateness& late = coverage.late;
  if (late.missing_us == 0) return "";
  std::string text = "a value stayed missing for " + milliseconds_text(late.missing_us) + " after the faults and updates had ended";
  if (4 * late.changed_us > 3 * late.missing_us)
    return text + ", but other values were still arriving; the value may only be late, so raise the setting \"liveness\"";
  text +=
      ", and no other value arrived " + (late.changed_us == 0 ? "in that time" : "after the first " + milliseconds_text(late.changed_us));
  const auto power = coverage.faults.find(kPowerFailures);
  if (power != coverage.faults.end() && power->second.had_effect > 0)
    return text + "; " + many(power->second.had_effect, "power failure") + " had discarded unsynced data";
  return text + "; if your system retries later than that, raise the setting \"liveness\"";
}

std::string calibration_text(const Coverage& coverage) {
  constexpr std::pair<const char*, const char*> kWords[] = {
      {kWithLeader, "detected as a cluster with a leader"},
      {kWithoutLeader, "treated as an application, not as a replicated store"},
      {kPeersTalk, "treated as a store without a leader, because no leader was detected"},
      {kNodesApart, "treated as an application, because nodes of one role never talk to each other"},
      {kOneServer, "a single server"},
      {kUninterrupted, "stopping a node never interrupted the updates, so the time scale could not be measured"}};
  std::vector<std::string> parts;
  for (const auto& [code, words] : kWords) {
    const bool is_refined = std::string_view(code) == kWithoutLeader && coverage.calibration.contains(kPeersTalk);
    if (coverage.calibration.contains(code) && !is_refined) parts.emplace_back(words);
  }
  return joined(parts, "; ");
}

std::vector<std::string> unchecked_lines(const Coverage& coverage) {
  std::vector<std::string> lines;
  lines.reserve(coverage.unchecked.size());
  for (const auto& [check, runs] : coverage.unchecked) lines.push_back("not checked in " + many(runs, "run") + ": " + check);
  return lines;
}

std::vector<std::string> coverage_lines(const Coverage& coverage) {
  const Coverage::Share all = coverage.all_operations();
  if (all.asked == 0) return {};
  const std::string faults = joined(fault_counts(coverage), ", ");
  std::vector<std::string> lines{!faults.empty()                        ? faults
                                 : coverage.member_changes.answered > 0 ? "no faults except membership changes"
                                 : coverage.faults.empty()              ? "no faults injected by Clio"
                                                                        : "no fault had an effect",
                                 percentage(all) + " of " + many(all.asked, "operation") + " succeeded"};
  const bool has_roles = !coverage.nodes.empty() && coverage.nodes.begin()->first.contains('-');
  if (const std::size_t serving = names_where(coverage.nodes, serves).size(); coverage.nodes.size() > 1)
    lines.back() += "; " + (serving == coverage.nodes.size() ? "all " : with_commas(serving) + " of ") +
                    many(coverage.nodes.size(), "node") + (has_roles ? " that clients contact" : "") + " served requests";
  if (coverage.left_out.contains("cas"))
    lines.emplace_back(
        "no cas operations; they are tested only if the client supports them and \"keeps\" has only linearizable or sequential");
  std::vector<std::string> at_end;
  if (const Coverage::Share& keys = coverage.written_keys; keys.answered > 0)
    at_end.push_back(with_commas(keys.answered) + " of " + many(keys.asked, "written key") + " had a final read");
  if (const Coverage::Share& writes = coverage.write_after_faults; writes.asked > 0)
    at_end.push_back("a write succeeded in " + with_commas(writes.answered) + " of " + many(writes.asked, "run"));
  if (!at_end.empty()) lines.push_back("at the end, " + joined(at_end, ", and "));
  if (coverage.late.runs > 0) lines.push_back(catching_up_text(coverage));
  if (coverage.late.watched_us > 0)
    lines.push_back("an update that is applied twice may go undetected if the duplicate arrives more than " +
                    milliseconds_text(coverage.late.watched_us) + " after the last update; raise the setting \"settle\" to wait longer");
  if (const Coverage::Share& served = coverage.majority_served; served.asked > 0)
    lines.push_back("with a minority partitioned away, an update succeeded in " + with_commas(served.answered) + " of " +
                    many(served.asked, "run"));
  if (const Coverage::Share& back = coverage.rejoined; back.asked > 0)
    lines.push_back("every node rejoined the cluster in " + with_commas(back.answered) + " of " + many(back.asked, "run"));
  if (const Coverage::Share& changes = coverage.member_changes; changes.asked > 0)
    lines.push_back("membership changes: " + with_commas(changes.answered) + " done, " + with_commas(changes.asked - changes.answered) +
                    " with an unknown outcome");
  if (const Coverage::Share& mixed = coverage.mixed_versions; mixed.asked > 0)
    lines.push_back("nodes ran different versions at the same time in " + with_commas(mixed.answered) + " of " + many(mixed.asked, "run"));
  if (const Coverage::Share& whole = coverage.whole_upgrades; whole.asked > 0)
    lines.push_back("all nodes ran the newest version in " + with_commas(whole.answered) + " of " + many(whole.asked, "run"));
  for (const auto& [check, runs] : coverage.finally)
    lines.push_back("the check \"" + check + "\" passed in " + with_commas(runs.answered) + " of " + many(coverage.runs, "run"));
  for (const auto& [pattern, runs] : coverage.fail_on)
    lines.push_back("the logs of " + many(runs, "run") + " were searched for \"" + pattern + "\"");
  for (std::string& line : unchecked_lines(coverage)) lines.push_back(std::move(line));
  for (const auto& [role, sites] : coverage.sites) {
    if (sites.locks + sites.others == 0) continue;
    std::set<std::string> files;
    for (const auto* held : {&sites.held_locks, &sites.held_others}) {
      for (const std::string& site : *held) files.insert(site.substr(0, site.rfind('+')));
    }
    lines.push_back("threads of the " + role + " were paused at " + with_commas(sites.held_locks.size()) + " of " +
                    many(sites.locks, "code location") + " with a lock, and at " + with_commas(sites.held_others.size()) + " of " +
                    many(sites.others, "other location") + (files.empty() ? "" : "; the pauses were in " + joined(files, ", ")));
  }
  if (const std::string untried = untried_faults(coverage); !untried.empty()) lines.push_back("not tried: " + untried);
  if (!coverage.goals.empty()) {
    const std::size_t met = names_where(coverage.goals, [](std::uint64_t runs) { return runs > 0; }).size();
    lines.push_back(with_commas(met) + " of " + many(coverage.goals.size(), "assertion") + " met in at least one run");
  }
  for (const auto& [rule, count] : coverage.rules) {
    if (count > 0) lines.push_back(many(count, "log line") + " checked by the rule \"" + rule + "\"");
  }
  if (!coverage.leader_lines.empty()) lines.push_back(followed_lines(coverage));
  return lines;
}

std::vector<std::string> injected_faults(Coverage coverage, std::uint64_t power_failures) {
  const auto crashes = coverage.faults.find(name_of(Fault::Kind::crash));
  if (power_failures == 0 || crashes == coverage.faults.end()) return fault_counts(coverage, &FaultEffect::came);
  power_failures = std::min(power_failures, crashes->second.came);
  crashes->second.came -= power_failures;
  const std::uint64_t with_loss = std::exchange(coverage.faults[kPowerFailures].had_effect, 0);
  std::vector<std::string> all = fault_counts(coverage, &FaultEffect::came);
  all.insert(all.begin(), many(power_failures, "power failure") + (with_loss == 0 ? "" : " (" + with_commas(with_loss) + " lost data)"));
  return all;
}

std::string tested_in_brief(const Coverage& coverage) {
  constexpr std::size_t kKindsMax = 5;
  Coverage chief = coverage;
  const auto is_minor = [](const auto& entry) {
    const FaultType* const type = fault_type_named(entry.first);
    return type != nullptr && !type->by_name && type->family.empty() &&
           std::ranges::count(std::array<std::string_view, 6>{"crash", kPowerFailures, "partition", "round", "pause", "threads"},
                              entry.first) == 0;
  };
  const std::size_t kinds = fault_counts(coverage).size();
  if (kinds > kKindsMax) std::erase_if(chief.faults, is_minor);
  std::vector<std::string> parts = fault_counts(chief);
  if (parts.size() < kinds) parts.push_back(many(kinds - parts.size(), "more kind of fault", "more kinds of fault"));
  if (coverage.member_changes.answered > 0) parts.push_back(many(coverage.member_changes.answered, "membership change"));
  if (parts.empty()) parts.emplace_back(coverage.faults.empty() ? "no injected faults" : "no fault that had an effect");
  parts.insert(parts.begin(), many(coverage.all_operations().answered, "successful operation"));
  const auto has_run = [](const Coverage::Share& runs) { return runs.answered > 0; };
  const std::size_t checks = names_where(coverage.finally, has_run).size() + coverage.fail_on.size() +
                             names_where(coverage.rules, [](std::uint64_t lines) { return lines > 0; }).size();
  if (checks > 0) parts.push_back(many(checks, "check") + " of your own");
  return joined(parts, ", ");
}

std::vector<std::string> untried_families(const Coverage& coverage) {
  if (coverage.exposed_us == 0) return {};  // Clio did not control the faults
  const auto lacks = [&](std::string_view kind) { return !coverage.faults.contains(kind); };
  std::vector<std::string> families;
  if (lacks("crash")) families.emplace_back("crashes");
  if (lacks(kPowerFailures) && coverage.simulated_runs > 0) families.emplace_back("power failures");
  if (lacks("partition") && lacks("round")) families.emplace_back("partitions");
  if (lacks("pause")) families.emplace_back("pauses");
  return families;
}

std::vector<std::string> untested_failures(const Coverage& coverage) {
  std::vector<std::string> all = untried_families(coverage);
  if (coverage.left_out.contains(kMissingKeys)) all.insert(all.begin(), "lost keys (no rule recognises a missing key)");
  if (coverage.left_out.contains(kOtherReaders))
    all.insert(all.begin(), "stale reads at followers or at a former leader (\"reads\" is \"primary\")");
  if (coverage.left_out.contains(kMovingClients)) all.insert(all.begin(), "clients that move between nodes (\"reads\" is \"sticky\")");
  std::vector<std::string> roles;
  for (const auto& [what, runs] : coverage.left_out) {
    if (what.starts_with(kUnaskedRole) && runs == coverage.runs) roles.push_back(what.substr(kUnaskedRole.size()));
  }
  if (!roles.empty()) all.push_back("direct reads from " + listed(roles, "or") + " (no client request went there)");
  return all;
}

std::vector<std::string> untested_in_brief(const Coverage& coverage) {
  std::vector<std::string> all = untested_failures(coverage);
  for (const auto& [setting, values] : coverage.values) {
    const std::vector<std::string> untried = names_where(values, [](std::uint64_t runs) { return runs == 0; });
    if (untried.empty() || !is_size_or_object(setting)) continue;
    const std::string role = setting.substr(0, setting.rfind("nodes"));
    all.push_back(setting == "object" ? listed(untried, "or", [](const std::string& object) { return object + "s"; })
                                      : listed(untried, "or") + " nodes" +
                                            (role.empty() ? "" : " of the role \"" + role.substr(0, role.size() - 1) + "\""));
  }
  if (coverage.left_out.contains("cas") && !coverage.operations.contains("cas")) all.emplace_back("compare-and-set");
  if (coverage.simulated_runs > 0 && coverage.sites.empty()) all.emplace_back("race conditions");
  if (const std::vector<std::string> kinds = untried_disk_faults(coverage); !kinds.empty())
    all.push_back("disk errors (" + joined(kinds, ", ") + ")");
  if (coverage.late.watched_us > 0)
    all.push_back("duplicate updates that are over " + milliseconds_text(coverage.late.watched_us) + " late (raise \"settle\")");
  return all;
}

}  // namespace clio::run

// What a coverage means, in words. Every rule is about all runs together, so one unlucky run changes nothing.
//
// Tested by tests/gate/coverage_test.cpp and gallery_test.cpp.
#include "src/search/shortfalls.hpp"

#include <algorithm>

#include "src/run/fault_table.hpp"
#include "src/run/time_units.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::run {
namespace {

template <class Value, class Predicate>
std::vector<std::string> names_where(const Coverage::ByName<Value>& all, Predicate holds) {
  std::vector<std::string> names;
  for (const auto& [name, value] : all) {
    if (holds(value)) names.push_back(name);
  }
  return names;
}

/// "1,412".
std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, ",");
  return text;
}

/// "1,412 crashes".
std::string many(std::uint64_t count, std::string_view one, std::string_view several = {}) {
  return with_commas(count) + " " + (count == 1 ? std::string(one) : several.empty() ? std::string(one) + "s" : std::string(several));
}

/// Rounds down, so 100 % means all.
std::string percentage(const Coverage::Share& share) { return std::to_string(100 * share.answered / share.asked) + " %"; }

bool serves(const Coverage::OfNode& node) {
  return std::any_of(node.operations.begin(), node.operations.end(), [](const auto& kind) { return kind.second.answered > 0; });
}

std::string unusable_text(const Coverage& coverage) {
  const auto& all = coverage.unusable_answers;
  std::uint64_t count = 0;
  for (const auto& [reason, times] : all) count += times;
  const auto commonest = std::max_element(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  return many(count, "answer") + " of clients could not be used" + (all.empty() ? "" : " (" + commonest->first + ")");
}

/// Names only what the runs have had.
std::string advice_on_starving(const Coverage& coverage) {
  const auto comes_and_goes = [](const auto& entry) {
    const FaultType* const type = fault_type_named(entry.first);
    return entry.second.came > 0 && (type == nullptr || (type->kind && type->chance.ratio == nullptr));
  };
  std::string advice;
  if (coverage.slowest_us >= kMillisecond) {
    advice = "; syncs took up to " + milliseconds_text(coverage.slowest_us) +
             ", and if that is too slow, lower slow_sync among the faults, or slowest in a swarm";
  }
  const bool had_faults = std::any_of(coverage.faults.begin(), coverage.faults.end(), comes_and_goes);
  return advice + (had_faults || advice.empty() ? "; if faults are the cause, try fewer or shorter ones" : "");
}

void add_shortfalls_of_operations(const Coverage& coverage, std::vector<Warning>& found) {
  const Coverage::Share all = coverage.all_operations();
  const auto never = names_where(coverage.operations, [](const Coverage::Share& share) { return share.answered == 0; });
  const bool had_rounds = coverage.faults.contains(name_of(Fault::Kind::round));
  // With many keys, most operations are final reads. Their answers say nothing of the time of the faults.
  const auto finals = coverage.operations.find("final read");
  const bool mostly_final = finals != coverage.operations.end() && 2 * finals->second.asked > all.asked;
  const Coverage::Share earlier =
      mostly_final ? Coverage::Share{all.asked - finals->second.asked, all.answered - finals->second.answered} : all;
  if (is_mostly_unanswered(all, had_rounds)) {
    found.push_back({"unanswered", "only " + percentage(all) + " of the operations were answered" + advice_on_starving(coverage)});
  } else if (coverage.quiet_runs * 2 > coverage.runs || (coverage.quiet_runs > 1 && coverage.quiet_runs * 10 > coverage.runs)) {
    found.push_back({"unanswered", "no update succeeded in " + with_commas(coverage.quiet_runs) + " of " + many(coverage.runs, "run") +
                                       advice_on_starving(coverage)});
  } else if (is_mostly_unanswered(earlier, had_rounds)) {
    found.push_back({"unanswered", "only " + percentage(earlier) + " of the operations before the final reads were answered" +
                                       advice_on_starving(coverage)});
  }
  if (!never.empty() && all.answered > 0)
    found.push_back({"kind-unanswered", "no " + listed(never, "or") + " ever succeeded; read the clients' why, or give more ops or seeds"});
  if (!coverage.unusable_answers.empty() && coverage.unusable_ok == 0) found.push_back({"unusable-answers", unusable_text(coverage)});
}

/// `all_took_part`: nodes that serve no client have shown otherwise that they are well, as followers that only redirect do.
void add_shortfalls_of_nodes(const Coverage& coverage, bool compares_replicas, bool all_took_part, std::vector<Warning>& found) {
  const auto silent =
      names_where(coverage.nodes, [](const Coverage::OfNode& node) { return node.at_end.asked > 0 && node.at_end.answered == 0; });
  if (!all_took_part && !silent.empty() && coverage.all_operations().answered > 0) {
    found.push_back({"silent-node", listed(silent) + " did not serve at the end of " + (coverage.runs == 1 ? "the run" : "any run") +
                                        ": the last requests there failed or got no answer"});
  }
  const auto idle = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return !serves(node); });
  if (!all_took_part && silent.empty() && !idle.empty() && idle.size() < coverage.nodes.size()) {
    const bool were_asked =
        std::all_of(idle.begin(), idle.end(), [&](const std::string& node) { return coverage.nodes.at(node).at_end.asked > 0; });
    found.push_back({"idle-node", were_asked ? listed(idle) + " only refused; read the clients' why"
                                             : "no answer came from " + listed(idle, "or") +
                                                   "; let clients ask every node, or make the others fail once all are ready"});
  }
  const auto asked = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return !node.operations.empty(); });
  if (asked.empty() && !coverage.nodes.empty() && coverage.all_operations().answered > 0)
    found.push_back({"no-node-asked", "no client sent anything to a node's port, so the answers may not come from the servers"});
  const auto unread = names_where(coverage.nodes, [](const Coverage::OfNode& node) { return node.final_reads == 0; });
  if (compares_replicas && unread != idle && !unread.empty() && unread.size() < coverage.nodes.size()) {
    found.push_back({"few-final-readers",
                     "no final read came from " + listed(unread, "or") + ", so eventual says nothing of that; let clients ask every node"});
  }
  if (const std::vector<std::string> left(coverage.late.unconfirmed.begin(), coverage.late.unconfirmed.end()); !left.empty()) {
    found.push_back({"replica-unconfirmed", "no final read reached " + listed(left, "or") +
                                                " once the late updates had arrived, so a replica may never have caught up; let clients "
                                                "read from every replica, or raise settle"});
  }
  const Coverage::Share& writes = coverage.write_after_faults;
  if (writes.asked > 0 && writes.answered == 0)
    found.push_back({"recovery-untested",
                     "no key of the run took an update at the end, when no fault was left, so nothing shows that the servers recover"});
}

void add_shortfalls_of_faults(const Coverage& coverage, std::vector<Warning>& found) {
  if (auto absent = names_where(coverage.faults, [](const FaultEffect& effect) { return effect.came == 0; }); !absent.empty()) {
    std::replace(absent.begin(), absent.end(), std::string(kPowerFailures), std::string("power failure"));
    const Time exposed = coverage.exposed_us / static_cast<Time>(coverage.runs);
    found.push_back(
        {"no-fault-met", "no " + listed(absent, "or") + " came in the " + milliseconds_text(exposed) +
                             (coverage.runs == 1 ? " that the run" : " that an average run") +
                             " was open to faults; give a swarm more seeds, or let faults come more often, or raise ops or think; duration "
                             "only cuts a run short" +
                             (exposed < run::kMillisecond ? ". A duration is in microseconds unless it has a unit, as in 10s" : "")});
  }
  auto idle = names_where(coverage.faults, [](const FaultEffect& effect) { return effect.came > 0 && effect.had_effect == 0; });
  std::erase(idle, kPowerFailures);  // a server that syncs everything rightly loses nothing
  if (std::erase(idle, "stall") > 0) found.push_back({"no-data", "no sync began during a stall; the node must sync its files then"});
  std::vector<std::string> own, of_files, of_links;
  for (const std::string& name : idle) {
    const FaultType* const type = fault_type_named(name);
    (type == nullptr || type->hits == FaultType::Hits::node ? own
     : type->hits == FaultType::Hits::disk                  ? of_files
                                                            : of_links)
        .push_back(name);
  }
  if (!own.empty())
    found.push_back(
        {"command-failed", "the command of " + listed(own) + " never succeeded in its time; its output is beside the servers' logs"});
  // The changes that restore the cluster after the faults count as effects above, but test little.
  if (coverage.member_changes.asked > 0 && coverage.member_changes.answered == 0) {
    found.push_back({"members-unchanged",
                     "no change of members succeeded while there were faults; read the logs of the commands add and "
                     "remove, or give more seeds"});
  }
  if (!of_files.empty()) {
    found.push_back(
        {"no-data", "no file was hit by " + listed(of_files, "or") + "; servers must write to {folder}, and runs must be long enough"});
  }
  if (!of_links.empty()) {
    const bool misses_clients = coverage.simulated_runs > 0 && std::count(of_links.begin(), of_links.end(), "partition") > 0;
    found.push_back(
        {"no-traffic",
         "no message was hit by " + listed(of_links, "or") +
             "; nodes must reach each other at {ports} or {peer_ports}, and runs must be long enough" +
             (misses_clients ? ". Clients are not cut off by default; if only they talk to the nodes, add with_clients=1 to the faults"
                             : "")});
  }
  for (const auto& [role, sites] : coverage.sites) {
    if (!sites.held_locks.empty() || !sites.held_others.empty()) continue;
    const char* const why =
        sites.locks + sites.others > 0
            ? "no thread reached a site; give more seeds, or build it with -g"
            : "it has no sites. It has a single thread or GOMAXPROCS=1, or runs in a runtime such as the JVM (docs/races.md)";
    found.push_back({"no-thread-held", "races in the " + role + " are not tested, because " + why});
  }
  if (coverage.mixed_versions.answered > 0 && coverage.whole_upgrades.asked > 0 && coverage.whole_upgrades.answered == 0) {
    found.push_back({"upgrade-unfinished",
                     "not all nodes reached the newest version, so an old one may have hidden what the upgrade loses; give more seeds, or "
                     "make the runs longer"});
  }
}

void add_shortfalls_of_values(const Coverage& coverage, std::vector<Warning>& found) {
  for (const auto& [setting, values] : coverage.values) {
    const std::vector<std::string> untried = names_where(values, [](std::uint64_t runs) { return runs == 0; });
    if (untried.empty()) continue;
    const bool is_size = setting == "nodes" || setting.ends_with(".nodes");
    found.push_back({is_size ? "size-not-tried" : "value-not-tried",
                     "no run had " + setting + " = " + listed(untried, "or") + "; give more seeds, or lower seeds_per_start"});
  }
}

void add_shortfalls_of_hearing(const Coverage& coverage, std::vector<Warning>& found) {
  if (coverage.logs_heard.asked > 0 && coverage.logs_heard.answered == 0) {
    found.push_back({"logs-unheard",
                     "no server printed a line, so fail_on and rules had nothing to judge. Output to a pipe may wait in a buffer until the "
                     "server is killed; flush each line or use standard error, and print one at the start"});
  }
  if ((coverage.sdk_heard.asked > 0 && coverage.sdk_heard.answered == 0) || coverage.sdk_cut_off > 0) {
    found.push_back({"sdk-unheard", std::string("the file of the Antithesis SDK ") +
                                        (coverage.sdk_cut_off > 0 ? "ended in the middle of a line" : "was opened, but stayed empty") +
                                        ", so broken assertions may have died in a buffer; use an SDK that flushes (docs/assertions.md)"});
  }
}

void add_shortfalls_of_assertions(const Coverage& coverage, std::vector<Warning>& found) {
  constexpr std::size_t kNamedMax = 20;
  std::vector<std::string> unmet = names_where(coverage.goals, [](std::uint64_t runs) { return runs == 0; });
  const std::size_t count = unmet.size();
  unmet.resize(std::min(count, kNamedMax));
  if (count == 0) return;
  found.push_back({"not-reached", "not tested: no run met " + many(count, "assertion") + " of the servers: " +
                                      joined(unmet, ", ", [](const std::string& goal) { return "\"" + goal + "\""; }) +
                                      (count > kNamedMax ? ", and more (result.json and --tested have all)" : "")});
}

std::string faults_line(const Coverage& coverage) {
  std::vector<std::string> events, amounts;
  for (const auto& [kind, effect] : coverage.faults) {
    const bool is_users = kind == name_of(Fault::Kind::threads) && coverage.sites.empty();
    const FaultType* const type = is_users ? nullptr : fault_type_named(kind);
    if (type != nullptr && type->family == kMembersName && coverage.member_changes.asked > 0) continue;  // these have a line of their own
    const FaultType::Words words = type == nullptr || type->words.one.empty() ? FaultType::Words{kind} : type->words;
    if (effect.had_effect > 0)
      (words.by_amount ? amounts : events).push_back(many(words.by_amount ? effect.amount : effect.had_effect, words.one, words.several));
  }
  events.insert(events.end(), amounts.begin(), amounts.end());
  return joined(events, ", ");
}

/// Those that `all` and `swarm` leave out.
std::string untried_faults(const Coverage& coverage) {
  if (coverage.simulated_runs == 0) return "";
  std::vector<std::string> kinds;
  for (const FaultType& type : fault_table()) {
    if (type.by_name && type.hits == FaultType::Hits::disk && !coverage.faults.contains(type.name)) kinds.emplace_back(type.name);
  }
  std::vector<std::string> parts;
  if (!kinds.empty())
    parts.push_back(listed(kinds) + "; a store that is made for " + (kinds.size() == 1 ? "it" : "them") + " can ask, as in swarm," +
                    kinds.back());
  if (coverage.sites.empty())
    parts.push_back(std::string(kinds.empty() ? "threads. " : "") + "Races in memory were not looked for" +
                    (coverage.faults.contains("threads") ? "" : "; swarm,threads does that"));
  return joined(parts, ". ");
}

}  // namespace

bool is_mostly_unanswered(const Coverage::Share& operations, bool had_rounds) {
  return operations.answered * (had_rounds ? 10 : 2) < operations.asked;
}

std::optional<Warning> why_untested(const Coverage& coverage, const Model& model) {
  if (coverage.runs == 0) return std::nullopt;
  if (coverage.unusable_ok > 0)
    return Warning{"unusable-answers", unusable_text(coverage) + ", and a violation may hide in them; fix the server or its client"};
  const Need* const need = coverage.gaps.first(&model);
  if (need == nullptr) {
    const auto transactions = coverage.operations.find("txn");
    if (model.unit == Unit::transaction && (transactions == coverage.operations.end() || transactions->second.asked == 0)) {
      return Warning{std::string(needs::kTransaction.code),
                     std::string(model.id) +
                         " is not tested: no run had a transaction of several operations; set transactions, or keep a "
                         "model of single operations, such as linearizable"};
    }
    const auto reads = coverage.operations.find("read");
    if (reads == coverage.operations.end() || reads->second.answered > 0 || &model == &kEventual) return std::nullopt;
    return Warning{std::string(needs::kAnswer.code), "no read was answered while the runs went on; find out why they get no answer"};
  }
  Warning warning = warning_of(*need);
  warning.text.insert(0, need->concerns == nullptr ? "no model is tested: " : std::string(model.id) + " is not tested: ");
  return warning;
}

std::string unreadable_assertions(const Coverage& coverage) {
  std::uint64_t count = 0;
  for (const auto& [line, times] : coverage.sdk_unreadable) count += times;
  if (count == 0) return "";
  return many(count, "line") +
         " of the Antithesis SDK could not be read, and a broken assertion may hide there: " + coverage.sdk_unreadable.begin()->first;
}

std::vector<Warning> shortfalls(const Coverage& coverage, std::span<const Model* const> keeps) {
  std::vector<Warning> found;
  if (coverage.runs == 0) return found;
  const auto is_kept = [&](const Model& model) { return std::find(keeps.begin(), keeps.end(), &model) != keeps.end(); };
  add_shortfalls_of_operations(coverage, found);
  // In a weaker store, one node may take an update without the others.
  const auto needs_majority = [](const Model* model) { return implies(*model, kSequential) || implies(*model, kSnapshotIsolation); };
  const bool all_took_part = coverage.rejoined.answered > 0 && (keeps.empty() || std::any_of(keeps.begin(), keeps.end(), needs_majority));
  add_shortfalls_of_nodes(coverage, is_kept(kEventual) && !is_kept(kLinearizable), all_took_part, found);
  if (const Coverage::Share& keys = coverage.written_keys; is_kept(kEventual) && keys.answered > 0 && keys.answered < keys.asked) {
    found.push_back({"few-final-reads", with_commas(keys.asked - keys.answered) + " of " + many(keys.asked, "written key") +
                                            " had no final read, so eventual says nothing of them"});
  }
  const auto is_isolation = [](const Model* model) { return model->unit == Unit::transaction; };
  if (coverage.overlaps.asked > 0 && coverage.overlaps.answered == 0 && std::any_of(keeps.begin(), keeps.end(), is_isolation))
    found.push_back({"no-overlap", "no two transactions ever overlapped, so nothing shows that they are isolated; give more clients"});
  add_shortfalls_of_faults(coverage, found);
  add_shortfalls_of_values(coverage, found);
  add_shortfalls_of_hearing(coverage, found);
  add_shortfalls_of_assertions(coverage, found);
  for (const std::string& rule : names_where(coverage.rules, [](std::uint64_t lines) { return lines == 0; })) {
    found.push_back({"rule-untested",
                     "not tested: no whole line of a log matched the rule " + rule + "; servers must print such lines, and flush them"});
  }
  if (coverage.leader_named.asked > 0 && coverage.leader_named.answered == 0 && coverage.all_operations().answered > 0 &&
      !coverage.calibration.contains(kPeersTalk)) {
    found.push_back({"leader-unseen",
                     "no line of a log named a new leader, so rounds guessed from the traffic, which finds less; set leader to a part of "
                     "that line, or to none"});
  }
  if (coverage.majority_served.asked > 0 && coverage.majority_served.answered == 0)
    found.push_back({"majority-untested", "no update succeeded while a minority was cut off"});
  return found;
}

std::string followed_lines(const Coverage& coverage) {
  const auto quoted = [](const auto& entry) { return "\"" + entry.first + "\" (" + many(entry.second, "time") + ")"; };
  return coverage.leader_lines.empty() ? "" : "rounds saw a new leader in " + joined(coverage.leader_lines, " and ", quoted);
}

std::string catching_up_text(const Coverage& coverage) {
  if (coverage.late.runs == 0) return "";
  return "updates arrived late" +
         (coverage.runs == 1 ? "; the run"
                             : " in " + with_commas(coverage.late.runs) + " of " + many(coverage.runs, "run") + "; the slowest") +
         " needed " + milliseconds_text(coverage.late.needed_us) + " to show everything";
}

std::string still_missing_text(const Lateness& late) {
  if (late.missing_us == 0) return "";
  const std::string text = "a value stayed missing for " + milliseconds_text(late.missing_us) + " after the faults and updates had ended";
  if (4 * late.changed_us > 3 * late.missing_us) return text + ", but others were still arriving; it may only be late, so raise liveness";
  return text + ", and nothing else arrived " +
         (late.changed_us == 0 ? "meanwhile" : "after the first " + milliseconds_text(late.changed_us)) +
         "; if your system retries later than that, raise liveness";
}

std::string calibration_text(const Coverage& coverage) {
  constexpr std::pair<const char*, const char*> kWords[] = {
      {kWithLeader, "taken for a cluster with a leader"},
      {kWithoutLeader, "taken for an application"},
      {kPeersTalk, "taken for a store without a leader"},
      {kNodesApart, "taken for an application, because nodes of one role never talk to each other"},
      {kOneServer, "taken for a single server"},
      {kUninterrupted, "no stop of a node interrupted the updates, so the time scale could not be measured"}};
  std::vector<std::string> parts;
  for (const auto& [code, words] : kWords) {
    const bool is_refined = std::string_view(code) == kWithoutLeader && coverage.calibration.contains(kPeersTalk);
    if (coverage.calibration.contains(code) && !is_refined) parts.emplace_back(words);
  }
  return joined(parts, "; ");
}

std::vector<std::string> coverage_lines(const Coverage& coverage) {
  const Coverage::Share all = coverage.all_operations();
  if (all.asked == 0) return {};
  const std::string faults = faults_line(coverage);
  std::vector<std::string> lines{!faults.empty()                        ? faults
                                 : coverage.member_changes.answered > 0 ? "no fault but changes of members"
                                 : coverage.faults.empty()              ? "no fault that Clio made"
                                                                        : "no fault had an effect",
                                 percentage(all) + " of " + many(all.asked, "operation") + " answered"};
  const bool has_roles = !coverage.nodes.empty() && coverage.nodes.begin()->first.find('-') != std::string::npos;
  if (const std::size_t serving = names_where(coverage.nodes, serves).size(); coverage.nodes.size() > 1)
    lines.back() += ", by " + (serving == coverage.nodes.size() ? "all " : with_commas(serving) + " of ") +
                    many(coverage.nodes.size(), "node") + (has_roles ? " that clients ask" : "");
  if (const auto kinds = names_where(coverage.left_out, [](std::uint64_t runs) { return runs > 0; }); !kinds.empty())
    lines.push_back("no " + listed(kinds, "or") +
                    ", which needs a client that answers it, and no kept model but linearizable or sequential");
  std::vector<std::string> at_end;
  if (const Coverage::Share& keys = coverage.written_keys; keys.answered > 0)
    at_end.push_back("a final read of " + with_commas(keys.answered) + " of " + many(keys.asked, "written key"));
  if (const Coverage::Share& writes = coverage.write_after_faults; writes.asked > 0)
    at_end.push_back("a successful write in " + with_commas(writes.answered) + " of " + many(writes.asked, "run"));
  if (!at_end.empty()) lines.push_back("at the end, " + listed(at_end));
  if (coverage.late.runs > 0) lines.push_back(catching_up_text(coverage));
  if (coverage.late.watched_us > 0)
    lines.push_back("a duplicate more than " + milliseconds_text(coverage.late.watched_us) +
                    " after the last update may be missed; raise settle to look for one");
  if (const Coverage::Share& served = coverage.majority_served; served.asked > 0)
    lines.push_back("with a minority cut off, a successful update in " + with_commas(served.answered) + " of " + many(served.asked, "run"));
  if (const Coverage::Share& back = coverage.rejoined; back.asked > 0)
    lines.push_back("with each node needed in turn, updates in " + with_commas(back.answered) + " of " + many(back.asked, "run"));
  if (const Coverage::Share& changes = coverage.member_changes; changes.asked > 0)
    lines.push_back("changes of members: " + with_commas(changes.answered) + " done, " + with_commas(changes.asked - changes.answered) +
                    " in doubt");
  if (const Coverage::Share& mixed = coverage.mixed_versions; mixed.asked > 0)
    lines.push_back("mixed versions in " + with_commas(mixed.answered) + " of " + many(mixed.asked, "run"));
  if (const Coverage::Share& whole = coverage.whole_upgrades; whole.asked > 0)
    lines.push_back("all nodes on the newest version in " + with_commas(whole.answered) + " of " + many(whole.asked, "run"));
  for (const auto& [check, runs] : coverage.finally)
    lines.push_back("\"" + check + "\" held in " + with_commas(runs.answered) + " of " + many(coverage.runs, "run"));
  for (const auto& [pattern, runs] : coverage.fail_on)
    lines.push_back("the logs of " + many(runs, "run") + " searched for \"" + pattern + "\"");
  for (const auto& [check, runs] : coverage.unchecked) lines.push_back("not checked in " + many(runs, "run") + ": " + check);
  for (const auto& [role, sites] : coverage.sites) {
    if (sites.locks + sites.others == 0) continue;
    std::set<std::string> files;
    for (const auto* held : {&sites.held_locks, &sites.held_others}) {
      for (const std::string& site : *held) files.insert(site.substr(0, site.rfind('+')));
    }
    lines.push_back("threads of the " + role + " held at " + with_commas(sites.held_locks.size()) + " of " + many(sites.locks, "site") +
                    " with a lock, and at " + with_commas(sites.held_others.size()) + " of " + many(sites.others, "other") +
                    (files.empty() ? "" : ", in " + joined(files, ", ")));
  }
  if (const std::string untried = untried_faults(coverage); !untried.empty()) lines.push_back("not tried: " + untried);
  if (!coverage.goals.empty()) {
    const std::size_t met = names_where(coverage.goals, [](std::uint64_t runs) { return runs > 0; }).size();
    lines.push_back(with_commas(met) + " of " + many(coverage.goals.size(), "assertion") + " of the servers met");
  }
  for (const auto& [rule, count] : coverage.rules) {
    if (count > 0) lines.push_back(many(count, "line") + " held to " + rule);
  }
  if (!coverage.leader_lines.empty()) lines.push_back(followed_lines(coverage));
  return lines;
}

}  // namespace clio::run

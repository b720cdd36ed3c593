// Tested by tests/testing/gate/coverage_test.cpp.
#include "src/simulator/run/coverage.hpp"

#include <algorithm>

#include "checker/history/final_reads.hpp"
#include "checker/history/updates.hpp"
#include "checker/scans/expansion.hpp"

namespace clio::run {
namespace {

/// Clients choose the names of nodes and the reasons, so their number needs a limit.
constexpr std::size_t kReasonsKeptMax = 20;

template <class Value>
Value& entry_for(Coverage::ByName<Value>& map, std::string_view name, std::size_t size_max = SIZE_MAX) {
  if (const auto found = map.find(name); found != map.end()) return found->second;
  return map[std::string(map.size() < size_max ? name : "others")];
}

std::string plain_name(const Value& name) { return name.as_string() != nullptr ? *name.as_string() : name.to_json(); }

/// `op` is the first of its transaction.
std::string_view kind_of(const History& history, OpId op) {
  if (history.marked_final(op)) return "final read";
  if (history.length_of(history.transaction(op)) > 1) return "txn";
  const bool mismatch = history.kind(op) == Kind::cas && history.status(op) == Status::ok && !history.success(op);
  return mismatch ? "cas mismatch" : operation_name(history, op);
}

/// A client may name a node by its number.
std::string node_named(const Value& name, std::span<const std::string> nodes) {
  const std::string text = plain_name(name);
  return std::ranges::contains(nodes, "n" + text) ? "n" + text : text;
}

/// Whether a transaction began while another one was under way that got its answer. Precondition: the history has times.
bool has_overlap(const History& history) {
  std::vector<std::pair<clio::Time, clio::Time>> spans;
  for (std::size_t i = 0; i < history.transaction_count(); ++i) {
    const OpId op = history.first_of(id_at<TxnId>(i));
    if (history.status(op) != Status::unknown) spans.emplace_back(history.call(op), history.response(op));
  }
  std::ranges::sort(spans);
  return std::ranges::adjacent_find(spans, [](const auto& one, const auto& next) { return next.first < one.second; }) != spans.end();
}

void add_final_reads(const History& history, const std::function<Coverage::Names(OpId)>& answering, Coverage& coverage) {
  if (history.has_scans()) {
    const SubHistory reads = scans::with_reads(history);
    return add_final_reads(reads.history, [&](OpId op) { return answering(reads.origin[index(op)]); }, coverage);
  }
  std::map<KeyId, Coverage::Names> written;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (has_updated(history, op) && !history.marked_final(op)) written[history.key(op)];
  }
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.status(op) != Status::ok || !history.marked_final(op) || !written.contains(history.key(op))) continue;
    Coverage::Names &known = written[history.key(op)], nodes = answering(op);
    if (nodes.empty()) nodes = {"?"};
    for (std::string& node : nodes) {
      if (!std::ranges::contains(known, node)) known.push_back(std::move(node));
    }
  }
  for (auto& [key, nodes] : written) {
    coverage.written_keys.add({1, nodes.empty() ? 0U : 1U});
    std::ranges::sort(nodes);
    coverage.final_reads[plain_name(history.key_name(key))] = std::move(nodes);
  }
}

}  // namespace

void Coverage::count(std::string_view kind, Outcome outcome, const Names& asked, const Names& answering, bool final) {
  entry_for(operations, kind).add({1, outcome != Outcome::none ? 1U : 0U});
  for (const std::string& name : asked) {
    const bool answered = outcome != Outcome::none && std::ranges::contains(answering, name);
    const bool served = answered && outcome == Outcome::ok;
    OfNode& node = entry_for(nodes, name, kNodesMax);
    entry_for(node.operations, kind).add({1, served ? 1U : 0U});
    node.final_reads += served && final ? 1 : 0;
    node.at_end = {1, answered || node.final_reads > 0 ? 1U : 0U};
  }
}

void Coverage::count_value(const std::string& setting, const Names& all, const std::string& its) {
  for (const std::string& value : all) values[setting][value] = value == its ? 1 : 0;
}

void Coverage::drop_unasked_roles(const Cluster& cluster) {
  if (!cluster.has_roles()) return;
  const std::vector<std::string> names = cluster.names();
  const auto is_asked = [&](const std::string& name) { return nodes.contains(name) && !nodes.at(name).operations.empty(); };
  if (std::ranges::none_of(names, is_asked)) return;
  for (const Cluster::Group& group : cluster.groups()) {
    const auto own = std::span(names.data(), names.size()).subspan(group.first, group.size);
    if (std::ranges::any_of(own, is_asked)) continue;
    for (const std::string& name : own) nodes.erase(name);
    if (group.takes_faults()) left_out[std::string(kUnaskedRole) + group.role->name] = 1;
  }
}

void Coverage::count_leader_line(const std::string& line, std::uint64_t times) {
  constexpr std::size_t kLinesMax = 5;
  entry_for(leader_lines, line, kLinesMax) += times;
}

void Coverage::count_unusable(const std::string& reason, std::uint64_t times) {
  entry_for(unusable_answers, reason, kReasonsKeptMax) += times;
}

void Coverage::count_unmatched(const std::string& response, std::uint64_t times) {
  entry_for(unmatched, response, kReasonsKeptMax) += times;
}

void Lateness::add(const Lateness& other) {
  runs += other.runs;
  for (const auto longest : {&Lateness::needed_us, &Lateness::missing_us, &Lateness::changed_us})
    this->*longest = std::max(this->*longest, other.*longest);
  if (other.watched_us != 0) watched_us = watched_us == 0 ? other.watched_us : std::min(watched_us, other.watched_us);
  for (const std::string& node : other.unconfirmed) {
    if (unconfirmed.size() < kNodesMax) unconfirmed.insert(node);
  }
}

void Coverage::add(const Coverage& other) {
  runs += other.runs, quiet_runs += other.quiet_runs, unusable_ok += other.unusable_ok, exposed_us += other.exposed_us;
  for (const auto& [kind, share] : other.operations) operations[kind].add(share);
  for (const auto& [name, theirs] : other.nodes) {
    OfNode& node = entry_for(nodes, name, kNodesMax);
    for (const auto& [kind, share] : theirs.operations) node.operations[kind].add(share);
    node.at_end.add(theirs.at_end);
    node.final_reads += theirs.final_reads;
  }
  for (const auto& [reason, times] : other.unusable_answers) count_unusable(reason, times);
  for (const auto& [response, times] : other.unmatched) count_unmatched(response, times);
  if (changed_fields.empty()) changed_fields = other.changed_fields;
  for (const auto& [kind, theirs] : other.faults) {
    FaultEffect& effect = faults[kind];
    effect.came += theirs.came, effect.had_effect += theirs.had_effect, effect.amount += theirs.amount;
  }
  slowest_us = std::max(slowest_us, other.slowest_us);
  late.add(other.late);
  write_after_faults.add(other.write_after_faults);
  written_keys.add(other.written_keys);
  gaps.add(other.gaps);
  for (const auto& [goal, times] : other.goals) goals[goal] += times;
  for (const auto& [rule, lines] : other.rules) rules[rule] += lines;
  for (const auto& [code, times] : other.calibration) calibration[code] += times;
  leader_named.add(other.leader_named);
  for (const auto& [line, times] : other.leader_lines) count_leader_line(line, times);
  majority_served.add(other.majority_served);
  rejoined.add(other.rejoined);
  member_changes.add(other.member_changes);
  mixed_versions.add(other.mixed_versions);
  whole_upgrades.add(other.whole_upgrades);
  simulated_runs += other.simulated_runs;
  overlaps.add(other.overlaps);
  for (const auto& [setting, theirs] : other.values) {
    for (const auto& [value, times] : theirs) values[setting][value] += times;
  }
  for (const auto& [kind, times] : other.left_out) left_out[kind] += times;
  for (const auto& [check, times] : other.unchecked) unchecked[check] += times;
  for (const auto& [check, share] : other.finally) finally[check].add(share);
  for (const auto& [pattern, times] : other.fail_on) fail_on[pattern] += times;
  for (const auto& [role, theirs] : other.sites) {
    SiteCoverage& own = sites[role];
    own.locks = std::max(own.locks, theirs.locks), own.others = std::max(own.others, theirs.others);
    own.held_locks.insert(theirs.held_locks.begin(), theirs.held_locks.end());
    own.held_others.insert(theirs.held_others.begin(), theirs.held_others.end());
  }
  logs_heard.add(other.logs_heard);
  sdk_heard.add(other.sdk_heard);
  sdk_cut_off += other.sdk_cut_off;
  for (const auto& [line, times] : other.sdk_unreadable) entry_for(sdk_unreadable, line, kReasonsKeptMax) += times;
}

Coverage::Share Coverage::all_operations() const {
  Share all;
  for (const auto& [kind, share] : operations) all.add(share);
  return all;
}

Coverage coverage_of(const History& history, std::span<const std::string> nodes, const std::function<Contacts(OpId)>& contacts) {
  const auto names = [&](OpId op, NodeSet Contacts::* which) {
    const Contacts seen = contacts ? contacts(op) : Contacts();
    Coverage::Names all;
    for (const Node node : seen.*which) all.push_back(nodes[index(node)]);
    if (seen.asked.empty() && history.node(op) != kNoNode) all.push_back(node_named(history.node_name(history.node(op)), nodes));
    return all;
  };
  const bool refusals_answer = is_lock(history);  // "it is held"
  Coverage coverage{.runs = 1};
  for (std::size_t i = 0; i < history.transaction_count(); ++i) {
    const OpId op = history.first_of(id_at<TxnId>(i));
    const bool final = history.marked_final(op);
    const bool is_refused = refusals_answer && history.status(op) == Status::fail && history.kind(op) != Kind::release;
    using enum Coverage::Outcome;
    coverage.count(kind_of(history, op),
                   history.status(op) == Status::ok ? ok
                   : is_refused                     ? refused
                                                    : none,
                   names(op, &Contacts::asked), names(op, &Contacts::heard), final);
  }
  if (history.transactional() && history.timed()) coverage.overlaps = {1, has_overlap(history) ? 1U : 0U};
  const auto is_known = [&](const std::string& node) { return coverage.nodes.contains(node); };
  if ((coverage.nodes.empty() && contacts) || std::ranges::any_of(nodes, is_known)) {
    for (const std::string& node : nodes) coverage.nodes[node];
  }
  const auto answering = [&](OpId op) { return names(op, &Contacts::heard); };
  if (const UserObject* const script = history.header().user.get(); script == nullptr || script->name() != "ids")  // the id is the key
    add_final_reads(history, answering, coverage);
  return coverage;
}

}  // namespace clio::run

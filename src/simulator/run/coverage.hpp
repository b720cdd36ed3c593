#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/gaps.hpp"
#include "src/simulator/run/fault_effects.hpp"

namespace clio::run {

// These are not nested in Coverage, where clang would find them not default-constructible.
struct AnsweredShare {
  std::uint64_t asked = 0, answered = 0;

  void add(const AnsweredShare& other) { asked += other.asked, answered += other.answered; }
  friend bool operator==(const AnsweredShare&, const AnsweredShare&) = default;
};

struct NodeCoverage {
  std::map<std::string, AnsweredShare, std::less<>> operations = {};  ///< by kind. An operation counts for each node that took part in it
  AnsweredShare at_end = {};      ///< the runs in which it was asked, and those in which it answered its last request or a final read
  std::uint64_t final_reads = 0;  ///< that it answered

  friend bool operator==(const NodeCoverage&, const NodeCoverage&) = default;
};

/// What repeated final reads have shown. Times count from when the servers were ready after the faults, and are the longest of any run.
struct Lateness {
  std::uint64_t runs = 0;  ///< in which only repeated reads showed everything
  Time needed_us = 0;      ///< until they did
  Time missing_us = 0;     ///< until Clio gave up
  Time changed_us = 0;     ///< in such a run, until the last repeated read that showed something new; 0: none did
  Time watched_us = 0;     ///< until the last check that could show a duplicate, in the run where that was soonest; 0: until `liveness`
  std::set<std::string> unconfirmed = {};  ///< the nodes that took part in final reads, but in none after the updates had arrived

  void add(const Lateness& other);
  friend bool operator==(const Lateness&, const Lateness&) = default;
};

/// Where threads can be held, and where they were.
struct SiteCoverage {
  std::uint64_t locks = 0, others = 0;  ///< the most that a node had
  std::set<std::string> held_locks = {}, held_others = {};

  friend bool operator==(const SiteCoverage&, const SiteCoverage&) = default;
};

// What calibration takes a system for.
inline constexpr const char *kWithLeader = "leader", *kWithoutLeader = "no-leader", *kNodesApart = "nodes-apart",
                            *kOneServer = "one-server";
/// Beside kWithoutLeader: the nodes of a role talk to each other, so this is a store and not an application.
inline constexpr const char* kPeersTalk = "peers-talk";
/// No stop of a node has interrupted the updates.
inline constexpr const char* kUninterrupted = "uninterrupted";

/// What runs have tested (docs/tested.md). That of several runs is the sum of theirs.
struct Coverage {
  template <class Value>
  using ByName = std::map<std::string, Value, std::less<>>;
  using Names = std::vector<std::string>;
  using Share = AnsweredShare;
  using OfNode = NodeCoverage;
  /// A lock may rightly be `refused`. That is an answer, but a node that only refuses has served nobody.
  enum class Outcome : std::uint8_t { none, refused, ok };

  std::uint64_t runs = 0;                       ///< 0: nothing is known, as in the results of earlier versions
  std::uint64_t quiet_runs = 0;                 ///< no update succeeded in them, but nothing shows that the store stayed broken
  ByName<Share> operations = {};                ///< by kind; a transaction of several operations is one "txn"
  ByName<OfNode> nodes = {};                    ///< empty where nobody knows who answered
  ByName<std::uint64_t> unusable_answers = {};  ///< by reason
  std::uint64_t unusable_ok = 0;                ///< those of them that had the status ok, and so may hide a violation
  FaultEffects faults = {};
  Time exposed_us = 0;             ///< how long faults could come
  Time slowest_us = 0;             ///< the longest that slow syncs could take in any run
  Share write_after_faults = {};   ///< the runs in which one was tried, and those in which it succeeded
  Share written_keys = {};         ///< all, and those that have a final read
  ByName<Names> final_reads = {};  ///< of a single run: for each written key, the nodes that answered one ("?": an unknown node)
  Gaps gaps = {};
  ByName<std::uint64_t> goals = {};           ///< what the servers' assertions say must happen sometimes, and in how many runs it did
  ByName<std::uint64_t> rules = {};           ///< the rules over log lines, and how many lines each has judged
  ByName<std::uint64_t> calibration = {};     ///< which of the codes above it has found, and for how many runs
  Share leader_named = {};                    ///< the runs in rounds, and those in which a log named a leader
  ByName<std::uint64_t> leader_lines = {};    ///< the lines that rounds took for that, with numbers masked, and how often each came
  Share majority_served = {};                 ///< the runs in which a minority stayed cut off, and those in which the rest took an update
  Share rejoined = {};                        ///< the runs in which each node was needed at the end, and those in which updates went on
  Share member_changes = {};                  ///< those that the faults had, and those that were done; the others left doubt
  Share mixed_versions = {};                  ///< the runs with versions, and those in which nodes had different ones
  Share whole_upgrades = {};                  ///< the runs with versions, and those in which all nodes reached the newest
  std::uint64_t simulated_runs = 0;           ///< of servers
  Share overlaps = {};                        ///< the runs with transactions and times, and those in which two of them overlapped
  ByName<ByName<std::uint64_t>> values = {};  ///< by setting or choice: each value that the test asks for, and how many runs had it
  ByName<std::uint64_t> left_out = {};  ///< the operations that a swarm did not draw because the client lacks them, and in how many runs
  Share logs_heard = {};                ///< the runs whose logs were searched, and those in which a server printed a line
  Share sdk_heard = {};                 ///< the runs in which the Antithesis SDK opened its file, and those in which it wrote a line
  std::uint64_t sdk_cut_off = 0;        ///< how often a process ended in the middle of such a line
  ByName<std::uint64_t> sdk_unreadable = {};  ///< its whole lines that could not be read
  ByName<std::uint64_t> unchecked = {};       ///< the closing checks that did not run, each with its reason, and in how many runs
  Lateness late = {};
  ByName<Share> finally = {};          ///< by check: the runs in which it ran, and those in which it succeeded
  ByName<std::uint64_t> fail_on = {};  ///< by pattern: the runs whose logs were searched for it
  ByName<SiteCoverage> sites = {};     ///< with the fault threads: by role, or under "server"
  /// The responses that match no rule of the built-in client and do not look like errors, and how many operations got each.
  ByName<std::uint64_t> unmatched = {};
  ByName<std::string> changed_fields = {};  ///< by field: such a response that differs from a rule only in that number

  /// Counts an operation of a single run. `answering` are those of `asked` that replied.
  void count(std::string_view kind, Outcome outcome, const Names& asked, const Names& answering, bool final = false);
  /// Notes which of a setting's values a single run had.
  void count_value(const std::string& setting, const Names& all, const std::string& its);
  void count_unusable(const std::string& reason, std::uint64_t times = 1);
  void count_unmatched(const std::string& response, std::uint64_t times = 1);
  void count_leader_line(const std::string& line, std::uint64_t times = 1);
  /// Clients need not ask every role: the others serve through those that they do ask.
  void drop_unasked_roles(const Cluster& cluster);
  void add(const Coverage& other);
  [[nodiscard]] Share all_operations() const;
  friend bool operator==(const Coverage&, const Coverage&) = default;
};

/// What the history of a run shows, but for `gaps`. `contacts` tells which of `nodes` took part in an operation. If it names none, the
/// history may.
[[nodiscard]] Coverage coverage_of(const History& history, std::span<const std::string> nodes = {},
                                   const std::function<Contacts(OpId)>& contacts = {});

}  // namespace clio::run

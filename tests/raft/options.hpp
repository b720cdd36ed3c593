// A node's command-line options and planted bugs. Search for comments that begin with "Bug:" to find where each bug is implemented.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "tests/raft/io.hpp"

namespace raftkv {

inline constexpr std::string_view kBugs[] = {"read-early",       "read-stale-ack",       "compact-first",        "vote-twice",
                                             "ack-before-sync",  "commit-past-match",    "old-term-commit",      "two-changes",
                                             "change-at-commit", "change-before-commit", "snapshot-forgets",     "identity-reused",
                                             "field-dropped",    "rollback-misreads",    "migration-drops-tail", "lease-among-old"};

struct Options {
  std::set<std::string, std::less<>> bugs;
  Number version = 1;
  Number founders = 0;  ///< the number of initial members (nodes 0, 1, ...); used only if the node's data directory is empty
};
inline Options options;

inline bool planted(std::string_view bug) { return options.bugs.contains(bug); }
inline bool planted_in_v2(std::string_view bug) { return options.version == 2 && planted(bug); }

/// If `holds` is false, logs a failed assertion. It does not abort, so that Clio has to detect the bug from the history.
inline void check(bool holds, const char* what) {
  static std::set<std::string> logged;
  if (!holds && logged.insert(what).second) say("assertion failed: %s", what);
}

[[noreturn]] inline void fatal(const char* why) {
  say("fatal: %s", why);
  std::_Exit(1);
}

}  // namespace raftkv

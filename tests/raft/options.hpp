// The command line of a node, and its planted bugs. A comment that begins with "Bug:" marks the place of each.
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
  Number founders = 0;  ///< with an empty folder, the first so many nodes are the members
};
inline Options options;

inline bool planted(std::string_view bug) { return options.bugs.contains(bug); }
inline bool planted_in_v2(std::string_view bug) { return options.version == 2 && planted(bug); }

/// A broken assertion is only logged, so a bug must show in the history.
inline void check(bool holds, const char* what) {
  static std::set<std::string> logged;
  if (!holds && logged.insert(what).second) say("assertion failed: %s", what);
}

[[noreturn]] inline void fatal(const char* why) {
  say("fatal: %s", why);
  std::_Exit(1);
}

}  // namespace raftkv

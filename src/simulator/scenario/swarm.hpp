#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/scenario/ids.hpp"

namespace clio::run {

/// The parsed form of `--faults swarm,...`. With a swarm, a different fault profile is generated from each seed (docs/swarm.md).
struct Swarm {
  /// A kind of fault, or a way of injecting faults, that a subject supports.
  struct Kind {
    std::string name;
    std::string usual = {};  ///< the fault's default parameters outside a swarm, in the syntax of faults_named()
    bool by_name = false;    ///< true if the user must enable it by name, because not every store is designed to survive it
    bool own = false;        ///< true for a user-defined command

    friend bool operator==(const Kind&, const Kind&) = default;
  };

  /// Whether some seeds have episodes (episodes.hpp), and whether their clients stay at one node.
  enum class Episodes : std::uint8_t { none, sticky, moving };

  /// The included store differs from servers: its runs are cheap, its timers are short, and its messages need no connections.
  enum class Subject : std::uint8_t { servers, store };

  Subject subject = Subject::servers;
  std::string list;                                            ///< the user's fault list, without measured values such as `scale=`
  std::vector<Kind> kinds;                                     ///< the kinds that a fault profile may include
  std::map<std::string, std::string, std::less<>> fixed = {};  ///< the parameters of Faults that have the same value in every profile
  Time scale = 0;      ///< the time scale: roughly how long the store is unavailable after a crash; 0 if not yet measured
  Time scale_min = 0;  ///< if not 0, each profile gets a random time scale between this and `scale`
  /// The longest time that a disk sync may take in any profile, or 0 if not measured. Faults::lag is at most half of this time.
  Time slowest = 0;
  bool only_rounds = false;  ///< true if every profile uses rounds (rounds.hpp)
  /// Whether rounds are a good way to test the system, or `nullopt` if not yet known. If false, most profiles concentrate on one kind of
  /// disturbance instead (focus.hpp).
  std::optional<bool> suits_rounds = {};
  bool is_leaderless = false;             ///< true if the nodes replicate without a leader; more rounds then interrupt single operations
  std::optional<Episodes> episodes = {};  ///< if not set, the models of the test decide
  Time spread = 0;                        ///< how long a write takes to reach the other nodes; 0 if not measured

  [[nodiscard]] const Kind* find(std::string_view name) const;
  /// True if a fault profile may include the built-in fault of this name.
  [[nodiscard]] bool allows(std::string_view name) const { return find(name) != nullptr && !find(name)->own; }
  /// True if the user has added the built-in fault to the list by its name, as in "swarm,corrupt".
  [[nodiscard]] bool names(std::string_view name) const;
  /// True if the user has named a fault that rounds inject seldom or never. Half of the seeds then have faults at random times.
  [[nodiscard]] bool names_timed_fault() const;
  [[nodiscard]] bool is_of_store() const { return subject == Subject::store; }
  [[nodiscard]] bool has_rare_rounds() const { return !suits_rounds.value_or(true) && !only_rounds; }
  [[nodiscard]] bool has_episodes() const { return episodes.value_or(Episodes::none) != Episodes::none; }
  /// True if the fault list permits what episodes do: they cut single links, at a pace of their own.
  [[nodiscard]] bool permits_episodes() const;
  /// True if the user has set how often some fault occurs, as with `crash_every=`.
  [[nodiscard]] bool has_fixed_pace() const;
  /// True if the user has set how long some fault lasts, as with `crash_for=`.
  [[nodiscard]] bool has_fixed_length() const;
  /// Returns the fixed parameters in the form "loss=0.5".
  [[nodiscard]] std::vector<std::string> fixed_items() const;
  [[nodiscard]] Time slowest_sync() const { return slowest != 0 ? slowest : scale / 4; }
  [[nodiscard]] std::string text() const;
  friend bool operator==(const Swarm&, const Swarm&) = default;
};

inline constexpr const char* kRoundsName = "rounds";

/// True if the fault list enables a swarm, which the word "swarm" does. The word "rounds" does too, unless `or_rounds` is false.
[[nodiscard]] bool names_swarm(std::string_view list, bool or_rounds = true);

/// True if every swarm's fault list may contain this word, such as "hold" or "at-leader". If the system under test does not support the
/// word, it is ignored.
[[nodiscard]] bool is_word_of_swarm(std::string_view word);

/// Parses a swarm's fault list. Times in the list must be in microseconds. Parameters are stored in `fixed` without being validated. The
/// error says what was expected.
[[nodiscard]] Result<Swarm, std::string> swarm_named(std::string_view list, const std::vector<Swarm::Kind>& offered);

}  // namespace clio::run

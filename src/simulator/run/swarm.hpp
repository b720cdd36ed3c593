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
#include "src/simulator/run/ids.hpp"

namespace clio::run {

/// What `--faults swarm,...` asks for: each seed draws a world of its own (docs/swarm.md).
struct Swarm {
  /// A kind of fault, or a way to make faults, that a subject has.
  struct Kind {
    std::string name;
    std::string usual = {};  ///< what the name sets outside a swarm, as faults_named() reads it
    bool by_name = false;    ///< a store must be made for it, so the list must name it
    bool own = false;        ///< a command of the user's

    friend bool operator==(const Kind&, const Kind&) = default;
  };

  std::string list;                                            ///< as it was given, without what calibration finds out
  std::vector<Kind> kinds;                                     ///< those that a world may have
  std::map<std::string, std::string, std::less<>> fixed = {};  ///< members of Faults with their values, which every world has
  Time scale = 0;                                              ///< about how long service stops after a crash; 0: it is not measured yet
  Time scale_min = 0;                                          ///< if it is not 0, each world draws its scale from this to `scale`
  Time slowest = 0;                       ///< no world has longer syncs, and packets take half of it; 0: it is not measured
  bool only_rounds = false;               ///< every world is played in rounds
  std::optional<bool> suits_rounds = {};  ///< false: they are rare, and most worlds have a focus; nothing: it is not found out

  [[nodiscard]] const Kind* find(std::string_view name) const;
  /// Whether a world may have Clio's fault of this name.
  [[nodiscard]] bool allows(std::string_view name) const { return find(name) != nullptr && !find(name)->own; }
  [[nodiscard]] bool has_rare_rounds() const { return !suits_rounds.value_or(true) && !only_rounds; }
  /// Whether the list says how often some fault comes, and how long one lasts.
  [[nodiscard]] bool has_fixed_pace() const;
  [[nodiscard]] bool has_fixed_length() const;
  /// Each as "loss=0.5".
  [[nodiscard]] std::vector<std::string> fixed_items() const;
  [[nodiscard]] Time slowest_sync() const { return slowest != 0 ? slowest : scale / 4; }
  [[nodiscard]] std::string text() const;
  friend bool operator==(const Swarm&, const Swarm&) = default;
};

inline constexpr const char* kRoundsName = "rounds";

/// True if the list has "swarm", or has "rounds" and `or_rounds` is set.
[[nodiscard]] bool names_swarm(std::string_view list, bool or_rounds = true);

/// Whether the word is no fault, and every swarm's list takes it. It has no effect on a subject that does not offer it.
[[nodiscard]] bool is_word_of_swarm(std::string_view word);

/// Reads such a list, whose times are in microseconds. Members with values go into `fixed` unchecked. The error says what was expected.
[[nodiscard]] Result<Swarm, std::string> swarm_named(std::string_view list, const std::vector<Swarm::Kind>& offered);

}  // namespace clio::run

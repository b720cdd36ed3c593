#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "src/simulator/scenario/faults.hpp"

// The table of all fault types. Fault lists, scenario files, swarms, warnings, --help and the manual are all derived from it.
namespace clio::run {

/// A bit set of the kinds of system under test that support a fault.
using FaultSubjects = std::uint8_t;
inline constexpr FaultSubjects kOfStore = 1, kOfServers = 2, kOfNodes = 4;  ///< the included store, the user's servers, and Maelstrom nodes

/// A numeric member of struct Faults. Users can set it in a fault list (the value of --faults), as in "loss=0.05".
struct FaultMember {
  std::string name;
  std::variant<Time Faults::*, double Faults::*, std::uint32_t Faults::*> field;
  FaultSubjects subjects = kOfStore | kOfServers;
  /// True if the parameter applies to the whole run, as `loss` does. An explicit fault schedule overrides only the other parameters.
  bool lasts = false;
};

struct FaultType {
  enum class Hits : std::uint8_t { node, links, disk };
  enum class InRealTime : std::uint8_t { never, by_name, in_all };

  /// The parameters of a recurring fault: how often it occurs and how long it lasts, as in the fault list "crash_every=2s,crash_for=1s".
  struct Pace {
    Time Faults::* every = nullptr;
    Time Faults::* length = nullptr;  ///< null if the fault has no duration
    Time Faults::* amount = nullptr;  ///< becomes Fault::amount
    std::uint64_t stream = 0;         ///< the id of this fault's random stream; separate streams keep the faults independent
  };
  /// The parameters of a per-message fault. In a fault list, NAME=0.05 sets the fraction of messages that are affected.
  struct Chance {
    double Faults::* ratio = nullptr;
    double of_profiles = 0;            ///< the fraction of a swarm's fault profiles that include the fault
    std::int64_t least = 0, most = 0;  ///< the range from which a fault profile chooses `ratio`, in thousandths
  };
  /// The nouns that reports use when they count this fault, as in "3 lost messages".
  struct Words {
    std::string_view one = {}, several = {};  ///< singular and plural; the defaults are the fault's name, and that name with an s
    bool by_amount = false;                   ///< if true, reports count the affected messages, not how often the fault occurred
  };

  std::string_view name;
  std::string_view about;                ///< the description in the manual; empty if the name is not valid in fault lists
  std::optional<Fault::Kind> kind = {};  ///< the Fault::Kind that represents this fault in a schedule
  FaultSubjects scheduled = 0;           ///< the kinds of system under test whose schedules may contain this fault
  Hits hits = Hits::node;
  Pace pace = {};
  Chance chance = {};
  std::vector<FaultMember> members = {};  ///< the fault's parameters; fault_table() adds those from `pace` and `chance`

  /// A fault's name without parameters is shorthand: in a fault list, "stall" means "stall_every=4s,stall_for=3s". These members give the
  /// expansion for each kind of system under test. `nullopt` means that the system does not support the fault.
  std::optional<std::string_view> in_store = {}, in_servers = {}, in_nodes = {};
  InRealTime real_time = InRealTime::never;  ///< whether this fault can be injected into servers that run outside the simulator
  /// True if the fault lists `all` and `swarm` omit this fault, because only some servers are designed to survive it. Users must name it.
  bool by_name = false;
  bool needs_manager = false;  ///< true if the included store supports it only in protocols with a membership manager
  int nemesis = 0;             ///< its position in the list of faults that `--nemesis` accepts for Maelstrom, from 1; 0 if not listed
  Words words = {};
  /// True if a server file may use this name for a fault of its own, which then takes precedence. The
  /// fault list `all` omits such a fault.
  bool is_late = false;
  std::string_view family = {};  ///< "members" or "versions" for a membership or version change; fault lists enable it by that name

  [[nodiscard]] const std::optional<std::string_view>& stands_for(FaultSubjects subject) const {
    return subject == kOfStore ? in_store : subject == kOfServers ? in_servers : in_nodes;
  }
};

[[nodiscard]] std::span<const FaultType> fault_table();
[[nodiscard]] const FaultType& type_of(Fault::Kind kind);
/// Returns null if no fault has this name. Aliases are not accepted.
[[nodiscard]] const FaultType* fault_type_named(std::string_view name);
/// Resolves aliases in an item of a fault list: "kill" becomes "crash", and "kill_for=1s" becomes "crash_for=1s". Other items are
/// unchanged.
[[nodiscard]] std::string in_table_words(std::string_view item);

/// Returns the fault names that a fault list accepts for this kind of system under test.
[[nodiscard]] std::vector<std::string_view> fault_names(FaultSubjects subject = kOfStore);
/// Returns the kinds of fault that a scenario may contain for this kind of system under test.
[[nodiscard]] std::vector<Fault::Kind> scheduled_kinds(FaultSubjects subject);

/// Returns the parameters of all fault types, in the order of their declaration in struct Faults.
[[nodiscard]] const std::vector<const FaultMember*>& fault_members();
/// Returns null if no parameter has this name.
[[nodiscard]] const FaultMember* fault_member_named(std::string_view name);

}  // namespace clio::run

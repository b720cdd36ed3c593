#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "src/simulator/run/faults.hpp"

// The table of all fault types. Fault lists, scenario files, swarms, warnings, --help and the manual are all derived from it.
namespace clio::run {

/// A bit set of the kinds of system under test that support a fault.
using FaultSubjects = std::uint8_t;
inline constexpr FaultSubjects kOfStore = 1, kOfServers = 2, kOfNodes = 4;  ///< the included store, the user's servers, and Maelstrom nodes

/// A numeric parameter in Faults that a fault list can set, as in "loss=0.05".
struct FaultMember {
  std::string name;
  std::variant<Time Faults::*, double Faults::*, std::uint32_t Faults::*> field;
  FaultSubjects subjects = kOfStore | kOfServers;
  /// True if the parameter applies to the whole run; it then takes effect even if the scenario lists its faults explicitly.
  bool lasts = false;
};

struct FaultType {
  enum class Hits : std::uint8_t { node, links, disk };
  enum class InRealTime : std::uint8_t { never, by_name, in_all };

  /// The parameters of a recurring fault. In a fault list, `every` and `length` are named NAME_every and NAME_for.
  struct Pace {
    Time Faults::*every = nullptr;
    Time Faults::*length = nullptr;  ///< null if the fault has no duration
    Time Faults::*amount = nullptr;  ///< becomes Fault::amount
    std::uint64_t stream = 0;        ///< the fault's own random stream, so that enabling it does not change other faults
  };
  /// The parameters of a per-message fault. In a fault list, NAME=0.05 sets the fraction of messages that are affected.
  struct Chance {
    double Faults::*ratio = nullptr;
    double of_worlds = 0;              ///< the fraction of a swarm's fault profiles that include the fault
    std::int64_t least = 0, most = 0;  ///< the range of the ratio in those profiles, in thousandths
  };
  /// The nouns that reports use when they count this fault, as in "3 lost messages".
  struct Words {
    std::string_view one = {}, several = {};  ///< singular and plural; the defaults are the fault's name, and that name with an s
    bool by_amount = false;                   ///< if true, reports count the affected items instead of the fault's occurrences
  };

  std::string_view name;
  std::string_view about;                ///< the description in the manual; empty if the name is not valid in fault lists
  std::optional<Fault::Kind> kind = {};  ///< the Fault::Kind that represents it in a fault schedule
  FaultSubjects scheduled = 0;           ///< the kinds of system under test whose fault schedules may contain it
  Hits hits = Hits::node;
  Pace pace = {};
  Chance chance = {};
  std::vector<FaultMember> members = {};  ///< fault_table() adds the parameters of `pace` and `chance`

  /// In a fault list, the bare name of a fault is shorthand for some parameter settings. These members give the settings for each kind of
  /// system under test. `nullopt` means that the system does not support the fault.
  std::optional<std::string_view> in_store = {}, in_servers = {}, in_nodes = {};
  InRealTime real_time = InRealTime::never;  ///< whether it can be injected into servers that run outside the simulator
  /// True if it must be enabled by name, because only some servers are designed to survive it; `all` and `swarm` omit it.
  bool by_name = false;
  bool needs_manager = false;  ///< true if the included store supports it only in protocols with a membership manager
  int nemesis = 0;             ///< its position in Maelstrom's --nemesis, from 1; 0 if it has none
  Words words = {};
  /// True if the fault was added in a later release, so that existing server files may already use its name for a user-defined fault. `all`
  /// does not include such a fault.
  bool is_late = false;
  std::string_view family = {};  ///< for a membership or version change, the name that enables it in fault lists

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

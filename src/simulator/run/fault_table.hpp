#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "src/simulator/run/faults.hpp"

// The one table of faults. Lists of faults, scenario files, swarms, warnings, the help and the manual all read it.
namespace clio::run {

/// A set of the things that faults can hit.
using FaultSubjects = std::uint8_t;
inline constexpr FaultSubjects kOfStore = 1, kOfServers = 2, kOfNodes = 4;  ///< the last are Maelstrom's

/// A number in Faults that a list can set, as in "loss=0.05".
struct FaultMember {
  std::string name;
  std::variant<Time Faults::*, double Faults::*, std::uint32_t Faults::*> field;
  FaultSubjects subjects = kOfStore | kOfServers;
  bool lasts = false;  ///< it acts on the whole run, so a scenario with a schedule still needs it
};

struct FaultType {
  enum class Hits : std::uint8_t { node, links, disk };
  enum class InRealTime : std::uint8_t { never, by_name, in_all };

  /// Of a fault that comes now and then. Lists call the first two NAME_every and NAME_for.
  struct Pace {
    Time Faults::*every = nullptr;
    Time Faults::*length = nullptr;  ///< null: it does not last
    Time Faults::*amount = nullptr;  ///< becomes Fault::amount
    std::uint64_t stream = 0;        ///< its own random stream, so that other faults keep their times
  };
  /// Of a fault that hits a share of all messages. Lists call that share NAME.
  struct Chance {
    double Faults::*ratio = nullptr;
    double of_worlds = 0;              ///< the share of a swarm's worlds that have it
    std::int64_t least = 0, most = 0;  ///< their ratios, in thousandths
  };
  /// How reports count it.
  struct Words {
    std::string_view one = {}, several = {};  ///< empty: its name, and that with an s
    bool by_amount = false;                   ///< what it has hit is counted, not how often it came
  };

  std::string_view name;
  std::string_view about;                ///< for the manual; empty if no list of faults can name it
  std::optional<Fault::Kind> kind = {};  ///< in a schedule
  FaultSubjects scheduled = 0;           ///< whose schedules may have it
  Hits hits = Hits::node;
  Pace pace = {};
  Chance chance = {};
  std::vector<FaultMember> members = {};  ///< fault_table() adds those of `pace` and `chance`

  /// What its name stands for in a list of each subject. Nothing: the subject lacks it.
  std::optional<std::string_view> in_store = {}, in_servers = {}, in_nodes = {};
  InRealTime real_time = InRealTime::never;  ///< for servers
  bool by_name = false;                      ///< servers must be made for it, so `all` and `swarm` leave it out
  bool needs_manager = false;                ///< in the included store
  int nemesis = 0;                           ///< its place in Maelstrom's --nemesis, from 1; 0: none
  Words words = {};
  bool is_late = false;          ///< released server files may have a fault of this name, and `all` was released without it
  std::string_view family = {};  ///< of a change: what lists of faults call it

  [[nodiscard]] const std::optional<std::string_view>& stands_for(FaultSubjects subject) const {
    return subject == kOfStore ? in_store : subject == kOfServers ? in_servers : in_nodes;
  }
};

[[nodiscard]] std::span<const FaultType> fault_table();
[[nodiscard]] const FaultType& type_of(Fault::Kind kind);
/// Null if there is none. It takes only the table's own names.
[[nodiscard]] const FaultType* fault_type_named(std::string_view name);
/// The table's word for a fault or a member: "crash" for "kill", and "crash_for=1s" for "kill_for=1s". Other words stay.
[[nodiscard]] std::string in_table_words(std::string_view item);

/// The names that a list of this subject's faults takes.
[[nodiscard]] std::vector<std::string_view> fault_names(FaultSubjects subject = kOfStore);
/// The kinds that a scenario of this subject may have.
[[nodiscard]] std::vector<Fault::Kind> scheduled_kinds(FaultSubjects subject);

/// The members of all rows, in the order of Faults.
[[nodiscard]] const std::vector<const FaultMember*>& fault_members();
/// Null if there is none.
[[nodiscard]] const FaultMember* fault_member_named(std::string_view name);

}  // namespace clio::run

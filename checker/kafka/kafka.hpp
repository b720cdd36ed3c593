#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// What Maelstrom's kafka workload promises (docs/models.md). It is the only model of the shipped object `kafka`.
extern const Model kKafka;

namespace kafka {

/// What can go wrong, causes before their consequences.
enum class Fault : std::uint8_t {
  inconsistent_offsets,
  duplicate,
  failed_send_polled,
  unsent_message,
  polled_before_sent,
  lost_write,
  int_nonmonotonic_poll,
  int_poll_skip,
  nonmonotonic_poll,
  poll_skip,
  nonmonotonic_send,
  uncommitted_offset,
  unseen,
};

/// Jepsen's word where it has one: "G1a", "poll-skip".
[[nodiscard]] std::string_view name_of(Fault fault);

/// One occurrence of a fault.
struct Case {
  std::string key;
  std::string sentence;
  OpId blamed = kNoOp;
  std::vector<OpId> operations;    ///< sorted, with `blamed`; they show the fault without the rest of the history
  std::string_view stricter = {};  ///< why Maelstrom's checker does not report it; empty: it does
};

/// All occurrences of one fault.
struct Cases {
  Fault fault{};
  std::size_t count = 0;
  Case example;  ///< the first that Maelstrom reports too, else the first
};

struct Report {
  std::vector<Cases> faults;  ///< in the order of Fault
  std::string doubt;          ///< why the history may hide a fault; empty: it cannot
};

/// True if the header names the shipped object `kafka`.
[[nodiscard]] bool is_kafka(const Header& header);

/// Finds all faults. Throws UserObjectError if an operation is malformed or a key was sent the same message twice.
/// Cost: O(n log n) in the operations and the messages that polls returned. Precondition: is_kafka(), or the history is empty.
[[nodiscard]] Report examine(const BaseRelations& relations);

/// Why the model cannot be judged for the history; empty if it can. Precondition: the model is kKafka, or is_kafka().
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);

/// The verdict, whose counterexample is the example of the first fault. It has the same precondition, and throws as examine() does.
[[nodiscard]] Verdict decide(const BaseRelations& relations, const Model& model);

}  // namespace kafka
}  // namespace clio

#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "checker/relations/base_relations.hpp"
#include "checker/verdict.hpp"

namespace clio {

namespace kafka {

/// The kinds of anomaly. This file calls them *faults*; they are unrelated to injected faults. Causes are listed before their effects.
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

/// Returns the fault's name, which is Jepsen's term if Jepsen has one: "G1a", "poll-skip".
[[nodiscard]] std::string_view name_of(Fault fault);

/// One occurrence of a fault.
struct Case {
  std::string key;
  std::string sentence;
  OpId blamed = kNoOp;
  std::vector<OpId> operations;    ///< the operations that suffice to show the fault, including `blamed`; sorted
  std::string_view stricter = {};  ///< why Maelstrom's checker would not report this case; empty if Maelstrom reports it too
};

/// All occurrences of one fault.
struct Cases {
  Fault fault{};
  std::size_t count = 0;
  Case example;  ///< the first case that Maelstrom also reports, or else the first case
};

struct Report {
  std::vector<Cases> faults;  ///< in the order of Fault
  std::string doubt;          ///< why a fault may have gone undetected; empty if the check was conclusive
};

[[nodiscard]] bool is_kafka(const Header& header);

/// Finds all anomalies in the history. Throws UserObjectError if an operation is malformed or the same message was sent to a key twice.
/// Cost: O(n log n) in the operations and the messages that polls returned. Precondition: is_kafka(), or the history is empty.
[[nodiscard]] Report examine(const BaseRelations& relations);

/// Returns the reason why the model does not apply, or an empty string if it applies. Precondition: the model is kKafka, or the history
/// satisfies is_kafka().
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);

/// Returns the verdict. Its counterexample shows the example of the first fault that examine() lists. Throws the same errors as examine().
/// Precondition: the model is kKafka, or is_kafka().
[[nodiscard]] Verdict decide(const BaseRelations& relations, const Model& model);

}  // namespace kafka
}  // namespace clio

#pragma once

#include <array>
#include <string_view>

#include "checker/models/catalogue.hpp"

namespace clio {

/// Something that a history must contain before "satisfied" says anything about its store. Without it, a broken store would have passed
/// too. docs/tested.md explains the rows.
struct Need {
  std::string_view code;  ///< of the warning that it is missing
  std::string_view lack;  ///< says that it is missing
  std::string_view advice;
  bool (*concerns)(const Model&) = nullptr;  ///< null: every model needs it
  bool of_examples = false;                  ///< even a history with fewer than kExampleOperations needs it
};

/// A shorter history is taken for an example that somebody wrote by hand, and that means what it says.
inline constexpr std::size_t kExampleOperations = 10;

namespace needs {

inline constexpr Need kOperation{"no-operations", "the history has no operations", "check that the test ran and wrote this file", nullptr,
                                 true};
inline constexpr Need kAllAnswers{"missing-answers", "some answers were not recorded, so any would count as right",
                                  "write each answer in \"result\", and null where null was answered", nullptr, true};
inline constexpr Need kAnswer{"no-reads", "no answer was checked", "add reads, or find out why they do not succeed", nullptr, true};
inline constexpr Need kUpdate{"no-updates", "no update succeeded", "add updates, or find out why they fail"};
inline constexpr Need kSeenUpdate{"no-update-seen", "no answer shows the effect of an update",
                                  "read the keys that are written, or find out why reads see nothing"};
inline constexpr Need kContention{"no-contention", "no two processes asked for the same lock", "use several clients, and fewer keys"};
inline constexpr Need kTransaction{"no-transaction", "no transaction of several operations committed", "find out why they abort",
                                   [](const Model& model) { return model.unit == Unit::transaction; }};
inline constexpr Need kOwnRead{"no-own-read", "no process read a key after updating it", "let the same clients write and read",
                               [](const Model& model) { return model.sees == Visibility::session; }};
inline constexpr Need kSecondRead{"no-second-read", "no process read a key twice", "use fewer keys, or let each client do more",
                                  [](const Model& model) { return model.sees == Visibility::read_then_session; }};
inline constexpr Need kLateRead{"no-late-read", "no read came later after an update than the staleness bound",
                                "run for longer, or check the bound and its unit",
                                [](const Model& model) { return model.change == Change::reads_earlier; }};

/// Causes come before their consequences. The final reads that `eventual` needs are part of its definition.
inline constexpr std::array kAll{&kOperation,  &kAllAnswers,  &kAnswer,  &kUpdate,     &kSeenUpdate,
                                 &kContention, &kTransaction, &kOwnRead, &kSecondRead, &kLateRead};

}  // namespace needs
}  // namespace clio

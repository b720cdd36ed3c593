#pragma once

#include <array>
#include <string_view>

#include "checker/models/catalogue.hpp"

namespace clio {

/// Something that a history must contain for the verdict "satisfied" to be meaningful. Without it, a broken store would also pass.
/// docs/tested.md explains each entry.
struct Need {
  std::string_view code;  ///< the code of the warning that is printed if the need is not met
  std::string_view lack;  ///< the text of that warning
  std::string_view advice;
  bool (*concerns)(const Model&) = nullptr;  ///< selects the models that have this need; null for all models
  bool of_examples = false;                  ///< true if the need also applies to hand-written examples (see kExampleOperations)
};

/// A history with fewer operations is treated as a hand-written example, whose omissions are intentional.
inline constexpr std::size_t kExampleOperations = 10;

namespace needs {

inline constexpr Need kOperation{"no-operations", "the history has no operations", "check that the test ran and wrote this file", nullptr,
                                 true};
inline constexpr Need kAllAnswers{"missing-answers", "some results were not recorded, so any result would count as correct",
                                  "record every result in the field \"result\", even if it is null", nullptr, true};
inline constexpr Need kAnswer{"no-reads", "no result was checked", "add reads, or find out why they do not succeed", nullptr, true};
inline constexpr Need kUpdate{"no-updates", "no update succeeded", "add updates, or find out why they fail"};
inline constexpr Need kSeenUpdate{"no-update-seen", "no result shows the effect of an update",
                                  "read the keys that are written, or find out why reads see nothing"};
inline constexpr Need kContention{"no-contention", "no two processes requested the same lock", "use several clients, and fewer keys"};
inline constexpr Need kTransaction{"no-transaction", "no transaction of several operations committed", "find out why they abort",
                                   [](const Model& model) { return model.unit == Unit::transaction; }};
inline constexpr Need kOwnRead{"no-own-read", "no process read a key after updating it", "let the same clients write and read",
                               [](const Model& model) { return model.sees == Visibility::session; }};
inline constexpr Need kSecondRead{"no-second-read", "no process read a key twice", "use fewer keys, or let each client send more requests",
                                  [](const Model& model) { return model.sees == Visibility::read_then_session; }};
inline constexpr Need kLateRead{"no-late-read", "no read came late enough after an update to exceed the staleness bound",
                                "run for longer, or check the bound and its unit",
                                [](const Model& model) { return model.change == Change::reads_earlier; }};

/// All needs. If one unmet need can cause another, it is listed first. Final reads are not listed as a need, because the model `eventual`
/// does not apply at all without them.
inline constexpr std::array kAll{&kOperation,  &kAllAnswers,  &kAnswer,  &kUpdate,     &kSeenUpdate,
                                 &kContention, &kTransaction, &kOwnRead, &kSecondRead, &kLateRead};

}  // namespace needs
}  // namespace clio

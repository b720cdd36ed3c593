#pragma once

#include <array>
#include <string_view>

#include "checker/models/catalogue.hpp"

namespace clio {

/// Something that a history must contain, such as a read, for the verdict "satisfied" to be meaningful. If it is missing, even a broken
/// store passes. docs/tested.md explains each entry.
struct Need {
  std::string_view code;  ///< the code of the warning that is printed if the need is not met
  std::string_view lack;  ///< the text of that warning
  std::string_view advice;
  bool (*concerns)(const Model&) = nullptr;  ///< selects the models that have this need; null for all models
  bool of_examples = false;                  ///< true if the need also applies to hand-written examples (see kExampleOperations)
};

/// A history with fewer operations than this is treated as a hand-written example, and gets no warnings about most unmet needs.
inline constexpr std::size_t kExampleOperations = 10;

namespace needs {

inline constexpr Need kOperation{"no-operations", "the history has no operations", "check that the test ran and wrote this file", nullptr,
                                 true};
inline constexpr Need kAllAnswers{"missing-answers", "some results were not recorded, so any result would count as correct",
                                  "record every result in the field \"result\", even if it is null", nullptr, true};
inline constexpr Need kAnswer{"no-reads", "no result was checked", "add reads, or find out why they do not succeed", nullptr, true};
inline constexpr Need kUpdate{"no-updates", "no update succeeded", "add updates, or find out why they fail"};
inline constexpr Need kSeenUpdate{"no-update-seen", "no result shows the effect of an update",
                                  "make the clients read the keys that are written, or find out why the reads miss all updates"};
inline constexpr Need kContention{"no-contention", "no two processes requested the same lock", "use several clients, and fewer keys"};
inline constexpr Need kTransaction{"no-transaction", "no transaction with more than one operation committed",
                                   "find out why the transactions abort",
                                   [](const Model& model) { return model.unit == Unit::transaction; }};
inline constexpr Need kOwnRead{"no-own-read", "no process read a key after updating it", "make each client read the keys that it writes",
                               [](const Model& model) { return model.sees == Visibility::session; }};
inline constexpr Need kSecondRead{"no-second-read", "no process read a key twice", "use fewer keys, or let each client send more requests",
                                  [](const Model& model) { return model.sees == Visibility::read_then_session; }};
inline constexpr Need kLateRead{"no-late-read", "the time between an update and a later read of its key never exceeded the staleness bound",
                                "run for longer, or check the bound and its unit",
                                [](const Model& model) { return model.change == Change::reads_earlier; }};

/// All needs. If one unmet need can cause another, the cause is listed first.
inline constexpr std::array kAll{&kOperation,  &kAllAnswers,  &kAnswer,  &kUpdate,     &kSeenUpdate,
                                 &kContention, &kTransaction, &kOwnRead, &kSecondRead, &kLateRead};

}  // namespace needs
}  // namespace clio

#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>

#include "checker/history/user_object.hpp"
#include "checker/models/needs.hpp"

namespace clio {

/// Records why a history may be too weak to test a model. For example, if no read returned a value, the verdict "satisfied" proves nothing.
/// A Need (checker/models/needs.hpp) is one requirement on a history, such as "some read returned a value". `codes` contains the Need::code
/// of every unmet need.
struct Gaps {
  std::uint64_t operations = 0;
  std::set<std::string, std::less<>> codes = {};

  /// Merges the gaps of another history into these. A need is met if either history meets it. The exception is needs::kAllAnswers (no
  /// result is missing), which both histories must meet.
  void add(const Gaps& other);
  /// Returns the first unmet need that applies to `model`, or null if all are met. If `model` is null, considers only the needs that apply
  /// to every model.
  [[nodiscard]] const Need* first(const Model* model = nullptr) const;
  friend bool operator==(const Gaps&, const Gaps&) = default;
};

/// Finds the needs of `models` that the history does not meet. Cost: O(n), but the search usually stops after a few operations.
[[nodiscard]] Gaps gaps_of(const History& history, std::span<const Model* const> models);

/// True if some operation returned a result that could have been wrong (needs::kAnswer).
[[nodiscard]] bool has_result(const History& history);

/// Returns the reason to print with the verdict "unknown" when `need` is unmet: "the model is not tested, because ...".
[[nodiscard]] std::string untested_text(const Need& need);
/// Returns a warning that says what is missing and how to fix it.
[[nodiscard]] Warning warning_of(const Need& need);

/// True if the object resembles a lock: it has no read operation, and its operations may block. An operation's status then serves as its
/// result. For example, `fail` may be the correct response to an acquire.
[[nodiscard]] bool is_like_a_lock(const UserObject& object);
/// True if the history's object is a mutex or satisfies is_like_a_lock().
[[nodiscard]] bool is_lock(const History& history);

// For nlohmann/json.
template <class Json>
void to_json(Json& json, const Gaps& gaps) {
  json = {{"operations", gaps.operations}, {"codes", gaps.codes}};
}
template <class Json>
void from_json(const Json& json, Gaps& gaps) {
  json.at("operations").get_to(gaps.operations);
  json.at("codes").get_to(gaps.codes);
}

}  // namespace clio

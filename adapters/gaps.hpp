#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>

#include "checker/history/user_object.hpp"
#include "checker/models/needs.hpp"

namespace clio {

/// The verdict "satisfied" is meaningful only if the history meets certain requirements; for example, some read must have returned a value.
/// Each requirement is a Need (checker/models/needs.hpp). This struct records the needs that one or more histories do not meet, and `codes`
/// contains their Need::code values.
struct Gaps {
  std::uint64_t operations = 0;
  bool tried_to_read = false;  ///< true if a read was attempted, whatever its outcome
  std::set<std::string, std::less<>> codes = {};

  /// Merges the gaps of another history into these. A need is met if either history meets it. The exception is needs::kAllAnswers (no
  /// result is missing), which both histories must meet.
  void add(const Gaps& other);
  /// Returns the first unmet need that applies to `model`, or null if all are met. If `model` is null, considers only the needs that apply
  /// to every model.
  [[nodiscard]] const Need* first(const Model* model = nullptr) const;
  /// Like first(), but more lenient, for histories that users supply. A history without a successful read is accepted, with only a warning,
  /// if it is a short example or if no read was attempted.
  [[nodiscard]] const Need* refusal(const Model& model) const;
  friend bool operator==(const Gaps&, const Gaps&) = default;
};

/// Finds the needs of `models` that the history does not meet. Cost: O(n), but the search usually stops after a few operations.
[[nodiscard]] Gaps gaps_of(const History& history, std::span<const Model* const> models);

/// Returns the text that explains why the verdict is unknown if the history does not meet `need`: "it is not tested, because ...".
[[nodiscard]] std::string untested_text(const Need& need);
/// Returns a warning that says what is missing and how to fix it.
[[nodiscard]] Warning warning_of(const Need& need);

/// True if the object has no read operation and its operations may block. For such an object the status is the operation's result, and
/// `fail` may be the correct response.
[[nodiscard]] bool is_like_a_lock(const UserObject& object);
/// True if the history's object is a mutex or satisfies is_like_a_lock().
[[nodiscard]] bool is_lock(const History& history);

// For nlohmann/json.
template <class Json>
void to_json(Json& json, const Gaps& gaps) {
  json = {{"operations", gaps.operations}, {"tried_to_read", gaps.tried_to_read}, {"codes", gaps.codes}};
}
template <class Json>
void from_json(const Json& json, Gaps& gaps) {
  json.at("operations").get_to(gaps.operations);
  json.at("tried_to_read").get_to(gaps.tried_to_read);
  json.at("codes").get_to(gaps.codes);
}

}  // namespace clio

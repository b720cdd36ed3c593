#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>

#include "checker/history/user_object.hpp"
#include "checker/models/needs.hpp"

namespace clio {

/// The needs (checker/models/needs.hpp) that some histories do not meet, taken together.
struct Gaps {
  std::uint64_t operations = 0;
  bool tried_to_read = false;  ///< whatever came of it
  std::set<std::string, std::less<>> codes = {};

  /// A need is met if either side meets it. Missing answers stay missing.
  void add(const Gaps& other);
  /// Why the histories could not have shown a violation of the model, or null if they could. Without a model: of any model.
  [[nodiscard]] const Need* first(const Model* model = nullptr) const;
  /// The same for a history that a user hands in. It may lack reads if it is an example, or if nobody tried one: that gets a warning.
  [[nodiscard]] const Need* refusal(const Model& model) const;
  friend bool operator==(const Gaps&, const Gaps&) = default;
};

/// Looks for what these models need. Cost: O(n), but it usually ends after a few operations.
[[nodiscard]] Gaps gaps_of(const History& history, std::span<const Model* const> models);

/// "it is not tested, because ...".
[[nodiscard]] std::string untested_text(const Need& need);
/// What is missing, and what to do.
[[nodiscard]] Warning warning_of(const Need& need);

/// Whether the object has no read, and its operations may have to wait. Then `ok` is an answer in itself, and `fail` may be right.
[[nodiscard]] bool is_like_a_lock(const UserObject& object);
/// Whether the history is of a mutex, or of such an object.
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

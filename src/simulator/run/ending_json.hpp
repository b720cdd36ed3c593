#pragma once

#include <nlohmann/json.hpp>
#include <optional>

#include "src/simulator/run/ending.hpp"

namespace clio::run {

/// Adds the field "ending", such as {"kind": "exited", "number": 1}, if `ending` has a value.
inline void add_ending(nlohmann::ordered_json& object, const std::optional<Ending>& ending) {
  if (ending) object["ending"] = {{"kind", Ending::kKindNames[static_cast<std::size_t>(ending->kind)]}, {"number", ending->number}};
}

/// Parses the field "ending". Returns `nullopt` if the field is missing or this version does not recognise its value.
[[nodiscard]] inline std::optional<Ending> ending_in(const nlohmann::ordered_json& object) {
  const auto ending = object.value("ending", nlohmann::ordered_json::object());
  if (!ending.contains("kind") || !ending.contains("number") || !ending["number"].is_number_integer()) return std::nullopt;
  for (std::size_t kind = 0; kind < std::size(Ending::kKindNames); ++kind) {
    if (ending["kind"] == std::string(Ending::kKindNames[kind])) return Ending{static_cast<Ending::Kind>(kind), ending["number"]};
  }
  return std::nullopt;
}

}  // namespace clio::run

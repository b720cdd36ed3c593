#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "checker/history/warning.hpp"

// In JSON, warnings are stored as two parallel arrays: the texts under a key such as "warnings", and the codes under a key such as
// "warning_codes".
namespace clio::gate {

inline void add_coded_texts(nlohmann::ordered_json& object, const std::string& singular, const std::vector<Warning>& all) {
  for (const Warning& one : all) object[singular + "s"].push_back(one.text);
  for (const Warning& one : all) object[singular + "_codes"].push_back(one.code);
}

/// Pairs each text with its code. Files written by earlier versions have no codes, so their codes are left empty.
[[nodiscard]] inline std::vector<Warning> with_codes(const std::vector<std::string>& texts, const std::vector<std::string>& codes) {
  std::vector<Warning> all;
  for (const std::string& text : texts) all.push_back({all.size() < codes.size() ? codes[all.size()] : "", text});
  return all;
}

}  // namespace clio::gate

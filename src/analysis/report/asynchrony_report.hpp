#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/analysis/judgement/asynchrony.hpp"

namespace clio {

/// One number for people, as `clio stats` and the page show it.
struct NumberText {
  std::string label;
  std::vector<std::string> lines;  ///< the number first, then the operations behind it
};

/// The least bound, the time until writes were visible, lost writes and duplicates, as far as they were measured.
[[nodiscard]] std::vector<NumberText> asynchrony_text(const History& history, const Asynchrony& measured);

/// Adds the same to a JSON object, as docs/schema/stats.schema.json describes it.
void add_asynchrony(nlohmann::ordered_json& json, const History& history, const Asynchrony& measured);

/// A length of time: its steps, its text, and its seconds where the unit is known.
[[nodiscard]] nlohmann::ordered_json duration_json(Time time, const TimeUnit& unit);

}  // namespace clio

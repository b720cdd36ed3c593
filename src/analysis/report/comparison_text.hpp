#pragma once

#include <string>

#include "checker/models/catalogue.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// Describes what a model means and how it relates to the other models.
[[nodiscard]] std::string model_text(const Model& model, const Palette& palette);
/// The same as one line of JSON, without the newline.
[[nodiscard]] std::string model_json(const Model& model);

/// Describes how two models relate, with an example history for each direction in which one does not imply the other.
[[nodiscard]] std::string comparison_text(const Model& first, const Model& second, const Palette& palette);
/// The same as one line of JSON, without the newline.
[[nodiscard]] std::string comparison_json(const Model& first, const Model& second);

}  // namespace clio

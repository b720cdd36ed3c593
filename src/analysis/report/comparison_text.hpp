#pragma once

#include <string>

#include "checker/models/catalogue.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// What a model means, and its place among the others.
[[nodiscard]] std::string model_text(const Model& model, const Palette& palette);
/// The same as one line of JSON, without the newline.
[[nodiscard]] std::string model_json(const Model& model);

/// How two models relate, with a history for each direction in which one does not imply the other.
[[nodiscard]] std::string comparison_text(const Model& first, const Model& second, const Palette& palette);
/// The same as one line of JSON, without the newline.
[[nodiscard]] std::string comparison_json(const Model& first, const Model& second);

}  // namespace clio

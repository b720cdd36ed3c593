#pragma once

#include <string>

#include "src/apps/cli/explored.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// The answer, what was searched, and what was checked or how the schedule fails. Ends with a newline.
[[nodiscard]] std::string exploration_text(const ExploreRequest& request, const Explored& explored, const Palette& palette);
/// One line, without the newline: the object that docs/schema/explore.schema.json describes.
[[nodiscard]] std::string exploration_json(const ExploreRequest& request, const Explored& explored);

}  // namespace clio

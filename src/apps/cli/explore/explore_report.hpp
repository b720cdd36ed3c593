#pragma once

#include <string>

#include "src/apps/cli/explore/explored.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// Returns the verdict, the size of the search, and either the checked properties or the failing schedule. Ends with a newline.
[[nodiscard]] std::string exploration_text(const ExploreRequest& request, const Explored& explored, const Palette& palette);
/// Returns the JSON object that docs/schema/explore.schema.json describes, on one line without a trailing newline.
[[nodiscard]] std::string exploration_json(const ExploreRequest& request, const Explored& explored);

}  // namespace clio

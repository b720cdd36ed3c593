#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "checker/history/user_object.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// How `--object` names a model in the process that started Clio: "pipe:3,4".
inline constexpr std::string_view kPipedModel = "pipe:";

/// The model that Clio asks through two inherited file descriptors (docs/formats/model-pipe.md). `descriptors` is "3,4": Clio reads
/// replies from the first and writes questions to the second. If the other side fails, the object throws UserObjectError.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, std::string> piped_model(std::string_view descriptors);

}  // namespace clio

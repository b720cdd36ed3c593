#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "checker/history/user_object.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// The prefix in `--object pipe:3,4`. It means that the parent process implements the user-defined object, and answers Clio through pipes.
inline constexpr std::string_view kPipedModel = "pipe:";

/// Returns a user-defined object that Clio queries through two inherited file descriptors (docs/formats/model-pipe.md). `descriptors` is
/// like "3,4": Clio reads replies from the first and writes queries to the second. If the other process fails, the object throws
/// UserObjectError.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, std::string> piped_model(std::string_view descriptors);

}  // namespace clio

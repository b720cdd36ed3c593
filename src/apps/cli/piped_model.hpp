#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "checker/history/user_object.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// The prefix of an `--object` value such as "pipe:3,4", which selects a user-defined object (a model of the data type) that is implemented
/// by the process that started Clio.
inline constexpr std::string_view kPipedModel = "pipe:";

/// Returns a user-defined object that Clio queries through two inherited file descriptors (docs/formats/model-pipe.md). `descriptors` is
/// like "3,4": Clio reads replies from the first and writes queries to the second. If the other process fails, the object throws
/// UserObjectError.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, std::string> piped_model(std::string_view descriptors);

}  // namespace clio

#pragma once

#include <memory>
#include <string>

#include "checker/history/user_object.hpp"
#include "src/apps/c_api/clio.h"

namespace clio {

[[nodiscard]] std::shared_ptr<const UserObject> function_object(std::string name, const clio_object_functions& functions);

}  // namespace clio

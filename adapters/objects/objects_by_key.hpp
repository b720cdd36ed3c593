#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/user_object.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// Maps key patterns to objects, for a history whose keys have different object types. In a pattern, * matches any characters. If a key
/// matches several patterns, the pattern with the most literal characters wins.
using KindsByKey = std::vector<std::pair<std::string, std::shared_ptr<const UserObject>>>;

/// Returns an object that forwards each operation to the object for its key. Returns an error if one of the objects keeps a single state
/// for all keys instead of one state per key.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, std::string> objects_by_key(KindsByKey kinds);

}  // namespace clio

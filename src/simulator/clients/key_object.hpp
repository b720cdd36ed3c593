#pragma once

#include <memory>
#include <string>

#include "adapters/objects/object_workload.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio {

/// The type of object stored at each key, if it is not a plain register.
struct KeyObject {
  std::shared_ptr<const UserObject> script;
  std::unique_ptr<ObjectWorkload> workload;
  bool built_in = false;
  std::string name;  ///< the type's name for the history's header; empty if Clio does not know the type by name
};

/// Throws UsageError if the object does not exist, or if the scenario has requests that the object does not support.
[[nodiscard]] KeyObject key_object_of(const run::Scenario& scenario);

}  // namespace clio

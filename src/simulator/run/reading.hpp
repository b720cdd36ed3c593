#pragma once

#include <map>
#include <memory>
#include <string>

#include "checker/history/user_object.hpp"

namespace clio::run {

/// The options for parsing the history files of a system under test.
struct Reading {
  std::string format = {};                          ///< if empty, the format is detected
  std::map<std::string, std::string> columns = {};  ///< the mapping from --columns; see ReadOptions::columns
  std::string object_name = {};                     ///< the path or name of `object`
  std::shared_ptr<const UserObject> object = {};    ///< a user-defined data type; if null, the type is taken from the history
  std::string staleness = {}, settled_after = {};   ///< durations such as "50ms" (docs/formats/gate.md); empty if not set
  bool version_order = false;                       ///< if true, the store's version numbers define each key's write order
};

}  // namespace clio::run

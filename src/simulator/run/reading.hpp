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
  std::shared_ptr<const UserObject> object = {};    ///< if null, the history determines the object
  std::string staleness = {}, settled_after = {};   ///< in the syntax of duration_of(); empty if not set
  bool version_order = false;                       ///< as in ReadOptions
};

}  // namespace clio::run

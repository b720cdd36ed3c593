#pragma once

#include <map>
#include <memory>
#include <string>

#include "checker/history/user_object.hpp"

namespace clio::run {

/// How a subject's histories are read.
struct Reading {
  std::string format = {};                          ///< empty: it is recognised
  std::map<std::string, std::string> columns = {};  ///< as in ReadOptions
  std::string object_name = {};                     ///< the path or name of `object`
  std::shared_ptr<const UserObject> object = {};    ///< null: what the history says
  std::string staleness = {}, settled_after = {};   ///< as duration_of() reads them; empty: none
  bool version_order = false;                       ///< as in ReadOptions
};

}  // namespace clio::run

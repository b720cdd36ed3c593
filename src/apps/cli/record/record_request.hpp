#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "src/testing/record/fields.hpp"
#include "src/testing/record/job.hpp"

namespace clio {

/// The command line of `clio record`, as it was typed. An empty string means that the option was not passed.
struct RecordRequest : FieldValues {
  bool launch = false;
  std::string scenario, runtime;
  std::map<std::string, std::string, std::less<>> settings;  ///< one entry for each setting in src/testing/record/settings.hpp
  RecordOutputs outputs;

  [[nodiscard]] const std::string& setting(std::string_view name) const { return settings.find(name)->second; }
};

}  // namespace clio

#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "src/testing/record/order.hpp"

namespace clio {

/// The command line of `clio record`, as it was typed. An empty string means that the option was not passed.
struct RecordRequest {
  ServersToRun servers;
  bool launch = false;
  std::string scenario, runtime;
  std::vector<std::string> fail_on;
  LogRules rules;
  std::map<std::string, std::string, std::less<>> settings;  ///< one entry for each setting in src/testing/record/settings.hpp
  RecordOutputs outputs;

  [[nodiscard]] const std::string& setting(std::string_view name) const { return settings.find(name)->second; }
};

}  // namespace clio

#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::kafka_test {

using Pairs = std::vector<std::pair<int, int>>;  ///< (offset, message) pairs

/// An operation of a kafka history, without any of Clio's types.
struct Step {
  std::string f;
  std::string type = "ok";
  int process = 0;
  int call = 0, response = 0;
  std::string key = {};  ///< for send only
  int message = 0, offset = 0;
  std::optional<std::map<std::string, int>> asked = {};  ///< for poll only: the requested offset of each key
  std::map<std::string, Pairs> polled = {};
  std::set<std::string> keys = {};  ///< for assign only
  bool rewinds = false;
  std::map<std::string, int> committed = {};
};

/// Formats the steps like Maelstrom's history.edn. Precondition: no two events have the same time.
[[nodiscard]] std::string edn_of(const std::vector<Step>& steps);

/// Parses a history. Fails the test if the text is rejected.
[[nodiscard]] History read(const std::string& text, const char* format = "maelstrom");

/// Returns the names of the anomalies that the checker finds, plus "doubt" if the check was inconclusive (Report::doubt).
[[nodiscard]] std::set<std::string> found_in(const History& history);

}  // namespace clio::kafka_test

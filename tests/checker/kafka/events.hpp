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

using Pairs = std::vector<std::pair<int, int>>;  ///< of offset and message

/// An operation of a kafka history, without any of Clio's types.
struct Step {
  std::string f;
  std::string type = "ok";
  int process = 0;
  int call = 0, response = 0;
  std::string key = {};  ///< send
  int message = 0, offset = 0;
  std::optional<std::map<std::string, int>> asked = {};  ///< poll
  std::map<std::string, Pairs> polled = {};
  std::set<std::string> keys = {};  ///< assign
  bool rewinds = false;
  std::map<std::string, int> committed = {};
};

/// As Maelstrom writes history.edn. Precondition: no two events have the same time.
[[nodiscard]] std::string edn_of(const std::vector<Step>& steps);

/// Fails the test if the text is refused.
[[nodiscard]] History read(const std::string& text, const char* format = "maelstrom");

/// The names of the faults that the checker finds, and "doubt" if it has one.
[[nodiscard]] std::set<std::string> found_in(const History& history);

}  // namespace clio::kafka_test

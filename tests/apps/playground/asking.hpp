#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "src/apps/playground/store.hpp"

namespace clio::test {

inline nlohmann::json store_answer(const nlohmann::json& question) { return nlohmann::json::parse(playground_store(question.dump())); }

/// The state of a run that the user steps through on the playground page: the settings, and the steps taken so far.
struct PageRun {
  nlohmann::json settings;
  std::vector<std::string> steps = {};

  [[nodiscard]] nlohmann::json scenario() const { return {{"settings", settings}, {"steps", steps}}; }
  [[nodiscard]] nlohmann::json end() const { return store_answer({{"scenario", scenario()}}); }
  [[nodiscard]] nlohmann::json at(int position) const { return store_answer({{"scenario", scenario()}, {"position", position}}); }

  PageRun& take(const std::vector<std::string>& more) {
    steps.insert(steps.end(), more.begin(), more.end());
    return *this;
  }
  /// Repeatedly takes the step that the playground suggests in the field `next` of its response, at most 100 times.
  PageRun& let_run() {
    for (int i = 0; i < 100; ++i) {
      const nlohmann::json answer = end();
      if (!answer.contains("next")) break;
      steps.push_back(answer["next"]);
    }
    return *this;
  }
};

}  // namespace clio::test

#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "src/apps/playground/scene.hpp"
#include "src/apps/playground/timeline.hpp"

namespace clio {

/// Retells a simulated run for a student. The run consists of episodes, such as a node handling one message (timeline.hpp). The story shows
/// only the interesting episodes, which are called *moments*. It begins just before the first operation or fault.
class StoreStory {
 public:
  /// After this many moments, the story includes only operations and faults.
  static constexpr std::size_t kMomentsInDetail = 150;

  /// Simulates the run. Throws std::length_error if it has more than RunTimeline::kStepsMax steps.
  explicit StoreStory(const store::RunConfig& config);

  [[nodiscard]] std::size_t length() const { return sentences_.size(); }
  /// Returns the state of the store after `position` moments. Precondition: position <= length().
  [[nodiscard]] Scene scene(std::size_t position) const;

 private:
  [[nodiscard]] const run::TraceEvent* event_of(std::size_t episode) const;
  [[nodiscard]] bool is(std::size_t episode, run::TraceEvent::What what) const;
  /// Returns, for each episode, whether it becomes a moment of the story. Also fills `shown_`.
  [[nodiscard]] std::vector<bool> choose();
  void tell(const std::vector<bool>& chosen);
  [[nodiscard]] std::string sentence(std::size_t episode) const;
  void replay(std::size_t episode, Scene& scene) const;
  [[nodiscard]] store::RunResult run_until(std::size_t episodes) const;

  store::RunConfig config_;
  RunTimeline timeline_;
  std::vector<bool> shown_;        ///< for each message, whether the story shows it
  std::vector<std::size_t> over_;  ///< `over_[n]` is the number of episodes that have ended after n moments
  std::vector<std::string> sentences_;
};

}  // namespace clio

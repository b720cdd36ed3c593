#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "src/apps/playground/scene.hpp"
#include "src/apps/playground/timeline.hpp"

namespace clio {

/// A simulated run as the moments that a student wants to see. It begins just before the first operation or fault.
class StoreStory {
 public:
  /// After this many moments, the story tells only of operations and faults.
  static constexpr std::size_t kMomentsInDetail = 150;

  /// Throws what timeline_of() throws.
  explicit StoreStory(const store::RunConfig& config);

  [[nodiscard]] std::size_t length() const { return sentences_.size(); }
  /// The store after so many moments. Precondition: position <= length().
  [[nodiscard]] Scene scene(std::size_t position) const;

 private:
  [[nodiscard]] const run::TraceEvent* event_of(std::size_t episode) const;
  [[nodiscard]] bool is(std::size_t episode, run::TraceEvent::What what) const;
  /// Which episodes are worth a moment. Fills `shown_`.
  [[nodiscard]] std::vector<bool> choose();
  void tell(const std::vector<bool>& chosen);
  [[nodiscard]] std::string sentence(std::size_t episode) const;
  void replay(std::size_t episode, Scene& scene) const;
  [[nodiscard]] store::RunResult run_until(std::size_t episodes) const;

  store::RunConfig config_;
  RunTimeline timeline_;
  std::vector<bool> shown_;        ///< for each message
  std::vector<std::size_t> over_;  ///< for each position, how many episodes are over
  std::vector<std::string> sentences_;
};

}  // namespace clio

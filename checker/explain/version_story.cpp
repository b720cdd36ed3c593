#include "checker/explain/version_story.hpp"

#include "checker/explain/anomaly.hpp"
#include "checker/explain/contradiction.hpp"
#include "checker/explain/headline.hpp"
#include "checker/explain/impossible_read.hpp"
#include "checker/explain/sentence.hpp"

namespace clio {

std::optional<Story> story_of_versions(const History& history, const Model& model, std::span<const OpId> operations, const Decide&,
                                       Budget& budget) {
  const Core core(history, model, operations);
  const Words words(history, operations);
  if (std::optional<Story> story = story_of_impossible_read(core, words.with_keys())) return story;
  budget.phase("looking for the shortest cycle");
  const std::optional<Contradiction> contradiction = find_contradiction(core, budget);
  if (!contradiction) return std::nullopt;
  const Case at(core, contradiction->sources);
  const std::string headline = headline_of(at, *contradiction, words.with_keys());
  const std::string chain = sentence_of(at, *contradiction, words);
  std::string proof = headline.empty() ? std::string() : chain;
  if (model.extends == Base::real_time) proof += excluded_sources(core, words);
  return Story{.anomaly = anomaly_of(at, *contradiction),
               .explanation = headline.empty() ? chain : headline + ".",
               .proof = proof + remarks_of(history, operations, words),
               .cycle = edges_of(at, *contradiction, words),
               .phenomenon = contradiction->phenomenon};
}

}  // namespace clio

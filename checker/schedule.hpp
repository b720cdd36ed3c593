#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/parts.hpp"
#include "checker/engines/stage.hpp"
#include "checker/inference.hpp"
#include "checker/versions/version_engine.hpp"

namespace clio {

/// Whether the user selected the models by name, or Clio checks all models in order to classify the history.
enum class Chosen : std::uint8_t { by_name, by_classification };

/// True if Clio may omit the model when it checks all models. That applies to causal-convergent and the session guarantees on sets and
/// lists without transactions. On these objects, they can take far longer to check than the other models. Clio therefore gives each of them
/// one short search, and omits the model if the verdict is still unknown.
[[nodiscard]] bool optional_in_classification(const Model& model, const History& history);

/// Determines which models are attempted in each stage and in which order, and dispatches each attempt to its engine.
///
/// A *helper* is a model that was not requested, but that is cheap to check and whose verdict may imply the verdict on a requested model.
/// Lifetime: borrows `relations`.
class Schedule {
 public:
  /// The `asked` models must apply to the history. If at most `at_once_max` operations participate, the schedule has only one stage and no
  /// helpers.
  Schedule(const BaseRelations& relations, std::vector<const Model*> asked, std::size_t at_once_max = kTinyHistoryMax,
           Chosen chosen = Chosen::by_name);

  [[nodiscard]] const Inference& inference() const { return inference_; }
  /// Returns the models to attempt in this stage, including helpers.
  [[nodiscard]] std::vector<const Model*> models(Stage stage) const;
  /// True if the model is not attempted in any stage after `stage`.
  [[nodiscard]] bool ends(const Model& model, Stage stage) const;
  /// True if the attempt at `helper` in this stage may also decide `model`.
  [[nodiscard]] bool helps(const Model& helper, Stage stage, const Model& model) const;
  /// True if Stage::fast is redundant for `model`: if that stage finds no violation of `stronger`, it cannot find a violation of `model`
  /// either.
  [[nodiscard]] bool fast_covers(const Model& stronger, const Model& model) const;
  /// True if the stage exists only to share time between models. The next stage repeats the same work, so this stage may be skipped when no
  /// other model is waiting.
  [[nodiscard]] static bool only_takes_turns(const Model& model, Stage stage);

  /// Tries to decide the model with the algorithms of this stage. Several threads may attempt different models at once if concurrent() is
  /// true.
  [[nodiscard]] Finding attempt(const Model& model, Stage stage, Budget& budget);
  [[nodiscard]] bool concurrent();

 private:
  [[nodiscard]] bool asked(const Model& model) const;
  [[nodiscard]] bool over_transactions(const Model& model) const;
  /// These return sets of stages, with one bit for each stage.
  [[nodiscard]] unsigned stages_of(const Model& model) const;
  [[nodiscard]] unsigned stages_of_helper(const Model& model) const;
  [[nodiscard]] Finding by_engine(const Model& model, Stage stage, Budget& budget);
  [[nodiscard]] Finding on_path(const Model& model, Path path, Budget& budget);
  [[nodiscard]] Finding in_parts(const Model& model, Stage stage, Budget& budget);
  [[nodiscard]] Finding search_for_a_turn(const Model& model, std::uint64_t steps, Budget& budget);

  const BaseRelations* relations_;
  std::vector<const Model*> asked_;
  Inference inference_;
  bool tiny_, certain_;
  Chosen chosen_;
  TransactionalEngine transactional_;
  versions::Engine by_versions_;
  std::optional<sequential::Parts> sequential_, cache_;
};

/// The position of a model in the first stage. Models come first if they are cheap to check and their verdicts imply many others.
[[nodiscard]] std::size_t first_rank(const Model& model);

/// Decides one model by running its schedule within one budget. The finding has no witness if it was derived from a helper.
[[nodiscard]] Finding decide_by_schedule(const History& history, const Model& model, Budget& budget);

}  // namespace clio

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

/// How the models were chosen.
enum class Chosen : std::uint8_t { by_name, by_classification };

/// True for causal-convergent and the session guarantees on plain sets and lists. A classification gives their search one turn, and leaves
/// them out if they stay unknown: they can be far harder than the other models of these objects.
[[nodiscard]] bool optional_in_classification(const Model& model, const History& history);

/// Says which models are attempted in each stage and in which order, and hands each attempt to its engine.
///
/// A *helper* is a model that was not asked for, but whose cheap answer may settle one that was. Lifetime: borrows `relations`.
class Schedule {
 public:
  /// `asked`: models that apply to the history. A history of at most `at_once_max` participants has one stage and no helpers.
  Schedule(const BaseRelations& relations, std::vector<const Model*> asked, std::size_t at_once_max = kTinyHistoryMax,
           Chosen chosen = Chosen::by_name);

  [[nodiscard]] const Inference& inference() const { return inference_; }
  /// The models of a stage, helpers included.
  [[nodiscard]] std::vector<const Model*> models(Stage stage) const;
  /// True if the model has no stage after this one.
  [[nodiscard]] bool ends(const Model& model, Stage stage) const;
  /// True if the attempt at `helper` in this stage may settle `model`.
  [[nodiscard]] bool helps(const Model& helper, Stage stage, const Model& model) const;
  /// True if Stage::fast finds no violation of `model` where it has found none of `stronger`.
  [[nodiscard]] bool fast_covers(const Model& stronger, const Model& model) const;
  /// True if the stage may be left out when no other model is waiting, because the next one repeats it.
  [[nodiscard]] static bool only_takes_turns(const Model& model, Stage stage);

  /// Several threads may attempt different models at once if concurrent() is true.
  [[nodiscard]] Finding attempt(const Model& model, Stage stage, Budget& budget);
  [[nodiscard]] bool concurrent();

 private:
  [[nodiscard]] bool asked(const Model& model) const;
  [[nodiscard]] bool over_transactions(const Model& model) const;
  /// Sets of stages, a bit for each.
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

/// The place of a model in the first stage. Models that settle much for little come first.
[[nodiscard]] std::size_t first_rank(const Model& model);

/// Decides one model through its schedule within one budget. The finding has no witness if a helper gave it.
[[nodiscard]] Finding decide_by_schedule(const History& history, const Model& model, Budget& budget);

}  // namespace clio

#pragma once

#include <string>
#include <vector>

#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/report/violation_text.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// A verdict that has been printed.
struct Told {
  const Model* model;
  Answer answer;
  std::string explanation = {};  ///< of its violation, if that has been printed too
};

/// How a report for people is set.
struct TextOptions {
  Palette palette;
  bool witness = false;     ///< print the orders that prove satisfied models
  std::size_t width = 100;  ///< columns of running text, and of pictures
  Arrows arrows = Arrows::never;
  bool proof = false;       ///< as in ViolationForm
  bool alone = true;        ///< the only history of this run; after many, the caller says once where warnings stand in full
  std::vector<Told> told;   ///< printed by verdict_text() already, behind head_text(): judgement_text() goes on from there
  std::string longer_search = {};  ///< the command that goes on with the models that stayed unknown; may be empty
  const FilePlaces* places = nullptr;  ///< as in ViolationForm
  bool offers_proof = true;  ///< as in ViolationForm
  bool lists_anomalies = false;  ///< the user has passed --anomalies
};

/// The report on one history, the answer first. Of a classification: what holds and what is violated, the violations, then a line for each
/// model. Of models that were asked for: a line for each, then the violations. Ends with a newline. Precondition: judgement.judged().
[[nodiscard]] std::string judgement_text(const Judgement& judgement, const TextOptions& options);

/// Its first lines: name and sizes. Of the judgement no more than path and history count.
[[nodiscard]] std::string head_text(const Judgement& judgement, const TextOptions& options);
/// The line of one verdict, alone.
[[nodiscard]] std::string verdict_text(const History& history, const Verdict& verdict, const TextOptions& options);
/// Explains a verdict's violation while other models are still being checked. Precondition: the verdict has a counterexample.
[[nodiscard]] std::string early_violation_text(const Judgement& judgement, const Verdict& verdict, const TextOptions& options);

/// A few lines for one history of many: its name and what it says of itself, what holds, what is violated, and the words of one violation.
/// Precondition: judgement.judged(), without asking for particular models.
[[nodiscard]] std::string judgement_in_short(const Judgement& judgement, const TextOptions& options);

/// "PATH:LINE: message", or "PATH: message" where the line is not known.
[[nodiscard]] std::string error_text(const std::string& path, const InputError& error);

}  // namespace clio

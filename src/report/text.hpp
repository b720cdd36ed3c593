#pragma once

#include <optional>
#include <string>
#include <vector>

#include "src/judgement/judgement.hpp"
#include "src/text/palette.hpp"

namespace clio {

/// A verdict that has been printed.
struct Told {
  const Model* model;
  Answer answer;
};

/// How a report for people is set.
struct TextOptions {
  Palette palette;
  bool witness = false;     ///< print the orders that prove satisfied models
  std::size_t width = 100;  ///< columns of running text, and of pictures
  bool picture = false;     ///< a counterexample with its cycle's arrows between the lanes, instead of in lecture notation with its edges below
  std::vector<Told> told;   ///< printed by verdict_text() already, behind head_text(): judgement_text() goes on from there
  std::optional<std::size_t> picture_operations_max;  ///< larger ones as without `picture`, and a word about --picture; nothing: whatever can be drawn
  std::string longer_search = {};  ///< the command that goes on with the models that stayed unknown; may be empty
};

/// One block for one history: name, sizes, a line for each model, the strongest ones; then why models are violated: the sentence, the
/// minimal history in lecture notation (or as a picture with the cycle's arrows), the cycle edge by edge, where the operations stand in the file. Ends with a newline. Precondition:
/// judgement.judged().
[[nodiscard]] std::string judgement_text(const Judgement& judgement, const TextOptions& options);

/// Its first lines: name and sizes. Of the judgement no more than path and history count.
[[nodiscard]] std::string head_text(const Judgement& judgement, const TextOptions& options);
/// The line of one verdict, alone.
[[nodiscard]] std::string verdict_text(const History& history, const Verdict& verdict, const TextOptions& options);

/// A few lines for one history of many: its name and what it says of itself, the strongest models that hold, the weakest that are violated and one sentence why.
/// Precondition: judgement.judged(), without asking for particular models.
[[nodiscard]] std::string judgement_in_short(const Judgement& judgement, const TextOptions& options);

/// "PATH:LINE: message", or "PATH: message" where the line is not known.
[[nodiscard]] std::string error_text(const std::string& path, const InputError& error);

}  // namespace clio

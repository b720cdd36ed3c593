#include "src/analysis/report/comparison_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>
#include <vector>

#include "checker/kafka/kafka.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/textbook/textbook.hpp"
#include "src/analysis/report/comparison.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/violation_text.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr std::size_t kComparisonWidth = 100;
constexpr const char* kPlainListsExcepted =
    "On lists without transactions, causal-convergent does not imply any model that is defined only over transactions.";

std::string comparison_lines(const std::string& text, std::string_view indent = "  ") {
  return wrapped(text, kComparisonWidth, indent) + "\n";
}

std::string meaning_text(const Model& model, const Palette& palette) {
  return palette.strong(model.id) + "  " + std::string(model.title) + " (" + std::string(model.cite) + ")\n" +
         comparison_lines(std::string(model.meaning) + (model.caveat.empty() ? "" : " " + std::string(model.caveat)));
}

/// The other models, by what the lattice says of them. `unordered` has only those that are in one table with the model.
struct LatticeNeighbours {
  std::vector<std::string> stronger, weaker, unordered;
};

LatticeNeighbours lattice_neighbours(const Model& model) {
  LatticeNeighbours around;
  for (const Model* other : catalogue()) {
    if (*other == model) continue;
    const auto has_both = [&](std::span<const Model* const> table) {
      return std::count_if(table.begin(), table.end(), [&](const Model* row) { return *row == model || *row == *other; }) == 2;
    };
    if (implies(*other, model)) {
      around.stronger.emplace_back(other->id);
    } else if (implies(model, *other)) {
      around.weaker.emplace_back(other->id);
    } else if (has_both(operation_models()) || has_both(transaction_models()) || has_both(asynchronous_models())) {
      around.unordered.emplace_back(other->id);
    }
  }
  return around;
}

bool is_implied(const ModelRelation& relation) { return relation.implies == Implies::always; }

std::string direction_sentence(const ModelRelation& relation) {
  const std::string from(relation.from->id), to(relation.to->id);
  switch (relation.implies) {
    case Implies::always: return from + " implies " + to + ".";
    case Implies::no: return from + " does not imply " + to + ".";
    case Implies::unknown: break;
  }
  return "Clio does not know whether " + from + " implies " + to + ", but has no counterexample.";
}

std::string comparison_answer(const ModelRelation& forth, const ModelRelation& back) {
  const std::string first(forth.from->id), second(forth.to->id);
  if (*forth.from == *forth.to) return "These are the same model.";
  if (*forth.from == kKafka || *forth.to == kKafka) {
    return first + " and " + second +
           " cannot be compared: the model 'kafka' applies only to logs with offsets, and no other model applies to such logs.";
  }
  if (textbook::is_schedule_model(*forth.from) != textbook::is_schedule_model(*forth.to)) {
    return first + " and " + second +
           " cannot be compared: one checks the order of a schedule's steps, and the other checks the values that reads returned.";
  }
  std::string text;
  if (forth.implies == Implies::always && back.implies == Implies::always) {
    text = first + " and " + second + " are equivalent.";
  } else if (forth.implies == Implies::no && back.implies == Implies::no) {
    text = "Neither " + first + " nor " + second + " implies the other.";
  } else {
    const ModelRelation &leading = is_implied(back) ? back : forth, &other = is_implied(back) ? forth : back;
    text = direction_sentence(leading) + " " +
           (is_implied(leading) && other.implies == Implies::no ? "The reverse does not hold." : direction_sentence(other));
  }
  for (const ModelRelation* relation : {&forth, &back}) {
    if (relation->from->unit != Unit::transaction || relation->to->unit != Unit::operation) continue;
    text += " But they apply to different kinds of histories: " + std::string(relation->from->id) + " checks transactions, and " +
            std::string(relation->to->id) + " checks only single operations. This comparison is for histories without transactions";
    text += is_implied(forth) || is_implied(back) ? " and without compare-and-sets of unknown outcome." : ".";
  }
  for (const ModelRelation* relation : {&forth, &back}) {
    if (!is_implied(*relation)) continue;
    if (*relation->from == kCausalConvergent && relation->to->unit == Unit::transaction) text += std::string(" ") + kPlainListsExcepted;
    if (relation->from->unit == Unit::transaction && relation->to->unit == Unit::transaction &&
        relation->from->unknown_cas != relation->to->unknown_cas)
      text += " The implication may fail if a compare-and-set has an unknown outcome.";
    if (*relation->to == kEventual) text += " The implication may fail for a queue that was not fully drained.";
  }
  if (*forth.from == kEventual || *forth.to == kEventual) text += " The model 'eventual' applies only to histories with final reads.";
  if (*forth.from == kBoundedStaleness || *forth.to == kBoundedStaleness)
    text += " bounded-staleness depends on its bound; with a bound of 0 it equals linearizable on each key.";
  return text;
}

std::string separation_text(const ModelRelation& relation, const Palette& palette) {
  if (!relation.example) return {};
  const SeparatingHistory& example = *relation.example;
  std::string text = "\n" + palette.good(std::string(relation.from->id) + " allows this history") + ", and " +
                     palette.bad(std::string(relation.to->id) + " does not") + ":\n\n";
  std::istringstream lines(example.text);
  for (std::string line; std::getline(lines, line);) text += "    " + line + "\n";
  text += "\n" + violation_headline(example.history, *relation.to, {}, example.violation, {.palette = palette});
  text += comparison_lines(example.violation.explanation, "    ");
  if (!BaseRelations(example.history).gaps())
    text += comparison_lines(
        "In this example, a process calls an operation at the instant when its previous one returns, so real time does not order the two.");
  if (!example.smallest_among.empty())
    text += comparison_lines("This example is minimal: no shorter history of " + example.smallest_among + " separates the two models.");
  return text;
}

std::string_view implies_word(Implies implies) {
  switch (implies) {
    case Implies::always: return "yes";
    case Implies::no: return "no";
    case Implies::unknown: break;
  }
  return "unknown";
}

}  // namespace

std::string model_text(const Model& model, const Palette& palette) {
  const LatticeNeighbours around = lattice_neighbours(model);
  std::string text = meaning_text(model, palette) + "\n";
  if (model == kKafka) return text + comparison_lines("It applies only to logs with offsets, and no other model applies to such logs.", "");
  if (!around.stronger.empty()) text += comparison_lines("It is implied by " + listed(around.stronger) + ".", "");
  if (!around.weaker.empty()) text += comparison_lines("It implies " + listed(around.weaker) + ".", "");
  if (!around.unordered.empty()) text += comparison_lines("It is neither stronger nor weaker than " + listed(around.unordered) + ".", "");
  if (model == kCausalConvergent) text += comparison_lines(kPlainListsExcepted, "");
  const std::string other = around.stronger.empty() ? around.weaker.front() : around.stronger.back();
  return text + "\nTo see a history that separates it from another model:\n  clio models " + std::string(model.id) + " " + other + "\n";
}

std::string model_json(const Model& model) {
  const LatticeNeighbours around = lattice_neighbours(model);
  return json_line({{"schema", kJsonSchema},
                    {"id", model.id},
                    {"title", model.title},
                    {"cite", model.cite},
                    {"meaning", model.meaning},
                    {"stronger", around.stronger},
                    {"weaker", around.weaker},
                    {"unordered", around.unordered}});
}

std::string comparison_text(const Model& first, const Model& second, const Palette& palette) {
  const ModelRelation forth = relation_between(first, second), back = relation_between(second, first);
  std::string text = comparison_lines(comparison_answer(forth, back), "") + "\n" + meaning_text(first, palette);
  if (first == second) return text;
  return text + meaning_text(second, palette) + separation_text(forth, palette) + separation_text(back, palette);
}

std::string comparison_json(const Model& first, const Model& second) {
  const ModelRelation forth = relation_between(first, second), back = relation_between(second, first);
  nlohmann::ordered_json json{{"schema", kJsonSchema}, {"answer", comparison_answer(forth, back)}};
  for (const ModelRelation* relation : {&forth, &back}) {
    nlohmann::ordered_json direction{{"from", relation->from->id}, {"to", relation->to->id}, {"implies", implies_word(relation->implies)}};
    if (const std::optional<SeparatingHistory>& example = relation->example) {
      direction["history"] = example->text;
      direction["anomaly"] = name_of(example->violation.anomaly);
      direction["explanation"] = example->violation.explanation;
      if (!example->smallest_among.empty()) direction["smallest_among"] = example->smallest_among;
    }
    json["directions"].push_back(std::move(direction));
  }
  return json_line(json);
}

}  // namespace clio

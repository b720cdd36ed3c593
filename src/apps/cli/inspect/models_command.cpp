// clio models: the table, the lattice and the closed lists, drawn from the data that the engines use.

#include <ostream>
#include <string>
#include <vector>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/analysis/report/catalogue_text.hpp"
#include "src/analysis/report/comparison_text.hpp"
#include "src/analysis/report/json.hpp"

namespace clio {
namespace {

constexpr const char* kModelsFooter = R"(Examples:
  clio models                     list the names that -m and --object accept
  clio models causal              explain a model, and list stronger and weaker models
  clio models causal sequential   compare two models, with a history that shows the difference
  clio models --json              print the models, anomalies and relations as JSON

Exit status:
  0  the information was printed
  2  bad usage
  4  internal error)";

class ModelsCommand final : public Command {
 public:
  explicit ModelsCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("models", "List the models and their hierarchy, the object types and the anomalies");
    command.add_option("MODEL", names_, "One model to describe, or two to compare")->type_name("");
    command.add_flag("--json", json_, "Print one JSON object");
    colour_.add(command);
    command.footer(kModelsFooter);
  }

  ExitStatus run(Console& console) override {
    const std::vector<const Model*> models = models_named(names_);
    const Palette palette = colour_.palette(console);
    if (models.size() > 2) throw UsageError("expected one model or two, as in 'clio models causal sequential'");
    if (models.empty()) {
      console.out << (json_ ? catalogue_json() + "\n" : catalogue_text(palette));
    } else if (models.size() == 1 && names_.size() == 1) {
      console.out << (json_ ? model_json(*models.front()) + "\n" : model_text(*models.front(), palette));
    } else {
      const Model &first = *models.front(), &second = *models.back();
      console.out << (json_ ? comparison_json(first, second) + "\n" : comparison_text(first, second, palette));
    }
    return ExitStatus::holds;
  }

 private:
  std::vector<std::string> names_;
  ColourOption colour_;
  bool json_ = false;
};

}  // namespace

std::unique_ptr<Command> add_models(CLI::App& program) { return std::make_unique<ModelsCommand>(program); }

}  // namespace clio

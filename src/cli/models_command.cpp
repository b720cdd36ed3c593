// clio models: the table, the lattice and the closed lists, drawn from the data that the engines use.

#include <ostream>

#include "src/cli/command.hpp"
#include "src/cli/options.hpp"
#include "src/report/catalogue_text.hpp"
#include "src/report/json.hpp"

namespace clio {
namespace {

constexpr const char* kModelsFooter = R"(Examples:
  clio models          list the names that -m and --object take
  clio models --json   print the models, anomalies and relations for a program

Exit status:
  0  the list was printed
  2  bad usage
  4  internal error)";

class ModelsCommand final : public Command {
 public:
  explicit ModelsCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("models", "List the models, which implies which, the objects and the anomalies");
    command.add_flag("--json", json_, "Print one JSON object");
    colour_.add(command);
    command.footer(kModelsFooter);
  }

  ExitStatus run(Console& console) override {
    console.out << (json_ ? catalogue_json() + "\n" : catalogue_text(colour_.palette(console)));
    return ExitStatus::holds;
  }

 private:
  ColourOption colour_;
  bool json_ = false;
};

}  // namespace

std::unique_ptr<Command> add_models(CLI::App& program) { return std::make_unique<ModelsCommand>(program); }

}  // namespace clio

// clio recipe: lists, runs and copies the recipes in share/clio/recipes.
//
// Tested by tests/recipes/command_test.py.

#include <spawn.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <ostream>
#include <sstream>

#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/gate/gate_session.hpp"
#include "src/apps/cli/help/help.hpp"
#include "src/apps/cli/installed.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/options/parsed_command.hpp"
#include "src/testing/gate/config/recipe.hpp"
#include "src/testing/gate/results/evidence.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;
using gate::Recipe;

constexpr int kSeedsMax = 1'000'000'000;

constexpr const char* kRecipeFooter = R"(Examples:
  clio recipe                                 list the recipes and the programs that they need
  clio recipe run RECIPE                      reproduce a store's known issues
  clio recipe run RECIPE --with DIR           do the same with your own build of the server
  clio recipe copy starter-http my-gate       create a gate for your own server
  clio recipe run ./my-gate                   run that copy

Exit status:
  0  success; the store's guarantees held, and each known issue was reproduced
  1  a guarantee was violated, or a known issue was not reproduced
  2  bad usage, a program is missing, or a run could not be executed
  3  a run is undecided, or the recipe was interrupted
  4  internal error)";

std::vector<Recipe> shipped_recipes() {
  const fs::path folder = installed_share_folder() / "recipes";
  std::vector<Recipe> all;
  std::error_code unknown;
  for (const fs::path& entry : fs::directory_iterator(folder, unknown)) {
    if (fs::exists(entry / Recipe::kFile, unknown)) all.push_back(usable(gate::read_recipe(entry)));
  }
  if (all.empty()) throw UsageError("there are no recipes in " + folder.string() + "; install Clio again");
  std::ranges::sort(all, [](const Recipe& one, const Recipe& other) { return one.folder < other.folder; });
  return all;
}

/// A plain word names one of Clio's recipes. If a copy of that name is here too, either may be meant.
Recipe recipe_named(const std::string& name) {
  if (name.contains('/') || name == "." || name == "..") return usable(gate::read_recipe(name));
  std::error_code unknown;
  const bool is_here = fs::exists(fs::path(name) / Recipe::kFile, unknown);
  std::vector<std::string> names;
  for (const Recipe& recipe : shipped_recipes()) {
    names.push_back(recipe.name());
    if (recipe.name() != name) continue;
    if (!is_here || fs::equivalent(name, recipe.folder, unknown)) return recipe;
    throw UsageError(name + " is both a local directory and one of Clio's recipes; pass ./" + name + " or " + recipe.folder.string());
  }
  if (is_here) return usable(gate::read_recipe(name));
  throw UsageError("there is no recipe \"" + name + "\"; " + expected_word(name, {names.begin(), names.end()}));
}

void list_recipes(std::ostream& out) {
  for (const Recipe& recipe : shipped_recipes()) {
    const gate::Provision provision = gate::provision_of(recipe, {}, platform::own_program());
    out << padded(recipe.name(), 20) << recipe.about << "\n" << padded("", 20) << (provision.missing() == 0 ? "ready: " : "needs: ");
    for (std::size_t i = 0; i < recipe.needs.size(); ++i)
      out << (i == 0 ? "" : ", ") << recipe.needs[i].name << (provision.versions[i] ? "" : " (missing)");
    out << "\n" << std::flush;
  }
  out << "\n'clio recipe run NAME' runs a recipe, or explains how to install the programs that it needs.\n";
}

void copy_recipe(const Recipe& recipe, const fs::path& target, std::ostream& out) try {
  if (fs::exists(target) && !(fs::is_directory(target) && fs::is_empty(target)))
    throw UsageError(target.string() + " already exists; expected a new or empty directory");
  std::vector<fs::path> files;
  for (const fs::path& file : fs::directory_iterator(recipe.folder)) {
    if (file.filename() != "__pycache__" && file.filename() != "clio-gate") files.push_back(file);
  }
  const bool is_new = fs::create_directories(target);
  try {
    for (const fs::path& file : files) {
      fs::copy(file, target / file.filename(), fs::copy_options::recursive);  // follows the links to shared files
      fs::permissions(target / file.filename(), fs::perms::owner_write, fs::perm_options::add);
    }
  } catch (const fs::filesystem_error&) {  // a partial copy would look like a recipe, and prevent another attempt
    std::error_code ignored;
    for (const fs::path& file : files) fs::remove_all(target / file.filename(), ignored);
    if (is_new) fs::remove(target, ignored);
    throw;
  }
  const fs::path shown = target.has_parent_path() ? target : "." / target;
  out << "Read " << (target / "README.md").string() << ". To run the copy: clio recipe run " << shell_quoted(shown.string()) << "\n";
} catch (const fs::filesystem_error& error) {
  throw UsageError("cannot copy the recipe to " + target.string() + ": " + error.code().message());
}

/// Starts the program, and kills it at once. A shell that cannot start it would silently take the next one on PATH.
bool can_be_started(const fs::path& program) {
  std::string name = program.string(), option = "--version";
  char *const arguments[] = {name.data(), option.data(), nullptr}, *const environment[] = {nullptr};
  pid_t child = 0;
  if (const int error = posix_spawn(&child, name.c_str(), nullptr, nullptr, arguments, environment); error != 0) return error == ENOEXEC;
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
  return true;
}

/// Without the recipe's server in the folder, the run would test another build than the user believes.
std::string folder_of_build(const Recipe& recipe, const fs::path& given) {
  const std::string option = "--with " + given.string() + ": ";
  if (recipe.needs.empty()) throw UsageError(option + "the recipe's \"needs\" list is empty, so there is no server program to replace");
  const std::string& server = recipe.needs.front().name;
  std::error_code unknown;
  const fs::path program = fs::absolute(fs::is_directory(given, unknown) ? given / server : given, unknown);
  if (program.filename() != server || !fs::is_regular_file(program, unknown))
    throw UsageError(option + "expected a directory that contains the program " + server);
  if (!can_be_started(program)) throw UsageError(option + server + " cannot be started; it is not executable, or its loader is missing");
  return fs::canonical(program.parent_path()).string();
}

/// A recipe runs in its own folder, where a relative entry would find nothing, and so leave it to the system's build.
void make_search_paths_absolute() {
  for (const char* name : {"PATH", "LD_LIBRARY_PATH", "ZOOKEEPER_CLASSPATH", "GALERA_LIBRARY"}) {
    const char* const value = std::getenv(name);
    if (value == nullptr) continue;
    std::istringstream entries(value + std::string(":"));
    std::string whole;
    for (std::string entry; std::getline(entries, entry, ':');) whole += ":" + (entry.empty() ? "" : fs::absolute(entry).string());
    setenv(name, whole.c_str() + 1, 1);
  }
}

class RecipeCommand final : public Command {
 public:
  explicit RecipeCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("recipe", "Reproduce known issues of real stores, or create a gate for your own server");
    command.footer(kRecipeFooter)->require_subcommand(0, 1);
    const auto add = [&](const char* name, const char* description) {
      CLI::App* action = command.add_subcommand(name, description)->group("Commands")->footer(kRecipeFooter);
      action->get_help_ptr()->description(help_description("recipe " + action->get_name()));
      action->add_option("RECIPE", name_, "A name from 'clio recipe', or the directory of a copied recipe")->type_name("")->required();
      return action;
    };
    run_ = add("run", "Reproduce a store's known issues, and check its guarantees");
    run_->add_option("--with", with_, "Use the server program in this directory, such as your own build")->type_name("DIR");
    run_->add_option(
            "--only", only_,
            "Run only the subject with this name. Pass 'promises' to check all guarantees, or 'losses' to reproduce all known issues")
        ->type_name("NAME");
    run_->add_option("--seeds", seeds_,
                     "The number of seeds for each guarantee, and the maximum number of seeds for reproducing each known issue")
        ->default_str("from the recipe")
        ->type_name("N")
        ->check(CLI::Range(1, kSeedsMax).description(""));
    run_->add_option("--from", from_, "The first seed")->default_str("1")->type_name("S")->check(CLI::Range(0, kSeedsMax).description(""));
    add_shrink_option(*run_, shrink_);
    run_->add_option("--out", out_, "Save the evidence below this directory")->type_name("DIR")->default_str(out_);
    colour_.add(*run_);
    limits_.add(*run_);
    for (const char* limit : {"--timeout", "--memory"}) run_->get_option(limit)->default_str("from the recipe");
    copy_ = add("copy", "Copy a recipe so that you can edit it");
    copy_->add_option("DIR", target_, "A new or empty directory")->type_name("")->required();
  }

  ExitStatus run(Console& console) override {
    if (run_->parsed()) return run_recipe(recipe_named(name_), console);
    if (copy_->parsed()) {
      copy_recipe(recipe_named(name_), target_, console.out);
    } else {
      list_recipes(console.out);
    }
    return ExitStatus::holds;
  }

 private:
  /// One of the recipe's two gates.
  struct Side {
    std::string name, file, text = {};
    gate::Config config = {};
  };

  ExitStatus run_recipe(const Recipe& recipe, Console& console) {
    const Palette palette = colour_.palette(console);
    if (out_.empty()) throw UsageError("--out needs a directory name, but the value is empty");
    make_search_paths_absolute();
    const fs::path out = fs::absolute(out_).lexically_normal(), program = platform::own_program();
    // A server file may use a program that comes with Clio as its client.
    if (const char* const path = std::getenv("PATH")) setenv("PATH", (path + (":" + program.parent_path().string())).c_str(), 1);
    std::vector<std::string> build;
    if (with_) build.push_back(folder_of_build(recipe, *with_));
    const gate::Provision provision = gate::provision_of(recipe, build, program);
    if (provision.missing() > 0) throw UsageError(gate::how_to_install(recipe, provision));
    const fs::path before = fs::current_path();
    fs::current_path(recipe.folder);
    const std::vector<Side> sides = sides_of(recipe, build, provision);

    console.out << palette.strong(printable(recipe.name() + ": " + recipe.about)) << "\n";
    if (!provision.server.empty()) console.out << "  server program: " << printable(provision.server) << "\n";
    for (std::size_t i = 0; i < recipe.needs.size(); ++i)
      console.out << "  " << printable(recipe.needs[i].name + ": " + provision.versions[i].value_or("")) << "\n";
    ExitStatus status = ExitStatus::holds;
    std::vector<std::string> outcomes;
    for (const Side& side : sides) {
      console.out << "\n" << std::flush;
      const gate::GateResult result = result_of(side, out / (recipe.name() + "-" + side.name), console);
      console.out << gate::text_report(result, 100, palette, gate::Caught::shown, gate::Detail::brief, rerun_);
      status = worse(status, exit_status_of(result));
      const auto passed = std::count_if(result.cases.begin(), result.cases.end(), [](const auto& one) { return one.passed(); });
      outcomes.push_back(std::to_string(passed) + " of " + std::to_string(result.cases.size()) +
                         (side.file == Recipe::kLosses ? " known issues reproduced" : " guarantees held"));
      const auto has_known = [](const auto& one) { return one.grades.contains(run::Grade::known); };
      if (side.file != Recipe::kLosses && std::ranges::any_of(result.cases, has_known)) outcomes.back() += ", apart from known failures";
      if (!result.interrupted || result.interruption == gate::kFirstFailure) continue;
      outcomes.emplace_back("the recipe was interrupted");
      break;
    }
    fs::current_path(before);
    const std::string end = printable(recipe.name()) + ": " + listed(outcomes);
    console.out << "\n" << (status == ExitStatus::holds ? palette.good(end) : palette.bad(end)) << "\n";
    return status;
  }

  /// Reads both gates before either runs. The losses come first, because users came to see those.
  std::vector<Side> sides_of(const Recipe& recipe, const std::vector<std::string>& build, const gate::Provision& provision) {
    std::vector<Side> sides;
    std::vector<std::string> names;
    for (Side side : {Side{"losses", Recipe::kLosses}, Side{"promises", Recipe::kPromises}}) {
      if (side.file == Recipe::kLosses && !fs::exists(fs::symlink_status(side.file))) continue;
      const std::string file = (recipe.folder / side.file).string();
      side.text = usable(configuration_text(file));
      (void)usable(gate::read_config(side.text), file + ": ");
      side.text = gate::with_path(side.text, build, provision);
      side.config = usable(gate::read_config(side.text), file + ": ");
      names.push_back(side.name);
      for (const gate::Case& one : side.config.cases) {
        if (one.canary != (side.file == Recipe::kLosses))
          throw UsageError(file + ": " + one.subject +
                           (one.canary ? " is a canary (a subject that is expected to fail); move it to losses.json"
                                       : " is not a canary (a subject that is expected to fail); move it to gate.json"));
        if (names.back() != one.subject) names.push_back(one.subject);
      }
      if (only_ && *only_ != side.name) std::erase_if(side.config.cases, [&](const gate::Case& one) { return one.subject != *only_; });
      if (side.config.cases.empty()) continue;
      if (from_) side.config.seeds.from = static_cast<std::uint64_t>(*from_);
      if (seeds_) side.config.seeds.count = static_cast<std::uint64_t>(*seeds_), side.config.seeds.budget.reset();
      apply_limits(limits_.limits(), shrink_, out_of_time_, side.config);
      sides.push_back(std::move(side));
    }
    if (sides.empty()) throw UsageError("--only is \"" + only_.value_or("") + "\"; " + expected_word(*only_, {names.begin(), names.end()}));
    return sides;
  }

  gate::GateResult result_of(const Side& side, const fs::path& out, Console& console) try {
    if (const auto refusal = gate::refusal(side.config, platform::own_program())) throw UsageError(side.file + ": " + *refusal);
    GateSession session(console, out_of_time_);
    gate::GateResult result = gate::run_gate(side.config, side.text, side.file, session.options(out, limits_.jobs()));
    UserCommand command = parsed_command(*run_);
    if (only_ == side.name) command.remove("--only");
    rerun_ = session.rerun(command_for_other_seeds(command));
    rerun_.has_only = only_.has_value();
    rerun_.is_editable = name_.contains('/') || name_ == ".";
    return result;
  } catch (const gate::UnwritableEvidence& unwritable) {
    throw UsageError(std::string(unwritable.what()) + "; pass another directory with --out");
  }

  CLI::App *run_ = nullptr, *copy_ = nullptr;
  std::string name_, target_, out_ = "clio-gate";
  std::optional<std::string> with_, only_;
  std::optional<int> seeds_, from_, shrink_;
  gate::Rerun rerun_;
  LimitOptions limits_;
  ColourOption colour_;
  std::atomic<bool> out_of_time_{false};
};

}  // namespace

std::unique_ptr<Command> add_recipe(CLI::App& program) { return std::make_unique<RecipeCommand>(program); }

}  // namespace clio

// clio compare: the lecture's tables, measured in runs of the included store.

#include <ostream>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/help/help.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/testing/compare/comparison.hpp"
#include "src/testing/compare/promises.hpp"
#include "src/testing/compare/systems.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

constexpr const char* kCompareFooter = R"(Runs are simulated, so the same seeds yield the same table. Only 'systems' runs real servers: each
run takes half a minute, and eight run at a time.

Examples:
  clio compare cdn                   measure the benefit of read-only replicas near the clients
  clio compare failures --seeds 50   run more seeds, to catch rare data loss
  clio compare systems --rows N      measure one configuration of a real store that is installed

Exit status:
  0  the table was printed, even if it shows violations
  2  bad usage
  4  internal error)";

class CompareCommand final : public Command {
 public:
  explicit CompareCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("compare", "Compare the costs and guarantees of replication methods");
    HelpRows rows;
    for (const Comparison& comparison : comparisons()) rows.emplace_back(comparison.id, comparison.about);
    command.add_option("COMPARISON", which_, "One of the comparisons below")->type_name(joined(comparisons(), "|", &Comparison::id))->required();
    command.add_option("--seed", seed_, "The seed of the first run")->type_name("S")->capture_default_str();
    command.add_option("--seeds", seeds_, "Number of runs for each row of the table")->type_name("N")->capture_default_str();
    command.add_option("--rows", rows_, "For 'systems', measure only the rows with these numbers (default: all)")->type_name("N,...")->delimiter(',')->allow_extra_args(false);
    CLI::Option* const json = command.add_flag("--json", json_, "Print one JSON object");
    command.add_flag("--markdown", markdown_, "Print the table as Markdown")->excludes(json);
    command.footer(help_section("Comparisons", rows) + kCompareFooter);
  }

  ExitStatus run(Console& console) override {
    if (seeds_ < 1 || seeds_ > kSeedsMax) throw UsageError("--seeds is " + std::to_string(seeds_) + "; expected a number from 1 to " + std::to_string(kSeedsMax));
    std::vector<std::string_view> known;
    for (const Comparison& comparison : comparisons()) {
      if (comparison.id != which_) {
        known.push_back(comparison.id);
        continue;
      }
      check_rows();
      const Table table = rows_.empty() ? comparison.run(seed_, seeds_) : compare_some_systems(seed_, seeds_, rows_);
      console.out << (json_ ? json_of(table) + "\n" : markdown_ ? markdown_of(table) : text_of(table));
      return ExitStatus::holds;
    }
    throw UsageError("unknown comparison \"" + which_ + "\"; " + expected_word(which_, known));
  }

 private:
  void check_rows() const {
    if (!rows_.empty() && which_ != "systems") throw UsageError("--rows is only for 'clio compare systems'");
    const std::size_t last = system_ways().size();
    for (const std::size_t row : rows_) {
      if (row < 1 || row > last) throw UsageError("--rows contains " + std::to_string(row) + "; expected numbers from 1 to " + std::to_string(last));
    }
  }

  static constexpr std::size_t kSeedsMax = 100'000;
  std::string which_;
  std::uint64_t seed_ = 1;
  std::size_t seeds_ = 10;
  std::vector<std::size_t> rows_;
  bool json_ = false, markdown_ = false;
};

}  // namespace

std::unique_ptr<Command> add_compare(CLI::App& program) { return std::make_unique<CompareCommand>(program); }

}  // namespace clio

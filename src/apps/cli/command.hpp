#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <vector>

#include "src/apps/cli/console.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/support/text/usage_error.hpp"

namespace clio {

/// One command of the program: its options are members that CLI11 fills in; then it runs once.
class Command {
 public:
  virtual ~Command() = default;
  [[nodiscard]] virtual ExitStatus run(Console& console) = 0;
};

/// A command that can run many times after one parse, because each run changes only a copy.
template <class Parsed>
class Repeatable final : public Command {
 public:
  explicit Repeatable(CLI::App& program) : parsed_(program) {}
  [[nodiscard]] ExitStatus run(Console& console) override { return Parsed(parsed_).run(console); }

 private:
  Parsed parsed_;
};

/// Each adds its subcommand, with options, help and examples, to the program. The answer must outlive the parsing, for CLI11 writes into
/// it.
[[nodiscard]] std::unique_ptr<Command> add_check(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_watch(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_verify(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_litmus(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_lint(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_stats(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_record(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_compare(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_gate(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_try(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_recipe(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_replay(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_debug(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_node(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_convert(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_draw(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_models(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_elle_cli(CLI::App& program);
/// Hidden: the built-in client, which Clio starts for each session.
[[nodiscard]] std::unique_ptr<Command> add_client(CLI::App& program);
/// Hidden: what the build runs to write the completion scripts and the manual page.
[[nodiscard]] std::unique_ptr<Command> add_completion(CLI::App& program);
[[nodiscard]] std::unique_ptr<Command> add_man(CLI::App& program);

}  // namespace clio

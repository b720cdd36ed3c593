// Tested by tests/gate/own_faults_test.cpp.
#include "src/servers/own_faults.hpp"

#include <algorithm>
#include <stdexcept>

#include "src/servers/placeholders.hpp"

namespace clio {

OwnFaults::OwnFaults(Runtime& runtime, const Launch& launch, const std::filesystem::path& logs, const std::vector<run::Fault>& schedule,
                     const Logged& logged)
    : runtime_(runtime), launch_(launch) {
  for (const Launch::OwnFault& own : launch.faults) {
    // This refuses a wrong placeholder before anything starts.
    for (const run::Node node : launch.cluster().targets(own.name)) (void)line_of(own.command + own.undo, index(node));
    const auto traced = [this, logged, place = commands_.size()](const std::string& line) {
      const Command& command = commands_[place];
      if (command.fault != nullptr) logged(command.fault->node(), command.own.name + ": " + line);
    };
    commands_.push_back({own, ServerLog(logs / ("fault-" + own.name + ".log"), traced), std::make_unique<Alarm>(runtime)});
  }
  for (const run::Fault& fault : schedule) {
    if (fault.kind == run::Fault::Kind::command) (void)command_of(fault);
  }
}

OwnFaults::Command& OwnFaults::command_of(const run::Fault& fault) {
  const auto found = std::find_if(commands_.begin(), commands_.end(), [&](const Command& one) { return one.own.name == fault.name; });
  if (found == commands_.end()) throw std::runtime_error("the run has the fault " + fault.name + ", which the server file lacks");
  return *found;
}

std::string OwnFaults::line_of(const std::string& text, std::size_t node) const {
  return filled_in(text, launch_, runtime_, view_of_node(launch_, node));
}

void OwnFaults::begin(const run::Fault& fault) {
  Command& command = command_of(fault);
  ++command.effect.came;
  if (command.fault != nullptr) return;
  command.fault = &fault;
  command.undoing = false;
  start(command);
}

void OwnFaults::end(const run::Fault& fault) {
  Command& command = command_of(fault);
  if (command.fault != &fault || command.own.undo.empty()) return;
  if (command.program) command.program->kill();
  command.undoing = true;
  start(command);
}

void OwnFaults::start(Command& command) {
  const run::Node node = command.fault->node();
  command.program.reset();
  command.log.mark((command.undoing ? "undo on " : "started on ") + node_name(node, launch_.roles));
  command.log.begin_life();
  auto program = runtime_.start({.name = "command of the fault " + command.own.name,
                                 .line = line_of(command.undoing ? command.own.undo : command.own.command, index(node)),
                                 .output = [&command](std::string_view bytes) { command.log.take(bytes); },
                                 .errors_with_output = true,
                                 .ended = [this, &command](const run::Ending& how) { ended(command, how); }});
  if (!program) return ended(command, run::Ending::lost("could not be started (" + program.error() + ")"));
  command.program = std::move(program).value();
  command.program->close_input();
}

void OwnFaults::ended(Command& command, const run::Ending& how) {
  constexpr run::Time kUndoAgainAfter = 500 * run::kMillisecond;
  command.program.reset();
  command.log.mark(how.text());
  if (command.undoing && !how.has_status(0)) return command.retry->after(kUndoAgainAfter, [this, &command] { start(command); });
  if (!command.undoing && how.has_status(0)) ++command.effect.had_effect, ++command.effect.amount;
  if (command.undoing || command.own.undo.empty()) command.fault = nullptr;
}

bool OwnFaults::idle() const {
  return std::all_of(commands_.begin(), commands_.end(), [](const Command& command) { return command.fault == nullptr; });
}

void OwnFaults::undo_all() {
  for (Command& command : commands_) {
    if (command.fault != nullptr) end(*command.fault);
    if (command.program && command.undoing) command.program->allow_time_to_end();
  }
}

std::vector<Warning> OwnFaults::give_up() {
  std::vector<Warning> remarks;
  for (Command& command : commands_) {
    if (command.fault == nullptr) continue;
    const std::string& name = command.own.name;
    if (command.undoing) remarks.push_back({"undo-failed", "the undo of " + name + " did not succeed; see fault-" + name + ".log"});
    command.retry->cancel();
    command.program.reset();
    command.log.mark("given up");
    command.fault = nullptr;
  }
  return remarks;
}

void OwnFaults::set_effects(run::FaultEffects& effects) const {
  for (const Command& command : commands_) {
    if (command.effect.came > 0) effects[command.own.name] = command.effect;
  }
}

}  // namespace clio

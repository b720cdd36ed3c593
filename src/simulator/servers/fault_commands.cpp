// Tested by tests/testing/gate/own_faults_test.cpp.
#include "src/simulator/servers/fault_commands.hpp"

#include <utility>

#include "src/simulator/servers/placeholders.hpp"

namespace clio {

FaultCommands::FaultCommands(Runtime& runtime, const Launch& launch, const run::Changes& changes, std::filesystem::path logs, Told logged)
    : runtime_(runtime), launch_(launch), changes_(changes), folder_(std::move(logs)), logged_(std::move(logged)) {}

FaultCommands::Id FaultCommands::start(const std::string& name, run::Node node, const std::string& text, Ended ended) {
  const Id id = ++last_id_;
  Running& command = running_.try_emplace(id, runtime_).first->second;
  const auto traced = [this, name](const std::string& line) { logged_(writing_, "command " + name + ": " + line); };
  command.log = &logs_.try_emplace(name, folder_ / ("fault-" + name + ".log"), traced).first->second;
  command.node = node;
  command.title = "command " + std::to_string(id) + ", for " + node_name(node, launch_.roles) + ",";
  command.log->mark(command.title + " started");
  const auto ends = [this, id, ended = std::move(ended)](const run::Ending& how) { ended(how, forget(id, how.text())); };
  auto program = runtime_.start({.name = "command of the fault " + name,
                                 .line = filled_in(text, launch_, runtime_, view_of_node(launch_, index(node), changes_)),
                                 .output = [this, &command](std::string_view bytes) { take(command, bytes); },
                                 .errors_with_output = true,
                                 .ended = ends});
  if (!program) {
    command.failure.after(0, std::bind_front(ends, run::Ending::lost("could not be started (" + program.error() + ")")));
    return id;
  }
  command.program = std::move(program).value();
  command.program->close_input();
  return id;
}

void FaultCommands::take(Running& command, std::string_view bytes) {
  std::string& text = command.unfinished.append(bytes);
  if (text.size() - (text.rfind('\n') + 1) > ServerLog::kLineBytesMax) text += '\n';
  const std::size_t whole = text.rfind('\n') + 1;
  writing_ = command.node;
  command.log->take(std::string_view(text).substr(0, whole));
  if (whole > 0) command.last_line = command.log->last_line();
  text.erase(0, whole);
}

void FaultCommands::kill(Id id, const std::string& why) {
  if (const auto& program = running_.at(id).program) program->kill();
  forget(id, why);
}

std::string FaultCommands::forget(Id id, const std::string& why) {
  Running& command = running_.at(id);
  if (!command.unfinished.empty()) take(command, "\n");
  command.log->mark(command.title + " " + why);
  std::string last_line = std::move(command.last_line);
  running_.erase(id);
  return last_line;
}

void FaultCommands::allow_time_to_end() {
  for (auto& [id, command] : running_) {
    if (command.program) command.program->allow_time_to_end();
  }
}

}  // namespace clio

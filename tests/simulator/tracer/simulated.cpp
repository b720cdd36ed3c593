#include "tests/simulator/tracer/simulated.hpp"

#include <sys/wait.h>

#include <filesystem>

namespace clio::test {

Simulated::Simulated(tracer::Options options) {
  if (options.data_folder.empty()) options.data_folder = temporary_.path();
  data_folder_ = options.data_folder;
  host_names_ = options.host_names;
  simulator_ = tracer::Simulator::make(std::move(options));
}

std::string Simulated::folder(tracer::HostId host) const {
  std::string path = data_folder_ + "/" + (host < host_names_.size() ? host_names_[host] : "n" + std::to_string(host));
  std::filesystem::create_directories(path);
  return path;
}

const SimulatedProgram& Simulated::start(const std::string& line, tracer::HostId host) {
  SimulatedProgram& program = programs_.emplace_back();
  program.id = simulator_->start(
      {.host = host,
       .name = "program " + std::to_string(programs_.size()),
       .line = line,
       .folder = std::string(tracer::kDataFolder) + folder(host).substr(data_folder_.size()),
       .environment = {},
       .output = [&program](std::string_view bytes) { program.output += bytes; },
       .errors = [&program](std::string_view bytes) { program.errors += bytes; },
       .ended = [&program](int status) { program.status = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status); }});
  return program;
}

const SimulatedProgram& Simulated::finish(const SimulatedProgram& program, tracer::Nanos limit) {
  run_until([&program] { return program.status.has_value(); }, limit);
  return program;  // NOLINT(bugprone-return-const-ref-from-parameter): start() keeps it
}

void Simulated::run_for(tracer::Nanos duration) {
  run_until([] { return false; }, duration);
}

void Simulated::run_until(const std::function<bool()>& done, tracer::Nanos limit) {
  const auto is_over = std::make_shared<bool>(false);
  simulator_->at(simulator_->now() + limit, [is_over] { *is_over = true; });
  while (!*is_over && !done() && simulator_->step()) {
  }
}

}  // namespace clio::test

// Tested by tests/testing/gate/debug_test.cpp.
#include "src/simulator/runtime/debugger_stop.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <memory>
#include <sstream>

#include "base/text/shell_word.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr char kBetweenFields = '\x1f';
constexpr int kUnusable = 2, kNotFound = 127, kSignalled = 128;
constexpr run::Time kCommandMax = 60 * run::kSecond;

DebuggerStop stop_in(const std::string& text) {
  DebuggerStop stop;
  std::istringstream fields(text);
  (fields >> stop.at >> stop.node >> stop.gdb).ignore();
  for (std::string* field : {&stop.line, &stop.files, &stop.core, &stop.done}) std::getline(fields, *field, kBetweenFields);
  std::getline(fields, stop.command, '\0');
  return stop;
}

class Inspector {
 public:
  Inspector(DebuggerStop stop, InspectedRun inspected) : stop_(std::move(stop)), run_(std::move(inspected)) {}

  void arrive() try {
    ::dup2(3, STDOUT_FILENO), ::dup2(4, STDERR_FILENO);
    run_.runtime.drop_planned();
    if (!stop_.files.empty()) copy_folders();
    if (!stop_.command.empty()) return start_command();
    end(stop_.gdb || !stop_.core.empty() ? call_gdb() : 0);
  } catch (const std::runtime_error& error) {
    std::cerr << "clio: " << printable_text(error.what()) << '\n';
    end(kUnusable);
  }

 private:
  /// The simulated programs end with this process, and `clio debug` removes its folder.
  [[noreturn]] void end(int status) const {
    std::cout.flush();
    std::ofstream(stop_.done) << status << std::flush;
    _exit(0);
  }

  void copy_folders() const {
    namespace fs = std::filesystem;
    for (std::size_t i = 0; i < run_.nodes.size(); ++i) {
      const fs::path from = run_.data / node_name(run::node_at(i), run_.roles), to = fs::path(stop_.files) / run_.nodes[i];
      fs::create_directories(to);
      for (const fs::directory_entry& entry : fs::recursive_directory_iterator(from)) {
        const fs::path copy = to / entry.path().lexically_relative(from);
        if (entry.is_symlink()) {
          if (!fs::read_symlink(entry).native().starts_with(tracer::kMarkerPrefix)) fs::copy_symlink(entry, copy);
        } else if (entry.is_directory()) {
          fs::create_directory(copy);
        } else if (entry.is_regular_file()) {
          fs::copy_file(entry, copy);
        }
      }
    }
    std::cerr << "The directories of " << printable(joined(run_.nodes, ", ")) << " at " << milliseconds_text(stop_.at) << " were copied to "
              << printable(stop_.files) << ".\n";
  }

  /// It runs as a client does, so that it can ask a node that is cut off from the others.
  void start_command() {
    const auto print = [](std::ostream& out, int descriptor) {
      return [&out, is_terminal = ::isatty(descriptor) != 0](std::string_view bytes) {
        out << (is_terminal ? printable_text(bytes) : std::string(bytes)) << std::flush;
      };
    };
    const auto ended = [this](const run::Ending& how) {
      end(how.kind == run::Ending::Kind::killed ? kSignalled + how.number : how.number);
    };
    Runtime& runtime = run_.runtime;
    auto program = runtime.start({.name = "command of --run",
                                  .line = run_.fill(stop_.command, stop_.node),
                                  .output = print(std::cout, STDOUT_FILENO),
                                  .errors = print(std::cerr, STDERR_FILENO),
                                  .ended = ended});
    if (!program) throw std::runtime_error(program.error());
    program_ = std::move(program).value();
    program_->close_input();
    bool is_late = false;
    runtime.at(runtime.now() + kCommandMax, [&is_late] { is_late = true; });
    const std::optional<std::string> stopped = runtime.run_until([&] { return is_late; });
    throw std::runtime_error(stopped.value_or("the command did not exit within 60 simulated seconds"));
  }

  [[nodiscard]] int call_gdb() const {
    const std::size_t which = stop_.node;
    const int process = run_.runtime.snapshots()->hand_over(static_cast<tracer::HostId>(which));
    if (process == 0) throw std::runtime_error(run_.nodes[which] + " is not running at " + milliseconds_text(stop_.at));
    const auto image = run_.images.find(which);
    const std::string libraries = image == run_.images.end() ? "" : "-iex " + shell_quoted("set sysroot " + image->second) + " ";
    std::string command = "exec 3>&- 4>&- gdb -q -iex 'set debuginfod enabled off' " + libraries + "-p " + std::to_string(process);
    if (!stop_.gdb) command += " -batch >/dev/null 2>&1";
    if (!stop_.core.empty()) command += " -ex " + shell_quoted("gcore " + stop_.core);
    const run::Ending how = ending_of(std::system(command.c_str()));  // NOLINT(cert-env33-c): gdb needs the terminal
    if (how.has_status(kNotFound)) throw std::runtime_error("gdb is missing; on Debian, install it with apt-get install gdb");
    if (stop_.core.empty()) return how.has_status(0) ? 0 : kUnusable;
    if (!std::filesystem::exists(stop_.core)) throw std::runtime_error("gdb did not write " + stop_.core);
    const std::string program = std::filesystem::read_symlink("/proc/" + std::to_string(process) + "/exe").string();
    std::cerr << "To open the core file: gdb " << printable(libraries + shell_quoted(program) + " " + shell_quoted(stop_.core)) << '\n';
    return 0;
  }

  const DebuggerStop stop_;
  const InspectedRun run_;
  std::unique_ptr<Runtime::Program> program_;
};

}  // namespace

std::string DebuggerStop::text() const {
  std::string text = std::to_string(at) + " " + std::to_string(node) + (gdb ? " 1 " : " 0 ");
  for (const std::string* field : {&line, &files, &core, &done}) text += *field + kBetweenFields;
  return text + command;
}

void plan_debugger_stop(const InspectedRun& inspected) {
  const char* const text = std::getenv(DebuggerStop::kVariable);
  if (text == nullptr || inspected.runtime.snapshots() == nullptr) return;
  const DebuggerStop stop = stop_in(text);
  // It never returns, so it may go on with the runtime from inside a callback.
  inspected.runtime.planned_at(inspected.origin + stop.at, kRankOfStop, [stop, inspected] { Inspector(stop, inspected).arrive(); });
  if (stop.line.empty()) return;
  // A line is dated when the turn of its thread ends. The trace may have the name of the process before it.
  inspected.runtime.snapshots()->watch_output([stop, inspected, line = std::string()](tracer::HostId host, std::string_view bytes) mutable {
    if (host != stop.node || inspected.runtime.now() < inspected.origin + stop.at - DebuggerStop::kLineTakes) return;
    for (const char byte : bytes) {
      if (byte == '\n' && !line.empty() && stop.line.ends_with(line)) Inspector(stop, inspected).arrive();
      line = byte == '\n' ? "" : std::move(line) + byte;
    }
  });
}

}  // namespace clio

#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <sys/types.h>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/run/ending.hpp"

namespace clio {

/// How the command of a shell ended.
[[nodiscard]] run::Ending ending_of(int wait_status);

/// A command of the user's, run by /bin/sh, with pipes to its standard input and output, and from its standard error where that is wanted. It and all that it starts end with this object, and with this
/// process, however that ends.
class ClientProcess {
 public:
  using Environment = std::vector<std::pair<std::string, std::string>>;

  ClientProcess() = default;
  ClientProcess(ClientProcess&& other) noexcept { *this = std::move(other); }
  ClientProcess& operator=(ClientProcess&& other) noexcept;
  ~ClientProcess() { end(), close_errors(); }

  /// Where its standard error goes: to this process's, into a pipe, or into the pipe of its output.
  enum class Errors : std::uint8_t { passed_on, piped, with_output };
  /// Starts it, with variables on top of this process's. The error says why the system refuses another process.
  [[nodiscard]] static Result<ClientProcess, std::string> start(const std::string& command, const Environment& environment, Errors errors = Errors::passed_on);

  [[nodiscard]] int output() const { return output_; }
  /// The pipe of its standard error, which never blocks; -1: there is none. What the command wrote can be read from it after end(), too.
  [[nodiscard]] int errors() const { return errors_; }
  /// The pipe to its standard input, which never blocks; -1 after close_input(). SIGPIPE must be ignored.
  [[nodiscard]] int input() const { return input_; }
  void close_input();
  /// Sends a signal to all that the command has started, and itself.
  void signal(int number) const;
  /// As Runtime::Program::ask_to_end().
  void ask_to_end() const;
  /// The sockets that its processes hold (src/simulator/runtime/process_tree.hpp).
  [[nodiscard]] std::vector<std::uint64_t> sockets() const;
  /// The CPU time that these have used.
  [[nodiscard]] std::chrono::milliseconds cpu_time() const;

  /// Whether it has ended by itself.
  [[nodiscard]] bool ended();
  /// Ends it and all that it has started, and waits until they are gone.
  run::Ending end();

 private:
  void close_errors();

  pid_t guard_ = 0;
  int input_ = -1, output_ = -1, errors_ = -1;
  run::Ending how_ended_;
};

}  // namespace clio

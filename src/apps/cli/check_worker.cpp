// clio check-worker: one process runs many checks for the Go and Python modules, because a start costs more than a small check.
//
//   request:   "ARGUMENT_BYTES INPUT_BYTES\n", the arguments of `clio check` with a NUL after each, and the check's standard input
//   response:  "exit STATUS OUTPUT_BYTES ERROR_BYTES\n", the check's standard output, and its standard error
//
// The two streams are moved to the descriptors 3 and 4. With `--object pipe:3,4`, the model's queries therefore precede the response.
//
// Tested by tests/go/, tests/python/ and go/worker_test.go.
#include "src/apps/cli/check_worker.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <sstream>
#include <system_error>
#include <thread>
#include <vector>

#include "base/files/temporary.hpp"
#include "checker/platform/platform.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {
namespace {

constexpr int kRequestDescriptor = 3;
constexpr int kResponseDescriptor = 4;
constexpr int kHeaderBytesMax = 64;
constexpr std::chrono::milliseconds kLongCheck{100};  // a shorter check cannot have used much memory

void require_step(bool succeeded, const char* step) {
  if (!succeeded) throw std::system_error(errno, std::generic_category(), step);
}

/// Unlike a parent-death signal, this works if a script starts the worker, or if the thread that started it ends.
void exit_when_requests_close() {
  pollfd requests{.fd = kRequestDescriptor, .events = POLLHUP, .revents = 0};
  while (poll(&requests, 1, -1) < 0) continue;
  _exit(0);
}

/// Moves the requests and responses out of the checks' reach, and makes standard input an unnamed file.
void redirect_standard_streams() {
  require_step(dup2(STDIN_FILENO, kRequestDescriptor) >= 0, "cannot move standard input");
  require_step(dup2(STDOUT_FILENO, kResponseDescriptor) >= 0, "cannot move standard output");
  require_step(dup2(STDERR_FILENO, STDOUT_FILENO) >= 0, "cannot redirect standard output");
  const std::string name = temporary_file("");
  const int file = open(name.c_str(), O_RDWR | O_CLOEXEC);
  require_step(file >= 0, "cannot open a temporary file");
  unlink(name.c_str());
  require_step(dup2(file, STDIN_FILENO) >= 0, "cannot redirect standard input");
  close(file);
}

std::vector<std::string> receive_arguments(std::FILE* requests, std::size_t bytes) {
  std::string text(bytes, '\0');
  require_step(std::fread(text.data(), 1, bytes, requests) == bytes, "cannot read the arguments");
  std::vector<std::string> arguments{"check", "--no-counts"};
  std::istringstream words(text);
  for (std::string word; std::getline(words, word, '\0');) arguments.push_back(word);
  return arguments;
}

/// Replaces the contents of standard input with the next `bytes` of the request. Returns 0, or errno if they could not be stored.
int receive_input(std::FILE* requests, std::size_t bytes) {
  std::vector<char> block(std::min(bytes, std::size_t{1} << 16));
  lseek(STDIN_FILENO, 0, SEEK_SET);
  int error = 0;
  for (std::size_t left = bytes; left > 0;) {
    const std::size_t size = std::fread(block.data(), 1, std::min(left, block.size()), requests);
    require_step(size > 0, "cannot read the history");
    for (std::size_t done = 0; done < size && error == 0;) {
      const ssize_t written = write(STDIN_FILENO, block.data() + done, size - done);
      if (written < 0) error = errno;
      done += static_cast<std::size_t>(written);
    }
    left -= size;
  }
  require_step(ftruncate(STDIN_FILENO, error == 0 ? static_cast<off_t>(bytes) : 0) == 0, "cannot truncate a temporary file");
  lseek(STDIN_FILENO, 0, SEEK_SET);
  return error;
}

std::string response_with(int status, const std::string& output, const std::string& errors) {
  return "exit " + std::to_string(status) + " " + std::to_string(output.size()) + " " + std::to_string(errors.size()) + "\n" + output +
         errors;
}

/// On a full disk, the worker's own standard error cannot be written either.
std::string response_to_full_disk(int error) {
  return response_with(exit_status(ExitStatus::unusable), "",
                       "clio: cannot write the history to a temporary file: " + std::generic_category().message(error) + "\n");
}

std::string response_to(const std::vector<std::string>& arguments, const CommandLineRunner& run) {
  std::ostringstream out;
  std::ostringstream err;
  Console console{.out = out, .err = err};
  const int status = run(arguments, console);
  return response_with(status, out.str(), err.str());
}

}  // namespace

void serve_checks(const CommandLineRunner& run) {
  redirect_standard_streams();
  std::thread(exit_when_requests_close).detach();
  static std::FILE* const requests = fdopen(kRequestDescriptor, "r");  // closing it would end the process before an error is printed
  static std::FILE* const responses = fdopen(kResponseDescriptor, "w");
  require_step(requests != nullptr && responses != nullptr, "cannot open the standard streams");
  for (std::array<char, kHeaderBytesMax> header{}; std::fgets(header.data(), kHeaderBytesMax, requests) != nullptr;) {
    const auto began = std::chrono::steady_clock::now();
    char* rest = nullptr;
    const std::vector<std::string> arguments = receive_arguments(requests, std::strtoull(header.data(), &rest, 10));
    const int error = receive_input(requests, std::strtoull(rest, nullptr, 10));
    const std::string response = error == 0 ? response_to(arguments, run) : response_to_full_disk(error);
    require_step(std::fwrite(response.data(), 1, response.size(), responses) == response.size(), "cannot respond");
    require_step(std::fflush(responses) == 0, "cannot respond");
    if (std::chrono::steady_clock::now() - began < kLongCheck) continue;
    receive_input(requests, 0);
    platform::give_back_memory();
  }
}

}  // namespace clio

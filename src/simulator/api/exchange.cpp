// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/exchange.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <thread>

#include "base/sockets/timed_socket.hpp"
#include "src/simulator/api/response_fields.hpp"
#include "src/simulator/runtime/client_process.hpp"

namespace clio::api {
namespace {

using State = Response::State;

class Deadline {
 public:
  explicit Deadline(std::chrono::milliseconds timeout) : end_(std::chrono::steady_clock::now() + timeout) {}

  [[nodiscard]] std::chrono::milliseconds left() const {
    return std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now());
  }

 private:
  std::chrono::steady_clock::time_point end_;
};

/// Reads until the end of the output, the deadline, or more than a response may have.
std::string output_of(int pipe, const Deadline& deadline) {
  std::string output;
  std::array<char, 4096> buffer{};
  while (output.size() <= kResponseBytesMax && deadline.left().count() > 0) {
    pollfd readable{.fd = pipe, .events = POLLIN, .revents = 0};
    if (poll(&readable, 1, static_cast<int>(std::max<std::int64_t>(0, deadline.left().count()))) <= 0) continue;
    const ssize_t size = read(pipe, buffer.data(), buffer.size());
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) continue;
    if (size <= 0) break;
    output.append(buffer.data(), static_cast<std::size_t>(size));
  }
  return output;
}

/// Many programs log their result, so standard error is part of the response.
Response run_command(const std::string& command, std::chrono::milliseconds timeout) {
  const Deadline deadline(timeout);
  Result<ClientProcess, std::string> process = ClientProcess::start(command, {}, ClientProcess::Errors::piped);
  if (!process) return {State::unsent, process.error()};
  process->close_input();
  const std::string output = output_of(process->output(), deadline);
  if (output.size() > kResponseBytesMax) return response_of_command(0, output, "");
  while (!process->ended()) {
    if (deadline.left().count() <= 0) return {State::incomplete, "the command did not end in time"};
    std::this_thread::sleep_for(std::chrono::microseconds(200));
  }
  const run::Ending ending = process->end();
  if (ending.kind != run::Ending::Kind::exited) return {State::incomplete, "the command " + ending.text()};
  return response_of_command(ending.number, output, output_of(process->errors(), Deadline(timeout)));
}

Response exchange(const Api& api, Kind kind, const std::string& sent, const std::string& address, std::chrono::milliseconds timeout,
                  const Silence& silence) try {
  const Deadline deadline(timeout);
  systems::TimedSocket socket(address, static_cast<int>(timeout.count() / 2));  // that leaves time for another node
  socket.connect();
  socket.begin_requests();
  socket.start_timeout(deadline.left());
  socket.send(sent);

  std::string bytes;
  std::array<char, 16384> buffer{};
  for (;;) {
    const std::optional<std::size_t> size = deadline.left().count() > 0 ? socket.try_receive(buffer) : std::nullopt;
    bytes.append(buffer.data(), size.value_or(0));
    Response response = with_fields_set_aside(parse_response(api.protocol, bytes, size == 0U), api, kind);
    if (response.state == State::incomplete) {
      if (!size) return {State::incomplete, bytes.empty() ? "no response in time" : "no complete response in time"};
      if (size == 0U)
        return {State::incomplete,
                "the server closed the connection " + std::string(bytes.empty() ? "without a response" : "during its response")};
      continue;
    }
    const bool may_continue = api.protocol == Protocol::lines && response.has_arrived() && size > 0U;
    const std::chrono::milliseconds wait = may_continue ? std::min(silence(response), deadline.left()) : std::chrono::milliseconds(0);
    if (wait.count() <= 0) return response;
    socket.start_timeout(wait);
  }
} catch (const systems::Lost& lost) {
  return {lost.sent ? State::incomplete : State::unsent, lost.why.substr(address.size() + 2)};
}

}  // namespace

Response send_request(const Api& api, const Request& request, const Target& target, std::chrono::milliseconds timeout,
                      const Silence& silence) {
  const std::optional<std::string> sent = bytes_of(api, request, target);
  if (!sent) return {State::unsent, "the lines protocol does not support a key with a space or a control character"};
  return api.protocol == Protocol::command ? with_fields_set_aside(run_command(*sent, timeout), api, request.kind)
                                           : exchange(api, request.kind, *sent, target.address(), timeout, silence);
}

}  // namespace clio::api

#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/clients/client_errors.hpp"
#include "src/simulator/clients/client_protocol.hpp"
#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// The client process of one session. It receives one request at a time, and must respond before a deadline. A client that exits, misses
/// the deadline or writes unexpected output is killed, so that it cannot respond later. A new process can then be started.
class SessionClient {
 public:
  /// Explains why a request got no response. The client process no longer exists.
  struct Loss {
    std::string why;                         ///< a phrase that follows "the client", such as "exited with status 1"
    std::string garbled = {};                ///< the parse error, if the client's response was malformed; otherwise empty
    bool late = false;                       ///< true if the client missed its deadline
    std::optional<run::Ending> ending = {};  ///< set if the client exited by itself
    bool is_too_long = false;                ///< true if its response exceeded the limit
  };
  using Reply = Result<ClientAnswerLine, Loss>;
  /// Selects which output lines count as a response. With `any_line`, a line that cannot be parsed counts as the response `unknown`.
  enum class Accepts : std::uint8_t { answers, any_line };
  using Told = std::function<void(const std::string& text)>;

  /// `said` receives each line of the client's standard error. `lost_while_idle` receives the reason if the client fails between requests.
  SessionClient(Runtime& runtime, Told said, Told lost_while_idle);

  /// Starts the client. Returns an error if the operating system cannot create the process.
  [[nodiscard]] std::optional<std::string> start(Runtime::Command command);
  [[nodiscard]] bool running() const { return program_ != nullptr; }

  /// Sends the request, with the next id unless it has one. `then` is called once, asynchronously. Precondition: the client is running
  /// and idle.
  void ask(ClientRequestLine request, run::Time timeout, Accepts accepts, std::function<void(const Reply&)> then);
  /// Returns the request in flight or, if there is none, the most recent request.
  [[nodiscard]] const ClientRequestLine& request() const { return request_; }
  /// Returns the client's last response line.
  [[nodiscard]] const std::string& answered() const { return answered_; }
  /// Returns the nodes that the client contacted for the last request.
  [[nodiscard]] const run::Contacts& contacts() const { return contacts_; }

  /// Stops buffering the client's standard error. Without this call, standard error is buffered until the client's first response.
  void show_errors() { errors_.pass_on(); }
  /// Closes the client's input as a signal for the client to exit. From then on, only the callback `said` is still called.
  void dismiss();
  void kill();

 private:
  void take_output(std::string_view bytes);
  void take_line(const std::string& line);
  void lose(Loss loss);

  Runtime& runtime_;
  Told said_, lost_while_idle_;
  Alarm deadline_;
  ClientErrors errors_;
  std::string line_;  ///< the output since the last line break
  ClientRequestLine request_;
  std::string answered_;
  run::Contacts contacts_;
  Accepts accepts_ = Accepts::answers;
  std::function<void(const Reply&)> then_;  ///< empty while no request is in flight
  std::uint64_t starts_ = 0;
  std::uint64_t requests_ = 0;  ///< since the last start
  bool dismissed_ = false;
  std::unique_ptr<Runtime::Program> program_;
};

}  // namespace clio

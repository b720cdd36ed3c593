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

/// The client process of one session. It gets one request at a time and has a deadline for the answer. A client that ends, is late or
/// writes anything else is killed, so it cannot answer later. Then another one can be started.
class SessionClient {
 public:
  /// Why a request got no answer. The client is gone.
  struct Loss {
    std::string why;                         ///< continues "the client ..."
    std::string garbled = {};                ///< why its answer could not be understood; empty if that is not the reason
    bool late = false;                       ///< it missed its deadline
    std::optional<run::Ending> ending = {};  ///< it ended by itself
  };
  using Reply = Result<ClientAnswerLine, Loss>;
  /// With `any_line`, a line that cannot be understood counts as the answer `unknown`.
  enum class Accepts : std::uint8_t { answers, any_line };
  using Told = std::function<void(const std::string& text)>;

  /// `said` gets the lines of standard error. `lost_while_idle` is told why a client went that had no request.
  SessionClient(Runtime& runtime, Told said, Told lost_while_idle);

  /// The error says why the system refuses another process.
  [[nodiscard]] std::optional<std::string> start(Runtime::Command command);
  [[nodiscard]] bool running() const { return program_ != nullptr; }

  /// Numbers the request and sends it. `then` is called once, later. Precondition: it runs, and has no request.
  void ask(ClientRequestLine request, run::Time timeout, Accepts accepts, std::function<void(const Reply&)> then);
  /// The request in flight, or else the last one.
  [[nodiscard]] const ClientRequestLine& request() const { return request_; }
  /// The last line that it has answered, and the nodes that it has talked to for the last request.
  [[nodiscard]] const std::string& answered() const { return answered_; }
  [[nodiscard]] const run::Contacts& contacts() const { return contacts_; }

  /// Standard error is held back until a client has answered. This shows it now.
  void show_errors() { errors_.pass_on(); }
  /// Closes its input, so that it ends by itself. Only `said` is called after this.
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
  std::string line_;  ///< what it has written since the last line end
  ClientRequestLine request_;
  std::string answered_;
  run::Contacts contacts_;
  Accepts accepts_ = Accepts::answers;
  std::function<void(const Reply&)> then_;  ///< empty while no request is in flight
  std::uint64_t starts_ = 0;
  bool dismissed_ = false;
  std::unique_ptr<Runtime::Program> program_;
};

}  // namespace clio

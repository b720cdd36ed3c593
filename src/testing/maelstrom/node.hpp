#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/server_log.hpp"
#include "src/testing/maelstrom/run.hpp"

namespace clio::maelstrom {

/// Runs a node's program across all its restarts. It turns output lines into messages, and messages into input lines.
class Node {
 public:
  /// The objects that all nodes of a run share. They must outlive the nodes.
  struct Surroundings {
    Runtime& runtime;
    const Test& test;
    const Outputs& outputs;
    Network& network;
    Journal& journal;
    Mistakes& mistakes;
  };

  /// Throws std::runtime_error if the node's log file cannot be written.
  Node(const Surroundings& surroundings, Address address);
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  /// Passes each line that the node writes to its standard error to `watcher`.
  void watch_log(ServerLog::Watcher watcher) { log_.watch(std::move(watcher)); }
  /// Starts the program and sends it `init`. Returns an error if the process cannot be started. The callback `initialized` runs when the
  /// node replies, and must arrange for release() to be called.
  ///
  /// Until release(), incoming messages other than `init` and `topology` are queued. However, the node may need replies in order to
  /// initialise. So once it has sent a message to a node, messages from nodes bypass the queue. Likewise, once it has sent a message to a
  /// service, messages from services bypass the queue.
  [[nodiscard]] std::optional<std::string> start(std::function<void()> initialized);
  /// Delivers the messages that have been queued since start().
  void release();
  /// Kills the program and writes `why` to its log.
  void kill(const std::string& why);
  void set_paused(bool paused);

  [[nodiscard]] bool running() const { return program_ != nullptr; }
  /// True if the node is running, has not yet replied to `init`, and has not exceeded the time limit for that reply.
  [[nodiscard]] bool initializing() const { return running() && init_ == Init::asked; }
  [[nodiscard]] bool initialized() const { return running() && init_ == Init::answered; }
  /// True if a client's operation has reached the node after a restart.
  [[nodiscard]] bool asked_after_restart() const { return asked_after_restart_; }

  /// Looks for replies that are stuck in the node's output buffer. If the node has written nothing since it received a request, this
  /// function closes the node's standard input, which makes most programs exit and flush their output. Returns true if it closed the input;
  /// the caller should then let the node run briefly.
  bool probe();
  /// Stops the node permanently. Anything that it left unfinished, such as an incomplete line of output, is reported as a Mistake.
  void finish();

 private:
  enum class Init : std::uint8_t { asked, answered, overdue, refused };
  /// Tracks the requests of one type that the node has received, in order to detect replies with a wrong "dest".
  struct Requests {
    std::optional<Address> client;  ///< the last client that sent a request of this type
    bool from_others = false;       ///< true if a node or a service has also sent a request of this type
    bool answered = false;          ///< true if the node has replied to some client
    std::optional<Mistake> misdirected;
  };

  [[nodiscard]] std::string command_line() const;
  void ask_init(std::function<void()> initialized);
  void take_init_reply(const Message& reply, const std::function<void()>& initialized);
  void await_init();
  void note_unanswered_init();
  bool receive(const Message& message);
  void take_output(std::string_view bytes);
  void take_line(std::string_view line);
  void check_destination(const Message& message, std::string_view line);
  void ended(const run::Ending& ending);
  void forget_life();
  /// Returns the last lines of standard error, for a mistake's text. Empty if the node has logged nothing since its last start.
  [[nodiscard]] std::string last_errors() const;
  void note(Mistake mistake);
  [[nodiscard]] const std::string& name() const { return around_.network.name(address_); }

  Surroundings around_;
  Address address_;
  ServerLog log_;
  Alarm init_alarm_;
  std::size_t lines_ = 0, lives_ = 0;
  bool paused_ = false, probing_ = false, unflushed_ = false, asked_after_restart_ = false;
  std::map<std::string, Requests> requests_;  ///< by type

  // The following members describe the current process of the node.
  Init init_ = Init::asked;
  Address init_client_ = 0;
  Micros awake_since_ = 0;  ///< when the process started, or when its last pause ended
  std::optional<Mistake> wrong_init_reply_;
  bool holding_ = false;
  std::vector<Message> held_;
  bool wrote_to_peer_ = false, wrote_to_service_ = false;
  std::string unfinished_;                     ///< the incomplete last line of the output
  std::optional<Micros> silent_since_;         ///< the arrival time of the oldest client request that no output has followed
  std::unique_ptr<Runtime::Program> program_;  ///< declared last, because its callbacks use the other members
};

}  // namespace clio::maelstrom

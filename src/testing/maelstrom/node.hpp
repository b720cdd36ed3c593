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

/// A node's program over all its restarts: its lines become messages, and messages its lines.
class Node {
 public:
  /// What all nodes of a run share. It is borrowed.
  struct Surroundings {
    Runtime& runtime;
    const Test& test;
    const Outputs& outputs;
    Network& network;
    Journal& journal;
    Mistakes& mistakes;
  };

  /// Throws std::runtime_error if its log cannot be written.
  Node(const Surroundings& surroundings, Address address);
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  /// As ServerLog::watch(), of its standard error.
  void watch_log(ServerLog::Watcher watcher) { log_.watch(std::move(watcher)); }
  /// Starts the program and sends `init`. Once that is answered, `initialized` is called, and should lead to release(). Until then the node
  /// gets only init and topology, and the messages of peers or services once it has written to one. The error says why there is no process.
  [[nodiscard]] std::optional<std::string> start(std::function<void()> initialized);
  /// Hands over the messages that have waited since the start.
  void release();
  /// `why` goes into its log.
  void kill(const std::string& why);
  void set_paused(bool paused);

  [[nodiscard]] bool running() const { return program_ != nullptr; }
  /// Whether the node runs, and still has time to answer `init`.
  [[nodiscard]] bool initializing() const { return running() && init_ == Init::asked; }
  [[nodiscard]] bool initialized() const { return running() && init_ == Init::answered; }
  /// Whether a client's operation has reached it in a later life than its first.
  [[nodiscard]] bool asked_after_restart() const { return asked_after_restart_; }

  /// If the node has been silent since a request, closes its input. Most programs then exit and flush their output, which shows whether
  /// replies were stuck there. Returns whether it did; the caller then lets the node run for a moment.
  bool probe();
  /// Ends the node for good, and names what it has left undone.
  void finish();

 private:
  enum class Init : std::uint8_t { asked, answered, overdue, refused };
  /// What is known of one type of request, to notice replies that go to the wrong place.
  struct Requests {
    std::optional<Address> client;  ///< the last that sent one
    bool from_others = false;       ///< a node or a service has sent one too
    bool answered = false;          ///< to some client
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
  /// Further lines for a mistake; empty if this life has logged nothing.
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

  // Of one life.
  Init init_ = Init::asked;
  Address init_client_ = 0;
  Micros awake_since_ = 0;  ///< the start, or the end of the last pause
  std::optional<Mistake> wrong_init_reply_;
  bool holding_ = false;
  std::vector<Message> held_;
  bool wrote_to_peer_ = false, wrote_to_service_ = false;
  std::string unfinished_;                     ///< the line that it is writing
  std::optional<Micros> silent_since_;         ///< the first request of a client since its last line
  std::unique_ptr<Runtime::Program> program_;  ///< last, because its callbacks use the other members
};

}  // namespace clio::maelstrom

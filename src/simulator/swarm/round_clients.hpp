#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "src/simulator/scenario/workload.hpp"

namespace clio::run {

/// Drives the clients of a run that is divided into rounds (rounds.hpp). The clients send requests only when a round needs them. The
/// workload generates the requests.
class RoundClients {
 public:
  /// A callback that schedules an operation of an idle session. If the callback is empty, the sessions follow a fixed plan instead, and
  /// this class sends nothing.
  using Send = std::function<void(const Call&)>;

  /// Borrows the workload. A session waits for `pause` after an operation that did not succeed.
  RoundClients(const Workload& workload, Random random, Time pause, Send send);

  /// Whether the workload has operations left.
  [[nodiscard]] bool can_ask() const { return send_ && sent_ < workload_.operations; }
  /// Makes some idle sessions send one request each. The requests are either all updates or all reads.
  void burst(Time now);
  /// Makes one idle session send a request, and returns the request. Returns nullopt if all sessions are busy.
  std::optional<Call> ask_once(Time now);
  /// Tries to get a stale read from the former leader `node`. Each idle session whose last response came from `node` reads the most
  /// recently updated key, with the given probability. Returns false if no session reads.
  bool read_from_former_leader(Time now, Node node, double probability);
  /// Makes some sessions send requests continuously.
  void keep_asking(Time now);
  /// Sends updates continuously, from one session at a time.
  void keep_updating(Time now);
  /// Reads all keys that may have been written, using one session at a time, until has_read_all() is true. Starts with the session whose
  /// client is configured to use `node`, if that session is idle.
  void read_all(Time now, Node node);
  [[nodiscard]] bool has_read_all() const { return to_read_.empty(); }
  /// Stops keep_asking(), keep_updating() and read_all().
  void rest() { task_ = Task::none; }

  /// Reports that an operation has ended. `heard` are the nodes that responded to it.
  void ended(Time now, const Call& call, bool succeeded, NodeSet heard);

 private:
  enum class Task : std::uint8_t { none, ask, update, read_all };
  struct SessionState {
    bool is_busy = false;
    bool has_task = false;
    NodeSet heard = {};
  };

  void give(Time now, Task task, const std::vector<std::size_t>& sessions);
  void go_on(Time at, std::size_t session);
  void ask(Time at, std::size_t session, bool reads);
  void send(Time at, Call call);
  [[nodiscard]] std::vector<std::size_t> some_sessions(std::size_t count);
  [[nodiscard]] std::size_t first_idle(std::size_t from) const;

  const Workload& workload_;
  CallDraw draw_;
  Random random_;
  const Time pause_;
  const Send send_;
  std::vector<SessionState> sessions_;
  std::size_t sent_ = 0;
  Task task_ = Task::none;
  Key newest_ = 0;         ///< the key of the last acknowledged update
  std::set<Key> written_;  ///< the keys to which any update was sent
  std::set<Key> unread_;   ///< the registers that have not been read since their last acknowledged update
  std::set<Key> to_read_;
};

}  // namespace clio::run

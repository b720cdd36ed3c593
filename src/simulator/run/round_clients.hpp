#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "src/simulator/run/workload.hpp"

namespace clio::run {

/// The clients of a run in rounds. They ask only when they are told to, and what they ask is drawn from the workload.
class RoundClients {
 public:
  /// Gets a call of an idle session, for a time in the future. Empty: the sessions follow a plan, and nothing is asked here.
  using Send = std::function<void(const Call&)>;

  /// It borrows the workload. A session rests for `pause` after a call that did not succeed.
  RoundClients(const Workload& workload, Random random, Time pause, Send send);

  /// Whether the workload has operations left.
  [[nodiscard]] bool can_ask() const { return send_ && sent_ < workload_.operations; }
  /// Some idle sessions all update, or all read.
  void burst(Time now);
  /// Each idle session that has last heard from the node reads the newest key, with this probability. False if none does.
  bool read_from_former_leader(Time now, Node node, double probability);
  /// Some sessions ask again and again.
  void keep_asking(Time now);
  /// One session at a time updates, again and again.
  void keep_updating(Time now);
  /// One session at a time reads the keys that may have been written, until has_read_all(). That beside the node begins.
  void read_all(Time now, Node node);
  [[nodiscard]] bool has_read_all() const { return to_read_.empty(); }
  /// Ends the last three.
  void rest() { task_ = Task::none; }

  /// A call is over. `heard` are the nodes that have answered it.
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
  Key newest_ = 0;         ///< of the last acknowledged update
  std::set<Key> written_;  ///< any update was sent
  std::set<Key> unread_;   ///< registers with an acknowledged update that no read has followed
  std::set<Key> to_read_;
};

}  // namespace clio::run

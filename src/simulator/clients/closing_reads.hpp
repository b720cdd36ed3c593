#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Decides which reads are sent at the end of a run with clients (the "closing reads"). Each session reads each key once, and retries the
/// read if the key was updated and has no successful final read yet. A queue is drained first. After the faults, the store must serve a
/// read of each updated key, and respond to each session, within Scenario::liveness. In this class, `place` is the index of a session.
class ClosingReads {
 public:
  struct Read {
    ClientRequestLine request;
    bool final = false;  ///< whether the history marks the read as final
  };

  /// `replicas` is the number of distinct nodes that should respond for each key. If it is 0, one response is enough.
  ClosingReads(ClientRequests& requests, const run::Scenario& config, std::size_t replicas);

  /// Reports that the run may add up to `count` more updates. The total limits how many dequeues are sent to drain a queue.
  void allow_updates(std::size_t count) { dequeues_max_ += count; }
  /// Reports that an update of the key was acknowledged.
  void updated(std::size_t key) { keys_[key].updated = true; }
  /// Schedules the first reads for `when`. If `marks_final` is false, the history does not mark the reads as final, and only
  /// await_answers() causes retries.
  void begin(run::Time when, bool marks_final) { last_answer_ = when, marks_final_ = marks_final; }
  /// Schedules another pass for `when`, in which each session reads each key `reads[key]` times.
  void repeat(run::Time when, const std::vector<int>& reads);
  /// Retries the reads of each updated key until a read gets a response, or until the time `until`. If no key was updated, retries the
  /// reads of the first key instead.
  void await_answers(run::Time until);
  /// Returns the keys for which await_answers() got no response.
  [[nodiscard]] std::vector<std::size_t> unreadable_keys() const;
  /// True if the store may just be slow: every closing read had an unknown outcome, and none of them ended immediately with an error.
  [[nodiscard]] bool seems_slow() const;
  /// Reports that a closing read of the key did not succeed. `error` contains its status and reason.
  void failed(std::size_t key, std::string error, run::Time took);
  [[nodiscard]] const std::string& last_error(std::size_t key) const { return keys_[key].last_error; }
  /// True if await_answers() was called and all closing reads of the session had an unknown outcome, neither `ok` nor `fail`.
  [[nodiscard]] bool is_silent(std::size_t place) const { return awaited_until_ && sessions_[place].asked && !sessions_[place].heard; }
  /// Reports that a closing read of the session returned `ok` or `fail`.
  void heard(std::size_t place) { sessions_[place].heard = true; }

  /// Returns the session's next read of the key, or `nullopt` if no further read is needed. `tries` counts its attempts so far.
  [[nodiscard]] std::optional<Read> next(run::Time now, std::size_t place, std::size_t key, int tries);
  /// Reports that a final read succeeded.
  void read(run::Time now, std::size_t place, std::size_t key, const std::optional<Value>& node);
  /// Reports a successful dequeue while a queue is being drained. `value` is null if the queue was empty. Returns true if the session's
  /// count of tries should be reset.
  [[nodiscard]] bool dequeued(run::Time now, std::size_t key, const Value& value);
  /// Finds the updated key whose final reads were served by the fewest distinct nodes. Returns that number if it is less than `replicas`.
  [[nodiscard]] std::optional<std::size_t> too_few_nodes() const;
  [[nodiscard]] bool lacks_answer(std::size_t key) const { return keys_[key].updated && !keys_[key].answered; }
  /// True if the session's last response for the key is from an earlier pass.
  [[nodiscard]] bool is_outdated(std::size_t place, std::size_t key) const { return keys_[key].outdated.contains(place); }
  [[nodiscard]] bool awaits_answer(std::size_t place, std::size_t key) const {
    return lacks_answer(key) || is_silent(place) || is_outdated(place, key);
  }

 private:
  struct Key {
    bool updated = false, answered = false, drained = false;
    bool asked = false, heard = false;  ///< whether any closing read or dequeue was sent, and whether any succeeded
    std::vector<Value> nodes;           ///< the nodes that served a final read
    std::string last_error;
    int reads = 1;  ///< the minimum number of reads per session in this pass
    /// The sessions whose latest read of the key was in this pass (`readers`), or in an earlier pass (`outdated`).
    std::set<std::size_t> readers, outdated;
  };

  struct Session {
    bool asked = false, heard = false;
  };

  /// True if the key was updated and still needs final reads, because too few nodes have served one.
  [[nodiscard]] bool is_incomplete(std::size_t key) const;

  ClientRequests& requests_;
  std::vector<Key> keys_;
  std::vector<Session> sessions_;
  std::size_t replicas_;
  std::size_t dequeues_max_;  ///< limits the draining, because a broken queue may never become empty
  std::size_t dequeues_ = 0;
  run::Time silence_max_;      ///< reads are no longer retried after this long without a response
  run::Time last_answer_ = 0;  ///< the time of the last response or, if there is none, the time at which the first read was due
  std::optional<run::Time> awaited_until_;
  bool marks_final_ = false;
  bool failed_at_once_ = false;  ///< true if any closing read failed immediately
};

}  // namespace clio

#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Decides which reads the clients send at the end of a run (the closing reads). Each session reads each key; a queue is drained first. If
/// the servers have recovered, the history marks these reads as final, and the reads of an updated key are retried until one succeeds
/// or a retry limit is reached.
///
/// The reads also test availability. Within Scenario::liveness after the faults, the store must serve a read of each updated key and
/// respond to each session. In this class, `place` is the index of a session.
class ClosingReads {
 public:
  struct Read {
    ClientRequestLine request;
    bool final = false;
  };

  /// `replicas` is the number of distinct nodes that should respond for each key. If it is 0, one response is enough.
  ClosingReads(ClientRequests& requests, const run::Scenario& config, std::size_t replicas);

  /// Call this if the run may send `count` more updates. Allows `count` more dequeues for draining, in case the updates are enqueues.
  void allow_updates(std::size_t count) { dequeues_max_ += count; }
  /// Call this when an update of the key has been acknowledged.
  void updated(std::size_t key) { keys_[key].updated = true; }
  /// Schedules the first reads for `when`. `marks_final` says whether the history marks them as final reads. Reads that are not final are
  /// retried only after a call to await_answers().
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
  /// Call this when a closing read of the key has not succeeded. `error` contains the read's status and reason.
  void failed(std::size_t key, std::string error, run::Time took);
  [[nodiscard]] const std::string& last_error(std::size_t key) const { return keys_[key].last_error; }
  /// True if the store has not responded to any closing read of the session, not even with `fail`. Always false before await_answers().
  [[nodiscard]] bool is_silent(std::size_t place) const { return awaited_until_ && sessions_[place].asked && !sessions_[place].heard; }
  /// Call this when a closing read of the session has returned `ok` or `fail`.
  void heard(std::size_t place) { sessions_[place].heard = true; }

  /// Returns the session's next read of the key, or `nullopt` if none is needed. `tries` counts the session's earlier reads of the key.
  [[nodiscard]] std::optional<Read> next(run::Time now, std::size_t place, std::size_t key, int tries);
  /// Call this when a final read has succeeded.
  void read(run::Time now, std::size_t place, std::size_t key, const std::optional<Value>& node);
  /// Call this when a dequeue that drains a queue has succeeded. `value` is null if the queue was empty. Returns true while the limit on
  /// dequeues is not exceeded. The caller then resets `tries` (see next()), so that successful dequeues do not use up the retries.
  [[nodiscard]] bool dequeued(run::Time now, std::size_t key, const Value& value);
  /// Counts the distinct nodes that served final reads of each updated key. Returns the lowest count if it is less than `replicas`.
  [[nodiscard]] std::optional<std::size_t> too_few_nodes() const;
  [[nodiscard]] bool lacks_answer(std::size_t key) const { return keys_[key].updated && !keys_[key].answered; }
  /// True if the session has read the key in an earlier pass (see repeat()), but not yet in the current pass.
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
    /// The sessions that have read the key in this pass (`readers`), and those that have read it only in earlier passes (`outdated`).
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
  run::Time silence_max_;      ///< how long to keep retrying reads while no response arrives
  run::Time last_answer_ = 0;  ///< the time of the last response or, if there is none, the time at which the first read was due
  std::optional<run::Time> awaited_until_;
  bool marks_final_ = false;
  bool failed_at_once_ = false;  ///< true if any closing read failed immediately
};

}  // namespace clio

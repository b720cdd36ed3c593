#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/simulator/clients/client_requests.hpp"

namespace clio {

/// Decides which reads end a run with clients. Each session reads each key once. It reads again while a key that was updated lacks a
/// final read. A queue is drained first. A store that has recovered gets `liveness` to answer for each such key, and to each session.
class ClosingReads {
 public:
  struct Read {
    ClientRequestLine request;
    bool final = false;  ///< whether it is marked so in the history
  };

  /// `replicas` is how many different nodes shall answer for each key; 0: one answer is enough.
  ClosingReads(ClientRequests& requests, const run::Scenario& config, std::size_t replicas);

  /// The run has up to so many further updates.
  void allow_updates(std::size_t count) { dequeues_max_ += count; }
  /// An update of the key was acknowledged.
  void updated(std::size_t key) { keys_[key].updated = true; }
  /// The first reads are due `when`. Unless they may be marked final, none is repeated.
  void begin(run::Time when, bool marks_final) { last_answer_ = when, marks_final_ = marks_final; }
  /// Another pass is due `when`, in which each session reads each key so many times.
  void repeat(run::Time when, const std::vector<int>& reads);
  /// Until then, the reads of an updated key are repeated as long as none is answered. If no key was updated, the first stands in.
  void await_answers(run::Time until);
  /// The keys for which answers were awaited in vain.
  [[nodiscard]] std::vector<std::size_t> unreadable_keys() const;
  /// Whether more time might help: no closing read got `ok` or `fail`, and none got an error at once.
  [[nodiscard]] bool seems_slow() const;
  /// A closing read of the key did not succeed. `error` has its status and reason.
  void failed(std::size_t key, std::string error, run::Time took);
  [[nodiscard]] const std::string& last_error(std::size_t key) const { return keys_[key].last_error; }
  /// Whether answers are awaited, and all closing reads of the session have stayed unknown. `fail` is an answer.
  [[nodiscard]] bool is_silent(std::size_t place) const { return awaited_until_ && sessions_[place].asked && !sessions_[place].heard; }
  /// A closing read of the session got the answer `ok` or `fail`.
  void heard(std::size_t place) { sessions_[place].heard = true; }

  /// The next read of a session that has read the key `tries` times. Nothing if it is done with the key.
  [[nodiscard]] std::optional<Read> next(run::Time now, std::size_t place, std::size_t key, int tries);
  /// A final read was answered.
  void read(run::Time now, std::size_t place, std::size_t key, const std::optional<Value>& node);
  /// A dequeue of the drain was answered; null means that the queue was empty. True if the session's tries start anew.
  [[nodiscard]] bool dequeued(run::Time now, std::size_t key, const Value& value);
  /// The fewest different nodes that have answered the final reads of an updated key, if that is less than `replicas`.
  [[nodiscard]] std::optional<std::size_t> too_few_nodes() const;
  [[nodiscard]] bool lacks_answer(std::size_t key) const { return keys_[key].updated && !keys_[key].answered; }
  /// Whether the session's last answer for the key is from an earlier pass.
  [[nodiscard]] bool is_outdated(std::size_t place, std::size_t key) const { return keys_[key].outdated.contains(place); }
  [[nodiscard]] bool awaits_answer(std::size_t place, std::size_t key) const {
    return lacks_answer(key) || is_silent(place) || is_outdated(place, key);
  }

 private:
  struct Key {
    bool updated = false, answered = false, drained = false;
    bool asked = false, heard = false;  ///< by any closing read or dequeue
    std::vector<Value> nodes;           ///< those that have answered a final read
    std::string last_error;
    int reads = 1;                            ///< by each session in this pass, at least
    std::set<std::size_t> readers, outdated;  ///< the sessions whose last answer is from this pass, and from an earlier one
  };

  struct Session {
    bool asked = false, heard = false;
  };

  /// Whether another final read of the key would add evidence.
  [[nodiscard]] bool is_incomplete(std::size_t key) const;

  ClientRequests& requests_;
  std::vector<Key> keys_;
  std::vector<Session> sessions_;
  std::size_t replicas_;
  std::size_t dequeues_max_;  ///< a broken queue may never get empty
  std::size_t dequeues_ = 0;
  run::Time silence_max_;      ///< reads are not repeated once none was answered for so long
  run::Time last_answer_ = 0;  ///< or else when the first read was due
  std::optional<run::Time> awaited_until_;
  bool marks_final_ = false;
  bool failed_at_once_ = false;  ///< any closing read
};

}  // namespace clio

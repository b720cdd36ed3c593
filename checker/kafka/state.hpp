#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/kafka/calls.hpp"

// The state that examine.cpp keeps for each key and each client. A *blind* poll is a poll whose response is not in the history.
namespace clio::kafka {

/// A message at an offset, and the first operation that showed it there.
struct Sighting {
  Offset offset = 0;
  const Value* message = nullptr;
  OpId op = kNoOp;
};

struct Message {
  OpId send = kNoOp;  ///< the message's send; a send that did not fail is preferred
  std::optional<Sighting> first;
  bool polled = false, displaces = false, duplicated = false;
};

struct Log {
  std::map<Offset, Sighting> known;
  std::map<Value, Message> messages;
  std::multimap<Offset, Sighting> unpolled;  ///< acknowledged messages that were not polled; removed once reported as lost
  std::optional<Sighting> highest_polled;
  Offset highest_final = -1;  ///< the highest offset that a final poll returned
  /// Tracks the highest offset that can have been committed. Each entry is a poll that raised this limit, and the new limit. A blind poll
  /// raises the limit to kOffsetMax.
  std::vector<std::pair<OpId, Offset>> commits;
  bool blind = false;

  /// The offset at which a client stopped making progress: the last of its final polls returned no message for any key.
  struct Stall {
    OpId assign = kNoOp, poll = kNoOp;
    Offset asked = 0;
  };
  std::multimap<Offset, Stall> stalls;  ///< indexed by the requested offset
};

/// A client's position in one key's log.
struct Position {
  std::optional<Offset> next = {};  ///< the next offset to request; exact only while `blind_polls` equals Client::blind_polls
  std::size_t blind_polls = 0;
  OpId since = kNoOp;                    ///< the assign or poll from which `next` is known
  std::optional<Sighting> highest = {};  ///< the message with the highest offset that was polled since the key was assigned
  bool emptied = false;                  ///< true if a poll returned an empty list after `highest` was polled
};

struct Client {
  std::map<std::string, Position> positions;
  std::vector<std::string> new_keys;  ///< the keys assigned since the client's last blind poll
  std::size_t blind_polls = 0;
  OpId rewind = kNoOp;      ///< the assign operation after which the client's polls count as final reads
  OpId empty_poll = kNoOp;  ///< the last poll with a recorded response, if it returned no message
  std::size_t blind_before_empty_poll = 0;

  struct Sent {
    Sighting sighting;
    std::size_t assigns;  ///< Client::assigns at the time of the send, plus the later assigns that included the key
  };
  std::map<std::string, Sent> sent;  ///< the last acknowledged send by key
  std::size_t assigns = 0;
};

}  // namespace clio::kafka

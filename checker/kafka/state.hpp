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
  OpId send = kNoOp;  ///< the operation that sent the message; a failed send only if all attempts failed
  std::optional<Sighting> first;
  bool polled = false, displaces = false, duplicated = false;
};

struct Log {
  std::map<Offset, Sighting> known;
  std::map<Value, Message> messages;
  std::multimap<Offset, Sighting> unpolled;  ///< acknowledged messages that were not polled; removed once reported as lost
  std::optional<Sighting> highest_polled;
  Offset highest_final = -1;  ///< the highest offset that a final poll returned
  /// An upper bound on the offsets that clients may have committed. There is one entry for each poll that raised the bound, with the
  /// bound's new value. A blind poll raises it to kOffsetMax.
  std::vector<std::pair<OpId, Offset>> commits;
  bool blind = false;

  /// A client that seems to have reached the end of the log: its last final poll requested the offset `asked`, and returned no messages.
  struct Stall {
    OpId assign = kNoOp, poll = kNoOp;
    Offset asked = 0;
  };
  std::multimap<Offset, Stall> stalls;  ///< indexed by the requested offset
};

/// A client's position in one key's log.
struct Position {
  /// The next offset to request. If `blind_polls` differs from Client::blind_polls, a blind poll may have advanced the client further.
  std::optional<Offset> next = {};
  std::size_t blind_polls = 0;           ///< the value of Client::blind_polls when `next` was set
  OpId since = kNoOp;                    ///< the assign or poll that set `next`
  std::optional<Sighting> highest = {};  ///< the message with the highest offset that was polled since the key was assigned
  bool emptied = false;                  ///< true if a poll returned an empty list after `highest` was polled
};

struct Client {
  std::map<std::string, Position> positions;
  std::vector<std::string> new_keys;  ///< the keys assigned since the client's last blind poll
  std::size_t blind_polls = 0;
  OpId rewind = kNoOp;      ///< the latest assign, if it seeks to offset 0; the polls after it count as final reads
  OpId empty_poll = kNoOp;  ///< the last poll with a recorded response, if it returned no message
  std::size_t blind_before_empty_poll = 0;

  struct Sent {
    Sighting sighting;
    /// Maelstrom compares later sends with this one only while the key stays assigned to the client. This count equals Client::assigns
    /// until an assign omits the key, and is lower from then on.
    std::size_t assigns;
  };
  std::map<std::string, Sent> sent;  ///< the last acknowledged send by key
  std::size_t assigns = 0;
};

}  // namespace clio::kafka

#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/kafka/calls.hpp"

// What examine.cpp keeps of each key and each client. Its essay says what a blind poll is.
namespace clio::kafka {

/// A message at an offset, and the first operation that showed it there.
struct Sighting {
  Offset offset = 0;
  const Value* message = nullptr;
  OpId op = kNoOp;
};

struct Message {
  OpId send = kNoOp;  ///< a failed one only if there is no other
  std::optional<Sighting> first;
  bool polled = false, displaces = false, duplicated = false;
};

struct Log {
  std::map<Offset, Sighting> known;
  std::map<Value, Message> messages;
  std::multimap<Offset, Sighting> unpolled;  ///< acknowledged messages; a lost one leaves when it is reported
  std::optional<Sighting> highest_polled;
  Offset highest_final = -1;  ///< that a final poll returned
  /// The polls that raised the highest offset that may be committed, with that offset. A blind poll raises it to kOffsetMax.
  std::vector<std::pair<OpId, Offset>> commits;
  bool blind = false;

  /// A client's last final poll, which returned no message of any key.
  struct Stall {
    OpId assign = kNoOp, poll = kNoOp;
    Offset asked = 0;
  };
  std::multimap<Offset, Stall> stalls;  ///< by the offset that it asked for
};

/// Where a client stands in one key.
struct Position {
  std::optional<Offset> next = {};  ///< what it asks for; exact only while the client has `blind_polls`
  std::size_t blind_polls = 0;
  OpId since = kNoOp;                    ///< the assign or poll that shows `next`
  std::optional<Sighting> highest = {};  ///< of what it polled since it got the key
  bool emptied = false;                  ///< a poll returned an empty list after `highest`
};

struct Client {
  std::map<std::string, Position> positions;
  std::vector<std::string> new_keys;  ///< keys that it got since its last blind poll
  std::size_t blind_polls = 0;
  OpId rewind = kNoOp;      ///< the assign that made its polls final
  OpId empty_poll = kNoOp;  ///< its last poll with an answer, if that has no message
  std::size_t blind_before_empty_poll = 0;

  struct Sent {
    Sighting sighting;
    std::size_t assigns;  ///< the client's count then, plus the later assigns that had the key
  };
  std::map<std::string, Sent> sent;  ///< the last acknowledged send by key
  std::size_t assigns = 0;
};

}  // namespace clio::kafka

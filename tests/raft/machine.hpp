// The entries of the Raft log, and the state machine that applies them.
#pragma once

#include <bit>
#include <map>
#include <string>
#include <utility>

#include "tests/raft/options.hpp"

namespace raftkv {

inline constexpr Number kNodesMax = 9, kFirstLife = 1;

enum Operation : Number { kNothing, kRead, kWrite, kCas, kAppend, kAdd, kRemove, kFinalize, kListMembers };
enum Message : Number { kAskVote = 1, kVote, kEntries, kSnapshot, kAck, kRequest };
enum Answer : Number { kDone = 1, kRefused, kInDoubt };

/// A log entry. In a membership change, `key` is the node, `expected` is its incarnation (see Name), and `value` is a bit mask of the new
/// membership.
struct Entry {
  Number term = 0, client = 0, sequence = 0, operation = kNothing, key = 0, expected = 0, value = 0;
  /// If nonzero, the write appends to the key's values instead of replacing them. The flag is for testing upgrades: version 2 of this
  /// program (Options::version) encodes kAppend with it, and version 1 ignores it.
  Number keeps = 0;

  static Entry from(Reader& in) {
    Entry entry{in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next(), in.next()};
    if (options.version < 2) entry.keeps = 0;
    return entry;
  }
  [[nodiscard]] Numbers numbers() const { return {term, client, sequence, operation, key, expected, value, keeps}; }
  [[nodiscard]] bool is_change() const { return operation == kAdd || operation == kRemove; }
};

/// Identifies one incarnation ("life") of a node. A node whose directory was wiped gets a new life and counts as a different member.
struct Name {
  Number node = kNobody, life = 0;
};

struct Members {
  Number changes = 0, bits = 0;
  Numbers lives = Numbers(kNodesMax, kFirstLife);  ///< the life of each node; a non-member keeps its most recent life

  [[nodiscard]] Number size() const { return std::popcount(static_cast<std::uint64_t>(bits)); }
  [[nodiscard]] bool has(Number node) const { return (bits >> node & 1) != 0; }
  [[nodiscard]] bool has(Name name) const { return has(name.node) && lives[name.node] == name.life; }

  void apply(const Entry& entry) {
    if (!entry.is_change()) return;
    ++changes;
    bits = entry.value;
    if (entry.operation == kAdd) lives[entry.key] = entry.expected;
  }

  [[nodiscard]] std::string text() const {
    std::string text;
    for (Number node = 0; node < kNodesMax; ++node) {
      if (has(node)) (text += text.empty() ? "" : " ") += std::to_string(node);
    }
    return text;
  }
};

/// The state machine. A register is a list of at most one value. A request takes effect once, even if the log contains it several times.
struct Machine {
  struct Session {
    Number sequence = 0, result = 0;
  };
  Number index = 0, term = 0, digest = 0;  ///< index and term of the last applied entry; hash of all updates that were applied
  Number finalized = 0;                    ///< nonzero once the upgrade to version 2 is final, which permits the new formats
  Members members;
  std::map<Number, Numbers> values;  ///< by key
  std::map<Number, Session> sessions;

  [[nodiscard]] bool has_applied(const Entry& entry) const {
    const auto found = sessions.find(entry.client);
    return found != sessions.end() && found->second.sequence >= entry.sequence;
  }

  void apply(const Entry& entry) {
    ++index;
    term = entry.term;
    members.apply(entry);
    if (entry.operation == kFinalize) finalize();
    if (entry.operation < kWrite || entry.operation > kAppend || has_applied(entry)) return;
    Numbers& list = values[entry.key];
    const bool succeeds = entry.operation != kCas || entry.expected == (list.empty() ? 0 : list.back());
    if (succeeds && entry.operation != kAppend && (entry.keeps == 0 || options.version < 2)) list.clear();
    if (succeeds) list.push_back(entry.value);
    sessions[entry.client] = {entry.sequence, succeeds};
    digest = mixed(mixed(mixed(digest, entry.key), entry.value), static_cast<Number>(list.size()));
  }

  void finalize() {
    if (options.version < 2) fatal("the cluster is finalized, and needs v2");
    finalized = 1;
  }

  /// Serializes the state. If `packed` is true, each value is stored as the difference from the previous value. Only version 2 of this
  /// program understands that format; version 1 misreads it as unpacked.
  [[nodiscard]] Numbers numbers(bool packed) const {
    Numbers all{index, term, digest, finalized, packed, members.changes, members.bits};
    all.insert(all.end(), members.lives.begin(), members.lives.end());
    all.push_back(static_cast<Number>(sessions.size()));
    for (const auto& [client, session] : sessions) all.insert(all.end(), {client, session.sequence, session.result});
    Number before = 0;
    for (const auto& [key, list] : values) {
      all.insert(all.end(), {key, static_cast<Number>(list.size())});
      for (const Number value : list) all.push_back(packed ? value - std::exchange(before, value) : value);
    }
    return all;
  }

  static Machine from(Reader& in) {
    Machine machine{in.next(), in.next(), in.next(), 0, {}, {}, {}};
    if (in.next() != 0) machine.finalize();
    const bool packed = in.next() != 0 && options.version == 2;
    machine.members = {in.next(), in.next()};
    for (Number& life : machine.members.lives) life = in.next();
    for (Number count = in.next(); count > 0; --count) {
      Session& session = machine.sessions[in.next()];
      session = {in.next(), in.next()};
    }
    for (Number before = 0; !in.done();) {
      Numbers& list = machine.values[in.next()];
      for (Number count = in.next(); count > 0; --count) list.push_back(before = in.next() + (packed ? before : 0));
    }
    return machine;
  }
};

}  // namespace raftkv

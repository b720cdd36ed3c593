// Finds the faults of a kafka history (docs/models.md). The definitions are those of Maelstrom's documentation of the workload.
//
// Offsets say where each message stands, so there is no order to search for. The first pass collects each key's log from acknowledged
// sends and from polls. The second follows every client's positions and holds its polls against the logs. What remains are committed
// offsets and the messages that nobody polled.
//
// A poll is *blind* if the history does not show its answer. It may have returned and committed any messages of the client's keys, also if
// it failed, because the commit that follows the poll is part of the operation. So a position is *exact* only until the next blind poll.
//
// Cost: O(n log n) in the operations and polled messages. Tested by tests/checker/kafka/model_test.cpp and reference_test.cpp.
#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "checker/history/user_object.hpp"
#include "checker/kafka/calls.hpp"
#include "checker/kafka/kafka.hpp"
#include "checker/kafka/state.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/wording/describe.hpp"

namespace clio::kafka {
namespace {

constexpr Offset kOffsetMax = std::numeric_limits<Offset>::max();

constexpr std::string_view kCheckerCrashes = "Maelstrom's checker crashes on a message that nobody sent, and reports unknown";
constexpr std::string_view kFirstPoll = "Maelstrom does not compare a poll with the offsets that it requested";
constexpr std::string_view kEmptyPoll = "Maelstrom forgets a client's position when a poll returns an empty list";
constexpr std::string_view kAssignBetween = "Maelstrom forgets a client's sends when the client is assigned other keys";
constexpr std::string_view kCommitsUnchecked = "Maelstrom does not check committed offsets";

class Examiner {
 public:
  explicit Examiner(const BaseRelations& relations) : relations_(relations), history_(relations.history()), calls_(calls_of(history_)) {}

  Report run() && {
    for (const Call& call : calls_) {
      if (call.function == Call::Function::send) collect_send(call);
    }
    for (const Call& call : calls_) {
      if (call.batches) collect_poll(call.op, *call.batches);
      lacks_answers_ |= call.function == Call::Function::poll && !call.batches && history_.status(call.op) == Status::ok;
    }
    for (const Call& call : calls_) {
      if (!call.offset || lacks_answers_) continue;
      Log& log = logs_[call.key];
      if (!log.messages[call.message].polled) log.unpolled.emplace(*call.offset, Sighting{*call.offset, &call.message, call.op});
    }
    std::vector<Client> clients(history_.process_count());
    for (const Call& call : calls_) follow(call, clients[index(history_.process(call.op))]);
    for (const Client& client : clients) note_stalls(client);
    for (const Call& call : calls_) {
      for (const auto& [key, offset] : call.committed) check_committed(call.op, key, offset);
    }
    for (const Call& call : calls_) {  // the final polls owe these too
      if (!call.offset || lacks_answers_) continue;
      Log& log = logs_[call.key];
      if (!log.stalls.empty() && *call.offset > log.highest_final && log.messages[call.message].polled)
        log.unpolled.emplace(*call.offset, Sighting{*call.offset, &call.message, call.op});
    }
    for (const auto& [key, log] : logs_) check_unpolled(key, log);
    Report report{.faults = {}, .doubt = doubt()};
    const auto is_known_to_maelstrom = [](const auto& entry) { return entry.second.example.stricter.empty(); };
    const bool maelstrom_rejects = doubtful_ != 0 || std::ranges::any_of(found_, is_known_to_maelstrom);
    for (auto& [fault, cases] : found_) {
      if (maelstrom_rejects && fault != Fault::unsent_message) cases.example.stricter = {};  // a crash hides the other faults
      report.faults.push_back(std::move(cases));
    }
    return report;
  }

 private:
  // Words.

  [[nodiscard]] std::string who(OpId op) const { return describe(history_, history_.process(op)); }
  static std::string at(const Sighting& sighting) { return describe(*sighting.message) + " at offset " + std::to_string(sighting.offset); }
  static std::string of(const std::string& key) { return " of key " + describe(Value(key)); }
  /// "process 1 polled 5 at offset 4"
  [[nodiscard]] std::string told(const Sighting& sighting) const {
    return who(sighting.op) + (operation_name(history_, sighting.op) == "send" ? " sent " : " polled ") + at(sighting);
  }

  /// Counts a case. `operations` begins with the one to blame, and `sentence` is called only for an example.
  template <class Sentence>
  void report(Fault fault, const std::string& key, std::vector<OpId> operations, std::string_view stricter, const Sentence& sentence) {
    Cases& cases = found_[fault];
    cases.fault = fault;
    if (cases.count++ != 0 && (cases.example.stricter.empty() || !stricter.empty())) return;
    std::string text = sentence() + " (" + std::string(name_of(fault)) + ").";
    if (text.starts_with("process ")) text.front() = 'P';
    const OpId blamed = operations.front();
    std::erase(operations, kNoOp);
    sort_and_unique(operations);
    cases.example = {.key = key, .sentence = std::move(text), .blamed = blamed, .operations = std::move(operations), .stricter = stricter};
  }

  [[nodiscard]] bool precedes(OpId a, OpId b) const { return history_.timed() && relations_.before_in_real_time(a, b); }

  // The logs.

  void collect_send(const Call& call) {
    Message& message = logs_[call.key].messages[call.message];
    const auto failed = [&](OpId op) { return history_.status(op) == Status::fail; };
    if (message.send != kNoOp && failed(call.op)) return;
    if (message.send != kNoOp && !failed(message.send)) {
      throw UserObjectError("operations " + std::to_string(index(history_.id_in_file(message.send))) + " and " +
                            std::to_string(index(history_.id_in_file(call.op))) + " both send the message " + describe(call.message) +
                            of(call.key) + "; expected each message at most once per key");
    }
    message.send = call.op;
    if (call.offset) collect(call.key, logs_[call.key], message, {*call.offset, &call.message, call.op});
  }

  void collect_poll(OpId poll, const std::vector<Batch>& batches) {
    for (const Batch& batch : batches) {
      Log& log = logs_[batch.key];
      for (const auto& [offset, value] : batch.messages) {
        const Sighting sighting{offset, &value, poll};
        Message& message = log.messages[value];
        collect(batch.key, log, message, sighting);
        if (!log.highest_polled || log.highest_polled->offset < offset) log.highest_polled = sighting;
        if (!std::exchange(message.polled, true) || (message.send != kNoOp && precedes(poll, message.send))) {
          check_source(batch.key, message.send, sighting);
        }
      }
    }
  }

  void collect(const std::string& key, Log& log, Message& message, const Sighting& sighting) {
    const Sighting& there = log.known.try_emplace(sighting.offset, sighting).first->second;
    if (*there.message != *sighting.message && !std::exchange(message.displaces, true)) {
      report(Fault::inconsistent_offsets, key, {sighting.op, there.op}, {},
             [&] { return "Two messages share an offset" + of(key) + ": " + told(there) + ", and " + told(sighting); });
    }
    const Sighting first = message.first.value_or(sighting);
    message.first = first;
    if (first.offset != sighting.offset && !std::exchange(message.duplicated, true)) {
      report(Fault::duplicate, key, {sighting.op, first.op, message.send}, {},
             [&] { return "One message has two offsets" + of(key) + ": " + told(first) + ", and " + told(sighting); });
    }
  }

  void check_source(const std::string& key, OpId send, const Sighting& polled) {
    const auto but = [&] { return told(polled) + of(key) + ", but "; };
    if (send == kNoOp) {
      report(Fault::unsent_message, key, {polled.op}, kCheckerCrashes, [&] { return but() + "nobody sent it to that key"; });
    } else if (history_.status(send) == Status::fail) {
      report(Fault::failed_send_polled, key, {polled.op, send}, {}, [&] { return but() + who(send) + "'s send of it failed"; });
    } else if (precedes(polled.op, send)) {
      report(Fault::polled_before_sent, key, {polled.op, send}, {}, [&] { return but() + who(send) + " sent it only later"; });
    }
  }

  // The clients.

  void follow(const Call& call, Client& client) {
    switch (call.function) {
      case Call::Function::send: return follow_send(call, client);
      case Call::Function::poll: return follow_poll(call, client);
      case Call::Function::assign: return follow_assign(call, client);
      case Call::Function::crash:
        if (history_.status(call.op) == Status::fail) return;
        note_stalls(client);
        client = Client();
    }
  }

  void follow_send(const Call& call, Client& client) {
    const Message& message = logs_[call.key].messages[call.message];
    if (history_.status(call.op) == Status::fail || !message.first) return;
    const Sighting now = *message.first;  // of a send without an answer, a poll shows the offset
    if (const auto found = client.sent.find(call.key); found != client.sent.end() && now.offset <= found->second.sighting.offset) {
      const Sighting& before = found->second.sighting;
      report(Fault::nonmonotonic_send, call.key, {call.op, before.op, now.op},
             found->second.assigns == client.assigns ? std::string_view() : kAssignBetween,
             [&] { return told(before) + of(call.key) + ", and then " + at(now) + "; expected a higher offset"; });
    }
    if (call.offset) client.sent.insert_or_assign(call.key, Client::Sent{now, client.assigns});
  }

  /// A key that the client has already keeps its position, unless the assign rewinds. A new one starts at 0 or at its committed offset.
  void follow_assign(const Call& call, Client& client) {
    const Status status = history_.status(call.op);
    if (status == Status::fail) return;
    note_stalls(client);
    std::map<std::string, Position> before = std::exchange(client.positions, {});
    if (status == Status::unknown) {  // it has the old keys or the new ones, at positions that nobody knows
      client.positions = std::move(before);
      ++client.blind_polls;
      for (auto& [key, position] : client.positions) position = Position();
      before.clear();
    }
    client.rewind = call.rewinds && status == Status::ok ? call.op : kNoOp;
    client.empty_poll = kNoOp;
    for (const std::string& key : call.keys) {
      const auto [position, added] = client.positions.try_emplace(key);
      if (client.rewind != kNoOp) {
        position->second = {.next = 0, .blind_polls = client.blind_polls, .since = call.op};
      } else if (const auto kept = before.find(key); kept != before.end()) {
        position->second = kept->second;
      }
      if (const auto sent = client.sent.find(key); added && sent != client.sent.end()) ++sent->second.assigns;
    }
    ++client.assigns;
    client.new_keys.clear();
    for (const auto& [key, position] : client.positions) client.new_keys.push_back(key);
  }

  void follow_poll(const Call& call, Client& client) {
    // A blind poll's request must not replace the positions of the last poll with an answer.
    if (call.asked && !call.batches) {
      for (const auto& [key, offset] : *call.asked) client.new_keys.push_back(key);
    }
    if (call.asked && call.batches) take_request(call.op, *call.asked, client);
    if (!call.batches) {
      ++client.blind_polls;
      for (const std::string& key : std::exchange(client.new_keys, {})) {
        logs_[key].blind = true;
        may_commit(logs_[key], call.op, kOffsetMax);
      }
      return;
    }
    client.empty_poll = call.op;
    client.blind_before_empty_poll = client.blind_polls;
    for (const Batch& batch : *call.batches) {
      const auto [found, added] = client.positions.try_emplace(batch.key);
      if (added) client.new_keys.push_back(batch.key);
      if (batch.messages.empty()) {
        found->second.emptied = true;
      } else {
        client.empty_poll = kNoOp;
        follow_batch(call.op, batch, client, found->second);
      }
    }
  }

  /// The request says exactly which keys the client has, and where it stands.
  static void take_request(OpId poll, const Call::Offsets& asked, Client& client) {
    const std::map<std::string, Position> before = std::exchange(client.positions, {});
    client.new_keys.clear();
    for (const auto& [key, offset] : asked) {
      Position& position = client.positions[key];
      const auto kept = before.find(key);
      if (kept != before.end() && kept->second.highest && kept->second.highest->offset < offset) position = kept->second;
      position.next = offset;
      position.blind_polls = client.blind_polls;
      position.since = poll;
      client.new_keys.push_back(key);
    }
  }

  void follow_batch(OpId poll, const Batch& batch, const Client& client, Position& position) {
    const std::string& key = batch.key;
    Log& log = logs_[key];
    const auto sighting = [&](std::size_t i) { return Sighting{batch.messages[i].first, &batch.messages[i].second, poll}; };
    const Sighting first = sighting(0);
    const std::optional<Sighting> highest = position.highest;
    const std::string_view stricter = !highest ? kFirstPoll : position.emptied ? kEmptyPoll : std::string_view();
    if (highest && first.offset <= highest->offset) {
      report(Fault::nonmonotonic_poll, key, {poll, highest->op}, stricter, [&] {
        return who(poll) + " had polled up to offset " + std::to_string(highest->offset) + of(key) + ", but a later poll began at offset " +
               std::to_string(first.offset);
      });
    } else if (position.next && position.blind_polls == client.blind_polls) {
      const Offset asked = *position.next;
      if (const Sighting* const skipped = skip(key, log, asked, first, position.since)) {
        report(Fault::poll_skip, key, {poll, position.since, skipped->op}, stricter, [&] {
          return who(poll) + " asked for offset " + std::to_string(asked) + of(key) + ", but its poll began at offset " +
                 std::to_string(first.offset) + "; " + told(*skipped);
        });
      }
    }
    Sighting top = first;
    for (std::size_t i = 1; i < batch.messages.size(); ++i) {
      const Sighting previous = sighting(i - 1), current = sighting(i);
      const auto step = [&] {
        return "One poll of " + who(poll) + " went from offset " + std::to_string(previous.offset) + " to offset " +
               std::to_string(current.offset) + of(key);
      };
      if (current.offset <= previous.offset) {
        report(Fault::int_nonmonotonic_poll, key, {poll}, {}, step);
      } else if (const Sighting* const skipped = skip(key, log, previous.offset + 1, current, kNoOp)) {
        report(Fault::int_poll_skip, key, {poll, skipped->op}, {}, [&] { return step() + ", but " + told(*skipped); });
      }
      if (top.offset < current.offset) top = current;
    }
    may_commit(log, poll, top.offset);
    if (client.rewind != kNoOp) log.highest_final = std::max(log.highest_final, top.offset);
    position.emptied = false;
    if (highest && top.offset <= highest->offset) return;  // a client never goes back
    const Offset next = top.offset == kOffsetMax ? kOffsetMax : top.offset + 1;
    position = {.next = std::max(next, position.next.value_or(next)), .blind_polls = client.blind_polls, .since = poll, .highest = top};
  }

  /// The first known message that a poll left out when it owed the offset `from` and returned `to`, or null. Those that nobody polled are
  /// lost. `since` shows that the poll owed `from`.
  const Sighting* skip(const std::string& key, Log& log, Offset from, const Sighting& to, OpId since) {
    const auto skipped = log.known.lower_bound(from);
    if (skipped == log.known.end() || skipped->first >= to.offset) return nullptr;
    for (auto lost = log.unpolled.lower_bound(from); lost != log.unpolled.end() && lost->first < to.offset;) {
      report_lost(key, lost->second, to, since);
      lost = log.unpolled.erase(lost);
    }
    return &skipped->second;
  }

  static void may_commit(Log& log, OpId poll, Offset offset) {
    if (log.commits.empty() || log.commits.back().second < offset) log.commits.emplace_back(poll, offset);
  }

  /// Called when a client has made its last poll of its keys.
  void note_stalls(const Client& client) {
    if (client.rewind == kNoOp || client.empty_poll == kNoOp) return;
    for (const auto& [key, position] : client.positions) {
      if (!position.next || position.blind_polls != client.blind_before_empty_poll) continue;
      logs_[key].stalls.emplace(*position.next, Log::Stall{client.rewind, client.empty_poll, *position.next});
    }
  }

  // What remains.

  /// A committed offset may be old, 0 for a new key, or the one after the last processed. It must not pass a message that nobody has had.
  void check_committed(OpId assign, const std::string& key, Offset committed) {
    const Log& log = logs_[key];
    const auto later = std::ranges::partition_point(log.commits, [&](const auto& commit) { return !precedes(assign, commit.first); });
    const bool none = later == log.commits.begin();
    const Offset highest = none ? -1 : std::prev(later)->second;
    const auto passed = log.known.upper_bound(highest);
    if (passed == log.known.end() || passed->first >= committed) return;
    report(Fault::uncommitted_offset, key, {assign, passed->second.op, none ? kNoOp : std::prev(later)->first}, kCommitsUnchecked, [&] {
      return who(assign) + " was told that offset " + std::to_string(committed) + of(key) + " is committed, but nobody had committed " +
             (none ? "any" : "more than " + std::to_string(highest)) + ". A client that starts there misses the message " +
             at(passed->second);
    });
  }

  void report_lost(const std::string& key, const Sighting& sent, const Sighting& polled, OpId since) {
    report(Fault::lost_write, key, {sent.op, polled.op, since}, {},
           [&] { return told(sent) + of(key) + ". No poll returned it, although " + told(polled); });
  }

  /// Reports the acknowledged messages that polls should have returned. The others are in doubt.
  void check_unpolled(const std::string& key, const Log& log) {
    const Log::Stall* latest = nullptr;  // of those that asked for the message
    auto stall = log.stalls.begin();
    for (const auto& unpolled : log.unpolled) {
      const Sighting& sent = unpolled.second;
      for (; stall != log.stalls.end() && stall->first <= std::max<Offset>(sent.offset, 0); ++stall) {
        if (latest == nullptr || (history_.timed() && history_.call(latest->poll) < history_.call(stall->second.poll))) {
          latest = &stall->second;
        }
      }
      const bool missed = latest != nullptr && (!history_.timed() || precedes(sent.op, latest->poll));
      if (log.messages.at(*sent.message).polled) {
        if (missed && vanished_.empty()) vanished_ = told(sent) + of(key);
      } else if (log.highest_polled && sent.offset <= log.highest_polled->offset && !log.blind) {
        report_lost(key, sent, *log.highest_polled, kNoOp);
      } else if (missed) {
        report(Fault::unseen, key, {sent.op, latest->assign, latest->poll}, {}, [&] {
          return told(sent) + of(key) + ". No poll returned it, and the last final poll of " + who(latest->poll) + " asked for offset " +
                 std::to_string(latest->asked) + " and got nothing";
        });
      } else if (doubtful_++ == 0) {
        first_doubtful_ = told(sent) + of(key);
      }
    }
  }

  [[nodiscard]] std::string doubt() const {
    if (lacks_answers_) {
      return "the history is missing the results of some successful polls. Maelstrom writes the final polls only to history.txt; run clio "
             "check on that file or on the run's directory";
    }
    if (doubtful_ == 0) {
      return vanished_.empty()
                 ? ""
                 : vanished_ + ", and a poll returned it. But the final polls requested it and did not receive it, so it may be lost";
    }
    return std::to_string(doubtful_) + " acknowledged " + (doubtful_ == 1 ? "message" : "messages") +
           " did not appear in any poll, and no final poll reached that part of the log (" + (doubtful_ == 1 ? "" : "for example, ") +
           first_doubtful_ + ")";
  }

  const BaseRelations& relations_;
  const History& history_;
  const std::vector<Call> calls_;
  std::map<std::string, Log> logs_;
  std::map<Fault, Cases> found_;
  bool lacks_answers_ = false;  // of ok polls, which may have returned any message
  std::size_t doubtful_ = 0;
  std::string first_doubtful_;
  std::string vanished_;  // the first message that only polls before the final ones returned
};

}  // namespace

Report examine(const BaseRelations& relations) { return Examiner(relations).run(); }

}  // namespace clio::kafka

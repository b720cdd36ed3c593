// Sends, polls, assigns and replaced clients, as Jepsen's test of Kafka draws them.
//
// Nodes get the requests that Maelstrom makes, so an assign asks for the committed offsets and still starts new keys at 0. Three things
// differ, because Maelstrom's way blames correct nodes. A poll whose commit fails does not move the client's positions. A worker whose
// final poll has an unknown outcome takes all keys again. And final polls go on after 10 s for as long as each brings something new.
#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/clients/operations.hpp"

namespace clio::maelstrom::clients {
namespace {

using Offsets = std::map<std::string, std::int64_t>;

std::string json_of(const Offsets& offsets) {
  const auto member = [](const auto& entry) { return string_literal(entry.first) + ":" + std::to_string(entry.second); };
  return "{" + joined(offsets, ",", member) + "}";
}

/// True if the key's offset was lower or missing.
bool raise_offset(Offsets& offsets, const std::string& key, std::int64_t offset) {
  const auto [entry, added] = offsets.emplace(key, offset);
  return std::exchange(entry->second, std::max(entry->second, offset)) < offset || added;
}

/// Of the keys that have messages. Precondition: the JSON has Shape::messages.
Offsets highest_offsets(std::string_view messages) {
  Offsets highest;
  for (const auto& [key, pairs] : members_of(messages)) {
    for (const std::string_view pair : items_of(pairs)) raise_offset(highest, key, integer_of(items_of(pair).front()).value_or(0));
  }
  return highest;
}

/// A list of one micro-operation.
Value only_step(Value::Array step) { return Value::Array(1, Value(std::move(step))); }

class KafkaOperations final : public Operations {
 public:
  explicit KafkaOperations(const Test& test)
      : keys_(test), final_random_(test.random(Test::Stream::operations).fork(1)), consumers_(test.concurrency) {}

  [[nodiscard]] Habits habits() const override { return {.final_phase = true}; }

  Invocation draw(std::size_t worker, Micros elapsed, run::Random& random) override {
    if (elapsed >= next_crash_ && random.below(2) == 0) {
      next_crash_ = elapsed + random.between(0, 2 * kClientLifetime / static_cast<Micros>(consumers_.size()));
      return {worker, "crash"};
    }
    const KeyPool::Step step = postponed_ ? *postponed_ : keys_.draw(random);
    postponed_.reset();
    const std::string key = std::to_string(step.key);
    if (random.below(kOperationsPerAssign) == 0) {
      postponed_ = step;
      Value::Array keys;
      if (random.below(3) == 0) {
        for (const auto& [other, offset] : unpolled_) {
          if (other != key) keys.emplace_back(other);
        }
      }
      keys.emplace_back(key);
      return {worker, "assign", std::move(keys)};
    }
    if (step.written) return {worker, "send", only_step({"send", key, *step.written})};
    return {worker, "poll", only_step({"poll"})};
  }

  std::optional<FinalStep> final_step(std::size_t worker, std::size_t completed, Micros elapsed) override {
    if (!targets_) targets_ = highest_;
    Consumer& consumer = consumers_[worker];
    if (completed == 0) {
      consumer.awaited = *targets_;
      consumer.late_polls_left = sends_;
    }
    if (consumer.awaited.empty()) return std::nullopt;
    if (completed == 0) return FinalStep{elapsed, {worker, "crash", {}, true}};
    const Invocation poll{worker, "poll", only_step({"poll"}), true};
    if (consumer.next_poll >= kFinalTime || elapsed >= kFinalTime) {
      if (!consumer.advanced || consumer.late_polls_left == 0) return std::nullopt;
      --consumer.late_polls_left;
      return FinalStep{elapsed, poll};
    }
    if (consumer.positions.empty()) {
      Value::Array keys;
      for (const auto& [key, offset] : *targets_) keys.emplace_back(key);
      return FinalStep{elapsed, {worker, "assign", std::move(keys), true}};
    }
    const Micros at = std::max(consumer.next_poll, elapsed);
    consumer.next_poll = at + final_random_.between(0, 2 * kFinalPollGap);
    return FinalStep{at, poll};
  }

  std::optional<std::string> objection(const Invocation& planned) override {
    if (is_new_operation(planned)) return std::nullopt;
    return R"(send with [["send", key, message]], poll with [["poll"]], assign with a list of keys or crash with null, )"
           "where keys are strings, messages are integers, and no key gets the same message twice";
  }

  [[nodiscard]] Shown shown(const Invocation& invocation) const override {
    Shown text = Operations::shown(invocation);
    text.more = invocation.final && invocation.f == "assign" ? ", :seek-to-beginning? true" : "";
    if (invocation.f != "send" && invocation.f != "poll") return text;
    text.value = edn_of_steps(invocation.value.to_json());
    text.command = text.value.substr(3, text.value.size() - 5);  // within [[: and ]]
    return text;
  }

  void perform(const Invocation& invocation, Client& client, Done done) override {
    Consumer& consumer = consumers_[invocation.worker];
    consumer.advanced = false;
    Done finish = [&consumer, done = std::move(done)](Completion completion) {
      if (completion.type == Completion::Type::info) consumer.positions.clear();  // they belong to the client, which is replaced
      done(std::move(completion));
    };
    if (invocation.f == "send") {
      send(*invocation.value.as_array()->front().as_array(), client, std::move(finish));
    } else if (invocation.f == "poll") {
      poll(consumer, client, std::move(finish));
    } else if (invocation.f == "crash") {
      finish({.type = Completion::Type::info});
    } else if (invocation.final) {
      consumer.positions.clear();
      take_keys(consumer, invocation.value);
      finish({});
    } else {
      assign(consumer, invocation.value, client, std::move(finish));
    }
  }

 private:
  static constexpr Micros kClientLifetime = 30 * kSecond, kFinalTime = 10 * kSecond, kFinalPollGap = 200 * kMillisecond;
  static constexpr std::uint64_t kOperationsPerAssign = 64;

  struct Consumer {
    Offsets positions;  // the first offset that it wants of each of its keys
    // The final phase.
    Offsets awaited;        // the targets that it has not reached
    bool advanced = false;  // its last operation came nearer to one of them
    Micros next_poll = 0;
    std::size_t late_polls_left = 0;  // a correct node needs at most one for each message
  };

  bool is_new_operation(const Invocation& planned) {
    const auto is_key = [](const Value& key) { return key.as_string() != nullptr; };
    const Value::Array* const items = planned.value.as_array();
    if (planned.f == "crash") return planned.value.is_null();
    if (planned.f == "poll") return planned.value == only_step({"poll"});
    if (planned.f == "assign") return items != nullptr && std::ranges::all_of(*items, is_key);
    const Value::Array* const step = items != nullptr && items->size() == 1 ? tuple_of(items->front(), 3) : nullptr;
    return planned.f == "send" && step != nullptr && step->front() == "send" && is_key((*step)[1]) && step->back().as_int() != nullptr &&
           planned_.emplace(*(*step)[1].as_string(), *step->back().as_int()).second;
  }

  static void take_keys(Consumer& consumer, const Value& keys) {
    Offsets positions;
    for (const Value& key : *keys.as_array()) positions[*key.as_string()] = consumer.positions[*key.as_string()];
    consumer.positions = std::move(positions);
  }

  static void assign(Consumer& consumer, const Value& keys, Client& client, Done done) {
    client.ask({"list_committed_offsets", R"("keys":)" + keys.to_json(), "offsets", Shape::offsets},
               [&consumer, &keys, done = std::move(done)](const Reply& reply) {
                 if (reply.kind != Reply::Kind::ok) return done(failure(reply, Effect::none));
                 take_keys(consumer, keys);
                 done({.more = ", :committed " + edn_of(reply.value)});
               });
  }

  void send(const Value::Array& step, Client& client, Done done) {
    ++sends_;
    client.ask({"send", R"("key":)" + step[1].to_json() + R"(,"msg":)" + step[2].to_json(), "offset", Shape::integer},
               [this, &step, done = std::move(done)](const Reply& reply) {
                 if (reply.kind != Reply::Kind::ok) return done(failure(reply, Effect::possible));
                 const std::int64_t offset = integer_of(reply.value).value_or(0);
                 raise_offset(highest_, *step[1].as_string(), offset);
                 raise_offset(unpolled_, *step[1].as_string(), offset);
                 done({.value = "[[:send " + step[1].to_json() + " [" + std::to_string(offset) + " " + step[2].to_json() + "]]]"});
               });
  }

  void poll(Consumer& consumer, Client& client, Done done) {
    const std::string positions = json_of(consumer.positions);
    Done finish = [asked = ", :offsets " + edn_of(positions), done = std::move(done)](Completion completion) {
      completion.more.insert(0, asked);
      done(std::move(completion));
    };
    client.ask({"poll", R"("offsets":)" + positions, "msgs", Shape::messages},
               [this, &consumer, &client, finish = std::move(finish)](const Reply& reply) {
                 if (reply.kind != Reply::Kind::ok) return finish(failure(reply, Effect::possible));
                 std::string value = "[[:poll " + edn_of(reply.value) + "]]";
                 Offsets polled = highest_offsets(reply.value);
                 if (polled.empty()) return finish({.value = std::move(value)});
                 commit(consumer, std::move(polled), std::move(value), client, finish);
               });
  }

  /// The second request of a poll that has returned messages. `value` is what the poll is completed with.
  void commit(Consumer& consumer, Offsets polled, std::string value, Client& client, const Done& done) {
    const std::string offsets = json_of(polled);
    client.ask({"commit_offsets", R"("offsets":)" + offsets},
               [this, &consumer, offsets, polled = std::move(polled), value = std::move(value), done](const Reply& reply) {
                 const bool committed = reply.kind == Reply::Kind::ok;
                 if (committed) advance(consumer, polled);
                 Completion completion = committed ? Completion{.value = value} : failure(reply, Effect::possible);
                 completion.more.insert(0, ", :commit " + edn_of(offsets));
                 done(std::move(completion));
               });
  }

  void advance(Consumer& consumer, const Offsets& polled) {
    for (const auto& [key, offset] : polled) {
      const std::int64_t next = offset == std::numeric_limits<std::int64_t>::max() ? offset : offset + 1;
      const bool moved = raise_offset(consumer.positions, key, next);
      consumer.advanced = consumer.advanced || (moved && consumer.awaited.contains(key));
      raise_offset(highest_, key, offset);
      for (Offsets* const wanted : {&unpolled_, &consumer.awaited}) {
        if (const auto entry = wanted->find(key); entry != wanted->end() && entry->second <= offset) wanted->erase(entry);
      }
    }
  }

  KeyPool keys_;
  std::optional<KeyPool::Step> postponed_;  // by an assign of its key
  Micros next_crash_ = 0;
  run::Random final_random_;
  std::vector<Consumer> consumers_;  // by worker
  std::size_t sends_ = 0;
  Offsets highest_;                 // that was sent or polled
  Offsets unpolled_;                // the highest that was sent, until somebody polls it
  std::optional<Offsets> targets_;  // `highest_` when the final phase began
  std::set<std::pair<std::string, std::int64_t>> planned_;
};

}  // namespace

std::unique_ptr<Operations> kafka_operations(const Test& test) { return std::make_unique<KafkaOperations>(test); }

}  // namespace clio::maelstrom::clients

// Maelstrom's services. The three stores answer alike. They differ in the value that a request meets, and in where its write goes.
//
// seq-kv has a sequence of states. Maelstrom draws a position between the sender's last one and the newest, and looks it up in a ring of 32
// states. So an answer is at most 31 states old, and the last 31 overwritten values are all that must be kept. When the ring wraps,
// Maelstrom can show a sender an older state than it has seen before. Its documentation rules that out, and so do we.
//
// lww-kv has two replicas with Lamport clocks. Before each request one random replica is merged into a random one. Maelstrom computes that
// merge and drops it; its documentation says that replicas gossip, and that `create_if_not_exists` works.
//
// Tested by tests/testing/maelstrom/services_test.cpp.

#include "src/testing/maelstrom/services.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/json_equality.hpp"

namespace clio::maelstrom {
namespace {

/// In the order of kServiceNames.
enum class ServiceKind : std::uint8_t { lin_kv, seq_kv, lww_kv, lin_tso };

/// A request to a store. Values are JSON text; a missing one is null.
struct KvRequest {
  KvRequest(const Message& message, const Fields& fields)
      : sender(message.from),
        type(message.type),
        key_text(fields.text("key").value_or("null")),
        key(canonical_json(key_text)),
        from(fields.text("from").value_or("null")),
        to(fields.text(type == "cas" ? "to" : "value").value_or("null")) {
    const std::string_view create = fields.text("create_if_not_exists").value_or("null");
    creates = create != "null" && create != "false";
  }

  Address sender;
  std::string_view type, key_text;
  std::string key;
  std::string_view from, to;
  bool creates = false;
};

struct KvAnswer {
  std::string_view type;
  std::string members = {};  ///< the others, each after a comma
  bool writes = false;       ///< the key gets the request's `to`
};

/// `current` is null if the key does not exist.
KvAnswer kv_answer(const KvRequest& request, const std::string* current) {
  if (request.type == "write") return {.type = "write_ok", .writes = true};
  if (request.type == "cas" && (current == nullptr ? request.creates : equal_json(*current, request.from))) {
    return {.type = "cas_ok", .writes = true};
  }
  if (current == nullptr) return {.type = "error", .members = R"(,"code":20,"text":"key does not exist")"};
  if (request.type == "read") return {.type = "read_ok", .members = R"(,"value":)" + *current};
  const Value text = "current value " + *current + " is not " + std::string(request.from);
  return {.type = "error", .members = R"(,"code":22,"text":)" + text.to_json()};
}

class LinKvService {
 public:
  [[nodiscard]] const std::string* find(const std::string& key) const {
    const auto found = values_.find(key);
    return found == values_.end() ? nullptr : &found->second;
  }
  KvAnswer handle(const KvRequest& request) {
    KvAnswer answer = kv_answer(request, find(request.key));
    if (answer.writes) values_[request.key] = request.to;
    return answer;
  }

 private:
  std::map<std::string, std::string> values_;
};

class SeqKvService {
 public:
  KvAnswer handle(const KvRequest& request, run::Random random, Micros now) {
    ++answers_;
    Sender& sender = senders_[request.sender];
    sender.drawn += random.below(newest_ - sender.drawn + 1);
    sender.seen = std::max(sender.seen, newest_ - (newest_ - sender.drawn) % kStatesKept);
    const std::string* const then = find(request.key, sender.seen);
    const std::string* const current = values_.find(request.key);
    KvAnswer answer = kv_answer(request, then);
    if (!answer.writes || same(then, request.to)) {
      if (then != current && !same(then, *current)) note_old(request, then, *current, now);
      return answer;
    }
    // It would change the past, so it runs on the newest state. That makes a new state even if it fails there.
    overwritten_.push_back({request.key, current == nullptr ? std::nullopt : std::optional(*current)});
    if (overwritten_.size() == kStatesKept) overwritten_.pop_front();
    sender.drawn = sender.seen = ++newest_;
    return values_.handle(request);
  }

  [[nodiscard]] std::vector<std::string> hints(const Network& network) const {
    if (old_answers_ == 0) return {};
    return {"seq-kv served " + std::to_string(old_answers_) + " of " + counted(answers_, "request") + " from a stale state. The last was " +
            network.name(last_old_sender_) + "'s " + last_old_ +
            ". Sequential consistency allows stale reads of any age. To read the newest value, use lin-kv, or have the node write a new, "
            "unique value to any key before it reads. A cas that leaves the value unchanged is not enough."};
  }

 private:
  static constexpr std::uint64_t kStatesKept = 32;
  struct Sender {
    std::uint64_t drawn = 0;  ///< the position that Maelstrom remembers
    std::uint64_t seen = 0;   ///< the newest state that it was answered from
  };
  struct Overwritten {
    std::string key;
    std::optional<std::string> value;
  };

  static bool same(const std::string* value, std::string_view other) { return value != nullptr && equal_json(*value, other); }

  /// Precondition: `state` is one of those kept.
  [[nodiscard]] const std::string* find(const std::string& key, std::uint64_t state) const {
    for (std::size_t i = overwritten_.size() - (newest_ - state); i < overwritten_.size(); ++i) {
      const Overwritten& old = overwritten_[i];
      if (old.key == key) return old.value ? &*old.value : nullptr;
    }
    return values_.find(key);
  }

  void note_old(const KvRequest& request, const std::string* then, const std::string& current, Micros now) {
    ++old_answers_;
    last_old_sender_ = request.sender;
    last_old_ = std::string(request.type) + " of key " + excerpt(request.key_text) + " at " +
                decimals(static_cast<double>(now) / kSecond, 3) + " s: it found " + (then == nullptr ? "no such key" : excerpt(*then)) +
                ", but the newest value was " + excerpt(current);
  }

  LinKvService values_;
  std::uint64_t newest_ = 0;
  std::deque<Overwritten> overwritten_;  ///< by the steps that led to the newest states
  std::map<Address, Sender> senders_;
  std::uint64_t answers_ = 0, old_answers_ = 0;
  Address last_old_sender_ = 0;
  std::string last_old_;
};

class LwwKvService {
 public:
  KvAnswer handle(const KvRequest& request, run::Random random) {
    const std::size_t source = random.below(2);
    if (random.chance(0.5)) merge(replicas_[source], replicas_[1 - source]);
    Replica& replica = replicas_[random.below(2)];
    const std::string* current = nullptr;
    if (const auto own = replica.unsent.find(request.key); own != replica.unsent.end()) {
      current = &own->second.value;
    } else if (const auto shared = shared_.find(request.key); shared != shared_.end()) {
      current = &shared->second;
    }
    KvAnswer answer = kv_answer(request, current);
    if (answer.writes) replica.unsent[request.key] = {replica.clock++, std::string(request.to)};
    return answer;
  }

 private:
  struct Stamped {
    std::uint64_t stamp = 0;
    std::string value;
  };
  struct Replica {
    std::uint64_t clock = 0;
    std::map<std::string, Stamped> unsent;  ///< newer than what both replicas have
  };

  void merge(Replica& source, Replica& target) {
    target.clock = std::max(target.clock, source.clock);
    for (auto& [key, written] : source.unsent) {
      const auto rival = target.unsent.find(key);
      if (rival != target.unsent.end() && rival->second.stamp <= written.stamp) target.unsent.erase(rival);
      shared_[key] = std::move(written.value);
    }
    source.unsent.clear();
  }

  std::map<std::string, std::string> shared_;
  std::array<Replica, 2> replicas_;
};

class AllServices final : public Services {
 public:
  AllServices(const Runtime& runtime, const Test& test, Network& network, Mistakes& mistakes)
      : runtime_(runtime), network_(network), mistakes_(mistakes), random_(test.random(Test::Stream::services)) {
    for (std::size_t i = 0; i < std::size(kServiceNames); ++i) {
      network.listen(test.nodes.size() + i, [this, i](const Message& message) {
        receive(static_cast<ServiceKind>(i), message);
        return true;
      });
    }
  }

  [[nodiscard]] std::vector<std::string> hints() const override { return seq_kv_.hints(network_); }

 private:
  void receive(ServiceKind service, const Message& message) {
    const Result<Fields, std::string> fields = Fields::of(message.body);
    const std::string& type = message.type;
    const bool is_store = service != ServiceKind::lin_tso;
    if (!fields || (is_store ? type != "read" && type != "write" && type != "cas" : type != "ts")) {
      warn(message, "unknown-service-request",
           (type.empty() ? "a message without a type" : "a message of type " + string_literal(excerpt(type))) +
               ", which gets no reply. That service accepts " + (is_store ? R"("read", "write" and "cas".)" : R"(only "ts".)"));
      return;
    }
    if (is_store) warn_of_missing_fields(message, *fields);
    const KvAnswer answer = handle(service, message, *fields);
    network_.send({.from = message.to,
                   .to = message.from,
                   .type = std::string(answer.type),
                   .body = R"({"type":")" + std::string(answer.type) + '"' + answer.members + R"(,"in_reply_to":)" +
                           std::string(fields->text("msg_id").value_or("null")) + '}'});
  }

  KvAnswer handle(ServiceKind service, const Message& message, const Fields& fields) {
    if (service == ServiceKind::lin_tso) return {.type = "ts_ok", .members = R"(,"ts":)" + std::to_string(next_timestamp_++)};
    const KvRequest request(message, fields);
    if (service == ServiceKind::lin_kv) return lin_kv_.handle(request);
    const run::Random random = stream_of(service, request);
    return service == ServiceKind::seq_kv ? seq_kv_.handle(request, random, runtime_.now()) : lww_kv_.handle(request, random);
  }

  /// Requests are numbered by service, sender, type and key, so leaving one out moves the draws of few others. Keys share a few counters.
  run::Random stream_of(ServiceKind service, const KvRequest& request) {
    constexpr std::uint64_t kKeyCounters = 61;
    std::uint64_t keys = 0;
    for (const char byte : request.key) keys = (keys * 31 + static_cast<unsigned char>(byte)) % kKeyCounters;
    const auto type = static_cast<unsigned char>(request.type.front());
    const std::uint64_t number = requests_[{service, request.sender, type, keys}]++;
    return random_.fork(static_cast<std::uint64_t>(service)).fork(request.sender).fork(type).fork(keys).fork(number);
  }

  /// A node may well write without waiting for the answer, or leave out `from` when it creates a key.
  void warn_of_missing_fields(const Message& message, const Fields& fields) {
    const auto require = [&](const std::string& name, std::string_view consequence) {
      if (fields.text(name)) return;
      warn(message, "service-request-without-" + name, "a " + message.type + " without \"" + name + "\". " + std::string(consequence));
    };
    require("key", "The service treats the missing key as null.");
    if (message.type == "read") {
      require("msg_id", R"(The reply has "in_reply_to": null, so the node cannot tell which read it belongs to.)");
    } else {
      require(message.type == "cas" ? "to" : "value", "The service treats the missing field as null.");
    }
  }

  void warn(const Message& message, std::string kind, const std::string& what) {
    mistakes_.add({.kind = std::move(kind),
                   .weight = Mistake::Weight::warning,
                   .node = network_.name(message.writer()),
                   .at = runtime_.now(),
                   .line = message.line,
                   .text = "sent " + network_.name(message.to) + " " + what + "\n  " + excerpt(message.body)});
  }

  const Runtime& runtime_;
  Network& network_;
  Mistakes& mistakes_;
  const run::Random random_;
  std::map<std::tuple<ServiceKind, Address, unsigned char, std::uint64_t>, std::uint64_t> requests_;
  LinKvService lin_kv_;
  SeqKvService seq_kv_;
  LwwKvService lww_kv_;
  std::uint64_t next_timestamp_ = 0;
};

}  // namespace

std::unique_ptr<Services> Services::start(const Runtime& runtime, const Test& test, Network& network, Mistakes& mistakes) {
  return std::make_unique<AllServices>(runtime, test, network, mistakes);
}

}  // namespace clio::maelstrom

// lin-kv and the two workloads of transactions.
#include <algorithm>
#include <set>
#include <utility>

#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/clients/operations.hpp"

namespace clio::maelstrom::clients {
namespace {

/// The requests of lin-kv.
class RegisterRequests : public SingleRequests {
 public:
  explicit RegisterRequests(const Test& test) : test_(test) {}

  [[nodiscard]] Habits habits() const override { return {.keeps_client = true, .timeout = std::max(10 * test_.latency, kSecond)}; }

  std::optional<std::string> objection(const Invocation& planned) override {
    if (const Value::Array* const pair = tuple_of(planned.value, 2); pair != nullptr && pair->front().as_int() != nullptr) {
      const Value& value = pair->back();
      const Value::Array* const change = tuple_of(value, 2);
      if (planned.f == "read" && value.is_null()) return std::nullopt;
      if (planned.f == "write" && value.as_int() != nullptr) return std::nullopt;
      if (planned.f == "cas" && change != nullptr && change->front().as_int() != nullptr && change->back().as_int() != nullptr) {
        return std::nullopt;
      }
    }
    return "read with [key, null], write with [key, value] or cas with [key, [from, to]], where all keys and values are integers";
  }

  [[nodiscard]] Shown shown(const Invocation& invocation) const override {
    Shown text = Operations::shown(invocation);
    const Value::Array& pair = *invocation.value.as_array();
    text.command = invocation.f + " " + pair[0].to_json() + (pair[1].is_null() ? "" : " " + edn_of(pair[1].to_json()));
    return text;
  }

 protected:
  [[nodiscard]] Request request(const Invocation& invocation) const override {
    const Value::Array& pair = *invocation.value.as_array();
    const std::string key = R"("key":)" + pair[0].to_json();
    if (invocation.f == "read") return {"read", key, "value"};
    if (invocation.f == "write") return {"write", key + R"(,"value":)" + pair[1].to_json()};
    const Value::Array& change = *pair[1].as_array();
    return {"cas", key + R"(,"from":)" + change[0].to_json() + R"(,"to":)" + change[1].to_json()};
  }

  [[nodiscard]] std::string answer(const Invocation& invocation, const Reply& reply) const override {
    return "[" + invocation.value.as_array()->front().to_json() + " " + edn_of(reply.value) + "]";
  }

  const Test& test_;
};

/// With n nodes, each group of 2n workers shares a key. Its first n workers read, and the others write.
class RegisterOperations final : public RegisterRequests {
 public:
  explicit RegisterOperations(const Test& test) : RegisterRequests(test), group_size_(2 * test.nodes.size()) {
    while (groups_.size() * group_size_ < test.concurrency) groups_.push_back({.key = next_key_++});
  }

  [[nodiscard]] Habits habits() const override {
    Habits habits = RegisterRequests::habits();
    habits.team_size = test_.nodes.size();
    return habits;
  }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    // Every unknown outcome makes the key harder to check, so Jepsen lets only so many processes use it.
    constexpr std::size_t kProcessesPerKey = 20;
    Group& group = groups_[worker / group_size_];
    if (group.unknown != 0 && group_size_ + group.unknown > kProcessesPerKey) group = {.key = next_key_++};
    if (worker % group_size_ < test_.nodes.size()) return {worker, "read", Value::Array{group.key, nullptr}};
    const std::int64_t value = random.between(0, 4);
    if (random.below(3) == 0) return {worker, "write", Value::Array{group.key, value}};
    return {worker, "cas", Value::Array{group.key, Value::Array{value, random.between(0, 4)}}};
  }

  void perform(const Invocation& invocation, Client& client, Done done) override {
    Group& group = groups_[invocation.worker / group_size_];
    SingleRequests::perform(invocation, client, [&group, done = std::move(done)](Completion completion) {
      if (completion.type == Completion::Type::info) ++group.unknown;
      done(std::move(completion));
    });
  }

 private:
  struct Group {
    std::int64_t key = 0;
    std::size_t unknown = 0;  // outcomes since it took the key
  };

  std::size_t group_size_;
  std::int64_t next_key_ = 0;
  std::vector<Group> groups_;
};

/// For models that are weaker than linearizability. These constrain a client only through its own operations, so every worker reads and
/// writes all keys. Values are unique, so that each read identifies its write.
class SessionOperations final : public RegisterRequests {
 public:
  explicit SessionOperations(const Test& test)
      : RegisterRequests(test), models_(claimed_models(test.consistency_models)), clients_(clients_of(test)), keys_(test) {}

  [[nodiscard]] Habits habits() const override {
    Habits habits = RegisterRequests::habits();
    habits.final_phase = claims(kEventual);
    return habits;
  }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    Invocation invocation = draw_request(worker, random);
    if (clients_ == Clients::moving) invocation.node = random.below(test_.nodes.size());
    return invocation;
  }

  std::optional<FinalStep> final_step(std::size_t worker, std::size_t completed, Micros /*elapsed*/) override {
    if (completed == used_keys_.size()) return std::nullopt;
    const std::int64_t key = *std::next(used_keys_.begin(), static_cast<std::ptrdiff_t>(completed));
    return FinalStep{.invocation = {.worker = worker, .f = "read", .value = Value::Array{key, nullptr}, .final = true}};
  }

  void perform(const Invocation& invocation, Client& client, Done done) override {
    used_keys_.insert(*invocation.value.as_array()->front().as_int());
    SingleRequests::perform(invocation, client, std::move(done));
  }

 private:
  [[nodiscard]] bool claims(const Model& model) const { return std::ranges::count(models_, &model) > 0; }

  Invocation draw_request(std::size_t worker, run::Random& random) {
    const auto [key, written] = keys_.draw(random);
    if (!written) return {worker, "read", Value::Array{key, nullptr}};
    // Only a store with one order of all operations can implement cas. It expects the previous value that was generated for its key.
    const bool may_compare = claims(kSequential) && *written > 1;
    if (may_compare && random.below(4) == 0) return {worker, "cas", Value::Array{key, Value::Array{*written - 1, *written}}};
    return {worker, "write", Value::Array{key, *written}};
  }

  std::vector<const Model*> models_;
  Clients clients_;
  KeyPool keys_;
  std::set<std::int64_t> used_keys_;
};

class TransactionOperations final : public SingleRequests {
 public:
  explicit TransactionOperations(const Test& test)
      : appends_(test.workload == Workload::txn_list_append), length_max_(test.max_txn_length), keys_(test) {}

  [[nodiscard]] Habits habits() const override { return {.keeps_client = true}; }

  Invocation draw(std::size_t worker, Micros /*elapsed*/, run::Random& random) override {
    Value::Array steps(1 + random.below(length_max_));
    for (Value& step : steps) {
      const KeyPool::Step drawn = keys_.draw(random);
      step = drawn.written ? Value::Array{write(), drawn.key, *drawn.written} : Value::Array{"r", drawn.key, nullptr};
    }
    return {worker, "txn", std::move(steps)};
  }

  std::optional<std::string> objection(const Invocation& planned) override {
    const Value::Array* const steps = planned.value.as_array();
    const auto fits = [this](const Value& step) { return is_new_step(step); };
    if (planned.f == "txn" && steps != nullptr && !steps->empty() && std::ranges::all_of(*steps, fits)) return std::nullopt;
    return R"(txn with a list of steps ["r", key, null] and [)" + string_literal(write()) +
           ", key, value] of integers, where no key gets the same value twice";
  }

  [[nodiscard]] Shown shown(const Invocation& invocation) const override {
    const std::string steps = edn_of_steps(invocation.value.to_json());
    return {.value = steps, .more = "", .command = "txn " + steps};
  }

 private:
  [[nodiscard]] const char* write() const { return appends_ ? "append" : "w"; }

  bool is_new_step(const Value& step) {
    const Value::Array* const parts = tuple_of(step, 3);
    if (parts == nullptr || (*parts)[1].as_int() == nullptr) return false;
    if (parts->front() == "r") return parts->back().is_null();
    const std::int64_t* const value = parts->back().as_int();
    return parts->front() == write() && value != nullptr && planned_.emplace(*(*parts)[1].as_int(), *value).second;
  }

  [[nodiscard]] Request request(const Invocation& invocation) const override {
    return {"txn", R"("txn":)" + invocation.value.to_json(), "txn", appends_ ? Shape::append_steps : Shape::register_steps};
  }

  [[nodiscard]] std::string answer(const Invocation& /*invocation*/, const Reply& reply) const override {
    return edn_of_steps(reply.value);
  }

  bool appends_;
  std::size_t length_max_;
  KeyPool keys_;
  std::set<std::pair<std::int64_t, std::int64_t>> planned_;
};

}  // namespace

std::unique_ptr<Operations> register_operations(const Test& test) {
  if (has_groups_of_clients(test)) return std::make_unique<RegisterOperations>(test);
  return std::make_unique<SessionOperations>(test);
}

std::unique_ptr<Operations> transaction_operations(const Test& test) { return std::make_unique<TransactionOperations>(test); }

}  // namespace clio::maelstrom::clients

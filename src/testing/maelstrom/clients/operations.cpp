#include "src/testing/maelstrom/clients/operations.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom::clients {

Completion failure(const Reply& reply, Effect effect) {
  if (reply.kind == Reply::Kind::malformed) {
    // Jepsen records whatever a client throws as :info, also in a read.
    const std::string cause = "Malformed RPC response: " + reply.why;
    return {.type = Completion::Type::info,
            .more = ", :exception {:via [{:type clojure.lang.ExceptionInfo}], :cause " + string_literal(cause) +
                    ", :data {:type :malformed-rpc-response}}, :error " + string_literal("indeterminate: " + cause)};
  }
  return {.type = reply.definite || effect == Effect::none ? Completion::Type::fail : Completion::Type::info,
          .more = ", :error " + (reply.kind == Reply::Kind::timeout ? ":net-timeout" : reply.why),
          .error = std::string(reply.kind == Reply::Kind::timeout ? kTimeoutError : reply.error)};
}

std::unique_ptr<Operations> Operations::of(const Test& test) {
  switch (test.workload) {
    case Workload::echo: return echo_operations();
    case Workload::unique_ids: return id_operations();
    case Workload::broadcast:
    case Workload::g_set: return set_operations(test.workload);
    case Workload::g_counter:
    case Workload::pn_counter: return counter_operations(test.workload);
    case Workload::lin_kv: return register_operations(test);
    case Workload::txn_list_append:
    case Workload::txn_rw_register: return transaction_operations(test);
    case Workload::kafka: break;
  }
  return kafka_operations(test);
}

std::optional<Operations::FinalStep> Operations::final_step(std::size_t worker, std::size_t completed, Micros /*elapsed*/) {
  if (completed != 0) return std::nullopt;
  return FinalStep{.invocation = {.worker = worker, .f = "read", .final = true}};
}

Shown Operations::shown(const Invocation& invocation) const {
  const std::string value = edn_of(invocation.value.to_json());
  return {.value = value,
          .more = invocation.final ? ", :final? true" : "",
          .command = invocation.value.is_null() ? invocation.f : invocation.f + " " + value};
}

void SingleRequests::perform(const Invocation& invocation, Client& client, Done done) {
  Request asked = request(invocation);
  const bool has_answer = !asked.reply_field.empty();
  client.ask(std::move(asked), [this, &invocation, has_answer, done = std::move(done)](const Reply& reply) {
    if (reply.kind != Reply::Kind::ok) {
      done(failure(reply, invocation.f == "read" ? Effect::none : Effect::possible));
    } else {
      done({.value = has_answer ? std::optional(answer(invocation, reply)) : std::nullopt});
    }
  });
}

std::string SingleRequests::answer(const Invocation& /*invocation*/, const Reply& reply) const { return edn_of(reply.value); }

const Value::Array* tuple_of(const Value& value, std::size_t count) {
  const Value::Array* const items = value.as_array();
  return items != nullptr && items->size() == count ? items : nullptr;
}

KeyPool::KeyPool(const Test& test) : next_name_(static_cast<std::int64_t>(test.key_count)), writes_max_(test.max_writes_per_key) {
  constexpr std::int64_t kLikelyKeys = 64;  // the others together have a chance of 2^-64
  for (std::int64_t rank = 0; rank < std::min(next_name_, kLikelyKeys); ++rank) keys_.push_back({.name = next_name_ - 1 - rank});
}

KeyPool::Step KeyPool::draw(run::Random& random) {
  while (true) {
    const auto rank = static_cast<std::size_t>(std::countr_zero(random.next()));
    if (rank >= keys_.size()) continue;
    Key& key = keys_[rank];
    if (random.below(2) == 0) return {key.name, std::nullopt};
    if (key.writes < writes_max_) return {key.name, static_cast<std::int64_t>(++key.writes)};
    key = {.name = next_name_++};
  }
}

}  // namespace clio::maelstrom::clients

// Tested by tests/store/client_run_test.cpp.
#include "src/record/client_requests.hpp"

#include <utility>

#include "src/record/history_of_run.hpp"

namespace clio {
namespace {

/// A call with its answer. The answer is in "result", whatever the client named it.
Value call_with_result(const Value& call, const Value::Members& answer) {
  Value::Members all;
  const Value::Array& given = std::get<Value::Array>(call.data());
  for (std::size_t i = 0; i + 1 < given.size(); i += 2) {
    if (*given[i].as_string() != "result") all.emplace_back(*given[i].as_string(), given[i + 1]);
  }
  for (const auto& [name, value] : answer) {
    if (name != "result" && name != "value" && name != "success") continue;
    all.emplace_back("result", value);
    break;
  }
  return Value::object(std::move(all));
}

}  // namespace

ClientRequests::ClientRequests(ClientSessions& sessions, const store::RunConfig& config, const ClientRunHooks& hooks,
                               std::int64_t values_after)
    : sessions_(sessions), config_(config), hooks_(hooks), values_after_(values_after), choices_(store::Random(config.seed).fork(3)) {}

std::optional<ClientRequestLine> ClientRequests::planned(std::size_t place, const store::Planned& planned) {
  const bool reads = planned.operation == store::Operation::read;
  if (hooks_.workload != nullptr)
    return request_of(hooks_.transaction_max > 1 ? transaction(place) : call(place, planned.key, reads), planned.key);
  ClientRequestLine request{.kind = kind_of(planned.operation), .key = sessions_.name_of_key(planned.key)};
  if (!reads) request.value = Value(values_after_ + planned.value);
  return request;
}

std::optional<ClientRequestLine> ClientRequests::read(std::size_t place, std::size_t key) {
  if (hooks_.workload != nullptr) return request_of(call(place, key, true), key);
  return ClientRequestLine{.kind = Kind::read, .key = sessions_.name_of_key(key)};
}

bool ClientRequests::only_reads(const ClientRequestLine& request) const {
  if (request.call.is_null()) return request.kind == Kind::read;
  return request.call.member("txn") != nullptr || hooks_.workload->only_reads(request.call);
}

void ClientRequests::answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer) {
  Value& seen = sessions_.seen(place, key);
  if (!request.call.is_null()) {
    if (request.call.member("txn") == nullptr) seen = call_with_result(request.call, answer.answer);
  } else if (request.kind == Kind::read) {
    seen = answer.value;
  } else if (answer.success) {
    seen = request.value;
  }
}

Value ClientRequests::call(std::size_t place, std::size_t key, bool reads) {
  return hooks_.workload->next({.process = static_cast<std::int64_t>(sessions_.name(place)),
                                .key = sessions_.name_of_key(key),
                                .value = ++values_,
                                .reads = reads,
                                .last = sessions_.seen(place, key)},
                               [this](std::size_t count) { return static_cast<std::size_t>(choices_.below(count)); });
}

/// A few operations on random keys.
Value ClientRequests::transaction(std::size_t place) {
  Value::Array operations;
  for (std::uint64_t left = 1 + choices_.below(hooks_.transaction_max); left > 0; --left) {
    const auto key = static_cast<std::size_t>(choices_.below(config_.workload.keys));
    Value one = call(place, key, choices_.chance(config_.workload.reads));
    if (!one.is_null()) operations.push_back(std::move(one));
  }
  return operations.empty() ? Value() : Value::object({{"op", "txn"}, {"txn", std::move(operations)}});
}

std::optional<ClientRequestLine> ClientRequests::request_of(const Value& call, std::size_t key) const {
  if (call.is_null()) return std::nullopt;
  const std::optional<Kind> kind = hooks_.built_in ? kind_named(*call.member("op")->as_string()) : std::nullopt;
  return ClientRequestLine{.kind = kind.value_or(Kind::call), .key = sessions_.name_of_key(key), .call = call};
}

}  // namespace clio

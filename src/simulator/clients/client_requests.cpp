// Tested by tests/store/client_run_test.cpp.
#include "src/simulator/clients/client_requests.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "adapters/lint/gaps.hpp"
#include "base/text/utf8.hpp"
#include "checker/history/updates.hpp"
#include "src/simulator/run/in_history.hpp"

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

/// The rows of k0 are k0x1, k0x2, ... Every collation puts these, and no others, between k0x and k0y. A row is inserted once and never
/// deleted, because PostgreSQL lets a transaction insert a key that another one has deleted meanwhile.
Value on_range(const std::string& name, bool reads, std::int64_t value) {
  if (reads) return Value::object({{"op", "scan"}, {"from", name + "x"}, {"to", name + "y"}});
  return Value::object({{"op", "write"}, {"key", name + "x" + std::to_string(value)}, {"value", value}});
}

/// Whether an update of a user's object seems to have changed nothing. Scripts say that with false, or with a word of their own other than
/// "ok", such as "conflict". A wrong guess leaves a promise untested, and fails no run.
bool is_refusal(const UserObject& script, const Value& answered, const Value& process) {
  const Value* const result = answered.member("result");
  const std::string* const word = result != nullptr ? result->as_string() : nullptr;
  const bool is_own_word = word != nullptr && *word != "ok" && script.source().contains(*word);
  if (!is_own_word && (result == nullptr || *result != Value(false))) return false;
  try {  // it may be the answer of a first update
    const std::unique_ptr<UserObject::Server> server = script.serve();
    const UserObject::Call call{.request = answered, .process = process, .answer = result};
    const std::string initial = server->initial(server->key_of(call), Value());
    std::vector<std::string> after;
    server->step(initial, call, after);
    return std::ranges::count(after, initial) == std::ssize(after);
  } catch (const UserObjectError&) {
    return true;
  }
}

/// The greatest number in a request's arguments. A text such as "7," or "v7" counts too.
std::int64_t greatest_number_in(const Value& value) {
  constexpr std::int64_t kNumberMax = 1'000'000'000;  // no run counts that far
  std::int64_t greatest = value.as_int() != nullptr ? *value.as_int() : 0;
  if (const std::string* const text = value.as_string())
    std::from_chars(text->data() + std::min(text->find_first_of("0123456789"), text->size()), text->data() + text->size(), greatest);
  if (const Value::Array* const items = value.as_array()) {
    for (const Value& item : *items) greatest = std::max(greatest, greatest_number_in(item));
  }
  value.each_member([&](const std::string& name, const Value& member) {
    if (name != "key") greatest = std::max(greatest, greatest_number_in(member));
  });
  return greatest < kNumberMax ? greatest : 0;
}

}  // namespace

ClientRequests::ClientRequests(ClientSessions& sessions, const run::Scenario& config, const ClientRunHooks& hooks,
                               std::int64_t values_after)
    : sessions_(sessions),
      config_(config),
      hooks_(hooks),
      values_after_(values_after),
      is_lock_(hooks.script != nullptr && is_like_a_lock(*hooks.script)),
      of_plan_{run::Random(config.seed).fork(3)},
      of_final_reads_{run::Random(config.seed).fork(3).fork(1)} {}

std::optional<ClientRequestLine> ClientRequests::planned(run::Call& call) {
  const bool reads = call.operation == run::Operation::read;
  if (hooks_.workload == nullptr) {
    ClientRequestLine request{.kind = kind_of(call.operation), .key = sessions_.name_of_key(call.key)};
    if (!reads) request.value = Value(values_after_ + call.value);
    return request;
  }
  given_max_ = std::max(given_max_, greatest_number_in(call.request));
  if (call.request.is_null() && config_.workload.transaction_max > 1) {
    call.request = transaction(call.session);
  } else if (call.request.is_null()) {
    call.request = drawn(call.session, call.key, reads, of_plan_);
    call.value = of_plan_.values;
    call.adapts = hooks_.workload->looks_at_session();
  } else if (call.adapts) {
    call.request = adapted(call);
  }
  std::optional<ClientRequestLine> request = request_of(call.request, call.key);
  if (request) call.operation = updated_keys(*request, call.key).empty() ? run::Operation::read : run::Operation::write;
  return request;
}

std::optional<ClientRequestLine> ClientRequests::read(std::size_t place, std::size_t key) {
  if (hooks_.workload != nullptr) return request_of(drawn(place, key, true, of_final_reads_), key);
  return ClientRequestLine{.kind = Kind::read, .key = sessions_.name_of_key(key)};
}

std::optional<ClientRequestLine> ClientRequests::toward_update(std::size_t place, std::size_t& key, std::int64_t value) {
  seeks_update_ = true;
  if (const auto mismatch = mismatches_.find(place); mismatch != mismatches_.end()) {
    key = mismatch->second.key;
    if (!mismatch->second.is_read) return read(place, key);
  }
  if (hooks_.workload == nullptr) {
    // Some stores have no plain write.
    const Kind kind = config_.workload.cas > 0 && of_final_reads_.choices.chance(config_.workload.cas) ? Kind::cas : Kind::write;
    return ClientRequestLine{
        .kind = kind, .key = sessions_.name_of_key(key), .value = values_after_ + value, .expected = sessions_.seen(place, key)};
  }
  of_final_reads_.values = std::max({of_final_reads_.values, of_plan_.values, given_max_, value});
  std::optional<ClientRequestLine> request = request_of(drawn(place, key, false, of_final_reads_), key);
  if (!request || updated_keys(*request, key).empty() || request->kind == Kind::dequeue || request->kind == Kind::pop) return std::nullopt;
  return config_.workload.transaction_max > 1 ? as_transaction(*request) : request;
}

std::vector<std::size_t> ClientRequests::updated_keys(const ClientRequestLine& request, std::size_t key) const {
  if (request.call.is_null()) return request.kind == Kind::read ? std::vector<std::size_t>() : std::vector{key};
  std::vector<std::size_t> keys;
  const Value* const steps = request.call.member("txn");
  for (const Value& step : steps == nullptr ? Value::Array{request.call} : *steps->as_array()) {
    if (!is_scan(step) && !hooks_.workload->only_reads(step)) keys.push_back(sessions_.key_named(*step.member("key")).value_or(key));
  }
  return keys;
}

Service ClientRequests::answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer) {
  if (is_lock_ && request.kind != Kind::release && answer.status != Status::fail) ++holders_;
  if (is_lock_ && request.kind == Kind::release && answer.status == Status::ok) --holders_;
  if (answer.status != Status::ok) return is_lock_ && answer.status == Status::fail && holders_ > 0 ? Service::answer : Service::none;
  remember(place, key, request, answer);

  const Value process(static_cast<std::int64_t>(sessions_.name(place)));
  const bool says_no = seeks_update_ && request.scripted && request.call.member("txn") == nullptr &&
                       is_refusal(*hooks_.script, sessions_.seen(place, key), process);
  if (!updated_keys(request, key).empty() && !says_no && changes_its_key(request.kind, answer.success, !answer.value.is_null())) {
    mismatches_.erase(place);
    return Service::update;
  }
  if (seeks_update_ && request.kind == Kind::cas) mismatches_[place] = {key};
  if (request.kind == Kind::read && mismatches_.contains(place) && mismatches_[place].key == key) mismatches_[place].is_read = true;
  return Service::answer;
}

void ClientRequests::remember(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer) {
  Value& seen = sessions_.seen(place, key);
  if (!request.call.is_null()) {
    if (request.call.member("txn") == nullptr) seen = call_with_result(request.call, answer.answer);
  } else if (request.kind == Kind::read) {
    seen = answer.value;
  } else if (answer.success) {
    seen = request.value;
  }
}

ObjectWorkload::Client ClientRequests::client(std::size_t place, std::size_t key, std::int64_t value, bool reads) const {
  return {.process = static_cast<std::int64_t>(sessions_.name(place)),
          .key = sessions_.name_of_key(key),
          .value = value,
          .reads = reads,
          .last = sessions_.seen(place, key)};
}

Value ClientRequests::drawn(std::size_t place, std::size_t key, bool reads, Draws& draws) {
  if (config_.workload.scans) return on_range(sessions_.name_of_key(key), reads, ++draws.values);
  return hooks_.workload->next(client(place, key, ++draws.values, reads),
                               [&draws](std::size_t count) { return static_cast<std::size_t>(draws.choices.below(count)); });
}

/// Goes through all that the object's text may choose now. Returns the call's request if that is among it, or else the first with the same
/// operation, or else null.
Value ClientRequests::adapted(const run::Call& call) {
  constexpr int kChoicesMax = 1000;
  Value alike;
  for (const bool reads : {false, true}) {
    std::vector<std::size_t> chosen, counts;  // like the digits of a number that counts up
    const auto choose = [&](std::size_t count) {
      counts.push_back(count);
      chosen.resize(std::max(chosen.size(), counts.size()));
      return chosen[counts.size() - 1] % count;
    };
    for (int tries = 0; tries == 0 || (!chosen.empty() && tries < kChoicesMax); ++tries) {
      counts.clear();
      Value one = hooks_.workload->next(client(call.session, call.key, call.value, reads), choose);
      if (one == call.request) return one;
      if (alike.is_null() && !one.is_null() && *one.member("op") == *call.request.member("op")) alike = std::move(one);
      chosen.resize(counts.size());
      while (!chosen.empty() && ++chosen.back() >= counts[chosen.size() - 1]) chosen.pop_back();
    }
  }
  return alike;
}

/// A few operations on random keys.
Value ClientRequests::transaction(std::size_t place) {
  Value::Array operations;
  for (std::uint64_t left = 1 + of_plan_.choices.below(config_.workload.transaction_max); left > 0; --left) {
    const auto key = static_cast<std::size_t>(of_plan_.choices.below(config_.workload.keys));
    const bool reads = of_plan_.choices.chance(config_.workload.reads);
    Value one = drawn(place, key_for(config_.workload, place, reads, key, of_plan_.choices), reads, of_plan_);
    if (!one.is_null()) operations.push_back(std::move(one));
  }
  return operations.empty() ? Value() : Value::object({{"op", "txn"}, {"txn", std::move(operations)}});
}

std::optional<ClientRequestLine> ClientRequests::request_of(const Value& call, std::size_t key) const {
  if (call.is_null()) return std::nullopt;
  const std::optional<Kind> kind = is_scan(call)     ? Kind::scan
                                   : hooks_.built_in ? kind_named(*call.member("op")->as_string())
                                                     : std::nullopt;
  return ClientRequestLine{
      .kind = kind.value_or(Kind::call), .key = sessions_.name_of_key(key), .call = call, .scripted = !hooks_.built_in};
}

bool ClientRequests::is_scan(const Value& step) const { return config_.workload.scans && *step.member("op") == Value("scan"); }

bool always_takes_updates(const std::string& object) {
  const std::optional<Object> built_in = object.empty() ? Object::register_ : object_named(object);
  return built_in && built_in != Object::mutex && built_in != Object::user;
}

ClientRequestLine as_transaction(const ClientRequestLine& request) {
  return {.kind = Kind::call,
          .key = request.key,
          .call = Value::object({{"op", "txn"}, {"txn", Value::Array{request.call}}}),
          .scripted = request.scripted};
}

std::string outcome_text(const ClientAnswerLine& answer) {
  constexpr std::size_t kReasonMax = 200;
  return std::string(name_of(answer.status)) + (answer.why.empty() ? "" : ", " + Value(shortened(answer.why, kReasonMax)).to_json());
}

}  // namespace clio

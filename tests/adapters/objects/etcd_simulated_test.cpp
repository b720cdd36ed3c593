// Reports of a simulated etcd, right ones and ones with a planted fault. The simulator keeps every revision and shares nothing with the
// reader or the script. Short reports are also decided by trying every order on it.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <compare>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "adapters/format.hpp"
#include "checker/check.hpp"

namespace clio::simulated_etcd {
namespace {

enum class Fault : std::uint8_t { none, stale_range, lost_change, wrong_past, wrong_version, ignored_compaction };

struct Step {
  std::string type = "range";
  std::string key;
  std::string value;  // or the end of a range
  int lease = 0;
  int limit = 0;
  bool keys_only = false;
};

struct Request {
  std::string type = "range";
  Step range;
  int number = 0;  // a revision or a lease
  std::string compared;
  int modified = 0;
  int version = 0;
  std::vector<Step> on_success;
  std::vector<Step> on_failure;
  int client = 0;
  int call = 0;
  int response = 0;
  std::optional<Value> output;
};

class Store {
 public:
  struct Entry {
    std::string value;
    int modified = 0;
    int version = 0;
    int lease = 0;
    auto operator<=>(const Entry&) const = default;
  };
  using Keys = std::map<std::string, Entry>;

  auto operator<=>(const Store&) const = default;
  [[nodiscard]] int revision() const { return static_cast<int>(revisions_.size()); }
  [[nodiscard]] Entry entry(const std::string& key) const { return revisions_.back().contains(key) ? revisions_.back().at(key) : Entry(); }

  /// The request's Output; nothing where etcd answers with an error.
  std::optional<Value> answer(const Request& request, Fault fault = Fault::none) {
    if (request.type == "range") return read(request, fault);
    if (request.type == "compact") return compact(request.number);
    Keys keys = revisions_.back();
    Value::Members output;
    if (request.type == "leaseGrant") {
      leases_.insert(request.number);
    } else if (request.type == "leaseRevoke") {
      leases_.erase(request.number);
      std::erase_if(keys, [&](const auto& pair) { return pair.second.lease == request.number; });
    } else if (const std::optional<Value> results = transact(request, keys)) {
      output.emplace_back("Txn", *results);
    } else {
      return std::nullopt;
    }
    const bool changed = keys != revisions_.back();
    output.emplace_back("Revision", revision() + (changed ? 1 : 0));
    if (changed && fault != Fault::lost_change) revisions_.push_back(keys);
    return Value::object(output);
  }

 private:
  static Value refusal(bool compacted) {
    return Value::object(
        {{"ClientError", compacted ? "mvcc: required revision has been compacted" : "mvcc: required revision is a future revision"}});
  }

  static Value find(const Keys& keys, const Step& range, int version_error = 0) {
    Value::Array found;
    int count = 0;
    for (const auto& [key, entry] : keys) {
      if (range.value.empty() ? key != range.key : key < range.key || key >= range.value) continue;
      if (++count > range.limit && range.limit != 0) continue;
      found.push_back(Value::object({{"Key", key},
                                     {"Value", range.keys_only ? Value::object({}) : Value::object({{"Value", entry.value}})},
                                     {"ModRevision", entry.modified},
                                     {"Version", entry.version + version_error}}));
    }
    return Value::object({{"KVs", found}, {"Count", count}});
  }

  [[nodiscard]] std::optional<Value> read(const Request& request, Fault fault) const {
    const int latest = std::max(1, revision() - (fault == Fault::stale_range ? 3 : 0));
    int wanted = request.number == 0 ? latest : request.number;
    if (wanted > latest) return refusal(false);
    if (wanted < compacted_ && fault != Fault::ignored_compaction) return refusal(true);
    if (fault == Fault::wrong_past && wanted < latest) wanted = latest;
    const Keys& keys = revisions_[static_cast<std::size_t>(wanted - 1)];
    return Value::object({{"Range", find(keys, request.range, fault == Fault::wrong_version ? 1 : 0)}, {"Revision", latest}});
  }

  Value compact(int to) {
    if (to <= compacted_ || to > revision()) return refusal(to <= compacted_);
    compacted_ = to;
    return Value::object({{"Compact", Value::object({})}, {"Revision", -1}});
  }

  std::optional<Value> transact(const Request& request, Keys& keys) const {
    const Entry compared = entry(request.compared);
    const bool holds = request.version > 0 ? compared.version == request.version : compared.modified == request.modified;
    Value::Array results;
    for (const Step& step : holds ? request.on_success : request.on_failure) {
      if (step.lease != 0 && !leases_.contains(step.lease)) return std::nullopt;
      if (step.type == "range") {
        results.push_back(find(keys, step));
      } else if (step.type == "delete") {
        results.push_back(Value::object({{"Deleted", static_cast<int>(keys.erase(step.key))}}));
      } else {
        const int version = keys[step.key].version + 1;
        keys[step.key] = {.value = step.value, .modified = revision() + 1, .version = version, .lease = step.lease};
        results.push_back(Value::object({}));
      }
    }
    return Value::object({{"Failure", !holds}, {"Results", results}});
  }

  std::vector<Keys> revisions_{Keys()};
  std::set<int> leases_;
  int compacted_ = -1;
};

struct Traffic {
  int requests = 0;
  int keys = 0;
  int unanswered_percent = 0;
  int overlap = 0;  // of so many requests before and after
  bool repeats_values = false;
};

class Simulation {
 public:
  /// The fault is planted in the first request from `fault_from` on whose answer or effect it changes.
  Simulation(const Traffic& traffic, unsigned seed, Fault fault = Fault::none, int fault_from = 0) : traffic_(traffic), random_(seed) {
    std::vector<int> busy_until;
    for (int i = 0; i < traffic.requests; ++i) {
      Request request = next_request(i);
      const int takes_effect = 10 * (i + traffic.overlap + 1);
      request.call = takes_effect - 1 - below(10 * traffic.overlap);
      request.response = takes_effect + 1 + below(10 * traffic.overlap);
      if (below(100) >= traffic.unanswered_percent) {
        const bool faulty = fault != Fault::none && faulty_line == 0 && i >= fault_from && changes(request, fault);
        if (faulty) faulty_line = i + 1;
        request.output = store_.answer(request, faulty ? fault : Fault::none);
      } else if (below(2) == 0) {
        store_.answer(request);
      }
      auto free = std::ranges::find_if(busy_until, [&](int until) { return until < request.call; });
      if (free == busy_until.end()) free = busy_until.emplace(free);
      *free = request.output ? request.response : std::numeric_limits<int>::max();
      request.client = static_cast<int>(free - busy_until.begin());
      requests.push_back(request);
    }
  }

  std::vector<Request> requests;
  int faulty_line = 0;

 private:
  int below(int bound) { return static_cast<int>(random_() % static_cast<unsigned>(bound)); }
  std::string any_key() { return "k" + std::to_string(below(traffic_.keys)); }
  int recent_revision() { return std::max(1, store_.revision() + 1 - below(8)); }

  [[nodiscard]] bool changes(const Request& request, Fault fault) const {
    Store right = store_;
    Store wrong = store_;
    return right.answer(request) != wrong.answer(request, fault) || right.revision() != wrong.revision();
  }

  Step any_range() {
    if (below(3) == 0) return {.type = "range", .key = any_key(), .value = {}};
    return {.type = "range", .key = "k", .value = "l", .limit = below(4) == 0 ? 2 : 0, .keys_only = below(4) == 0};
  }

  Step any_change(const std::string& key, int number) {
    if (below(5) == 0) return {.type = "delete", .key = key, .value = {}};
    const int value = traffic_.repeats_values ? below(3) : number;
    return {.type = "put", .key = key, .value = std::to_string(value), .lease = below(6) == 0 ? lease_ : 0};
  }

  Request next_request(int number) {
    Request request;
    const int kind = below(40);
    if (kind < 17) {
      request.range = any_range();
      request.number = kind < 11 ? 0 : kind < 16 ? recent_revision() : 1 + below(store_.revision());
    } else if (kind < 19) {
      request.type = "compact";
      request.number = recent_revision();
    } else if (kind < 21) {
      request.type = kind == 19 || lease_ == 0 ? "leaseGrant" : "leaseRevoke";
      request.number = request.type == "leaseGrant" ? ++lease_ : lease_;
    } else {
      request.type = "txn";
      const std::string key = any_key();
      request.on_success = {any_change(key, number)};
      const Step second = below(2) == 0 ? any_range() : any_change(any_key(), number);
      if (below(4) == 0 && second.key != key) request.on_success.push_back(second);  // etcd refuses to change a key twice
      if (kind < 30) return request;
      request.compared = key;
      request.modified = below(4) == 0 ? recent_revision() : store_.entry(key).modified;
      request.version = below(4) == 0 ? store_.entry(key).version + below(2) : 0;
      request.on_failure = {below(4) == 0 ? any_change(any_key(), -number) : any_range()};
    }
    return request;
  }

  Traffic traffic_;
  std::mt19937 random_;
  Store store_;
  int lease_ = 0;
};

Value::Members range_json(const Step& range) {
  return {{"Start", range.key}, {"End", range.value}, {"Limit", range.limit}, {"KeysOnly", range.keys_only}};
}

Value steps_json(const std::vector<Step>& steps) {
  Value::Array all;
  for (const Step& step : steps) {
    const Value put = Value::object({{"Key", step.key}, {"Value", Value::object({{"Value", step.value}})}, {"LeaseID", step.lease}});
    all.push_back(Value::object({{"Type", step.type + "-operation"},
                                 {"Range", Value::object(range_json(step))},
                                 {"Put", put},
                                 {"Delete", Value::object({{"Key", step.key}})}}));
  }
  return all;
}

Value input_json(const Request& request) {
  Value::Members input{{"Type", request.type}};
  if (request.type == "range") {
    Value::Members range = range_json(request.range);
    range.emplace_back("Revision", request.number);
    input.emplace_back("Range", Value::object(range));
  } else if (request.type == "txn") {
    const Value condition =
        Value::object({{"Key", request.compared}, {"ExpectedRevision", request.modified}, {"ExpectedVersion", request.version}});
    input.emplace_back("Txn", Value::object({{"Conditions", request.compared.empty() ? Value() : Value(Value::Array{condition})},
                                             {"OperationsOnSuccess", steps_json(request.on_success)},
                                             {"OperationsOnFailure", steps_json(request.on_failure)}}));
  } else if (request.type == "compact") {
    input.emplace_back("Compact", Value::object({{"Revision", request.number}}));
  } else {
    input.emplace_back(request.type == "leaseGrant" ? "LeaseGrant" : "LeaseRevoke", Value::object({{"LeaseID", request.number}}));
  }
  return Value::object(input);
}

std::string report_of(const std::vector<Request>& requests) {
  std::string text;
  for (const Request& request : requests) {
    const Value line = Value::object({{"ClientId", request.client},
                                      {"Input", input_json(request)},
                                      {"Call", request.call},
                                      {"Output", request.output.value_or(Value::object({{"Error", "context deadline exceeded"}}))},
                                      {"Return", request.response}});
    text += line.to_json() + "\n";
  }
  return text;
}

History history_of(const std::vector<Request>& requests) {
  const std::string padded = report_of(requests) + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("etcd"), std::string_view(padded).substr(0, padded.size() - kPaddingBytes)).value();
}

using Tried = std::set<std::pair<std::vector<const Request*>, Store>>;

/// Whether the requests that are left have an order in which the store gives all their answers.
bool has_order(const Store& store, const std::vector<const Request*>& left, bool real_time, Tried& tried) {
  if (std::ranges::none_of(left, [](const Request* request) { return request->output.has_value(); })) return true;
  if (!tried.emplace(left, store).second) return false;
  for (const Request* next : left) {
    const auto precedes = [&](const Request* other) {
      return other->output && other->response < next->call && (real_time || other->client == next->client);
    };
    if (std::ranges::any_of(left, precedes)) continue;
    Store after = store;
    if (after.answer(*next) != next->output && next->output) continue;
    std::vector<const Request*> rest = left;
    std::erase(rest, next);
    if (has_order(after, rest, real_time, tried)) return true;
  }
  return false;
}

TEST(SimulatedEtcd, ShortReportsGetTheVerdictOfTryingEveryOrder) {
  std::map<Answer, int> verdicts;
  for (unsigned seed = 0; seed < 400; ++seed) {
    const Traffic traffic{.requests = 9, .keys = 2, .unanswered_percent = 30, .overlap = 2, .repeats_values = seed % 4 == 0};
    const Simulation simulation(traffic, seed, static_cast<Fault>(1 + seed % 5), 3);
    const History history = history_of(simulation.requests);
    std::vector<const Request*> all;
    for (const Request& request : simulation.requests) {
      if (request.output || request.type != "range") all.push_back(&request);
    }
    for (const Model* model : {&kLinearizable, &kSequential}) {
      Tried tried;
      const Answer expected = has_order(Store(), all, model == &kLinearizable, tried) ? Answer::satisfied : Answer::violated;
      ASSERT_EQ(check(history, *model, {.explain = false}).answer, expected) << model->id << ", seed " << seed << "\n"
                                                                             << report_of(simulation.requests);
      ++verdicts[expected];
    }
  }
  EXPECT_GT(verdicts[Answer::satisfied], 100);
  EXPECT_GT(verdicts[Answer::violated], 50);
}

constexpr Traffic kLong{.requests = 600, .keys = 10, .unanswered_percent = 15, .overlap = 4};

TEST(SimulatedEtcd, LongReportsAreLinearizable) {
  for (unsigned seed = 0; seed < 3; ++seed) {
    EXPECT_EQ(check(history_of(Simulation(kLong, seed).requests), kLinearizable).answer, Answer::satisfied) << "seed " << seed;
  }
}

TEST(SimulatedEtcd, TheExplanationOfALongReportNamesTheWrongAnswer) {
  for (const Fault fault : {Fault::wrong_past, Fault::wrong_version}) {
    const Simulation simulation(kLong, 1, fault, 500);
    const Verdict verdict = check(history_of(simulation.requests), kLinearizable);
    ASSERT_TRUE(verdict.counterexample);
    const std::string& explanation = verdict.counterexample->explanation;
    EXPECT_NE(explanation.find("(line " + std::to_string(simulation.faulty_line) + ")"), std::string::npos) << explanation;
  }
}

}  // namespace
}  // namespace clio::simulated_etcd

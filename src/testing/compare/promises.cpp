// Tested by tests/store/compare_systems_test.cpp.
#include "src/testing/compare/promises.hpp"

#include <set>
#include <vector>

namespace clio {
namespace {

constexpr StorePromise kOfSentinel{.source = "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"};
constexpr StorePromise kOfWait{.source = "https://redis.io/commands/wait"};
constexpr const char* kPostgresManual = "https://www.postgresql.org/docs/15/warm-standby.html#SYNCHRONOUS-REPLICATION";
constexpr const char* kEtcdManual = "https://etcd.io/docs/v3.4/learning/api_guarantees/";
constexpr StorePromise kOfZookeeper{
    .model = &kSequential, .durable = true, .source = "https://zookeeper.apache.org/doc/r3.8.0/zookeeperInternals.html#sc_consistency"};

constexpr SystemWay kSystemWays[] = {
    {"redis", "primary", kOfSentinel},
    {"redis --wait 1", "primary", kOfWait},
    {"redis", "any", kOfSentinel},
    {"postgres", "primary", {.source = kPostgresManual}},
    {"postgres --replication sync", "primary", {.model = &kRegular, .source = kPostgresManual}},
    {"postgres --replication sync", "any", {.model = &kEventual, .durable = true, .source = kPostgresManual}},
    {"postgres --replication apply", "any", {.model = &kRegular, .source = kPostgresManual}},
    {"etcd", "quorum", {.model = &kLinearizable, .source = kEtcdManual}},
    {"etcd", "any", {.model = &kEventual, .durable = true, .source = kEtcdManual}},
    {"zookeeper", "quorum", kOfZookeeper},
    {"zookeeper", "sticky", kOfZookeeper},
};

PromiseVerdict judge_part(std::string_view part, const History& history, const Model& model, const Limits& limits) {
  const Verdict verdict = check(history, model, {.limits = limits});
  const std::string why = verdict.answer == Answer::violated ? name_of(*verdict.counterexample) : verdict.reason;
  return {.answer = verdict.answer, .why = std::string(part) + ": " + why};
}

/// No acknowledged write is lost if the final reads are regular. Earlier reads are left out, because they may be stale.
PromiseVerdict judge_durability(const History& history, const Limits& limits) {
  std::vector<OpId> kept;
  std::set<KeyId> written, read;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const bool reads = history.kind(op) == Kind::read;
    if (reads && !history.marked_final(op)) continue;
    kept.push_back(op);
    if (history.status(op) == Status::ok) (reads ? read : written).insert(history.key(op));
  }
  PromiseVerdict verdict = judge_part("durable", sub_history(history, kept).history, kRegular, limits);
  std::erase_if(written, [&](KeyId key) { return read.contains(key); });
  if (verdict.answer == Answer::satisfied && !written.empty()) return {.why = "durable: a key that was written has no final read"};
  return verdict;
}

}  // namespace

std::string StorePromise::text() const { return empty() ? "nothing" : std::string(model->id) + (durable ? ", durable" : ""); }

std::span<const SystemWay> system_ways() { return kSystemWays; }

PromiseVerdict judge_promise(const History& history, const StorePromise& promise, const Limits& limits) {
  PromiseVerdict of_model = judge_part(promise.model->id, history, *promise.model, limits);
  if (!promise.durable || of_model.answer == Answer::violated) return of_model;
  PromiseVerdict of_durability = judge_durability(history, limits);
  if (of_durability.answer == Answer::satisfied) return of_model;
  return of_durability;
}

}  // namespace clio

// Tested by tests/checker/kafka/model_test.cpp.
#include "checker/kafka/kafka.hpp"

#include <array>
#include <chrono>
#include <utility>

#include "checker/history/user_object.hpp"
#include "checker/support/listed.hpp"

namespace clio::kafka {
namespace {

struct FaultNames {
  std::string_view own;
  Anomaly nearest;
};

constexpr std::array kFaultNames{
    FaultNames{"inconsistent-offsets", Anomaly::divergence},
    FaultNames{"duplicate", Anomaly::duplicate_elements},
    FaultNames{"G1a", Anomaly::aborted_read},
    FaultNames{"unsent-message", Anomaly::thin_air_read},
    FaultNames{"G1c-realtime", Anomaly::future_read},
    FaultNames{"lost-write", Anomaly::lost_write},
    FaultNames{"int-nonmonotonic-poll", Anomaly::order_violation},
    FaultNames{"int-poll-skip", Anomaly::order_violation},
    FaultNames{"nonmonotonic-poll", Anomaly::non_monotonic_read},
    FaultNames{"poll-skip", Anomaly::order_violation},
    FaultNames{"nonmonotonic-send", Anomaly::monotonic_writes_violation},
    FaultNames{"uncommitted-offset", Anomaly::order_violation},
    FaultNames{"unseen", Anomaly::lost_write},
};
static_assert(kFaultNames.size() == static_cast<std::size_t>(Fault::unseen) + 1);

Counterexample counterexample_of(const std::vector<Cases>& faults) {
  const Case& example = faults.front().example;
  Counterexample counterexample{.anomaly = kFaultNames[static_cast<std::size_t>(faults.front().fault)].nearest,
                                .explanation = example.sentence,
                                .operations = example.operations,
                                .degraded = "not validated: the validator does not support this model",
                                .blamed = example.blamed,
                                .shown = example.operations};
  if (faults.size() > 1 || faults.front().count > 1) {
    const auto counted = [](const Cases& cases) { return std::to_string(cases.count) + " " + std::string(name_of(cases.fault)); };
    counterexample.remarks.push_back("Anomalies found: " + listed(faults, "and", counted) + ".");
  }
  if (!example.stricter.empty()) counterexample.remarks.push_back("Clio is stricter here: " + std::string(example.stricter) + ".");
  return counterexample;
}

}  // namespace

std::string_view name_of(Fault fault) { return kFaultNames[static_cast<std::size_t>(fault)].own; }

bool is_kafka(const Header& header) { return header.user && header.user->is_kafka(); }

std::string not_applicable(const History& history, const Model& model) {
  if (model != kKafka) return "it is not defined for the object kafka; use -m kafka";
  if (history.transactional()) return "it is defined over single operations, and the history has transactions";
  return is_kafka(history.header()) || history.empty() ? "" : "it is defined for the object kafka only";
}

Verdict decide(const BaseRelations& relations, const Model& model) {
  const auto start = std::chrono::steady_clock::now();
  Verdict verdict{.model = &model, .reason = kafka::not_applicable(relations.history(), model)};
  verdict.applies = verdict.reason.empty();
  if (!verdict.applies) return verdict;
  Report report = examine(relations);
  if (!report.faults.empty()) {
    verdict.answer = Answer::violated;
    verdict.counterexample = counterexample_of(report.faults);
  } else if (report.doubt.empty()) {
    verdict.answer = Answer::satisfied;
  } else {
    verdict.reason = std::move(report.doubt);
  }
  verdict.engine = "offsets";
  verdict.spent = std::chrono::steady_clock::now() - start;
  return verdict;
}

}  // namespace clio::kafka

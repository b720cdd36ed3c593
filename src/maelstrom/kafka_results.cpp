// Tested by tests/maelstrom/kafka_results_test.cpp.
#include "src/maelstrom/kafka_results.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "checker/history/user_object.hpp"

namespace clio::maelstrom {
namespace {

Finding kafka_finding(const History& history, const kafka::Cases& cases) {
  const kafka::Case& example = cases.example;
  Finding finding{.part = "workload",
                  .kind = std::string(kafka::name_of(cases.fault)),
                  .text = example.sentence,
                  .stricter = std::string(example.stricter)};
  for (const OpId op : example.operations) {
    finding.operations.push_back(index(history.id_in_file(op)));
    if (!history.timed()) continue;
    const Time nanoseconds = history.status(op) == Status::unknown ? history.call(op) : history.response(op);
    finding.at = std::max<Micros>(finding.at.value_or(0), nanoseconds / 1000);
  }
  return finding;
}

/// Jepsen's member for one kind of anomaly, with one example.
KafkaResults::Member kafka_errors(const kafka::Cases& cases) {
  const std::string count = std::to_string(cases.count), key = Value(cases.example.key).to_json();
  const std::string text = Value(cases.example.sentence).to_json();
  return {.name = std::string(kafka::name_of(cases.fault)),
          .edn = "{:count " + count + ", :errs ({:key " + key + ", :text " + text + "})}",
          .json = R"({"count":)" + count + R"(,"errs":[{"key":)" + key + R"(,"text":)" + text + "}]}"};
}

KafkaResults::Member kafka_error_types(std::string name, const std::vector<kafka::Cases>& faults) {
  std::set<std::string_view> types;
  for (const kafka::Cases& cases : faults) {
    types.insert(kafka::name_of(cases.fault));
    if (cases.fault == kafka::Fault::lost_write) types.insert(kafka::name_of(kafka::Fault::unseen));  // Jepsen counts it as both
  }
  std::string edn;
  Value::Array json;
  for (const std::string_view type : types) {
    edn.append(edn.empty() ? ":" : " :").append(type);
    json.emplace_back(std::string(type));
  }
  return {.name = std::move(name), .edn = "(" + edn + ")", .json = Value(std::move(json)).to_json()};
}

}  // namespace

KafkaResults kafka_results(const History& history) {
  kafka::Report report{.faults = {}, .doubt = kafka::not_applicable(history, kKafka)};
  try {
    if (report.doubt.empty()) report = kafka::examine(BaseRelations(history));
  } catch (const UserObjectError& malformed) {
    report.doubt = malformed.what();
  }
  KafkaResults results;
  results.members = {kafka_error_types("bad-error-types", report.faults), kafka_error_types("error-types", report.faults)};
  for (const kafka::Cases& cases : report.faults) {
    results.validity = Validity::invalid;
    results.findings.push_back(kafka_finding(history, cases));
    results.members.push_back(kafka_errors(cases));
  }
  if (results.findings.empty() && !report.doubt.empty()) {
    results.validity = Validity::unknown;
    results.findings.push_back(
        {.part = "workload", .kind = "kafka", .validity = Validity::unknown, .text = "The verdict is unknown: " + report.doubt + "."});
  }
  return results;
}

}  // namespace clio::maelstrom

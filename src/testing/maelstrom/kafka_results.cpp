// Tested by tests/testing/maelstrom/kafka_results_test.cpp.
#include "src/testing/maelstrom/kafka_results.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "checker/history/user_object.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/analysis/results_text.hpp"

namespace clio::maelstrom {
namespace {

Finding kafka_finding(const History& history, const kafka::Cases& cases) {
  const kafka::Case& example = cases.example;
  Finding finding{.part = "workload",
                  .kind = std::string(kafka::name_of(cases.fault)),
                  .text = example.sentence,
                  .stricter = example.stricter.empty() ? "" : std::string(example.stricter) + "."};
  for (const OpId op : example.operations) {
    finding.operations.push_back(index(history.id_in_file(op)));
    if (!history.timed()) continue;
    const Time nanoseconds = history.status(op) == Status::unknown ? history.call(op) : history.response(op);
    finding.at = std::max<Micros>(finding.at.value_or(0), nanoseconds / 1000);
  }
  return finding;
}

/// Jepsen's member for one kind of anomaly, with one example.
std::string kafka_errors(const kafka::Cases& cases) {
  using judging::member;
  const std::string example = member("key", string_literal(cases.example.key)) + member("text", string_literal(cases.example.sentence));
  return judging::map_member(kafka::name_of(cases.fault), member("count", cases.count) + member("errs", "({" + example + "})"));
}

std::string kafka_error_types(const std::vector<kafka::Cases>& faults) {
  std::set<std::string_view> types;
  for (const kafka::Cases& cases : faults) {
    types.insert(kafka::name_of(cases.fault));
    if (cases.fault == kafka::Fault::lost_write) types.insert(kafka::name_of(kafka::Fault::unseen));  // Jepsen counts it as both
  }
  return "(" + joined(types, " ", [](std::string_view type) { return ":" + std::string(type); }) + ")";
}

}  // namespace

KafkaResults kafka_results(const History& history) {
  kafka::Report report{.faults = {}, .doubt = kafka::not_applicable(history, kKafka)};
  try {
    if (report.doubt.empty()) report = kafka::examine(BaseRelations(history));
  } catch (const UserObjectError& malformed) {
    report.doubt = malformed.what();
  }
  const std::string types = kafka_error_types(report.faults);
  KafkaResults results{.findings = {}, .members = judging::member("bad-error-types", types) + judging::member("error-types", types)};
  for (const kafka::Cases& cases : report.faults) {
    results.findings.push_back(kafka_finding(history, cases));
    results.members += kafka_errors(cases);
  }
  if (results.findings.empty() && !report.doubt.empty()) {
    results.findings.push_back(
        {.part = "workload", .kind = "kafka", .validity = Validity::unknown, .text = "The verdict is unknown: " + report.doubt + "."});
  }
  return results;
}

}  // namespace clio::maelstrom

// Tested by tests/testing/search/subject_test.cpp.
#include "src/testing/subjects/subject_of.hpp"

#include "src/testing/search/coverage_text.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/testing/subjects/command.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"
#include "src/testing/subjects/servers.hpp"

namespace clio::run {

std::shared_ptr<const Subject> subject_of(const TestDescription& test) {
  if (const auto* const nodes = std::get_if<MaelstromProgram>(&test.what))
    return std::make_shared<MaelstromNodes>(nodes->options, test.runtime, test.reading);
  if (const auto* const command = std::get_if<HistoryCommand>(&test.what))
    return std::make_shared<CommandSubject>(command->line, test.reading);
  if (test.is(kProtocol)) return std::make_shared<IncludedStore>(test);
  return std::make_shared<ServersSubject>(test);
}

TestDescription profile_of(const TestDescription& test, const Site& site, std::vector<Warning>* remarks) {
  const auto drawn = [&](const auto& subject) {
    subject.prepare(site);
    if (remarks != nullptr) *remarks = subject.profiles().remarks();
    if (remarks != nullptr && subject.profiles().calibrated().calibration.contains(kUninterrupted))
      remarks->push_back({kUninterrupted, "calibration: " + calibration_text(subject.profiles().calibrated())});
    return subject.profiles().of_seed(test.scenario.seed);
  };
  return test.is(kProtocol) ? drawn(IncludedStore(test)) : drawn(ServersSubject(test));
}

}  // namespace clio::run

// The file is CBOR, because paths and commands need not be UTF-8.
//
// Tested by tests/simulator/servers/description_test.cpp and snapshots_test.cpp.
#include "src/testing/record/job.hpp"

#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "src/support/text/usage_error.hpp"
#include "src/testing/record/description_json.hpp"

namespace clio {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RecordOutputs, history, trace, tested, pcap, folder, record)

void Job::write(const std::filesystem::path& file) const {
  const nlohmann::json json{{"test", description_json(test)},
                            {"scenario_file", scenario_file},
                            {"outputs", outputs},
                            {"stops_at_exit", stops_at_exit},
                            {"goes_on", goes_on},
                            {"moments", moments},
                            {"skips_checks", skips_checks}};
  std::ofstream out(file, std::ios::binary);
  nlohmann::json::to_cbor(json, out);
  if (!out.flush()) throw std::runtime_error(file.string() + " cannot be written");
}

Job Job::read(const std::filesystem::path& file) try {
  const nlohmann::json json = nlohmann::json::from_cbor(std::ifstream(file, std::ios::binary));
  return {.test = description_in(json.at("test")),
          .scenario_file = json.at("scenario_file"),
          .outputs = json.at("outputs"),
          .stops_at_exit = json.at("stops_at_exit"),
          .skips_checks = json.at("skips_checks"),
          .goes_on = json.at("goes_on"),
          .moments = json.at("moments")};
} catch (const nlohmann::json::exception&) {
  throw UsageError(file.string() +
                   " is not a valid --job file; this option is internal, and the same version of Clio must have written the file");
}

}  // namespace clio

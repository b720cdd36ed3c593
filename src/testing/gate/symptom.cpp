// Tested by tests/testing/gate/known_test.cpp.
#include "src/testing/gate/symptom.hpp"

#include "src/simulator/run/ending_json.hpp"

namespace clio::gate {

nlohmann::ordered_json symptoms_json(const std::vector<Symptom>& symptoms) {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const auto& [finding, kind, identity] : symptoms) {
    all.push_back({{"kind", kind},
                   {"identity", identity},
                   {"finding", name_of(finding.grade)},
                   {"code", finding.code},
                   {"what", finding.what},
                   {"output", finding.output},
                   {"model", finding.model},
                   {"line", finding.line},
                   {"fatal_line", finding.fatal_line},
                   {"released_line", finding.released_line}});
    if (!finding.step.empty()) all.back()["step"] = finding.step;
    run::add_ending(all.back(), finding.ending);
    for (const run::Frame& frame : finding.frames) all.back()["frames"].push_back({{"function", frame.function}, {"place", frame.place}});
  }
  return all;
}

std::vector<Symptom> symptoms_in(const nlohmann::ordered_json& json) {
  std::vector<Symptom> all;
  for (const nlohmann::ordered_json& one : json) {
    run::Finding finding{.grade = run::grade_named(one.at("finding").get<std::string>()).value(),
                         .code = one.at("code"),
                         .what = one.at("what"),
                         .output = one.at("output"),
                         .ending = run::ending_in(one),
                         .model = one.at("model"),
                         .line = one.at("line"),
                         .fatal_line = one.at("fatal_line"),
                         .released_line = one.value("released_line", one.at("fatal_line")),
                         .step = one.value("step", "")};
    for (const auto& frame : one.value("frames", nlohmann::ordered_json::array()))
      finding.frames.push_back({frame.at("function"), frame.at("place")});
    all.push_back({std::move(finding), one.at("kind"), one.at("identity")});
  }
  return all;
}

}  // namespace clio::gate

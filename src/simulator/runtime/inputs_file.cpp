// Tested by tests/testing/gate/replay_inputs_test.cpp.
#include "src/simulator/runtime/inputs_file.hpp"

#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

namespace clio {

InputsFile::InputsFile() {
  if (const char* path = std::getenv("CLIO_INPUTS")) path_ = path;
  std::ifstream file(path_);
  existed_ = file.is_open();
  if (!existed_) return;
  try {
    const nlohmann::json json = nlohmann::json::parse(file);
    json.at("folders").get_to(inputs_.folders);
    json.at("files").get_to(inputs_.files);
    json.at("variables").get_to(inputs_.variables);
    inputs_.processor = json.value("processor", "x86_64");
    inputs_.images = json.value("images", inputs_.images);
    inputs_.containers = json.value("containers", inputs_.containers);
  } catch (const std::exception&) {
    throw tracer::Error("CLIO_INPUTS is set to " + path_ + ", which is not a valid list of a run's inputs; remove that file");
  }
}

InputsFile::~InputsFile() try {
  if (path_.empty() || existed_) return;
  // A name that is no UTF-8 cannot be kept. dump() then throws, and a replay does without the file.
  nlohmann::json json{{"clio_inputs", 1},
                      {"folders", inputs_.folders},
                      {"files", inputs_.files},
                      {"variables", inputs_.variables},
                      {"processor", inputs_.processor}};
  if (!inputs_.images.empty()) json["images"] = inputs_.images;
  if (!inputs_.containers.empty()) json["containers"] = inputs_.containers;
  const std::string text = json.dump();
  std::ofstream(path_) << text << '\n';
} catch (const std::exception&) {
  return;
}

void InputsFile::apply_to(tracer::Options& options) {
  options.inputs = path_.empty() ? nullptr : &inputs_;
  options.replays = existed_;
}

}  // namespace clio

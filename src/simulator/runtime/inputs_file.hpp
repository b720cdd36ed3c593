#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"

namespace clio {

/// The file that CLIO_INPUTS names (docs/runs.md). If it exists, the run is held to it. Otherwise it is written when this goes.
class InputsFile {
 public:
  /// Throws tracer::Error if the file is damaged.
  InputsFile();
  ~InputsFile();
  InputsFile(const InputsFile&) = delete;
  InputsFile& operator=(const InputsFile&) = delete;

  /// The options borrow from this.
  void apply_to(tracer::Options& options);

 private:
  std::string path_;
  tracer::Inputs inputs_;
  bool existed_ = false;
};

}  // namespace clio

#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"

namespace clio {

/// Manages the file named by the environment variable CLIO_INPUTS (docs/runs.md). That file records a run's inputs: the files, directory
/// listings and environment variables that its programs read. If the file exists, the run replays the recorded inputs. Otherwise the run's
/// inputs are recorded, and the destructor writes them to the file.
class InputsFile {
 public:
  /// Throws tracer::Error if the file is damaged.
  InputsFile();
  ~InputsFile();
  InputsFile(const InputsFile&) = delete;
  InputsFile& operator=(const InputsFile&) = delete;

  /// Configures `options` to record or replay the inputs. `options` then points into this object, so this object must outlive the run.
  void apply_to(tracer::Options& options);

 private:
  std::string path_;
  tracer::Inputs inputs_;
  bool existed_ = false;
};

}  // namespace clio

#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/image/credentials.hpp"
#include "src/simulator/tracer/image/executable.hpp"
#include "src/simulator/tracer/image/landlock.hpp"

namespace clio::tracer {

using Variables = std::map<std::string, std::string>;

/// Everything that is needed to start the first process of a Command.
struct FirstProcess {
  /// The parts that only a process in an image has.
  struct InImage {
    Credentials credentials;
    std::unique_ptr<Executable> executable;
    std::unique_ptr<WriteBarrier> barrier;  ///< may be null
  };

  std::vector<std::string> arguments;  ///< outside an image, the first is the real path of the program
  std::string folder = {};             ///< the real working directory; empty means Clio's own
  Variables environment = {};
  std::optional<InImage> in_image = {};
};

/// Prepares a command as a container engine does: it looks up the user and the program in the image, creates the working directory, and
/// sets HOME and PATH if they are missing. `links` is passed to Executable. Throws Error.
[[nodiscard]] FirstProcess first_process_in(Root& root, const ContainerCommand& command, Variables environment, const std::string& links);

}  // namespace clio::tracer

#pragma once

#include <functional>
#include <memory>
#include <string_view>

#include "src/simulator/tracer/description.hpp"

namespace clio::tracer {

/// A pipe of unlimited capacity that the tracer writes to. The reader sees end of file when this object is destroyed.
class InputPipe {
 public:
  virtual ~InputPipe() = default;
  /// Returns false if the pipe no longer has a reader.
  virtual bool send(std::string_view bytes) = 0;
};
struct InputEnds {
  std::unique_ptr<InputPipe> writer;
  std::shared_ptr<Description> reader;
};
[[nodiscard]] InputEnds input_pipe();

/// Returns the writing end of a pipe that never fills up. The callback `take` receives the bytes while the program is still inside its
/// write call.
[[nodiscard]] std::shared_ptr<Description> output_pipe(bool looks_like_terminal, std::function<void(std::string_view bytes)> take);

/// F_GETPIPE_SZ and F_SETPIPE_SZ of fcntl(2).
[[nodiscard]] Outcome control_pipe_size(Call& call);

}  // namespace clio::tracer

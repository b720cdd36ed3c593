#pragma once

#include <functional>
#include <memory>
#include <string_view>

#include "src/simulator/tracer/description.hpp"

namespace clio::tracer {

/// A pipe that the tracer writes to, without limit. The reader sees its end when this object goes.
class InputPipe {
 public:
  virtual ~InputPipe() = default;
  /// False if nobody can read it any more.
  virtual bool send(std::string_view bytes) = 0;
};
struct InputEnds {
  std::unique_ptr<InputPipe> writer;
  std::shared_ptr<Description> reader;
};
[[nodiscard]] InputEnds input_pipe();

/// The writing end of a pipe that is never full. `take` is called inside the writer's system call.
[[nodiscard]] std::shared_ptr<Description> output_pipe(bool looks_like_terminal, std::function<void(std::string_view bytes)> take);

/// F_GETPIPE_SZ and F_SETPIPE_SZ of fcntl(2).
[[nodiscard]] Outcome control_pipe_size(Call& call);

}  // namespace clio::tracer

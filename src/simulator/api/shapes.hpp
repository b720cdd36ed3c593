#pragma once

#include <string>
#include <vector>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/probe.hpp"

namespace clio::api {

/// The responses to one kind of request that differ only in keys, values and fields that vary.
struct Shape {
  Kind kind = Kind::read;
  Tokens pattern;
  std::vector<const Observation*> seen;  ///< not empty

  [[nodiscard]] std::string text() const { return text_of(pattern); }
};

/// Groups the responses that have arrived. A field varies if its name or form says so, if it takes four values, if it names the node,
/// or if `varying_fields` has it. In the shape of a read, {value} is the place that most often has the key's latest value.
/// The shapes borrow the observations.
[[nodiscard]] std::vector<Shape> shapes_of(Protocol protocol, const std::vector<const Observation*>& observations,
                                           const std::vector<std::string>& varying_fields);

}  // namespace clio::api

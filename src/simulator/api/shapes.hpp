#pragma once

#include <string>
#include <vector>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/probe.hpp"

namespace clio::api {

/// A group of responses to one kind of request that differ only in keys, values and fields that vary.
struct Shape {
  Kind kind = Kind::read;
  Tokens pattern;
  std::vector<const Observation*> seen;  ///< not empty

  [[nodiscard]] std::string text() const { return text_of(pattern); }
};

/// Groups the received responses into shapes, which contain pointers to the observations. A field becomes a wildcard if its name or format
/// suggests that it varies, if it has at least four different values, if it has a different constant value on each node, or if
/// `varying_fields` lists it. For reads, the shape's {value} marks the position that most often contains the key's latest value.
[[nodiscard]] std::vector<Shape> shapes_of(Protocol protocol, const std::vector<const Observation*>& observations,
                                           const std::vector<std::string>& varying_fields);

}  // namespace clio::api

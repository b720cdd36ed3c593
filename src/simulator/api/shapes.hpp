#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "src/simulator/api/pattern.hpp"
#include "src/simulator/api/probe.hpp"

namespace clio::api {

using Observations = std::vector<const Observation*>;

/// A group of responses to one kind of request that differ only in keys, values and fields that vary.
struct Shape {
  Kind kind = Kind::read;
  Tokens pattern;
  Observations seen;  ///< not empty

  [[nodiscard]] std::string text() const { return text_of(pattern); }
  [[nodiscard]] bool has_value() const { return std::ranges::any_of(pattern, &Token::is_value); }
};
using Shapes = std::vector<Shape>;

/// Groups the received responses into shapes; Shape::seen borrows the observations. A read's response may contain both the current value
/// and older ones. The pattern then has {value} at the position that most often contained the last value written.
/// A field of the response becomes a wildcard if `varying_fields` lists it. So does any field but a status code in these cases:
/// - Its name or format suggests that it varies.
/// - It has at least four different values, or each node has its own constant value for it, as with a node id.
[[nodiscard]] std::vector<Shape> shapes_of(Protocol protocol, const std::vector<const Observation*>& observations,
                                           const std::vector<std::string>& varying_fields);

}  // namespace clio::api

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "src/simulator/api/shapes.hpp"

// The texts with which Clio asks the user what a response means. Each option in them can be pasted into the command.
namespace clio::api {

/// Returns a line such as "  n1, n2: 404 not found", after a line break.
[[nodiscard]] std::string quotation(const Observations& seen, const std::string& text);
[[nodiscard]] std::string quotation(const Shapes& shapes);
/// Quotes the last response of each node to this kind of request.
[[nodiscard]] std::string last_responses(const std::vector<Observation>& all, Kind kind);

[[nodiscard]] std::string option(Meaning meaning, const std::string& rule);
[[nodiscard]] std::string option(Meaning meaning, const Shape& shape);

/// Two shapes that occur in the same situation, and may guarantee different things.
struct Ambiguity {
  Meaning meaning;
  std::string subject;  ///< the request, such as "a write"
  Shape first, second;
  Shapes candidates;  ///< all shapes that may have this meaning
  std::string field;  ///< set if the two differ only in numbers
};

/// Returns one question for each way in which the shapes differ.
[[nodiscard]] std::vector<std::string> questions_about(const std::vector<Ambiguity>& ambiguities);

/// If the responses to reads contain other keys of the probe too, returns a question that suggests patterns for them.
[[nodiscard]] std::optional<std::string> question_about_other_keys(Protocol protocol, const Observations& reads);

}  // namespace clio::api

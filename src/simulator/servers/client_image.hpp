#pragma once

#include <optional>
#include <string>
#include <vector>

#include "src/simulator/api/api.hpp"
#include "src/simulator/servers/launch.hpp"

// Lets the built-in client run in a node's image, so that --api command can use a program that only the image has.
namespace clio {

/// If the commands of `api` need a program that this machine lacks, returns the node with an image that `addresses` names first.
[[nodiscard]] std::optional<std::size_t> node_with_client_program(const Launch& launch, const api::Api& api, const std::string& addresses);

/// Clio with its own loader and libraries, so that it runs in any image.
struct ClioForImage {
  std::vector<tracer::Mount> mounts;
  std::string command;  ///< quoted for a shell
};
[[nodiscard]] ClioForImage clio_for_image();

}  // namespace clio

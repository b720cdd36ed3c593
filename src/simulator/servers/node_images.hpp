#pragma once

#include <map>
#include <optional>
#include <string>

#include "src/simulator/servers/launch.hpp"

// Provides the images that the nodes of a launch need.
namespace clio {

/// Translates the Compose files and looks up the ids of all images. What fails is left out, and fails again when a run needs it.
void pin_inputs(ServersToRun& servers);
/// Sets NodeContainer::image of each node, and unpacks the images that are not cached. Returns an error that says how to get a missing one.
[[nodiscard]] std::optional<std::string> load_images(Launch& launch, const ServersToRun& servers);
/// Precondition: the images are loaded.
[[nodiscard]] std::map<tracer::HostId, tracer::Container> containers_for_simulator(const Launch& launch);

}  // namespace clio

// Tested by tests/simulator/images/.
#include "src/simulator/servers/node_images.hpp"

#include <stdexcept>

#include "adapters/text/shell_word.hpp"
#include "src/simulator/run/random.hpp"
#include "src/simulator/servers/run_folder.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/simulator/tracer/simulator.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// Variables that a Compose file reads can change these settings without any change to a file.
std::string settings_hash_of(const NodeContainer& container) {
  std::string text;
  for (const auto& words : {container.entrypoint, container.command}) {
    for (const std::string& word : words.value_or(NodeContainer::Words())) text += word + '\n';
  }
  for (const auto& [name, value] : container.environment) text += name + '=' + value + '\n';
  return std::to_string(run::hash_of(text));
}

std::string missing_image_text(const std::string& name, const ServersToRun& servers) {
  std::string commands = "docker pull " + shell_quoted(name);
  if (servers.compose.is_used()) {
    const std::string compose = "docker compose" + servers.compose.file_options();
    commands = compose + " build && " + compose + " pull --ignore-buildable";
  }
  const std::string saved = printable(joined(images::names_in(servers.images), ", "));
  return "neither docker nor podman has the image " + name + (saved.empty() ? "" : ", and the archives contain only " + saved) +
         ". Clio never pulls or builds images; to get it, run:\n  " + commands +
         "\nWithout an engine, pass an archive from docker save with --images, or \"images\" in a gate";
}

std::string id_of_image(const std::string& name, const ServersToRun& servers) {
  if (const auto pinned = servers.image_ids.find(name); pinned != servers.image_ids.end()) return pinned->second;
  const std::optional<std::string> id = images::id_of(name, servers.images);
  if (!id) throw std::runtime_error(missing_image_text(name, servers));
  return *id;
}

}  // namespace

void pin_inputs(ServersToRun& servers) try {
  if (servers.compose.is_used()) {
    const Result<std::string, std::string> text = server_file_text(servers);
    if (!text) return;
    servers.translation = *text;
  }
  const Result<ServerFileOutline, std::string> outline = outline_of_file(servers);
  if (!outline) return;
  for (const std::string& name : outline->images) servers.image_ids.emplace(name, id_of_image(name, servers));
} catch (const std::runtime_error&) {
  return;
}

std::optional<std::string> load_images(Launch& launch, const ServersToRun& servers) try {
  if (launch.containers.empty() && !servers.images.empty()) return "archives of images were given, but no role has an \"image\"";
  if (!launch.containers.empty() && launch.start.own_directory) return "own_directory cannot be used with images; use \"mounts\" instead";
  for (auto& [node, container] : launch.containers)
    container.image = images::unpacked(id_of_image(container.image_name, servers), container.image_name, servers.images);
  return std::nullopt;
} catch (const std::runtime_error& error) {
  return error.what();
}

std::map<tracer::HostId, tracer::Container> containers_for_simulator(const Launch& launch) {
  std::map<tracer::HostId, tracer::Container> containers;
  for (const auto& [node, container] : launch.containers) {
    const std::string data = std::string(tracer::kDataFolder) + "/";
    tracer::Container simulated{.image_name = container.image_name,
                                .image_id = container.image.id,
                                .image = container.image.root,
                                .programs = container.image.programs,
                                .mounts = container.mounts,
                                .folders = {data + node_name(run::node_at(node), launch.roles)},
                                .shared = {data + RunFolder::kAssertions},
                                .node_name = node_name(run::node_at(node), launch.roles),
                                .settings_hash = settings_hash_of(container),
                                .hostname = container.hostname,
                                .aliases = container.aliases,
                                .uses_landlock = std::getenv("CLIO_NO_LANDLOCK") == nullptr};
    containers.emplace(static_cast<tracer::HostId>(node), std::move(simulated));
  }
  return containers;
}

}  // namespace clio

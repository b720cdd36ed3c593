// Tested by tests/simulator/images/.
#include "src/simulator/servers/node_images.hpp"

#include <algorithm>
#include <stdexcept>

#include "base/text/shell_word.hpp"
#include "src/simulator/scenario/random.hpp"
#include "src/simulator/servers/client_image.hpp"
#include "src/simulator/servers/run_folder.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/simulator/tracer/simulator.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// Variables that a Compose file reads can change these settings without any change to a file. The hash is saved, so it is too short
/// for anybody to confirm a guess of a secret with it.
std::string settings_hash_of(const NodeContainer& container) {
  std::string text;
  for (const auto& words : {container.entrypoint, container.command}) {
    for (const std::string& word : words.value_or(NodeContainer::Words())) text += word + '\n';
  }
  for (const auto& [name, value] : container.environment) text += name + '=' + value + '\n';
  const std::string digits = std::to_string(run::hash_of(text));
  return digits.substr(digits.size() - std::min<std::size_t>(digits.size(), 4));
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

/// Accepts "SIGINT", "int" and "2", as Docker does.
void set_stop_signal(NodeContainer& container) {
  static const std::vector<std::string> kNames = split_at_commas(
      "HUP,INT,QUIT,ILL,TRAP,ABRT,BUS,FPE,KILL,USR1,SEGV,USR2,PIPE,ALRM,TERM,STKFLT,CHLD,CONT,STOP,TSTP,TTIN,TTOU,URG,XCPU,XFSZ,VTALRM,"
      "PROF,"
      "WINCH,IO,PWR,SYS,32,33,RTMIN,RTMIN+1,RTMIN+2,RTMIN+3,RTMIN+4");
  std::string given = container.stop_signal.empty() ? container.image.stop_signal : container.stop_signal;
  if (given.empty()) return;
  for (char& letter : given) letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    if (given != kNames[i] && given != "SIG" + kNames[i] && given != std::to_string(i + 1)) continue;
    container.stop.signal_name = "SIG" + kNames[i];
    container.stop.signal = static_cast<int>(i + 1);
    return;
  }
  throw std::runtime_error("the stop signal for the image " + container.image_name + " is " + printable(given) +
                           "; set stop_signal to a signal such as SIGINT");
}

/// Adds a volume for each VOLUME of the image that is not mounted anyway, and that the simulator does not provide.
std::vector<tracer::Mount> mounts_with_volumes(const NodeContainer& container) {
  std::vector<tracer::Mount> mounts = container.mounts;
  for (const std::string& folder : container.image.volumes) {
    const bool is_provided = folder == "/" || folder.starts_with("/sys/") || folder.starts_with("/proc/") || folder.starts_with("/dev/");
    if (!is_provided && std::ranges::count(mounts, folder, &tracer::Mount::target) == 0) mounts.insert(mounts.begin(), {"", folder});
  }
  return mounts;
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
  for (auto& [node, container] : launch.containers) {
    container.image = images::unpacked(id_of_image(container.image_name, servers), container.image_name, servers.images);
    set_stop_signal(container);
  }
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
                                .mounts = mounts_with_volumes(container),
                                .is_read_only = container.is_read_only,
                                .attachment = container.attachment,
                                .folders = {data + node_name(run::node_at(node), launch.roles)},
                                .shared = {data + RunFolder::kAssertions},
                                .node_name = node_name(run::node_at(node), launch.roles),
                                .settings_hash = settings_hash_of(container),
                                .hostname = container.hostname,
                                .aliases = container.aliases,
                                .uses_landlock = std::getenv("CLIO_NO_LANDLOCK") == nullptr};
    containers.emplace(static_cast<tracer::HostId>(node), std::move(simulated));
  }
  if (launch.image_of_client) {
    tracer::Container client = containers.at(static_cast<tracer::HostId>(*launch.image_of_client));
    client.node_name = "the client";
    client.attachment = {};
    std::ranges::copy(clio_for_image().mounts, std::back_inserter(client.mounts));
    containers.emplace(tracer::kHostOfClientImage, std::move(client));
  }
  return containers;
}

}  // namespace clio

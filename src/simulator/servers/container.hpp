#pragma once

#include <csignal>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/simulator/images/image.hpp"
#include "src/simulator/scenario/ids.hpp"
#include "src/simulator/tracer/containers.hpp"

namespace clio {

/// How a node is shut down gracefully.
struct StopRule {
  std::string signal_name = "SIGTERM";
  int signal = SIGTERM;
  run::Time timeout = 10 * run::kSecond;  ///< the node is killed after this time
};

/// How a node of a role with an image starts (docs/formats/server-file.md, "Images"). Its strings may contain placeholders.
struct NodeContainer {
  using Words = std::vector<std::string>;

  /// Whether its program may exit with status 0.
  enum class Exits : std::uint8_t {
    never,
    maybe,  ///< it then stays down
    once    ///< it must do so before the test begins
  };
  /// What another node waits for before it starts.
  enum class Condition : std::uint8_t {
    started,
    healthy,
    checked,  ///< it is healthy, or Clio has given up its health check
    completed
  };
  /// `on_failure` applies only before the test begins, because a later failure fails the run.
  enum class Restart : std::uint8_t { no, on_failure, always };

  std::string image_name;
  std::optional<Words> entrypoint = {}, command = {};  ///< nullopt means the image's default
  std::vector<std::pair<std::string, std::string>> environment = {};
  std::string user = {}, directory = {}, hostname = {}, stop_signal = {};
  Words aliases = {}, unset = {};  ///< `unset` names variables of the image
  std::vector<tracer::Mount> mounts = {};
  bool is_read_only = false, keeps_input_open = false;
  tracer::Attachment attachment = {};
  std::uint16_t port = 0;  ///< the node's {port}; 0 means that of its role
  Words healthcheck = {};
  std::map<std::size_t, Condition> depends_on = {};  ///< by node
  Exits exits = Exits::never;
  bool retries_start = false;  ///< it is restarted if it exits before the test begins
  Restart restart = Restart::no;
  StopRule stop = {};  ///< load_images() sets its signal

  images::Image image = {};  ///< set by load_images()
};

[[nodiscard]] const char* name_of(NodeContainer::Exits exits);
[[nodiscard]] const char* name_of(NodeContainer::Condition condition);
[[nodiscard]] const char* name_of(NodeContainer::Restart restart);
namespace tracer {
[[nodiscard]] const char* name_of(Mount::Type type);
}

}  // namespace clio

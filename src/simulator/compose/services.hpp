#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/compose/compose.hpp"
#include "src/support/json/members.hpp"

// The steps of the translation. They throw WrongMember, and nlohmann's exceptions if the model is not what Compose prints.
namespace clio::compose {

using Json = nlohmann::ordered_json;

/// A service of the Compose model.
struct Service {
  std::string name;
  Json fields;
  std::string image;
  std::vector<std::string> nodes;        ///< the names of its replicas
  std::vector<std::uint16_t> published;  ///< the container's TCP ports that are published, in the file's order
  std::set<std::string> ports;           ///< all its published and exposed TCP ports
  bool runs_once = false;
};

/// Returns a field of an object, or null if it is missing. The result can be iterated in either case.
[[nodiscard]] const Json& field_of(const Json& object, std::string_view name);

/// Returns the services that take part in the test.
[[nodiscard]] std::vector<Service> services_in(const Json& model, const Request& request);

/// Rejects what Clio cannot simulate, and returns a warning for each field that it ignores.
[[nodiscard]] std::vector<std::string> check_support(const Json& model, const std::vector<Service>& services);

/// Returns an entry of a service's `volumes`. A named volume whose driver options make it a tmpfs or a bind mount becomes one.
[[nodiscard]] Json effective_mount(const Json& model, Json mount);

/// Services that form one role.
struct Group {
  std::string role;
  std::vector<const Service*> services;
};
[[nodiscard]] std::vector<Group> groups_of(const std::vector<Service>& services, const Request& request);

/// True if the two services have the same image or the same `build` definition.
[[nodiscard]] bool have_same_image(const Service& one, const Service& other);
/// True for a service that has no ports and is not one of several replicas. Such a service often sets up the cluster and then exits.
[[nodiscard]] bool may_be_job(const Service& service, const Group& group);

}  // namespace clio::compose

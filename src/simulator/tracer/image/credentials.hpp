#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// The user, groups and capabilities of a process in an image, as in credentials(7). The real process keeps those of Clio.
struct Credentials {
  struct Ids {
    std::uint32_t real = 0, effective = 0, saved = 0;
  };

  Ids user, group;
  std::vector<gid_t> groups = {};
  std::uint64_t bounding_set = 0xa804'25fb;  ///< the capabilities that Docker grants by default
  bool keeps_capabilities = false;           ///< PR_SET_KEEPCAPS

  [[nodiscard]] bool is_privileged() const { return user.effective == 0 || keeps_capabilities; }
  [[nodiscard]] std::uint64_t capabilities() const { return is_privileged() ? bounding_set : 0; }
};

/// Adds the calls that get and set user and group ids. On hosts without an image, the real kernel executes them.
void add_credential_calls(CallTable& table);
/// Emulates capget(2) and capset(2). Precondition: the process has Credentials.
[[nodiscard]] Outcome emulate_capabilities(Call& call);
/// Emulates a prctl(2) operation on capabilities. Returns nullopt for other operations. Precondition: the process has Credentials.
[[nodiscard]] std::optional<Outcome> control_capabilities(Call& call);

}  // namespace clio::tracer

#pragma once

#include <string>

#include "src/json/members.hpp"

namespace clio::gate {

// A subject with `system` and `at` asks servers that run already. To the gate it is a client: it runs in real time and gets no faults.

/// The options of `clio record` that name the servers, from the subject's members; empty if it has no `at`. Throws WrongMember, also for a
/// password.
[[nodiscard]] std::string deployment_options(Members& subject);

}  // namespace clio::gate

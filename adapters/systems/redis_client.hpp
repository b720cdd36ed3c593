#pragma once

#include <memory>

#include "adapters/systems/redis_connection.hpp"

namespace clio::systems::redis {

/// Creates the client for one session. The arguments must outlive it. Throws std::invalid_argument for invalid options.
[[nodiscard]] std::unique_ptr<Client> make_client(const Settings& settings, const Options& options);

}  // namespace clio::systems::redis

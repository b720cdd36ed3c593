#pragma once

#include <chrono>
#include <functional>

#include "src/simulator/api/response.hpp"

namespace clio::api {

/// A callback that returns how long to wait for more data before the lines received so far count as the complete response.
using Silence = std::function<std::chrono::milliseconds(const Response& so_far)>;

/// Sends the request once, on a new connection, or runs it as a command. Waits up to `timeout` for the response.
[[nodiscard]] Response send_request(const Api& api, const Request& request, const Target& target, std::chrono::milliseconds timeout,
                                    const Silence& silence);

}  // namespace clio::api

#pragma once

#include <cstddef>
#include <iosfwd>
#include <string>
#include <vector>

#include "src/simulator/api/api.hpp"

namespace clio::api {

/// Runs the built-in client for one session, until `in` reaches end of file. The client exchanges the messages of docs/clients.md with Clio
/// through `in` and `out`, and supports only registers. Preconditions: `addresses` is not empty, and the ids of the requests are
/// unique among all sessions.
void serve_session(const Api& api, const std::vector<std::string>& addresses, std::size_t session, std::istream& in, std::ostream& out);

}  // namespace clio::api

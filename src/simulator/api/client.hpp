#pragma once

#include <cstddef>
#include <iosfwd>
#include <string>
#include <vector>

#include "src/simulator/api/api.hpp"

namespace clio::api {

/// Runs the built-in client of one session until `in` ends. It speaks the protocol of docs/clients.md, and has only registers.
/// Precondition: `addresses` is not empty.
void serve_session(const Api& api, const std::vector<std::string>& addresses, std::size_t session, std::istream& in, std::ostream& out);

}  // namespace clio::api

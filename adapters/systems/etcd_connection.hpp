#pragma once

#include <string>

#include "adapters/systems/stream.hpp"
#include "adapters/systems/system.hpp"

namespace clio::systems::etcd {

struct Reply {
  unsigned status = 0;
  bool from_gateway = false;  ///< false if the body is not etcd's JSON, such as a proxy's error page
  Json json;                  ///< an object
  std::string error;          ///< the server's error message; empty if etcd executed the request

  [[nodiscard]] bool says(std::string_view words) const { return error.contains(words); }
};

/// A persistent HTTP connection to etcd's JSON gateway.
class Connection {
 public:
  /// Throws the same exceptions as Stream's constructor.
  Connection(const std::string& address, const Access& access, int timeout_ms) : address_(address), stream_(address, access, timeout_ms) {}

  /// Sends a POST request and returns the response. `token` is the authentication token, if any. Throws Lost or Denied.
  [[nodiscard]] Reply post(const std::string& target, const Json& body, const std::string& token = "");
  /// False once the server has announced that it will close the connection.
  [[nodiscard]] bool open() const { return open_; }

 private:
  std::string address_;
  Stream stream_;
  bool open_ = true;
};

}  // namespace clio::systems::etcd

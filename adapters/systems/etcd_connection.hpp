#pragma once

#include <string>

#include "adapters/systems/stream.hpp"
#include "adapters/systems/system.hpp"

namespace clio::systems::etcd {

/// An answer to an HTTP request.
struct Reply {
  unsigned status = 0;
  bool from_gateway = false;  ///< false: it is not etcd's JSON, but such as the page of a proxy
  Json json;                  ///< an object
  std::string error;          ///< the server's words; empty: etcd has carried out the request

  [[nodiscard]] bool says(std::string_view words) const { return error.find(words) != std::string::npos; }
};

/// An HTTP connection to etcd's JSON gateway. It stays open.
class Connection {
 public:
  /// Throws like Stream.
  Connection(const std::string& address, const Access& access, int timeout_ms) : address_(address), stream_(address, access, timeout_ms) {}

  /// `token` may be empty. Throws Lost or Denied.
  [[nodiscard]] Reply post(const std::string& target, const Json& body, const std::string& token = "");
  /// False once the server has announced that it closes the connection.
  [[nodiscard]] bool open() const { return open_; }

 private:
  std::string address_;
  Stream stream_;
  bool open_ = true;
};

}  // namespace clio::systems::etcd

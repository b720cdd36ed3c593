#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "checker/history/user_object.hpp"

namespace clio {

namespace lua {
class Machine;
}

/// Generates clients' requests by calling the function `workload` in an object's script (docs/objects.md).
class ObjectWorkload {
 public:
  /// Throws UserObjectError if the script has no workload.
  explicit ObjectWorkload(const UserObject& object);
  ~ObjectWorkload();
  ObjectWorkload(const ObjectWorkload&) = delete;
  ObjectWorkload& operator=(const ObjectWorkload&) = delete;

  /// The client that will send the next request.
  struct Client {
    std::int64_t process = 0;
    Value key;
    std::int64_t value = 0;  ///< a value that the request may write; unique within the run
    bool reads = false;      ///< true if the request should be a read (unless the object has no read operation)
    const Value& last;       ///< the client's last successful operation on this key and its result; null if there is none
  };
  /// Returns the client's next request, or null if there is none. A request is an object that contains the operation's name (in "op"), its
  /// key and its arguments. `draw` makes the random choices: `draw(n)` must return a number below n. Throws UserObjectError.
  [[nodiscard]] Value next(const Client& client, const std::function<std::size_t(std::size_t)>& draw);
  /// True if the script lists the operation in `reads`, its table of read-only operations.
  [[nodiscard]] bool only_reads(const Value& operation) const;
  /// True if the script mentions a field `last` or `process`, so that its requests may depend on Client::last or Client::process.
  [[nodiscard]] bool looks_at_session() const;

 private:
  std::string file_, text_;
  std::unique_ptr<lua::Machine> machine_;
};

}  // namespace clio

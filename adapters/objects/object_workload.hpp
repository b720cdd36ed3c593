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

/// What the clients of an object ask for: the function `workload` of its text (docs/objects.md).
class ObjectWorkload {
 public:
  /// Throws UserObjectError where the text has none.
  explicit ObjectWorkload(const UserObject& object);
  ~ObjectWorkload();
  ObjectWorkload(const ObjectWorkload&) = delete;
  ObjectWorkload& operator=(const ObjectWorkload&) = delete;

  /// Who asks next.
  struct Client {
    std::int64_t process = 0;
    Value key;
    std::int64_t value = 0;  ///< that no other operation of the run is given
    bool reads = false;      ///< whether a read is wanted, if the object has one
    const Value& last;       ///< the client's last operation on this key that succeeded, with its answer; or null
  };
  /// An object with the operation's name as "op", its key, and what else it is given; null: nothing. `draw(n)` is a number below n.
  /// Throws UserObjectError.
  [[nodiscard]] Value next(const Client& client, const std::function<std::size_t(std::size_t)>& draw);
  /// Whether the text says so of an operation.
  [[nodiscard]] bool only_reads(const Value& operation) const;
  /// Whether the script mentions a member `last` or `process`, so that its choice may depend on these members of Client.
  [[nodiscard]] bool looks_at_session() const;

 private:
  std::string file_, text_;
  std::unique_ptr<lua::Machine> machine_;
};

}  // namespace clio

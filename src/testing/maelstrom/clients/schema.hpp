#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom::clients {

/// What the field of a reply may hold. As in Maelstrom, null passes for a list, but not for an object.
enum class Shape : std::uint8_t {
  any,
  integer,
  list,
  append_steps,    ///< [["r", 1, [2]], ["append", 1, 3]]
  register_steps,  ///< [["r", 1, 2], ["w", 1, 3]]
  offsets,         ///< {"k": 1}
  messages         ///< {"k": [[1, "message"]]}
};

/// A request and the schema of its reply. No reply of any workload has more than one field of its own.
struct Request {
  std::string_view type;              ///< a literal
  std::string members = {};           ///< as JSON: "key":1,"value":2
  std::string_view reply_field = {};  ///< a literal; empty: none
  Shape reply_shape = Shape::any;
};

struct Mismatch {
  std::string kind;  ///< of the mistake
  std::string text;  ///< follows the node's name: "answered read without the field ..."
};

/// How a reply that is no error breaks the closed schema of its request.
[[nodiscard]] std::optional<Mismatch> mismatch_of(const Request& request, const Fields& reply);

}  // namespace clio::maelstrom::clients

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom::clients {

/// The JSON type that the result in a reply must have. As in Maelstrom, null is accepted where a list is expected, but not where an object
/// is expected.
enum class Shape : std::uint8_t {
  any,
  integer,
  list,
  append_steps,    ///< [["r", 1, [2]], ["append", 1, 3]]
  register_steps,  ///< [["r", 1, 2], ["w", 1, 3]]
  offsets,         ///< {"k": 1}
  messages         ///< {"k": [[1, "message"]]}
};

/// A request and the schema of its reply. A reply has at most one payload field, which carries the result, such as "value" in read_ok.
struct Request {
  std::string_view type;              ///< the message type; not copied, so pass a string literal
  std::string members = {};           ///< the other fields, as JSON: "key":1,"value":2
  std::string_view reply_field = {};  ///< the name of the payload field, as a string literal; empty if there is none
  Shape reply_shape = Shape::any;
};

struct Mismatch {
  std::string kind;  ///< a stable identifier, which becomes the Mistake::kind
  std::string text;  ///< a sentence without its subject (the node's name): "replied to read without the field ..."
};

/// Checks a reply against the request's schema, and returns the mismatch if there is one. Extra fields are not allowed. Do not call it for
/// error replies.
[[nodiscard]] std::optional<Mismatch> mismatch_of(const Request& request, const Fields& reply);

}  // namespace clio::maelstrom::clients

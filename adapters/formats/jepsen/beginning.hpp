#pragma once

#include <string_view>

#include "adapters/edn/lexer.hpp"

namespace clio::jepsen {

/// Clues to a file's format, taken from the fields of the EDN or JSON maps in its first few kilobytes. The order of the fields is ignored,
/// and so are words that merely occur inside the clients' data.
struct Beginning {
  bool events = false;     ///< there are maps with a Jepsen :type, or with other fields specific to Jepsen events
  bool maelstrom = false;  ///< there is a Maelstrom error or a :broadcast
  bool texts = false;      ///< there is a :get or :put with a :key and a string value, as in Porcupine's key-value logs
};

[[nodiscard]] Beginning look_at_beginning(std::string_view beginning, edn::Syntax syntax);

}  // namespace clio::jepsen

#pragma once

#include <string_view>

#include "base/edn/lexer.hpp"

namespace clio::jepsen {

/// Clues for detecting a file's format, taken from the EDN or JSON maps in its first few kilobytes. The fields of a map may be in any
/// order. Words inside the values that clients read or wrote are ignored.
struct Beginning {
  bool events = false;     ///< there are maps with a Jepsen :type, or with other fields specific to Jepsen events
  bool maelstrom = false;  ///< there is a Maelstrom error or a :broadcast
  bool texts = false;      ///< there is a :get or :put with a :key and a string value, as in Porcupine's key-value logs
};

[[nodiscard]] Beginning look_at_beginning(std::string_view beginning, edn::Syntax syntax);

}  // namespace clio::jepsen

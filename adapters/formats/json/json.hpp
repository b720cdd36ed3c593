#pragma once

#include <cstdint>
#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// Reads operations or events in an application's own JSON format (adapters/formats/json/README.md). The text is a sequence of objects, an
/// array of objects, or an object that contains such an array. Fields, operations and outcomes are recognised by their names, or mapped by
/// ReadOptions::columns (adapters/table/README.md). The options `read_nil` and `fail_cas` are ignored.
[[nodiscard]] HistoryOrErrors read_json(std::string_view text, const ReadOptions& options = {});

/// The kind of JSON history that a text appears to be, judging by its field names and by the values of fields such as "type". Words inside
/// the clients' data are ignored.
enum class JsonNames : std::uint8_t {
  none,        ///< the text does not begin with objects
  native,      ///< Clio's native format, with one object per line
  jepsen,      ///< Jepsen events
  operations,  ///< a custom format with process and operation fields; also native objects that are not written one per line
  own,         ///< objects whose field names fit none of the above
};
/// Classifies the text, reading only as far as the first object that is not in the native format. Accepts truncated text.
[[nodiscard]] JsonNames names_in_json(std::string_view text);

/// True if the text begins with an object, or an array of objects, that may be an operation or an event. This test is loose and also
/// matches files in other JSON formats, so try those formats first.
[[nodiscard]] bool recognises_json(std::string_view beginning);

}  // namespace clio

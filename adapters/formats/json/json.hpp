#pragma once

#include <cstdint>
#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// Reads operations or events in an application's own JSON format (adapters/formats/json/README.md). The text is a sequence of objects, an
/// array of objects, or an object that contains such an array. Fields, operations and outcomes are recognised by their names, or mapped by
/// ReadOptions::columns (adapters/table/README.md). The options `read_nil` and `fail_cas` are ignored.
[[nodiscard]] HistoryOrErrors read_json(std::string_view text, const ReadOptions& options = {});

/// Classifies a JSON text by the field names that its objects use. Only the field names and the values that identify an object's type are
/// considered, not words that occur inside the data.
enum class JsonNames : std::uint8_t {
  none,        ///< the text does not begin with objects
  native,      ///< Clio's native format, with one object per line
  jepsen,      ///< Jepsen events
  operations,  ///< custom names with a process field and an operation field; or native names, but not one object per line
  own,         ///< any other names
};
/// Classifies the text, reading only as far as the first object that is not in the native format. The text may be truncated anywhere.
[[nodiscard]] JsonNames names_in_json(std::string_view text);

/// True if the text begins with an object, or an array of objects, that may be an operation or an event. Try the other JSON formats first.
[[nodiscard]] bool recognises_json(std::string_view beginning);

}  // namespace clio

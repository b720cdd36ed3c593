#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/jepsen/form.hpp"

/// Detects Jepsen histories that Clio might misinterpret, and suggests options that remove the ambiguity.
namespace clio::jepsen {

/// Returns the name of a Lua object that ships with Clio and supports every operation in the file, or an empty string if there is none.
[[nodiscard]] std::string shipped_object_for(const Log& log, std::string_view text, edn::Lexer& lexer);

/// The last suggestion in the error message for a file that does not fit any built-in object.
inline constexpr std::string_view kOwnObjectOption =
    "\n  - If this is another kind of object, describe it in Lua (docs/objects.md) and pass --object FILE.lua";

/// Returns suggestions for handling an unknown operation: map it to a known operation, skip it, or describe the object in Lua.
[[nodiscard]] std::string options_for_unknown(const Recorded& unknown, const Log& log, std::string_view text, edn::Lexer& lexer,
                                              const ReadOptions& options);

/// Detects a file in which :write may mean "add to a set". Returns an error if all writes have single values and all reads return vectors.
[[nodiscard]] std::optional<InputError> writes_that_may_add(const Log& log, const Form& form, std::string_view text, edn::Lexer& lexer,
                                                            const ReadOptions& options);

/// Detects a file whose data type cannot be inferred. Returns an error if the file has only reads and one of them returns 0 or []. That
/// result would be a violation for a register, but is the initial value of a counter or a collection.
[[nodiscard]] std::optional<InputError> reads_that_may_be_initial(const Log& log, const Form& form, std::string_view text,
                                                                  edn::Lexer& lexer, const ReadOptions& options);

/// Finds a read that returned nil although a write to its key had completed earlier. Clio treats that as a violation, but Knossos does not.
class NilReads {
 public:
  /// Records an operation on a register. Operations may be passed in any order.
  void look(const Operation& row);
  /// Returns the warning for the user. Its text is empty if there is no such read.
  [[nodiscard]] Warning warning() const;
  [[nodiscard]] std::string note() const { return warning().text; }

 private:
  struct Key {
    Time written = kNever;                             ///< the earliest response time of an ok write
    Time nil_read = std::numeric_limits<Time>::min();  ///< the latest call time of an ok read of nil
    std::uint32_t line = 0;                            ///< the line of that read
    bool emptied = false;                              ///< some operation may have written nil, so a read of nil is not suspicious
  };
  std::vector<Key> keys_;
};

}  // namespace clio::jepsen

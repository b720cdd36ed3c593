#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/formats/jepsen/form.hpp"

/// Signs that a Jepsen history means something else than Clio would take it for, and the options that say so.
namespace clio::jepsen {

/// The name of a shipped object that has all operations of the file, or an empty string.
[[nodiscard]] std::string shipped_object_for(const Log& log, std::string_view text, edn::Lexer& lexer);

/// The last option of a rejection, for a file that fits no built-in object.
inline constexpr std::string_view kOwnObjectOption =
    "\n  - If this is another kind of object, describe it in Lua (docs/objects.md) and pass --object FILE.lua";

/// The options for an operation that Clio does not know: to map it, to skip it, or to describe the object.
[[nodiscard]] std::string options_for_unknown(const Recorded& unknown, const Log& log, std::string_view text, edn::Lexer& lexer,
                                              const ReadOptions& options);

/// An error if single values are written and all reads answer vectors: a :write may then add an element to a set.
[[nodiscard]] std::optional<InputError> writes_that_may_add(const Log& log, const Form& form, std::string_view text, edn::Lexer& lexer,
                                                            const ReadOptions& options);

/// An error if nothing is updated and the reads answer 0 or []. That violates a register, but is how a counter or a collection begins.
[[nodiscard]] std::optional<InputError> reads_that_may_be_initial(const Log& log, const Form& form, std::string_view text,
                                                                  edn::Lexer& lexer, const ReadOptions& options);

/// Finds a read of nil after a write of its key, which is a violation for Clio and none for Knossos.
class NilReads {
 public:
  /// Takes the operations of a register in any order.
  void look(const Operation& row);
  /// What to tell the user. Its text is empty if there is no such read.
  [[nodiscard]] Warning warning() const;
  [[nodiscard]] std::string note() const { return warning().text; }

 private:
  struct Key {
    Time written = kNever;                             ///< the first response of an ok write
    Time nil_read = std::numeric_limits<Time>::min();  ///< the last call of an ok read of nil
    std::uint32_t line = 0;                            ///< of that read
    bool emptied = false;                              ///< somebody may have written nil
  };
  std::vector<Key> keys_;
};

}  // namespace clio::jepsen

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/frame.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// A violation of Maelstrom's protocol by a node.
struct Mistake {
  enum class Weight : std::uint8_t {
    warning,  ///< as in Maelstrom, the run continues and can still be valid
    invalid,  ///< the run is invalid
    crash     ///< the node has exited, or has not replied to `init`
  };
  std::string kind;  ///< a stable identifier, such as "not-json", "unknown-dest" or "wrong-in-reply-to"
  Weight weight = Weight::warning;
  std::string node;
  Micros at = 0;         ///< on the clock of the history
  std::size_t line = 0;  ///< the 1-based line number in the node's standard output; 0 if no line is involved
  /// Describes what was found, what was expected and how to fix it. The text is printed after the node's name, so it starts with a verb:
  /// "wrote a line that is not JSON: ...". If the text has further lines, they quote the node's output.
  std::string text;
  std::size_t count = 1;                   ///< how often the node made this kind of mistake
  std::optional<run::Ending> ending = {};  ///< set if the node exited
  std::string reason = {};                 ///< identifies the crash or failed assertion (CrashReason::code()); may be empty
  /// The crash report in the node's log, or else the log's last line if the node exited. A gate matches `known` entries against this text
  /// (run::Finding::line). This field and the next three are not saved in run.json.
  std::string last_words = {};
  std::string fatal_line = {};          ///< the node's error message, or its last error lines if it exited
  std::vector<run::Frame> frames = {};  ///< the stack trace, innermost frame first
  std::string crash_report_line = {};   ///< as in run::Finding

  /// Returns the whole message: "n1, in line 3 of its output, wrote ...".
  [[nodiscard]] std::string sentence() const;
};

/// The Mistake::kind for a node that has stopped replying.
inline constexpr std::string_view kWentSilent = "went-silent";

/// Collects the mistakes of a run. A repeated mistake (same node, kind, weight, ending and reason) only raises the `count` of the first.
class Mistakes {
 public:
  void add(Mistake mistake);
  [[nodiscard]] const std::vector<Mistake>& all() const { return all_; }

 private:
  std::vector<Mistake> all_;
};

/// Returns Mistake::sentence() for each mistake, but omits repeated log quotes. A long quote is omitted if an earlier mistake of the same
/// kind has a quote that ends with the same line, ignoring numbers.
[[nodiscard]] std::vector<std::string> sentences_of(const std::vector<Mistake>& mistakes);

/// Returns the beginning of a text that a node wrote, as valid UTF-8, for quoting in a message.
[[nodiscard]] std::string excerpt(std::string_view text);

}  // namespace clio::maelstrom

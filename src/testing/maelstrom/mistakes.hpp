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
    warning,  ///< the run continues, as in Maelstrom; the verdict depends only on what the clients saw
    invalid,  ///< the run is invalid
    crash     ///< the node has exited, or has not replied to `init`
  };
  std::string kind;  ///< a stable identifier, such as "not-json", "unknown-dest" or "wrong-in-reply-to"
  Weight weight = Weight::warning;
  std::string node;
  Micros at = 0;         ///< on the clock of the history
  std::size_t line = 0;  ///< the 1-based line number in the node's standard output; 0 if no line is involved
  /// Describes what was found, what was expected and how to fix it. The text is printed after the node's name, so it starts with a verb:
  /// "wrote a line that is not JSON: ...". Any lines after the first quote the node's output.
  std::string text;
  std::size_t count = 1;                   ///< how often the node made this kind of mistake
  std::optional<run::Ending> ending = {};  ///< set if the node exited
  std::string reason = {};                 ///< CrashReason::code() of the exit or the failed assertion; empty if no reason was given
  /// The failure as the log describes it (run::Finding::line); this field and the next three are not saved in run.json.
  std::string last_words = {};
  std::string fatal_line = {};          ///< as in run::Finding
  std::vector<run::Frame> frames = {};  ///< as in run::Finding
  std::string released_line = {};       ///< as in run::Finding

  /// Returns the whole message: "n1, in line 3 of its output, wrote ...".
  [[nodiscard]] std::string sentence() const;
};

/// The Mistake::kind for a node that has stopped replying.
inline constexpr std::string_view kWentSilent = "went-silent";

/// Collects the mistakes of a run. Mistakes with the same node, kind and weight are merged into one by raising its `count`, except that
/// exits and failed assertions with different reasons are kept separately.
class Mistakes {
 public:
  void add(Mistake mistake);
  [[nodiscard]] const std::vector<Mistake>& all() const { return all_; }

 private:
  std::vector<Mistake> all_;
};

/// Returns Mistake::sentence() for each mistake. If several mistakes quote long logs whose last lines differ only in numbers, only the
/// first mistake keeps its quote.
[[nodiscard]] std::vector<std::string> sentences_of(const std::vector<Mistake>& mistakes);

/// Returns the beginning of a text that a node wrote, as valid UTF-8, for quoting in a message.
[[nodiscard]] std::string excerpt(std::string_view text);

}  // namespace clio::maelstrom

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

/// A node has broken the protocol.
struct Mistake {
  enum class Weight : std::uint8_t {
    warning,  ///< Maelstrom goes on too; the verdict depends only on what clients saw
    invalid,  ///< the run is invalid
    crash     ///< the node has exited, or has not answered `init`
  };
  std::string kind;  ///< a fixed word for programs: "not-json", "unknown-dest", "wrong-in-reply-to"
  Weight weight = Weight::warning;
  std::string node;
  Micros at = 0;         ///< on the clock of the history
  std::size_t line = 0;  ///< of the node's standard output, from 1; 0: none
  /// What was found, what was expected and what to do. It follows the node's name: "wrote a line that is not JSON: ...". Further lines
  /// quote the node's output.
  std::string text;
  std::size_t count = 1;                   ///< how often the node made this kind of mistake
  std::optional<run::Ending> ending = {};  ///< of a node that exited
  std::string reason = {};                 ///< CrashReason::code() of such a node, or of an assertion; empty: it gave none
  std::string last_words = {};             ///< as run::Finding::line; it is not stored
  std::string fatal_line = {};             ///< as in run::Finding; it is not stored
  std::vector<run::Frame> frames = {};     ///< likewise
  std::string released_line = {};          ///< likewise

  /// "n1, in line 3 of its output, wrote ...".
  [[nodiscard]] std::string sentence() const;
};

/// The kind of the mistake that a node no longer replies.
inline constexpr std::string_view kWentSilent = "went-silent";

/// Keeps the first mistake of each node, kind and weight, and each different exit or failed assertion. It counts the others.
class Mistakes {
 public:
  void add(Mistake mistake);
  [[nodiscard]] const std::vector<Mistake>& all() const { return all_; }

 private:
  std::vector<Mistake> all_;
};

/// The sentence of each mistake. Of long quotes whose last lines differ only in numbers, the first is shown.
[[nodiscard]] std::vector<std::string> sentences_of(const std::vector<Mistake>& mistakes);

/// The beginning of a node's text as valid UTF-8, to be quoted in a message.
[[nodiscard]] std::string excerpt(std::string_view text);

}  // namespace clio::maelstrom

#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "src/simulator/runtime/runtime.hpp"

namespace clio::gate {

/// Options of `clio maelstrom test` as a configuration has them: words for a shell.
struct MaelstromOptions {
  std::string text;
  std::string where;  ///< the member, for messages

  /// Whether the option, such as "--nemesis", stands before the node's arguments.
  [[nodiscard]] bool has(std::string_view option) const;
  /// Its last value, without quotes. Variables of the shell stay as they are.
  [[nodiscard]] std::optional<std::string> value(std::string_view option) const;
};

/// The --nemesis of a fault set. "none", "all" and "crash" mean what they mean for other subjects. Throws WrongMember.
[[nodiscard]] std::string nemesis_option(std::string_view faults, RuntimeKind runtime, const std::string& where);

/// The options of one case. Throws WrongMember if one of them is the gate's to set, or stands in both parts. `clio maelstrom test`
/// checks the rest, because only the shell knows what the words come to.
[[nodiscard]] std::string options_of_case(const MaelstromOptions& subject, const MaelstromOptions& workload, const std::string& nemesis);

}  // namespace clio::gate

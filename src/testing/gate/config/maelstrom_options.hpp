#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio::gate {

/// Options of `clio maelstrom test` as they are written in a configuration: a string that a shell will split.
struct MaelstromOptions {
  std::string text;
  std::string where;  ///< the JSON path of the configuration field, for error messages

  /// True if the option, such as "--nemesis", appears in `text`, not counting the arguments that are passed on to the node.
  [[nodiscard]] bool has(std::string_view option) const;
  /// Returns the last value of the option, without quotes. Shell variables are not expanded.
  [[nodiscard]] std::optional<std::string> value(std::string_view option) const;
  /// True if the workload is certainly lin-kv, which is also the default. False if a shell variable may select the workload.
  [[nodiscard]] bool is_lin_kv() const;
};

/// Converts a gate's fault set to a --nemesis option. "none", "all" and "crash" have the same meaning as for other kinds of subject. Throws
/// WrongMember.
[[nodiscard]] std::string nemesis_option(std::string_view faults, RuntimeKind runtime, const std::string& where);

/// Combines the subject's options, the workload's options and `nemesis` into the options of one case. Throws WrongMember if an option is
/// reserved for the gate, or if both the subject and the workload set it. All other validation is left to `clio maelstrom test`, because
/// the final arguments are known only after shell expansion.
[[nodiscard]] std::string options_of_case(const MaelstromOptions& subject, const MaelstromOptions& workload, const std::string& nemesis);

/// Returns the options of a case that tests these models. lin-kv checks linearizability by default, so weaker models are passed to it with
/// --consistency-models, unless the options already have that option.
[[nodiscard]] std::string options_for_models(const std::string& options, const std::vector<const Model*>& models);

}  // namespace clio::gate

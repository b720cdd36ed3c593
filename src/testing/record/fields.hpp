#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "src/testing/record/description.hpp"

namespace clio {

/// The parts of a test that its fields set. The other parts are settings (settings.hpp).
struct FieldValues {
  ServersToRun servers = {};
  std::vector<std::string> fail_on = {};
  LogRules rules = {};
};
[[nodiscard]] FieldValues field_values(const TestDescription& test);

/// Describes one field of a test: its option, its name in a gate and in the gate's schema, and its place in a job and in a saved run.
struct TestField {
  using Texts = std::vector<std::string>;
  using NamedTexts = std::vector<std::pair<std::string, std::string>>;
  using Place = std::variant<std::string*, std::optional<std::string>*, bool*, std::size_t*, Texts*, NamedTexts*>;

  std::string_view name;   ///< as in a gate
  std::string_view type;   ///< what a value looks like, such as FILE. A gate writes a list of the type NAME=VALUE as an object
  std::string_view group;  ///< its heading in the help
  SubjectKinds kinds;
  Place (*place)(FieldValues&);
  std::string_view about;           ///< for the option's help
  std::string_view in_gate;         ///< for the schema; empty if the field does not belong to a gate's subjects
  std::string_view otherwise = {};  ///< the default, for the option's help
  bool is_compared = true;          ///< whether `clio gate --base` reports a change

  [[nodiscard]] std::string option() const;
  [[nodiscard]] bool has_assignments() const { return type.contains('='); }
  /// Returns the arguments of each occurrence of the option. Empty if the field is not set.
  [[nodiscard]] std::vector<Texts> arguments(FieldValues values) const;
};

/// The fields, in the order in which commands list them.
[[nodiscard]] std::span<const TestField> test_fields();
[[nodiscard]] const TestField* test_field_named(std::string_view name);

/// Returns the option that sets a field or a setting, such as "--first-server".
[[nodiscard]] std::string option_called(std::string_view name);

// Headings in the help.
inline constexpr std::string_view kOwnServerGroup = "Your own server", kComposeGroup = "Compose files and images (docs/compose.md)",
                                  kLoginGroup = "Authentication and TLS (with --at)";

}  // namespace clio

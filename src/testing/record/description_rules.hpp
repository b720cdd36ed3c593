#pragma once

#include <array>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "src/testing/record/description.hpp"

// Defines which options apply to which kind of test, and which options conflict. The command line and the gate share these rules.
namespace clio {

/// Describes a test option that is neither a setting (settings.hpp) nor a field (fields.hpp).
struct TestMember {
  std::string_view name;
  SubjectKinds simulated, in_real_time;  ///< the kinds of test that accept this option, in each runtime
  std::string_view hint = {};            ///< shown when the user sets this option for a kind of test that does not accept it
  bool of_subject = true;                ///< true if the option can be a field of a subject in a gate's configuration
};
[[nodiscard]] std::span<const TestMember> test_members();

/// True if the setting or option applies to the test. Precondition: a setting or option with this name exists.
[[nodiscard]] bool takes(const TestDescription& test, std::string_view name);

/// How the command line or a gate's configuration spells options in error messages.
struct Spelling {
  std::function<std::string(std::string_view name)> name;  ///< spells a setting or option, such as "--fail-on"
  std::array<std::string_view, 7> kinds;  ///< the name of each kind of test, indexed by its bit in SubjectKinds; may be empty
  std::string_view simulator;             ///< the option that selects the simulator
};

/// Returns why an option does not apply, as a phrase that follows the option's name. Precondition: takes() is false.
[[nodiscard]] std::string why_not_taken(const TestDescription& test, std::string_view name, const Spelling& spelling);

/// Returns why the test cannot be run, or `nullopt` if it can. Settings that vary by seed must already have their values.
[[nodiscard]] std::optional<std::string> objection_to(const TestDescription& test, const Spelling& spelling);
/// Like the overload above, but checks only the options that describe the servers, so it can be called before any setting is applied.
[[nodiscard]] std::optional<std::string> objection_to(const ServersToRun& servers, const Spelling& spelling);

}  // namespace clio

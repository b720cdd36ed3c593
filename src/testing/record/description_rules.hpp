#pragma once

#include <array>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "src/testing/record/description.hpp"

// What suits which kind of test, and what makes no sense together. Every reader of tests asks here.
namespace clio {

/// Something that a user can say of a test, beside the settings of settings.hpp.
struct TestMember {
  std::string_view name;
  SubjectKinds simulated, in_real_time;  ///< the kinds that take it
  std::string_view hint = {};            ///< for those who give it to another kind
  bool of_subject = true;                ///< a gate's subject can have it as a member
};
[[nodiscard]] std::span<const TestMember> test_members();

/// Whether the setting or member means something to the test. Precondition: there is one of this name.
[[nodiscard]] bool takes(const TestDescription& test, std::string_view name);

/// How a reader writes things, for its messages.
struct Spelling {
  std::function<std::string(std::string_view name)> name;  ///< of a setting or member: "--fail-on"
  std::array<std::string_view, 7> kinds;                   ///< by their bits; empty if the reader has no such kind
  std::string_view simulator;                              ///< how to ask for it
};

/// "goes with --server or --launch; it means nothing with --client". Precondition: the test does not take it.
[[nodiscard]] std::string why_not_taken(const TestDescription& test, std::string_view name, const Spelling& spelling);

/// Why no run can be made of it. Ask it of a test whose seed has drawn its settings.
[[nodiscard]] std::optional<std::string> objection_to(const TestDescription& test, const Spelling& spelling);
/// The part of that which is about what is run. It can be asked before anything is set.
[[nodiscard]] std::optional<std::string> objection_to(const ServersToRun& servers, const Spelling& spelling);

}  // namespace clio

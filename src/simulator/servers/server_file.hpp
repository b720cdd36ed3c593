#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/servers/launch.hpp"
#include "src/support/json/members.hpp"

// Reads server files (docs/formats/server-file.md).
namespace clio {

/// What must be known of a server file before a run is drawn.
struct ServerFileOutline {
  std::vector<std::string> faults = {};               ///< the names of its own
  run::Roles roles = {};                              ///< each with its first count
  std::vector<std::vector<std::size_t>> counts = {};  ///< for each role, those of which a seed takes one
  bool has_checks = false;                            ///< finally, fail_on or a rule over logs
};
/// `choose` may fix counts, as in "volume.nodes=4". The error names the file and the member.
[[nodiscard]] Result<ServerFileOutline, std::string> outline_of_file(const std::string& path, const std::vector<std::string>& choose = {});

/// `roles` are those of the outline, with the counts of this run; then there are `nodes` in all. The error is as above.
[[nodiscard]] Result<Launch, std::string> launch_of_file(const std::string& path, std::size_t nodes, const run::Roles& roles = {});
/// The same for the members of a file. Throws WrongMember.
[[nodiscard]] Launch launch_in(Members& file, std::size_t nodes, const run::Roles& roles = {});
/// The members `first_id`, `start_in_order` and `own_directory` of a server file or a subject. Throws WrongMember.
[[nodiscard]] StartOptions start_options_in(Members& members);
/// The member `finally` of a server file or a subject. Throws WrongMember.
[[nodiscard]] Launch::Texts final_checks_in(Members& members);

}  // namespace clio

#pragma once

#include "src/support/json/members.hpp"
#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// Reads what a subject must be into `one.expect`; a protocol's promise where nothing is said. The rest of the case is read, and its
/// subject has no member that it does not take. Throws WrongMember.
void read_expectation(Members& subject, Case& one);

}  // namespace clio::gate

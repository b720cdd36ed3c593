#pragma once

#include "src/support/json/members.hpp"
#include "src/testing/gate/config/config.hpp"

namespace clio::gate {

/// Reads what a subject is expected to do into `one.expect`, such as the models that it must satisfy (`keeps`) or violate (`caught`). For a
/// protocol of the included store, the default is that protocol's guarantees. Throws WrongMember.
/// Preconditions: the rest of the case has been read, and `subject` has only fields that its kind of subject allows.
void read_expectation(Members& subject, Case& one);

}  // namespace clio::gate

#pragma once

#include "src/support/json/members.hpp"
#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// Reads a subject's expectations, such as `keeps` and `caught`, into `one.expect`. For a protocol of the included store, the expectations
/// default to that protocol's guarantees. Throws WrongMember. Preconditions: the rest of the case has been read, and all fields of
/// `subject` are valid for its kind of subject.
void read_expectation(Members& subject, Case& one);

}  // namespace clio::gate

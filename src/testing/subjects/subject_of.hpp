#pragma once

#include <memory>

#include "src/testing/record/description.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Returns the subject that executes the runs of a test.
[[nodiscard]] std::shared_ptr<const Subject> subject_of(const TestDescription& test);

/// Returns a copy of the test whose random settings have been generated from the test's seed. Before that, it calibrates the subject, to
/// measure the values that the swarm does not specify. `remarks` receives Subject::Description::remarks.
/// Precondition: the test uses an included protocol, or has clients.
[[nodiscard]] TestDescription world_of(const TestDescription& test, const Site& site, std::vector<Warning>* remarks = nullptr);

}  // namespace clio::run

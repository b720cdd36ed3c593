#pragma once

#include <memory>

#include "src/testing/record/description.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Returns the subject that executes the runs of a test.
[[nodiscard]] std::shared_ptr<const Subject> subject_of(const TestDescription& test);

/// Calibrates the subject, and returns a copy of the test with the fault profile and settings generated from the test's seed. `remarks`
/// receives calibration's notes for the user. Precondition: the test uses the included store or servers with clients.
[[nodiscard]] TestDescription profile_of(const TestDescription& test, const Site& site, std::vector<Warning>* remarks = nullptr);

}  // namespace clio::run

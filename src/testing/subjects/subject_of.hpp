#pragma once

#include <memory>

#include "src/testing/record/description.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// What makes the runs of a test.
[[nodiscard]] std::shared_ptr<const Subject> subject_of(const TestDescription& test);

/// The test with the settings that its own seed draws. The subject is first run to find out what its swarm does not say; `remarks`
/// gets those of Subject::Description. Precondition: it is of a protocol or has clients.
[[nodiscard]] TestDescription world_of(const TestDescription& test, const Site& site, std::vector<Warning>* remarks = nullptr);

}  // namespace clio::run

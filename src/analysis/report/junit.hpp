#pragma once

#include <string>
#include <string_view>

#include "src/analysis/judgement/file_places.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/report/junit_document.hpp"

namespace clio {

/// A judgement as one JUnit test suite, a test case for each model. Violated is a failure (skipped where nobody asked for particular
/// models: then a violation is an answer, not a fault); undecided, not applicable and unreadable are errors: nothing that is not proved is
/// green. The suite's output holds the warnings, and the advice on undecided models with the command `longer_search`.
[[nodiscard]] std::string junit_suite(const Judgement& judgement, const std::string& longer_search = {}, const FilePlaces* places = nullptr);

}  // namespace clio

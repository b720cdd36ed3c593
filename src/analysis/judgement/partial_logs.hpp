#pragma once

#include <optional>

#include "checker/relations/assumed_writes.hpp"

namespace clio {

/// Returns the log with its assumed writes, or nothing if it is not declared partial.
[[nodiscard]] std::optional<History> completed_if_partial(const History& log);

/// Asks whether the log is complete, if it does not say so and has a read of a value that no line wrote.
[[nodiscard]] std::optional<InputError> question_about_missing_writes(const BaseRelations& relations);

/// Returns the history whose violations stand whatever the answer to that question is. It satisfies no model.
[[nodiscard]] History completed_in_doubt(const History& log, const InputError& question);

/// Says what Clio has assumed. Precondition: the history has Header::assumed.
[[nodiscard]] Warning warning_on_assumed_writes(const History& history);

}  // namespace clio

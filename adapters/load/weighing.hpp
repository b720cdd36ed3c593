#pragma once

#include <functional>
#include <vector>

#include "adapters/format.hpp"
#include "checker/verdict.hpp"

namespace clio {

using LoadedOrErrors = Result<Loaded, std::vector<InputError>>;
using ReadAgain = std::function<LoadedOrErrors(const ReadOptions&)>;

/// Checks one possible reading of a file, without explanations. If `models` is empty, checks all models that apply.
[[nodiscard]] std::vector<Verdict> trial_verdicts(const History& history, const std::vector<const Model*>& models,
                                                  const ReadOptions::Asked& asked);

/// True if one reading of a file satisfies a model that the other violates.
[[nodiscard]] bool verdicts_differ(const History& one, const History& other, const ReadOptions::Asked& asked);

/// Reads a history with `read_file`, and makes sure that the verdicts do not depend on a guess about unrecognised values, such as unknown
/// status codes. It checks the input with each other possible meaning of those values. If another meaning changes a verdict, a note is
/// added to the history. If the file also suggests that this other meaning is the right one, the function returns an error instead.
/// Cost: usually two or three extra checks, at most 40, and none if all values are recognised. Each needs another call of `read_file`
/// only if the table cannot be reinterpreted (adapters/table/reinterpret.cpp).
[[nodiscard]] LoadedOrErrors read_and_weigh(const ReadOptions& options, const ReadAgain& read_file);

}  // namespace clio

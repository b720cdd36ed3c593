#pragma once

#include <string_view>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/linearizable/key_finding.hpp"
#include "checker/engines/linearizable/register_problem.hpp"
#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

// The one place that chooses how a key's linearizability is decided: a table of methods, which are tried in order until one answers.
namespace clio::linearizable {

/// The names of the methods, in the order in which they are tried.
[[nodiscard]] std::vector<std::string_view> method_names();

/// Whether the first method, zones, takes the key. The caller hands all such keys to zones() at once.
[[nodiscard]] bool goes_to_zones(const BaseRelations& relations, KeyId key, Path path);
/// Decides any other key. The finding names the methods that decided. Tests skip the first `skipped` methods to reach the later ones.
[[nodiscard]] KeyFinding decide_key(const BaseRelations& relations, KeyId key, Budget& budget, Path path, std::size_t skipped = 0);
/// The same for a register that another object was reduced to.
[[nodiscard]] KeyFinding decide_register(const RegisterProblem& problem, Budget& budget, Path path);

}  // namespace clio::linearizable

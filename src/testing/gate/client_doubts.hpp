#pragma once

#include <span>
#include <string>

#include "checker/history/history.hpp"

// Notes for violations that may be caused by a client that misinterprets the store's responses, rather than by the store.
namespace clio::gate {

/// The built-in client uses rules to decide what a response means. Returns a note that quotes the rules that were applied to `operations`,
/// and explains how to override them. `api` has the format of ServersToRun::api.
[[nodiscard]] std::string remark_on_rules(const std::string& api, const History& history, std::span<const OpId> operations);

/// Returns a note if the client apparently does not parse responses: every non-null read of a register returned a written number inside a
/// string or a list. Otherwise returns an empty string.
[[nodiscard]] std::string remark_on_wrapped_values(const History& history);

}  // namespace clio::gate

#pragma once

#include <span>
#include <string>

#include "checker/history/history.hpp"

// A violation can also come from a client that misreads the store's responses.
namespace clio::gate {

/// Quotes the rules of the built-in client on which these operations rely, and says how to override them. `api` is as in ServersToRun.
[[nodiscard]] std::string remark_on_rules(const std::string& api, const History& history, std::span<const OpId> operations);

/// A sentence if every read of a register that found something returned a text around a written number. Otherwise it is empty.
[[nodiscard]] std::string remark_on_wrapped_values(const History& history);

}  // namespace clio::gate

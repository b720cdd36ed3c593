#pragma once

#include <span>
#include <string_view>

#include "src/store/core/entry.hpp"

namespace clio::store {

/// All protocols in C++, in the order of the table in docs/store.md: each is defined in its own file under src/store/protocols.
[[nodiscard]] std::span<const Entry* const> protocols();
/// The protocol of that id, null if there is none.
[[nodiscard]] const Entry* protocol_named(std::string_view id);
/// True if the setting is one of another protocol's own (Entry::settings), so that it changes nothing for this protocol.
[[nodiscard]] bool belongs_to_another(const Entry& protocol, std::string_view setting);

}  // namespace clio::store

#pragma once

#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/store/core/entry.hpp"

/// Protocols that users write in Lua (docs/formats/protocol-script.md). A mistake that shows only while such a protocol runs throws
/// UserObjectError from Protocol::step() or Invariants::broken().
namespace clio::store {

struct Script {
  std::string path;  ///< as the user gave it
  std::string name;  ///< the last part of the path, and the id of the protocol
  std::string text;
};

/// True if this value of the setting "protocol" is the path of a script.
[[nodiscard]] inline bool names_script(std::string_view protocol) { return protocol.ends_with(".lua"); }

/// Returns the protocol that a script defines, or a message that begins with the file's name. The entry lives as long as the process.
/// No file is read.
[[nodiscard]] Result<const Entry*, std::string> script_protocol(const std::string& path, const std::string& text);

/// Returns the same protocol without the directories in its script's path. Histories and saved runs name this one, so that their bytes do
/// not depend on where the script is.
[[nodiscard]] const Entry& without_directories(const Entry& protocol);

/// Throws the error for a script that sends too many messages.
[[noreturn]] void fail_for_flood(const Script& script, Node sender);

}  // namespace clio::store

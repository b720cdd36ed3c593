// Tested by tests/apps/cli/transcripts/maelstrom.txt.
#include "src/testing/maelstrom/bin_refusal.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <system_error>

#include "base/text/shell_word.hpp"

namespace clio::maelstrom {
namespace {

constexpr std::size_t kScriptBeginning = 256;  // the kernel reads no more of a #! line

std::optional<std::string> script_refusal(const std::string& bin, const std::string& beginning) {
  if (beginning.starts_with("\xEF\xBB\xBF#!")) return "has a byte order mark before #!; save the file as UTF-8 without a BOM";
  if (!beginning.starts_with("#!")) {
    if (bin.ends_with(".sh")) return std::nullopt;  // a file without #! goes to /bin/sh
    return "is a text file without #!; its first line must name its interpreter, such as #!/usr/bin/env python3";
  }
  const std::string line = beginning.substr(0, beginning.find('\n'));
  if (line.ends_with('\r')) return "has Windows line endings, which break its #! line; convert it: sed -i 's/\\r$//' " + shell_quoted(bin);
  const std::size_t begin = line.find_first_not_of(" \t", 2);
  if (begin == std::string::npos) return "names no interpreter after #!; expected a line such as #!/usr/bin/env python3";
  const std::string interpreter = line.substr(begin, line.find_first_of(" \t", begin) - begin);
  if (interpreter.starts_with('/') && access(interpreter.c_str(), X_OK) == 0) return std::nullopt;
  return "names the interpreter " + interpreter + " after #!, but that is not the full path of a program on this machine";
}

std::optional<std::string> file_refusal(const std::string& bin) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::file_status status = fs::status(bin, error);
  if (status.type() == fs::file_type::not_found) {
    if (bin.contains(' ')) return "does not exist; pass only the program, and put its arguments after --";
    return !bin.contains('/') ? "does not exist in the current directory; PATH is not searched" : "does not exist";
  }
  if (error) return "cannot be opened: " + error.message();
  if (fs::is_directory(status)) return "is a directory; expected the node's program";
  if (!fs::is_regular_file(status)) return "is not a regular file; expected the node's program";
  if (fs::file_size(bin, error) == 0) return "is empty";
  if (access(bin.c_str(), X_OK) != 0) return "is not executable; try: chmod +x " + shell_quoted(bin);

  std::string beginning(kScriptBeginning, '\0');
  std::ifstream file(bin, std::ios::binary);
  file.read(beginning.data(), static_cast<std::streamsize>(beginning.size()));
  beginning.resize(static_cast<std::size_t>(file.gcount()));
  const bool is_text = !beginning.empty() && !beginning.contains('\0');
  return is_text ? script_refusal(bin, beginning) : std::nullopt;
}

}  // namespace

std::optional<std::string> bin_refusal(const std::string& bin) {
  const std::optional<std::string> why = file_refusal(bin);
  return why ? std::optional(shell_quoted(bin) + " " + *why) : std::nullopt;
}

}  // namespace clio::maelstrom

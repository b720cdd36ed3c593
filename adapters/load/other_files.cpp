// Tested by tests/adapters/load_test.cpp.
#include "adapters/load/other_files.hpp"

#include <algorithm>
#include <filesystem>

#include "adapters/load/user_command.hpp"
#include "base/text/shell_word.hpp"

namespace clio {
namespace {

struct Packed {
  std::string_view begins, by, command;
  std::string_view goes_on = {};  ///< from the fifth byte on
};
constexpr Packed kPacked[] = {{{"\xFD"
                                "7zXZ\0",
                                6},
                               "xz",
                               "xz -dc"},
                              {"BZh", "bzip2", "bzip2 -dc", "1AY&SY"},
                              {"\x04\x22\x4D\x18", "lz4", "lz4 -dc"},
                              {"\x1F\x9D", "compress", "gunzip -c"}};

bool has_zero(std::string_view bytes) { return bytes.contains('\0'); }

/// Jepsen keeps the events in texts, too, beside its own file.
std::string about_test(const std::string& path, const ReadOptions& options) {
  const std::string what = "found a Jepsen test in binary format; expected the test's history as a text file";
  for (const std::string_view name : kEventsOfRun) {
    std::error_code none;
    const std::filesystem::path beside = std::filesystem::path(path).replace_filename(name);
    if (path != "-" && std::filesystem::is_regular_file(beside, none))
      return what + ", which is in the same directory. Run: " + command_for_input(options, beside.string()).text();
  }
  return what + ": history.edn, history.txt or jepsen.log, which Jepsen saves in the same directory";
}

}  // namespace

bool is_list_of_anomalies(std::string_view text) {
  const std::string_view first_line = text.substr(0, text.find('\n'));
  const auto has = [&](std::string_view column) { return first_line.contains(column); };
  return has("anomaly") && has("cause") && has("exact") && has("missed_operation");
}

std::string about_other_file(std::string_view text, const std::string& path, const ReadOptions& options) {
  const std::string file = path == "-" ? "FILE" : shell_quoted(path);
  const std::string pipe = file + " | " + command_for_input(options, "-").text();
  for (const Packed& packed : kPacked) {
    if (text.starts_with(packed.begins) && text.substr(std::min<std::size_t>(text.size(), 4)).starts_with(packed.goes_on))
      return "found a file compressed by " + std::string(packed.by) +
             "; expected text, or text compressed by gzip or Zstandard. Run: " + std::string(packed.command) + " " + pipe;
  }
  if (is_list_of_anomalies(text.substr(0, kBeginningBytes))) return "found a list that --anomalies wrote; expected a history";
  if (text.starts_with("JEPSEN") && has_zero(text.substr(6, 8))) return about_test(path, options);
  if (text.starts_with("PK\x03\x04") && has_zero(text.substr(4, 26))) {
    return text.substr(0, 4096).contains("[Content_Types].xml") || text.substr(0, 4096).contains("mimetypeapplication/vnd.oasis")
               ? "found a spreadsheet or another office document; expected text (save the sheet as CSV)"
               : "found a zip archive; expected text. Run: unzip -p " + pipe;
  }
  if (text.size() > 262 && text.substr(257, 5) == "ustar" && has_zero(text.substr(0, 257)))
    return "found a tar archive; expected a single history file. Run: tar -xf " + file;
  return {};
}

}  // namespace clio

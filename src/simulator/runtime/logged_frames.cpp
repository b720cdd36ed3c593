// Tested by tests/simulator/servers/crash_reason_test.cpp.
#include "src/simulator/runtime/logged_frames.hpp"

#include <algorithm>
#include <cctype>

namespace clio {
namespace {

std::string_view text_after(std::string_view text, std::string_view sign) {
  const std::size_t at = text.find(sign);
  return at == std::string_view::npos ? "" : text.substr(at + sign.size());
}

std::string_view function_in(std::string_view line, std::string_view previous) {
  const std::string_view text = line.substr(line.find_first_not_of(" \t"));
  if (text.starts_with("File ")) return text_after(text_after(text, "\", line "), " in ");  // Python
  if (text.starts_with('#')) {                                                              // the sanitizers
    const std::string_view rest = text_after(text, " in ");
    return rest.substr(0, rest.find_first_of(" ("));
  }
  if (!text.starts_with("at ")) return previous.ends_with(')') ? previous.substr(0, previous.rfind('(')) : "";  // Go
  if (text.contains('(')) return text.substr(3, std::min(text.find('('), text.find(" (")) - 3);                 // Java, JavaScript
  if (!previous.starts_with(' ')) return "";
  const std::string_view of_rust = text_after(previous, ": ");
  return of_rust.starts_with(' ') ? text_after(of_rust.substr(0, of_rust.rfind("::h")), " - ") : of_rust;  // RUST_BACKTRACE=full, or 1
}

}  // namespace

bool is_of_python_library(std::string_view line) {
  return line.starts_with("  File ") && (line.contains("/lib/python") || line.contains("\"<frozen "));
}

/// The standard library is in lib/pythonX.Y. The folders of packages are those of Python's module sysconfig, and Debian's.
std::optional<InstalledFrame> installed_frame_in(std::string_view line) {
  for (const std::string_view folder : {"/site-packages/", "/dist-packages/", "/lib/python/"}) {
    const std::string path(is_of_python_library(line) ? text_after(line, folder) : "");
    const std::optional<run::Frame> frame = path.empty() ? std::nullopt : frame_in("  File \"" + path, "");
    if (frame) return InstalledFrame{path.substr(0, path.find_first_of("/\"")), *frame};
  }
  return std::nullopt;
}

/// The layout is that of TracebackException.format() in Python's module traceback.
std::string without_group_margin(const std::string& line) {
  const std::size_t margin = line.find_first_not_of(' ');
  if (margin == 0 || margin == std::string::npos) return line;
  const std::string_view text = std::string_view(line).substr(margin);
  if (text.starts_with("+-") && text.ends_with("----------------")) return "";
  if (!text.starts_with('|') && !text.starts_with("+ Exception Group")) return line;
  if (text.ends_with(kTraceback)) return std::string(kTraceback);
  const bool counts_members = text.rfind(" (") > 1 && (text.ends_with(" sub-exception)") || text.ends_with(" sub-exceptions)"));
  if (counts_members) return std::string(text.substr(0, text.rfind(" (")).substr(2));  // one bug may fail any number of tasks
  return text.find_first_not_of("| \t") == std::string_view::npos ? "" : std::string(text.substr(2));
}

std::string place_in(std::string line) {
  constexpr std::string_view kUnnamed = "    at an unnamed function (";
  if (line.starts_with(kUnnamed) && line.contains("+0x")) return line.substr(kUnnamed.size(), line.size() - kUnnamed.size() - 1);
  constexpr std::string_view kPythonForm = "\", line ";
  if (const std::size_t python = line.find(kPythonForm); python != std::string::npos) line.replace(python, kPythonForm.size(), ":");
  if (line.contains("/runtime/") || line.contains("node:internal") || is_of_python_library(line)) return "";
  for (std::size_t colon = line.find(':', 1); colon != std::string::npos; colon = line.find(':', colon + 1)) {
    const std::size_t begin = line.find_last_of(" \t/(\"[", colon) + 1, dot = line.rfind('.', colon);
    const std::size_t end = std::min(line.find_first_not_of("0123456789", colon + 1), line.size());
    if (end > colon + 1 && dot != std::string::npos && dot > begin && dot + 1 < colon &&
        std::isdigit(static_cast<unsigned char>(line[dot + 1])) == 0)
      return line.substr(begin, end - begin);
  }
  return "";
}

std::optional<run::Frame> frame_in(const std::string& line, std::string_view previous) {
  constexpr std::string_view kOfLanguage[] = {"java.",         "jdk.",  "sun.",   "runtime.",      "log.Panic",
                                              "log.(*Logger)", "std::", "core::", "__interceptor_"};
  run::Frame frame{.place = place_in(line)};
  if (const std::size_t end = line.find("\", line "); frame.place.empty() && end != std::string::npos && !is_of_python_library(line)) {
    const std::size_t begin = line.find_last_of("/\"", end - 1) + 1;  // a script need not end in .py
    const std::string_view number = text_after(line, "\", line ");
    frame.place = line.substr(begin, end - begin).append(":").append(number.substr(0, number.find_first_of(", ")));
  }
  if (frame.place.empty() || line.contains("/rustc/")) return std::nullopt;
  frame.function = function_in(line, previous);
  if (std::ranges::any_of(kOfLanguage, [&](std::string_view prefix) { return frame.function.starts_with(prefix); })) return std::nullopt;
  frame.function.erase(0, frame.function.rfind('/') + 1);  // the path of a package, or a module with its version
  return frame;
}

}  // namespace clio

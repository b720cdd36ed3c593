// The message about a file in no known format. A few marks in the first line tell what the file looks like, and each look names the
// formats that need the fewest changes. A wrong guess only makes the advice less useful: the file is refused either way.
//
// Tested by tests/adapters/unrecognised_test.cpp.
#include "adapters/load/unrecognised.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <vector>

#include "base/text/encoding.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/characters.hpp"
#include "checker/support/hex.hpp"

namespace clio {
namespace {

constexpr std::size_t kLookedAtBytes = 4096;
constexpr std::size_t kQuotedColumns = 76;

constexpr FormatSample kNativeSample{"native", R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":5})"};
constexpr FormatSample kJsonSample{"json", R"([{"client":"ann","op":"put","key":"x","value":1,"start":0,"end":5}])"};
constexpr FormatSample kLogfmtSample{"json", "12:00:05 INFO client=ann op=put key=x value=1 start=0 end=5"};
constexpr FormatSample kCsvSample{"csv", "process,op,key,value,call,return\n0,write,x,1,0,5"};
constexpr FormatSample kLectureSample{"lecture", "P1: W(x)1 R(x)1"};
constexpr FormatSample kPlumeSample{"plume", "w(1,7,0,0)"};
constexpr FormatSample kEdnSample{"jepsen-edn",
                                  "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}"};
constexpr FormatSample kJepsenLogSample{"jepsen-log", "0  :invoke  :write  1\n0  :ok      :write  1"};
constexpr std::array kFormatSamples{kNativeSample,  kJsonSample,  kLogfmtSample, kCsvSample,
                                    kLectureSample, kPlumeSample, kEdnSample,    kJepsenLogSample};

/// What a file looks like, and the formats nearest to that.
struct Resemblance {
  std::string_view name;
  std::vector<FormatSample> nearest{kNativeSample, kCsvSample, kLectureSample};
};

struct FirstLine {
  std::size_t number = 0;
  std::string_view text;
};

FirstLine first_line_with_text(std::string_view text) {
  const std::size_t begin = std::min(text.find_first_not_of(" \t\r\n"), text.size());
  const std::string_view rest = text.substr(begin, kLookedAtBytes);
  return {.number = static_cast<std::size_t>(std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(begin), '\n')) + 1,
          .text = rest.substr(0, rest.find_first_of("\r\n"))};
}

/// The line with each digit as 0, and each run of letters as a: "P1: W(x)1" is "a0: a(a)0".
std::string outline_of(std::string_view line) {
  std::string outline;
  for (const char c : line) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    if (!letter) {
      outline += c >= '0' && c <= '9' ? '0' : c;
    } else if (!outline.ends_with('a')) {
      outline += 'a';
    }
  }
  return outline;
}

bool has_any_of(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return text.contains(part); });
}

bool begins_with_any_of(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return text.starts_with(part); });
}

Resemblance resemblance_of(std::string_view text) {
  const std::string_view line = first_line_with_text(text).text;
  const std::string outline = outline_of(line);
  if (is_binary_data(text)) return {"binary data"};
  if (begins_with_any_of(line, {"panic: ", "goroutine ", "Exception in ", "Traceback "})) return {"a stack trace"};
  if (begins_with_any_of(outline, {"<a", "<?a", "<!"})) return {"XML or HTML", {kNativeSample, kCsvSample}};
  if (has_any_of(outline, {"{:a", "(:a", "[:a"})) return {"EDN", {kEdnSample, kJepsenLogSample}};
  if (has_any_of(line, {":invoke", "jepsen"})) return {"a Jepsen log", {kJepsenLogSample, kEdnSample}};
  if (is_printed_objects(text)) return {"objects printed by a program", {kNativeSample, kLogfmtSample}};
  if (has_any_of(outline, {"00:00:00"}) || has_any_of(line, {"INFO", "DEBUG", "WARN", "ERROR"})) {
    return {"a log", {kLogfmtSample, kNativeSample, kJepsenLogSample}};
  }
  if (begins_with_any_of(line, {"{", "[", "("})) return {"malformed JSON", {kNativeSample, kJsonSample}};
  if (has_any_of(outline, {"a(a", "a(0", "a0(a", "a0[a"})) return {"lecture notation", {kLectureSample, kPlumeSample, kNativeSample}};
  if (outline == "a:" || begins_with_any_of(outline, {"---", "- a:", "- {", "a: "})) return {"YAML", {kNativeSample, kJsonSample}};
  const auto cells = [&](char separator) { return std::count(line.begin(), line.end(), separator) + 1; };
  const bool columns = has_any_of(outline, {"0"}) && cells(' ') > 2 && !line.starts_with('#');
  if (columns || cells('\t') > 1 || cells('|') > 2 || (cells(' ') == 1 && cells(',') + cells(';') > 2)) {
    return {"a table", {kCsvSample, kNativeSample}};
  }
  return {"plain text"};
}

/// The beginning of a line, short enough even if a terminal's filter turns every character beyond ASCII into an escape.
std::string quoted_beginning(std::string_view line) {
  std::string quoted = "\"";
  for (std::size_t width = 0; !line.empty();) {
    const auto byte = static_cast<unsigned char>(line.front());
    const CodePoint next = code_point_at(line, 0);
    const std::string_view character = line.substr(0, next.bytes);
    std::string shown(character);
    if (byte < ' ' || byte == 0x7F || !next.is_valid) shown = byte == '\t' ? "\\t" : "\\x" + hex_digits(byte, 2);
    width += character.size() == 1 ? shown.size() : character.size() == 4 ? 12 : 6;
    if (width > kQuotedColumns) return quoted + "...\"";
    quoted += shown;
    line.remove_prefix(character.size());
  }
  return quoted + "\"";
}

/// The option that selects the format, with the sample beside it.
std::string sample_rows(const FormatSample& sample) {
  constexpr std::size_t kSampleColumn = 25;
  std::string rows = "    --format " + std::string(sample.format);
  rows.resize(kSampleColumn, ' ');
  if (sample.text == kLogfmtSample.text) rows += "also reads logfmt, such as\n" + std::string(kSampleColumn, ' ');
  for (const char c : sample.text) rows += c == '\n' ? "\n" + std::string(kSampleColumn, ' ') : std::string(1, c);
  return "\n" + rows;
}

/// The first byte that is not UTF-8 and the command that converts the file, a clause on each line.
std::string encoding_rows(std::string_view text, const std::string& path) {
  if (!legacy_encoding(text, path)) return {};
  const InputError error = not_utf8(text).value();
  std::string command = conversion_command(path);
  std::ranges::replace(command, '\n', '?');  // in the path
  return "\n  line " + std::to_string(error.line) + ", " + error.message +
         ";\n    if it was saved in an older encoding, such as Windows-1252, convert it:\n    " + command;
}

}  // namespace

std::span<const FormatSample> format_samples() { return kFormatSamples; }

bool is_binary_data(std::string_view text) { return text.substr(0, kLookedAtBytes).contains('\0'); }

bool is_printed_objects(std::string_view text) {
  const std::string outline = outline_of(first_line_with_text(text).text);
  return begins_with_any_of(outline, {"a(a=", "a{a=", "a[a=", "a { a:", "a{a:", "a.a{a:", "{a=", "{a:", "&{", "a[a:"});
}

std::string about_unrecognised(std::string_view text, const std::string& path) {
  const Resemblance resemblance = resemblance_of(text);
  std::string message = std::string(kNotRecognised) + "it looks like " + std::string(resemblance.name);
  if (!is_binary_data(text)) {
    const FirstLine line = first_line_with_text(text);
    message += "\n  line " + std::to_string(line.number) + ": " + quoted_beginning(line.text) + encoding_rows(text, path);
  }
  message += "\n  The closest formats are:";
  for (const FormatSample& sample : resemblance.nearest) message += sample_rows(sample);
  return message + "\n  Write the file like one of these samples, or pass a sample's --format to see what differs.\n  " +
         std::string(kAboutConverters) + "\n  'clio convert --help' lists all formats.";
}

}  // namespace clio

// The format is that of github.com/antithesishq/antithesis-sdk-go, assert/. An assertion is written when it is declared (hit is false),
// when it first holds, and when it first fails. The SDK truncates its file, so that cannot be a pipe.
//
// Tested by tests/testing/gate/assertions_test.cpp.
#include "src/simulator/servers/sdk_output.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>

#include "base/text/utf8.hpp"

namespace clio {
namespace {

/// The JSON values that a line may have meant. Python writes NaN, Infinity and lone surrogates, and C++ writes nan, inf and any byte.
/// Threads may write two values before their line breaks.
std::vector<std::string> mended(std::string_view line) {
  constexpr std::string_view kNumbers[] = {"NaN", "-Infinity", "Infinity", "-nan", "nan", "-inf", "inf"};
  const bool is_utf8 = !first_invalid_utf8(line);
  std::vector<std::string> values(1);
  bool in_string = false;
  while (!line.empty()) {
    const auto* const number = std::ranges::find_if(kNumbers, [&](std::string_view one) { return line.starts_with(one); });
    const auto byte = static_cast<unsigned char>(line.front());
    std::size_t length = in_string && byte == '\\' ? 2 : 1;
    std::string text(line.substr(0, length));
    if (!in_string && number != std::end(kNumbers)) {
      length = number->size();
      text = "\"" + std::string(*number) + "\"";
    } else if (in_string && (byte < ' ' || (byte > '~' && !is_utf8) || line.starts_with("\\ud"))) {
      text = "?";
    }
    values.back() += text;
    if (!in_string && line.starts_with("}{")) values.emplace_back();
    if (byte == '"') in_string = !in_string;
    line.remove_prefix(std::min(length, line.size()));
  }
  return values;
}

/// Nothing for the SDK's other lines, and for assertions that hold and need not be reached.
std::optional<SdkOutput::Said> assertion_in(const nlohmann::json& json, const std::string& line) {
  if (json.is_object() && !json.contains("antithesis_assert")) return std::nullopt;
  const auto member = [&](const std::string& path) {
    const nlohmann::json::json_pointer pointer("/antithesis_assert/" + path);
    return json.is_object() && json.contains(pointer) ? json[pointer] : nlohmann::json();
  };
  const nlohmann::json message = member("message"), file = member("location/file"), line_number = member("location/begin_line");
  const nlohmann::json type = member("assert_type");
  const bool needs_condition = member("hit") == true && type != "reachability";
  if (!message.is_string() || !member("hit").is_boolean() || (type != "always" && type != "sometimes" && type != "reachability") ||
      (needs_condition && !member("condition").is_boolean()))
    return SdkOutput::Said{.message = line, .unreadable = true};
  SdkOutput::Said said{.message = message.get<std::string>()};
  const nlohmann::json kind = member("display_type"), details = member("details");
  if (file.is_string() && line_number.is_number()) {
    const std::string place = std::filesystem::path(file.get<std::string>()).filename().string() + ":" + line_number.dump();
    said.place = " (" + place + ")";
    said.more = " (" + (kind.is_string() ? kind.get<std::string>() + " at " : "") + place + ")";
  }
  if (!details.empty()) said.more += " " + details.dump();
  const bool hit = member("hit") == true, holds = member("condition") == true, must_hit = member("must_hit") == true;
  said.broken = hit && (type == "always" ? !holds : type == "reachability" && !must_hit);
  said.met = hit && (holds || type != "sometimes");
  return said.broken || must_hit ? std::optional(said) : std::nullopt;
}

void add_assertions(std::string line, std::vector<SdkOutput::Said>& all) {
  line.erase(0, line.rfind('\0') + 1);  // two processes that share the file leave holes in it
  if (line.find_first_not_of(" \t\r") == std::string::npos) return;
  for (const std::string& text : nlohmann::json::accept(line) ? std::vector{line} : mended(line)) {
    if (auto said = assertion_in(nlohmann::json::parse(text, nullptr, false), line)) all.push_back(*std::move(said));
  }
}

}  // namespace

std::vector<SdkOutput::Said> SdkOutput::read() {
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(file_, missing);
  if (missing) return {};
  is_opened_ = true;
  const std::filesystem::file_time_type changed = std::filesystem::last_write_time(file_, missing);
  if (std::exchange(changed_, changed) == changed && size == read_) return {};
  std::ifstream text(file_, std::ios::binary);
  // A further process of the command may have truncated it, and written as much again.
  if (std::string line;
      read_ > 0 && !(std::getline(text.seekg(static_cast<std::streamoff>(read_ - last_line_.size() - 1)), line) && line == last_line_)) {
    read_ = 0;
    text.clear();
    text.seekg(0);
  }
  std::vector<Said> all;
  while (std::getline(text, rest_) && !text.eof()) {
    read_ += rest_.size() + 1;
    has_lines_ = true;
    last_line_ = std::exchange(rest_, {});
    add_assertions(last_line_, all);
  }
  return all;
}

std::vector<SdkOutput::Said> SdkOutput::rest() const {
  std::vector<Said> all;
  add_assertions(rest_, all);
  return all;
}

void SdkOutput::remove() {
  std::error_code missing;
  std::filesystem::remove(file_, missing);
  read_ = 0;
  rest_.clear();
}

}  // namespace clio

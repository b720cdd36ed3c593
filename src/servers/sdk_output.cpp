// The format is that of github.com/antithesishq/antithesis-sdk-go, assert/. An assertion is written when it is declared (hit is false),
// when it first holds, and when it first fails. The SDK truncates its file, so that cannot be a pipe.
//
// Tested by tests/gate/assertions_test.cpp.
#include "src/servers/sdk_output.hpp"

#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>

namespace clio {
namespace {

/// Nothing for the SDK's other lines, and for assertions that hold and need not be reached.
std::optional<SdkOutput::Said> assertion_in(const std::string& line) {
  const nlohmann::json json = nlohmann::json::parse(line, nullptr, false);
  const auto member = [&](const std::string& path) {
    const nlohmann::json::json_pointer pointer("/antithesis_assert/" + path);
    return json.is_object() && json.contains(pointer) ? json[pointer] : nlohmann::json();
  };
  const nlohmann::json message = member("message"), file = member("location/file"), line_number = member("location/begin_line");
  if (!message.is_string()) return std::nullopt;
  SdkOutput::Said said{.message = message.get<std::string>()};
  const nlohmann::json kind = member("display_type"), details = member("details");
  if (file.is_string() && line_number.is_number()) {
    const std::string place = std::filesystem::path(file.get<std::string>()).filename().string() + ":" + line_number.dump();
    said.place = " (" + place + ")";
    said.more = " (" + (kind.is_string() ? kind.get<std::string>() + " at " : "") + place + ")";
  }
  if (!details.empty()) said.more += " " + details.dump();
  const bool hit = member("hit") == true, holds = member("condition") == true, must_hit = member("must_hit") == true;
  const nlohmann::json type = member("assert_type");
  said.broken = hit && (type == "always" ? !holds : type == "reachability" && !must_hit);
  said.met = hit && (holds || type != "sometimes");
  return said.broken || must_hit ? std::optional(said) : std::nullopt;
}

}  // namespace

std::vector<SdkOutput::Said> SdkOutput::read() {
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(file_, missing);
  if (missing) return {};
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
  for (std::string line; std::getline(text, line) && !text.eof();) {
    read_ += line.size() + 1;
    last_line_ = line;
    // Two processes that share the file leave holes in it.
    if (std::optional<Said> said = assertion_in(line.substr(line.rfind('\0') + 1))) all.push_back(*std::move(said));
  }
  return all;
}

void SdkOutput::remove() {
  std::error_code missing;
  std::filesystem::remove(file_, missing);
  read_ = 0;
}

}  // namespace clio

// Tested by tests/servers/server_log_test.cpp.
#include "src/runtime/server_log.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
#include <stdexcept>
#include <utility>

#include "adapters/text/shell_word.hpp"
#include "adapters/text/terminal_escapes.hpp"
#include "adapters/text/utf8.hpp"
#include "src/text/secrets.hpp"

namespace clio {
namespace {

std::string as_valid_utf8(std::string text) {
  for (std::size_t from = 0; const std::optional<std::size_t> bad = first_invalid_utf8(std::string_view(text).substr(from));) {
    from += *bad;
    text[from] = '?';
  }
  return text;
}

bool looks_like_error(std::string_view line) {
  constexpr std::string_view kSigns[] = {"error", "Error", "ERROR", "fail", "Fail", "FATAL", "corrupt", "Exception"};
  const bool has_level_of_glog = line.size() > 1 && line[0] == 'E' && std::isdigit(static_cast<unsigned char>(line[1])) != 0;
  return has_level_of_glog || std::ranges::any_of(kSigns, [&](std::string_view sign) { return line.find(sign) != std::string_view::npos; });
}

std::string quoted_lines(const std::vector<std::string>& lines, const std::string& indent) {
  constexpr std::size_t kShownMax = 500;
  std::string text;
  for (const std::string& line : lines) text += "\n" + indent + shortened(line, kShownMax);
  std::replace(text.begin(), text.end(), '\t', ' ');
  return text;
}

std::string log_text_in_lower_case(std::string text) {
  for (char& letter : text) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return text;
}

/// Locks and parsers have tokens too, which readers and entries of `known` need. `before` and `after` surround the word "token".
bool is_secret_token(std::string_view before, std::string_view after, std::string_view value) {
  constexpr std::size_t kNumberMax = 20, kWordMax = 15;
  constexpr std::string_view kOfLogins[] = {"auth", "access", "api", "bearer", "refresh"};
  const auto has_only = [&](std::string_view letters, std::size_t from = 0) {
    return value.find_first_not_of(letters, from) == std::string_view::npos;
  };
  if (value == "null" || std::ranges::none_of(value, [](unsigned char letter) { return std::isalnum(letter) != 0; })) return false;
  if (after.starts_with(':') && (before.empty() || before.ends_with(' ')) && value.size() <= kWordMax &&
      (has_only("abcdefghijklmnopqrstuvwxyz.:", 1) || has_only("ABCDEFGHIJKLMNOPQRSTUVWXYZ_.:")))
    return false;
  before = before.substr(0, before.find_last_not_of(" _-.") + 1);
  if (std::ranges::any_of(kOfLogins, [&](std::string_view word) { return before.ends_with(word); })) return true;
  return !before.ends_with("fencing") && (value.size() > kNumberMax || !has_only("0123456789-.:/"));
}

/// Unlike a password, a token is one word, so the rest of the line stays.
std::string line_without_tokens(std::string line, std::string_view lower) {
  constexpr std::string_view kName = "token", kQuotes = " \t\\\"'`", kEnds = " \t\r\n\x1b\\\"'`,;&()[]{}<>";
  for (std::size_t name = lower.size(); name > 0 && (name = lower.rfind(kName, name - 1)) != std::string_view::npos;) {
    const std::string_view before = lower.substr(0, name);
    const std::size_t name_end = name + kName.size();
    std::size_t begin = line.find_first_not_of(kQuotes, name_end);
    if (begin == std::string::npos || line.compare(begin, 2, "::") == 0 || line.compare(begin, 2, "==") == 0) continue;
    if (line[begin] == '=' || line[begin] == ':') {
      begin = std::min(line.find_first_not_of(" \t\\\"'`[>", begin + 1), line.size());
    } else if (line[name_end] != ' ' || line[begin] == '-' || !before.substr(before.find_last_of(kEnds) + 1).starts_with("--")) {
      continue;
    }
    for (const std::string_view wrapper : {"Bearer ", "Some(\""}) {
      if (line.compare(begin, wrapper.size(), wrapper) == 0) begin += wrapper.size();
    }
    const std::string_view value = std::string_view(line).substr(begin, line.find_first_of(kEnds, begin) - begin);
    if (is_secret_token(before, lower.substr(name_end), value)) line.replace(begin, value.size(), "***");
  }
  return line;
}

std::string plain_line_without_passwords(const std::string& line) {
  static constexpr std::string_view kSigns[] = {"passw",   "passphrase",    "requirepass", "masterauth", "secret", "apikey", "api_key",
                                                "api-key", "authorization", "access_key",  "access-key", "_pass=", "_pwd="};
  const std::string lower = log_text_in_lower_case(line);
  const auto has = [&](std::string_view sign) { return lower.find(sign) != std::string::npos; };
  if (std::ranges::none_of(kSigns, has) && !(has("://") && has("@"))) return has("token") ? line_without_tokens(line, lower) : line;
  const std::string hidden = Secrets(shell_quoted(line)).hidden_in(line);
  return line_without_tokens(hidden, log_text_in_lower_case(hidden));
}

}  // namespace

std::string log_line_without_passwords(const std::string& line) {
  if (line.find(kEscape) != std::string::npos) {  // a colour may stand between a name and its value
    const std::string plain = without_escapes(line);
    if (std::string hidden = plain_line_without_passwords(plain); hidden != plain) return hidden;
  }
  return plain_line_without_passwords(line);
}

ServerLog::ServerLog(const std::filesystem::path& file, std::function<void(const std::string& line)> logged) : logged_(std::move(logged)) {
  if (file.empty()) return;
  file_.open(file, std::ios::binary);
  if (!file_) throw std::runtime_error(file.string() + " cannot be written");
}

void ServerLog::take(std::string_view bytes) {
  for (const char byte : bytes) {
    if (byte == '\n' || line_.size() == kLineBytesMax) end_line(byte == '\n');
    if (byte != '\n') line_ += byte;
  }
  file_.flush();
}

void ServerLog::end_line(bool is_finished) {
  constexpr std::size_t kOverlap = 512;
  const bool is_whole = is_finished && piece_before_.empty();
  const std::string written =
      std::exchange(piece_before_, !is_finished && line_.size() == kLineBytesMax ? line_.substr(kLineBytesMax - kOverlap) : "") + line_;
  const std::string raw = std::exchange(line_, {});
  const std::string line = log_line_without_passwords(raw);
  const std::string plain = raw.find(kEscape) == std::string::npos ? line : log_line_without_passwords(without_escapes(raw));
  const std::string text = as_valid_utf8(plain.ends_with('\r') ? plain.substr(0, plain.size() - 1) : plain);
  const bool empty = text.find_first_not_of(" \t") == std::string::npos;
  if (!empty) last_.push_back(text), crash_.take(text);
  if (looks_like_error(text)) last_error_ = text;
  if (last_.size() > kLastLines) last_.pop_front();
  if (!empty && watcher_) watcher_(written.ends_with('\r') ? written.substr(0, written.size() - 1) : written, text, is_whole);
  if (written_ >= kBytesMax) {
    left_out_ += empty ? 0 : 1;
    return;
  }
  file_ << line << '\n';
  written_ += line.size() + 1;
  if (!logged_ || empty) return;
  logged_(text);
  if (written_ >= kBytesMax) logged_("clio: the log is full");
}

void ServerLog::begin_life() {
  last_.clear();
  last_error_.clear();
  crash_ = {};
}

void ServerLog::mark(const std::string& text) {
  end();
  file_ << "clio: " << text << std::endl;
}

void ServerLog::end() {
  if (!line_.empty()) end_line(false);
  piece_before_.clear();
  const std::size_t kept = std::min(left_out_, last_.size());
  if (left_out_ > kept) file_ << "clio: the log is full; " << left_out_ - kept << " lines are left out\n";
  for (std::size_t i = last_.size() - kept; i < last_.size(); ++i) file_ << last_[i] << '\n';
  left_out_ = 0;
}

std::string ServerLog::last_lines(const std::string& indent) const {
  std::vector<std::string> lines(last_.begin(), last_.end());
  if (!line_.empty()) lines.push_back(as_valid_utf8(log_line_without_passwords(without_escapes(line_))));
  return quoted_lines(lines, indent);
}

std::string ServerLog::lines_of_end(const std::string& indent) const {
  const std::optional<CrashReason> reason = crash_reason();
  return reason ? quoted_lines(reason->lines, indent) : last_lines(indent);
}

}  // namespace clio

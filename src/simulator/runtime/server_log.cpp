// Tested by tests/simulator/servers/server_log_test.cpp.
#include "src/simulator/runtime/server_log.hpp"

#include <algorithm>
#include <cctype>
#include <csignal>
#include <optional>
#include <stdexcept>
#include <utility>

#include "base/text/terminal_escapes.hpp"
#include "base/text/utf8.hpp"
#include "src/simulator/runtime/log_secrets.hpp"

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
  return has_level_of_glog || std::ranges::any_of(kSigns, [&](std::string_view sign) { return line.contains(sign); });
}

std::string quoted_lines(const std::vector<std::string>& lines, const std::string& indent) {
  constexpr std::size_t kShownMax = 500;
  std::string text;
  for (const std::string& line : lines) text += "\n" + indent + shortened(line, kShownMax);
  std::ranges::replace(text, '\t', ' ');
  return text;
}

}  // namespace

ServerLog::ServerLog(const std::filesystem::path& file, std::function<void(const std::string& line)> logged) : logged_(std::move(logged)) {
  if (file.empty()) return;
  file_.open(file, std::ios::binary);
  if (!file_) throw std::runtime_error("cannot write to " + file.string());
}

void ServerLog::take(const tracer::DeadlySignal& signal, run::Time now) {
  if (signal.number == SIGABRT && !line_.empty()) end_line(true);  // its message may lack a line break
  last_words_.take(signal, now);
}

void ServerLog::take(std::string_view bytes, run::Time now) {
  now_ = now;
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
  const std::string plain = !raw.contains(kEscape) ? line : log_line_without_passwords(without_escapes(raw));
  const std::string text = as_valid_utf8(plain.ends_with('\r') ? plain.substr(0, plain.size() - 1) : plain);
  const bool empty = text.find_first_not_of(" \t") == std::string::npos;
  if (!empty) last_.push_back(text), last_words_.take(text, now_);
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
  last_words_ = {};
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

std::string ServerLog::lines_of(const std::optional<CrashReason>& reason, const std::string& indent) const {
  return reason && !reason->lines.empty() ? quoted_lines(reason->lines, indent) : last_lines(indent);
}

}  // namespace clio

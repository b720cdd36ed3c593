#include "tests/apps/cli/shell.hpp"

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdio>
#include <format>
#include <regex>

#include "tests/support/paths.hpp"

namespace clio::test {

namespace fs = std::filesystem;

std::string replaced(const std::string& text, const std::string& from, const std::string& to) {
  std::string result;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(from, begin), text.size());
    result.append(text, begin, end - begin);
    if (end < text.size()) result += to;
    begin = end == text.size() ? end + 1 : end + from.size();
  }
  return result;
}

std::string masked(std::string text) {
  static const std::regex duration(R"([0-9]+(\.[0-9]+)?(e-[0-9]+)? (us|ms|s)\b)");
  static const std::regex seconds(R"re("seconds":[0-9.e+-]+)re");
  static const std::regex attribute(R"re( time="[0-9.]+")re");
  text = std::regex_replace(text, duration, "TIME");
  text = std::regex_replace(text, seconds, "\"seconds\":TIME");
  text = std::regex_replace(text, attribute, " time=\"TIME\"");
  return replaced(text, "\033", "<ESC>");
}

Printed run_in_shell(const std::string& command, const fs::path& folder) {
  const std::string program = fs::path(clio_program()).parent_path().string();
  const std::size_t test =
      std::hash<std::string>()(testing::UnitTest::GetInstance()->current_test_info()->name());  // tests run side by side
  const std::string scratch = (fs::path(binary_dir()) / "tests" / std::format("cli-{:07x}", test % (1U << 28U))).string();
  fs::create_directories(scratch);
  const std::string line = "cd '" + folder.string() + "' && unset NO_COLOR COLUMNS && export TERM=xterm PATH='" + program +
                           "':$PATH SCRATCH='" + scratch + "' LC_ALL=C && { " + command + "\n} 2>&1";
  FILE* pipe = popen(line.c_str(), "r");
  if (pipe == nullptr) return {"cannot run\n", -1};
  std::string text;
  char buffer[4096];
  for (std::size_t got = 0; (got = std::fread(buffer, 1, sizeof buffer, pipe)) > 0;) text.append(buffer, got);
  const int status = pclose(pipe);
  if (!text.empty() && text.back() != '\n') text += '\n';
  return {replaced(masked(text), scratch, "SCRATCH"), WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status)};
}

}  // namespace clio::test

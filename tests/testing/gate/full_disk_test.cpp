// A gate that cannot write a file reports the true reason, and leaves no part of a line or of a file.
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <fstream>
#include <sstream>

#include "src/testing/gate/gate.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::gate {
namespace {

/// Runs `write` while no file may exceed 1,000 bytes, and returns the error message.
template <class Write>
std::string error_on_a_full_disk(const Write& write) {
  rlimit usual{};
  getrlimit(RLIMIT_FSIZE, &usual);
  const rlimit small{.rlim_cur = 1000, .rlim_max = usual.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  setrlimit(RLIMIT_FSIZE, &small);
  std::string message;
  try {
    write();
  } catch (const UnwritableEvidence& error) {
    message = error.what();
  }
  setrlimit(RLIMIT_FSIZE, &usual);
  (void)std::signal(SIGXFSZ, handler);
  return message;
}

TEST(FullDisk, LeavesWholeLinesAndWholeFiles) {
  const clio::test::TemporaryFolder folder;
  const std::string text = R"({"clio_gate": 1, "workloads": {"w": {"ops": 10}}, "subjects": [{"name": "q", "protocol": "quorum"}]})";
  const Config config = read_config(text).value();
  Evidence evidence(folder.path(), text, "gate.json");
  const std::string of_lines = error_on_a_full_disk([&] {
    for (std::uint64_t seed = 0; seed < 100; ++seed) evidence.begins(config.cases.front(), seed);
  });
  EXPECT_TRUE(of_lines.ends_with("runs.jsonl cannot be written: File too large")) << of_lines;
  std::ostringstream lines;
  lines << std::ifstream(evidence.folder() / "runs.jsonl").rdbuf();
  EXPECT_TRUE(lines.str().ends_with("}\n")) << lines.str();

  const std::string of_file = error_on_a_full_disk([&] { evidence.write("summary.md", std::string(2000, 'x')); });
  EXPECT_TRUE(of_file.ends_with("cannot be written: File too large")) << of_file;
  EXPECT_FALSE(std::filesystem::exists(evidence.folder() / "summary.md"));
  EXPECT_FALSE(std::filesystem::exists(evidence.folder() / "summary.md.partial"));
}

}  // namespace
}  // namespace clio::gate

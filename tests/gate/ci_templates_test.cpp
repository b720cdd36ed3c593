// docs/ci: what people copy into their repositories parses, and does what it says with a store that is there.

#include <gtest/gtest.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <regex>
#include <set>

#include "tests/gate/files.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

const fs::path kTemplates = fs::path(clio::test::source_dir()) / "docs" / "ci";
const std::array kJobs{kTemplates / ".github" / "workflows" / "gate.yml", kTemplates / ".gitlab-ci.yml"};

int status_of(const std::string& command) { return WEXITSTATUS(std::system(command.c_str())); }

std::set<std::string> names_in(const std::string& text, const std::string& pattern) {
  const std::regex expression(pattern);
  std::set<std::string> all;
  for (std::sregex_iterator found(text.begin(), text.end(), expression), end; found != end; ++found) all.insert(found->str());
  return all;
}

TEST(CiTemplates, AreYaml) {
  if (status_of("python3 -c 'import yaml' 2>/dev/null") != 0) GTEST_SKIP() << "python3 has no module yaml";
  for (const fs::path& job : kJobs)
    EXPECT_EQ(
        status_of("python3 -c 'import sys, yaml; job = yaml.safe_load(open(sys.argv[1])); assert (job.get(\"jobs\") or job)[\"gate\"]' '" +
                  job.string() + "'"),
        0)
        << job;
}

/// A user copies clio/ with a client of their own; here it is the example that keeps its registers in a file, named by its first argument.
TEST(CiTemplates, GateAStoreAndLeaveTheFilesThatTheJobsCollect) {
  const clio::test::TemporaryFolder folder;
  const fs::path& repository = folder.path();
  fs::copy(kTemplates / "clio", repository / "clio", fs::copy_options::recursive);
  fs::copy(fs::path(clio::test::source_dir()) / "docs" / "examples" / "client.py", repository / "clio" / "client.py");
  const std::string said = (repository / "said").string();
  EXPECT_EQ(status_of("cd '" + repository.string() + "' && '" + clio::test::clio_program() + "' gate clio/gate.json --seeds 1 >'" + said +
                      "' 2>&1"),
            0)
      << text_of(said);
  for (const fs::path& job : kJobs) {
    const std::set<std::string> files = names_in(text_of(job), "clio(-gate/latest)?/[a-z]+\\.[a-z]+");
    EXPECT_GE(files.size(), 3u) << job;
    for (const std::string& file : files) EXPECT_TRUE(fs::exists(repository / file)) << job << " names " << file;
  }
  EXPECT_EQ(status_of("sh -n '" + (repository / "clio" / "install.sh").string() + "'"), 0);
}

/// Runs the steps that follow the checkout, with a stand-in for the script that builds the page.
TEST(CiTemplates, PublishThePlaygroundAsTheIndexOfASite) {
  if (status_of("python3 -c 'import yaml' 2>/dev/null") != 0) GTEST_SKIP() << "python3 has no module yaml";
  const clio::test::TemporaryFolder folder;
  EXPECT_NE(text_of(fs::path(clio::test::source_dir()) / "scripts" / "playground.sh").find(" build/clio.html\n"), std::string::npos);
  fs::permissions(folder.write("scripts/playground.sh", "#!/bin/sh\nmkdir build && echo page >build/clio.html\n"), fs::perms::owner_all);
  folder.write("job.py", R"(import subprocess, sys, yaml
jobs = yaml.safe_load(open(sys.argv[1]))["jobs"]
steps, deploy = jobs["build"]["steps"], jobs["deploy"]
actions = [step.get("uses", "").split("@")[0] for step in steps]
for step in steps[actions.index("actions/checkout") + 1:actions.index("actions/upload-pages-artifact")]:
    subprocess.run(["sh", "-ec", step["run"]], check=True)
assert open(steps[-1]["with"]["path"] + "/index.html").read() == "page\n"
assert deploy["needs"] == "build" and deploy["permissions"] == {"pages": "write", "id-token": "write"}
assert deploy["environment"]["name"] == "github-pages" and f"steps.{deploy['steps'][-1]['id']}." in deploy["environment"]["url"]
)");
  EXPECT_EQ(status_of("cd '" + folder.path().string() + "' && python3 job.py '" + (kTemplates / "pages.yml").string() + "'"), 0);
}

}  // namespace
}  // namespace clio::gate

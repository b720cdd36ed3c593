#include "tests/adapters/systems/guarded_store.hpp"

#include "base/text/shell_word.hpp"
#include "src/simulator/servers/launch.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {

GuardedStore::GuardedStore(std::string system, std::string installed, std::string client_name)
    : system_(std::move(system)), installed_(std::move(installed)), client_name_(std::move(client_name)) {}

void GuardedStore::SetUp() {
  if (const auto program = SystemProgram::named(system_); !program) GTEST_SKIP() << program.error();
  if (shell(installed_).status != 0) GTEST_SKIP() << system_ << " is not installed";
  if (!installed("openssl")) GTEST_SKIP() << "openssl is not installed";
  tls_.emplace(client_name_);
}

std::string GuardedStore::file() const { return shell_quoted((folder_.path() / "run.jsonl").string()); }

Printed GuardedStore::record(const std::string& arguments, const std::string& environment) const {
  const std::string clients = !arguments.contains("--clients") ? " --clients 2" : "";
  Printed run = clio_record("--system '" + system_ + " --timeout 60000' --deadline 60s --liveness 120s --ops 40 --settle 0 -o " + file() +
                                clients + " " + arguments,
                            "rm -f " + file() + "; " + environment);
  EXPECT_FALSE(run.has("hunter") || history().has("hunter")) << run.text;
  return run;
}

Printed GuardedStore::history() const { return shell("cat " + file()); }

void GuardedStore::expect_linearizable(const std::string& arguments, const std::string& environment) const {
  SCOPED_TRACE(arguments);
  const Printed run = record(arguments, environment);
  ASSERT_EQ(run.status, 0) << run.text;
  const Printed lines = history();
  EXPECT_TRUE(lines.has(R"("write")") && !lines.has(R"("fail")") && !lines.has(R"("unknown")")) << lines.text;
  const Printed verdict = shell(shell_quoted(std::string(clio_program())) + " check --model linearizable " + file());
  EXPECT_EQ(verdict.status, 0) << verdict.text;
}

void GuardedStore::expect_denied(const std::string& arguments, const std::string& environment, const std::string& words) const {
  const Printed run = record(arguments, environment);
  EXPECT_EQ(run.status, 2) << arguments << '\n' << run.text;
  EXPECT_TRUE(run.has(words) && !run.has("could not be read within")) << arguments << '\n' << run.text;
}

std::string GuardedStore::client(const std::string& arguments) const {
  return SystemProgram::named(system_)->line("client", "--timeout 60000 " + arguments);
}

Printed GuardedStore::ask(const std::string& arguments, const std::vector<std::string>& requests) const {
  std::string lines = "printf '%s\\n'";
  for (const std::string& request : requests) lines += " " + shell_quoted(request);
  Printed answers = shell(lines + " | " + client(arguments));
  EXPECT_FALSE(answers.has("hunter")) << answers.text;
  return answers;
}

}  // namespace clio::test

// Commands never destroy what they did not write, and leave whole files or none.

#include <fcntl.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;
using test::run_clio;
using test::Said;

constexpr const char* kHistory =
    "{\"process\":0,\"op\":\"write\",\"key\":\"elm\",\"value\":1,\"call\":0,\"return\":4}\n"
    "{\"process\":1,\"op\":\"read\",\"key\":\"elm\",\"value\":1,\"call\":5,\"return\":9}\n";
constexpr const char* kDrawn = "P1: W(x)1\nP2:       R(x)1\n";

std::string text_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// One option that writes a derived file, and how to use it.
struct Derives {
  const char* option;
  std::vector<std::string> before;  ///< the command and what else it needs
  const char* older;                ///< an older file of its kind, by whoever made it
};

const std::vector<Derives>& derives() {
  static const std::vector<Derives> all{
      {"--report", {"check"}, "\xEF\xBB\xBF<!-- kept -->\n<!DOCTYPE HTML PUBLIC \"-//W3C//DTD HTML 4.01//EN\">\n<title>old</title>"},
      {"--dot", {"check"}, "// by hand\nstrict graph G {\n}\n"},
      {"--junit", {"check"}, "<?xml version=\"1.0\"?>\n<testsuite name=\"older\"/>\n"},
      {"--certificate", {"check", "-m", "sequential"}, "clio-certificate 1\nmodel pram\n"},
      {"-o", {"draw", "--as", "svg"}, "<?xml version=\"1.0\"?><!DOCTYPE svg PUBLIC \"x\" \"y\"><svg/>"},
      {"-o", {"draw", "--as", "tikz"}, "% older\n\\begin{tikzpicture}\n\\end{tikzpicture}\n"},
      {"-o", {"draw", "--as", "dot"}, "digraph \"x\" {}"},
      {"-o", {"draw"}, kDrawn},
  };
  return all;
}

bool is_graph(const Derives& one) { return one.option == std::string("--dot") || one.before.back() == "dot"; }

class OutputFiles : public testing::Test {
 protected:
  /// Every name below the folder and what it holds; links by where they point.
  [[nodiscard]] std::map<std::string, std::string> all() const {
    std::map<std::string, std::string> files;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder_.path())) {
      if (entry.is_symlink())
        files[entry.path()] = "-> " + fs::read_symlink(entry.path()).string();
      else
        files[entry.path()] = entry.is_regular_file() ? text_of(entry.path()) : "";
    }
    return files;
  }

  Said run(const Derives& one, const std::string& out, const std::string& history) const {
    std::vector<std::string> arguments = one.before;
    arguments.insert(arguments.end(), {one.option, out, history});
    return run_clio(arguments);
  }

  /// The command is refused, says all of this, and no file has changed.
  void expect_refused(const std::vector<std::string>& arguments, const std::vector<std::string>& says) const {
    const auto before = all();
    const Said said = run_clio(arguments);
    EXPECT_EQ(said.status, 2) << said.text;
    for (const std::string& text : says) EXPECT_NE(said.text.find(text), std::string::npos) << text << " is not in: " << said.text;
    EXPECT_EQ(all(), before);
  }

  test::TemporaryFolder folder_;
  const std::string history_ = folder_.write("orders.jsonl", kHistory);
};

TEST_F(OutputFiles, ReplaceWhatIsOfTheirKindOrEmpty) {
  for (const Derives& one : derives()) {
    for (const char* older : {one.older, ""}) {
      const std::string out = folder_.write("old", older);
      const Said said = run(one, out, history_);
      EXPECT_EQ(said.status, 0) << one.before.back() << one.option << said.text;
      EXPECT_NE(text_of(out), older) << one.before.back() << one.option;
      const std::string newer = text_of(out);
      EXPECT_EQ(run(one, out, history_).status, 0) << "what it writes is of its own kind: " << one.before.back() << one.option;
      EXPECT_EQ(text_of(out).substr(0, 20), newer.substr(0, 20));
    }
  }
}

TEST_F(OutputFiles, LeaveEverythingElseAlone) {
  const std::vector<std::pair<std::string, std::string>> kKept{{"a.jsonl", kHistory},
                                                               {"a.history", kDrawn},
                                                               {"a.csv", "process,op,key,value\n0,write,x,1\n"},
                                                               {"a.edn", "{:type :invoke :f :read :process 0}\n"},
                                                               {"notes.txt", "call Ada\n"},
                                                               {"pom.xml", "<project/>"},
                                                               {"binary", std::string("\x1F\x8B\0\1", 4)},
                                                               {"paper.tex", "% mine\n\\documentclass{article}\\begin{tikzpicture}"},
                                                               {"package.json", "{\"name\":\"graph\"}"},
                                                               {"a.md", "# digraph {\n"}};
  for (const Derives& one : derives()) {
    for (const auto& [name, text] : kKept) {
      const std::string out = folder_.write(name, text);
      std::vector<std::string> arguments = one.before;
      arguments.insert(arguments.end(), {one.option, out, history_});
      expect_refused(arguments, {out, "contains", ", not "});
    }
    for (const Derives& other : derives()) {
      if (std::string_view(other.older).substr(0, 9) == std::string_view(one.older).substr(0, 9) || (is_graph(one) && is_graph(other)))
        continue;
      const std::string out = folder_.write("other", other.older);
      EXPECT_EQ(run(one, out, history_).status, 2) << one.before.back() << one.option << " over " << other.older;
      EXPECT_EQ(text_of(out), other.older);
    }
  }
}

TEST_F(OutputFiles, DrawLeavesASecondExerciseAlone) {
  const std::string exercise = folder_.write("b.txt", "P1: W(y)2\nP2:   R(y)2\n");
  expect_refused({"draw", "-o", folder_.write("a.txt", kDrawn), exercise}, {"a.txt, which contains a history"});
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(run_clio({"draw", "-o", folder_ / "drawn.txt", exercise}).status, 0);
  }
}

TEST_F(OutputFiles, ConvertReplacesOtherContentOnlyByForce) {
  const std::string header = "client,op,key,value,start,end\n", monday = folder_.write("mon.csv", header + "a,put,x,1,1,2\n");
  const std::string tuesday = folder_.write("tue.csv", header + "b,put,y,2,3,4\n");
  expect_refused({"convert", monday, tuesday}, {"tue.csv", "--force"});
  expect_refused({"convert", history_, tuesday}, {"tue.csv", "--force"});
  expect_refused({"convert", monday, history_}, {"orders.jsonl", "--force"});
  for (const std::string format : {"native", "columnar", "lecture", "jepsen-edn", "jepsen-json", "csv"}) {
    EXPECT_EQ(run_clio({"convert", "--lossy", "--to", format, monday, folder_ / format}).status, 0) << format;
    expect_refused({"convert", "--lossy", "--to", format, history_, folder_ / format}, {"--force"});
  }
  EXPECT_EQ(run_clio({"record", "--protocol", "quorum", "--ops", "4", "-o", folder_ / "run.jsonl"}).status, 0);
  expect_refused({"convert", monday, folder_ / "run.jsonl"}, {"--force"});
  for (int round = 0; round < 2; ++round) EXPECT_EQ(run_clio({"convert", monday, folder_ / "out.csv"}).status, 0);
  EXPECT_EQ(run_clio({"convert", "--force", monday, tuesday}).status, 0);
  EXPECT_EQ(text_of(tuesday), text_of(folder_ / "out.csv"));
}

TEST_F(OutputFiles, ConvertAsksWhatTheOutputWouldHide) {
  const std::string locks = folder_.write("locks.csv", "client,op,key,token,start,end\na,lock,m,9,0,1\na,unlock,m,,2,3\nb,lock,m,5,4,5\n");
  EXPECT_EQ(run_clio({"convert", locks, folder_ / "locks.jsonl"}).status, 2);
  EXPECT_EQ(run_clio({"convert", "--object", "mutex", locks, folder_ / "locks.jsonl"}).status, 0);
}

TEST_F(OutputFiles, RecordAndExploreReplaceOnlyTheirOwnOutput) {
  const std::string source = folder_.write("server.py", "print('hello')\n");
  const auto record = [&](const std::string& option, const std::string& file, const std::string& seed) {
    std::vector<std::string> arguments{"record", "--protocol", "quorum", "--ops", "4", "--seed", seed, option, file};
    if (option != "-o") arguments.insert(arguments.end(), {"-o", "/dev/null"});
    return arguments;
  };
  for (const std::string option : {"-o", "--trace", "--tested"}) {
    for (const std::string& file : {source, history_}) expect_refused(record(option, file, "1"), {"would replace " + file});
    for (const std::string seed : {"1", "2"}) EXPECT_EQ(run_clio(record(option, folder_ / ("out" + option), seed)).status, 0) << option;
  }
  expect_refused({"explore", "--protocol", "quorum", "-o", source}, {source, "would replace"});
}

TEST_F(OutputFiles, SayWhatWasMeant) {
  const std::string page = folder_ / "page.html", second = folder_.write("second.jsonl", kHistory);
  expect_refused({"check", "--report", history_, page},
                 {"a history (native), not an HTML page", "did you mean --report " + page + " " + history_ + "?"});
  expect_refused({"check", "--report", history_, second}, {"did you mean --report report.html " + history_ + "?"});
  const std::string blank = folder_.write("two words.jsonl", kHistory);
  expect_refused({"check", "--dot", blank, second}, {"did you mean --dot graph.dot '" + blank + "'?"});
}

TEST_F(OutputFiles, AreNeverInputs) {
  fs::create_symlink("orders.jsonl", folder_.path() / "link");
  fs::create_hard_link(history_, folder_.path() / "second-name");
  const std::string same = folder_ / "x/../orders.jsonl";
  fs::create_directory(folder_.path() / "x");
  for (const std::string& out : {history_, folder_ / "link", folder_ / "second-name", same}) {
    for (const Derives& one : derives()) {
      std::vector<std::string> arguments = one.before;
      arguments.insert(arguments.end(), {one.option, out, history_});
      expect_refused(arguments, {out, "this command reads"});
    }
    expect_refused({"convert", "--to", "csv", history_, out}, {out, "this command reads; choose another file"});
  }
  const std::string empty = folder_.write("runs/empty.jsonl", ""), trace = folder_.write("run.trace", "");
  folder_.write("runs/full.jsonl", kHistory);
  expect_refused({"check", "--report", empty, folder_ / "runs"}, {empty, "this command reads"});
  expect_refused({"check", "--report", trace, "--trace", trace, history_}, {trace, "this command reads"});
  const std::string columns = folder_.write("columns.json", "");
  expect_refused({"convert", "--columns", columns, history_, columns, "--to", "csv"}, {columns, "this command reads"});
  const std::string scenario =
      folder_.write("story.json", text_of(test::source_dir() + "/histories/lecture/scenarios/async_failover.json"));
  expect_refused({"record", "--scenario", scenario, "-o", scenario}, {scenario, "this command reads"});
  const std::string client = folder_.write("client.sh", "cat\n");
  expect_refused({"record", "--client", "sh '" + client + "'", "-o", client}, {client, "this command reads"});
  const std::string log = folder_.write("viper/J0.json", "[]");
  expect_refused({"convert", "--from", "viper", "--to", "native", folder_ / "viper", log}, {log, "this command reads"});
}

TEST_F(OutputFiles, AreDifferentFiles) {
  const std::string out = folder_ / "out";
  expect_refused({"check", "--dot", out, "--junit", folder_ / "./out", history_}, {"--dot and --junit both write to"});
  expect_refused({"check", "--dot", "-", "--junit", "-", history_}, {"--dot and --junit both write to standard output"});
  expect_refused({"record", "--protocol", "quorum", "--ops", "1", "-o", out, "--trace", out}, {"-o and --trace both write to"});
  EXPECT_EQ(run_clio({"check", "--dot", "/dev/null", "--junit", "/dev/null", history_}).status, 0);
}

TEST_F(OutputFiles, AreNotWrittenWhereNothingWasRead) {
  const std::string older = folder_.write("old.html", "<!doctype html>");
  for (const std::string& out : {older, folder_ / "new.html"}) {
    expect_refused({"check", "--report", out, folder_ / "missing.jsonl"}, {"missing.jsonl"});
    expect_refused({"check", "--report", out, "--dot", folder_ / "new.dot", "--junit", folder_ / "new.xml", folder_ / "lost.jsonl",
                    folder_ / "missing.jsonl"},
                   {"missing.jsonl", "lost.jsonl"});
    expect_refused({"check", "--report", out, "-m", "nonsense", history_}, {"nonsense"});
    expect_refused({"check", "--report", out, "--trace", folder_ / "missing.trace", history_}, {"missing.trace"});
    expect_refused({"stats", "--report", out, folder_ / "missing.jsonl"}, {"missing.jsonl"});
    expect_refused({"draw", "--as", "svg", "-o", folder_ / "new.svg", folder_ / "missing.jsonl"}, {"missing.jsonl"});
  }
  expect_refused({"convert", folder_ / "missing.jsonl", history_}, {"missing.jsonl"});
  expect_refused({"record", "--protocol", "quorum", "--nodes", "none", "-o", history_}, {"--nodes"});
  expect_refused({"check", "--report", "", history_}, {"--report needs a file name, but the value is empty"});
  EXPECT_EQ(run_clio({"check", "--report", "-", "--dot", folder_ / "new.dot", folder_ / "missing.jsonl"}).text.find('<'),
            std::string::npos);
}

TEST_F(OutputFiles, TellOfAHistoryThatCannotBeRead) {
  const std::string broken = folder_.write("broken.jsonl", "{\"process\":"), junit = folder_ / "new.xml";
  EXPECT_EQ(run_clio({"check", "--junit", junit, broken}).status, 2);
  EXPECT_NE(text_of(junit).find("<error"), std::string::npos) << text_of(junit);
}

TEST_F(OutputFiles, OfOtherKindsAreNoLinksNorTracesOfOurs) {
  const std::string latest = folder_.write("gate/latest", "what I did last");
  expect_refused({"gate", test::source_dir() + "/tests/apps/cli/inputs/gate.json", "--out", folder_ / "gate"},
                 {latest, "will not replace it"});
  expect_refused(
      {"node", "--protocol", "quorum", "--nodes", "1", "--self", "0", "--peers", "0", "--disk", folder_ / "n0.sqlite", "--trace", history_},
      {history_, "not a trace"});
}

mode_t mode_of(const std::string& path) {
  struct stat status{};
  EXPECT_EQ(stat(path.c_str(), &status), 0) << path;
  return status.st_mode & 07777u;
}

TEST_F(OutputFiles, KeepModesAndLinks) {
  const std::string old = folder_.write("old.html", "<html>");
  fs::create_symlink("old.html", folder_.path() / "link");
  fs::create_symlink("links/../new.html", folder_.path() / "dangling");
  fs::create_directory(folder_.path() / "links");
  ASSERT_EQ(chmod(old.c_str(), 0640), 0);
  const mode_t before = umask(027);
  EXPECT_EQ(run_clio({"check", "--report", folder_ / "link", history_}).status, 0);
  EXPECT_EQ(run_clio({"check", "--report", folder_ / "dangling", history_}).status, 0);
  umask(before);
  EXPECT_TRUE(fs::is_symlink(folder_.path() / "link"));
  EXPECT_TRUE(fs::is_symlink(folder_.path() / "dangling"));
  EXPECT_EQ(text_of(old).substr(0, 9), "<!doctype");
  EXPECT_EQ(mode_of(old), 0640u);
  EXPECT_EQ(mode_of(folder_ / "new.html"), 0640u) << "0666 without what the umask takes";
}

TEST_F(OutputFiles, AreWrittenDirectlyWhereTheyAreDevices) {
  EXPECT_EQ(run_clio({"convert", "--to", "csv", history_, "/dev/null"}).status, 0);
  EXPECT_TRUE(fs::is_character_file("/dev/null"));
  const Said full = run_clio({"convert", "--to", "csv", history_, "/dev/full"});
  EXPECT_EQ(full.status, 2);
  EXPECT_NE(full.text.find("cannot write /dev/full: No space left on device"), std::string::npos) << full.text;
}

/// The program as a process of its own, prepared by `prepare`; its wait status.
template <class Prepare>
int run_prepared(std::vector<std::string> arguments, const Prepare& prepare) {
  arguments.insert(arguments.begin(), test::clio_program());
  const pid_t child = fork();
  if (child == 0) {
    const int silence = open("/dev/null", O_WRONLY);
    dup2(silence, STDOUT_FILENO);
    dup2(silence, STDERR_FILENO);
    prepare();
    std::vector<char*> argv;
    for (std::string& argument : arguments) argv.push_back(argument.data());
    argv.push_back(nullptr);
    execv(argv[0], argv.data());
    _exit(127);
  }
  int status = 0;
  waitpid(child, &status, 0);
  return status;
}

/// A file may grow to 10,000 bytes, which every page exceeds.
void limit_files() {
  const rlimit limit{.rlim_cur = 10'000, .rlim_max = 10'000};
  setrlimit(RLIMIT_FSIZE, &limit);
}

TEST_F(OutputFiles, AreWholeOrNotThere) {
  const std::string old = folder_.write("old.html", "<html>");
  const auto before = all();
  for (const std::string& out : {old, folder_ / "new.html"}) {
    const int killed = run_prepared({"check", "--report", out, history_}, limit_files);  // a signal ends it while it writes
    EXPECT_TRUE(WIFSIGNALED(killed) && WTERMSIG(killed) == SIGXFSZ) << killed;
    const int failed = run_prepared({"check", "--report", out, history_}, [] {  // it cannot write on, as on a full disk
      limit_files();
      (void)std::signal(SIGXFSZ, SIG_IGN);
    });
    EXPECT_TRUE(WIFEXITED(failed) && WEXITSTATUS(failed) == 2) << failed;
    EXPECT_EQ(all(), before);
  }
}

/// From now on there are no files without a name, as on many network file systems.
void forbid_unnamed_files() {
  const auto instruction = [](unsigned code, unsigned char yes, unsigned char no, unsigned value) {
    return sock_filter{static_cast<unsigned short>(code), yes, no, value};
  };
  std::array filter{
      instruction(BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, nr)),
      instruction(BPF_JMP | BPF_JEQ | BPF_K, 3, 0, __NR_linkat),
      instruction(BPF_JMP | BPF_JEQ | BPF_K, 0, 3, __NR_openat),
      instruction(BPF_LD | BPF_W | BPF_ABS, 0, 0, offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
      instruction(BPF_JMP | BPF_JSET | BPF_K, 0, 1, O_TMPFILE & ~O_DIRECTORY),
      instruction(BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ERRNO | EOPNOTSUPP),
      instruction(BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW),
  };
  const sock_fprog program{.len = filter.size(), .filter = filter.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) _exit(126);
}

TEST_F(OutputFiles, AreWholeWhereEveryFileHasAName) {
  const std::string old = folder_.write("old.html", "<html>");
  ASSERT_EQ(chmod(old.c_str(), 0604), 0);
  const int status = run_prepared({"check", "--report", old, history_}, forbid_unnamed_files);
  ASSERT_TRUE(WIFEXITED(status));
  if (WEXITSTATUS(status) == 126) GTEST_SKIP() << "this system lets nobody forbid system calls";
  EXPECT_EQ(WEXITSTATUS(status), 0);
  EXPECT_EQ(mode_of(old), 0604u);
  EXPECT_NE(text_of(old).find("</html>"), std::string::npos);
  const auto before = all();
  EXPECT_EQ(before.size(), 2u) << "the page and the history";
  const int killed = run_prepared({"check", "--report", old, history_}, [] {
    forbid_unnamed_files();
    limit_files();
  });
  EXPECT_TRUE(WIFSIGNALED(killed)) << killed;
  EXPECT_EQ(all(), before);
}

}  // namespace
}  // namespace clio

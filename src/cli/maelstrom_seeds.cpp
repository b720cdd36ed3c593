// Runs seeds side by side. A process makes one run at a time, so each seed gets a process.
//
// A child runs and judges its seed. It tells the parent whether the command goes on after that seed, and waits for its turn. Turns come in
// seed order, and a child prints only in its turn. So the output does not depend on --jobs. Seeds after the one that ends the command are
// stopped, and their folders are removed.
//
// Tested by tests/maelstrom/command_test.cpp.
#include "src/cli/maelstrom_seeds.hpp"

#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <deque>
#include <new>
#include <sstream>
#include <utility>

#include "checker/platform/platform.hpp"
#include "src/cli/command.hpp"
#include "src/maelstrom/store_folder.hpp"
#include "src/record/stop_on_signal.hpp"

namespace clio::maelstrom::cli {
namespace {

constexpr char kSeedGoesOn = '+', kSeedEnds = '.', kSeedsTurn = '!';
constexpr int kSignalPollMs = 100;
constexpr std::size_t kWaitingSeedsMax = 256;  // each holds a process and a socket

class SeedProcesses {
 public:
  SeedProcesses(const Request& request, Screen screen, std::ostream& err) : request_(request), screen_(screen), err_(err) {}
  ~SeedProcesses() { cancel_from(0); }
  SeedProcesses(const SeedProcesses&) = delete;
  SeedProcesses& operator=(const SeedProcesses&) = delete;

  int run() {
    while (!StopOnSignal::asked()) {
      if (!children_.empty() && children_.front().said != 0) {
        if (const std::optional<int> status = give_turn()) return *status;
      } else if (may_start()) {
        start();
      } else {
        listen();
      }
    }
    cancel_from(0);
    screen_.out << "\nThe test was interrupted. Seed " << request_.test.seed + finished_ << " and those after it are not judged.\n";
    return kSignalled + StopOnSignal::number();
  }

 private:
  struct Child {
    pid_t pid = 0;
    int socket = -1;
    std::filesystem::path folder;
    char said = 0;  ///< 0 while it runs
  };

  [[nodiscard]] bool may_start() const {
    const auto saying = [&](char said) {
      return static_cast<std::size_t>(
          std::count_if(children_.begin(), children_.end(), [&](const Child& one) { return one.said == said; }));
    };
    return started_ < request_.test_count && saying(0) < request_.jobs && saying(kSeedEnds) == 0 && saying(kSeedGoesOn) < kWaitingSeedsMax;
  }

  void start() {
    const std::filesystem::path folder = make_run_folder(request_.store, request_.test.workload);
    int ends[2];
    if (platform::open_socket_pair(ends) != 0) throw NoRun(std::string("no socket: ") + std::strerror(errno));
    screen_.out.flush();
    err_.flush();
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);  // until the child has dropped the parent's handlers
    const pid_t pid = fork();
    const int error = errno;
    if (pid == 0) {
      for (const int number : {SIGINT, SIGTERM}) (void)std::signal(number, SIG_DFL);
      platform::signal_when_parent_dies(SIGTERM);
    }
    sigprocmask(SIG_SETMASK, &before, nullptr);
    if (pid == 0) {
      close(ends[0]);
      for (const Child& sibling : children_) close(sibling.socket);
      _exit(be_child(ends[1], folder));
    }
    close(ends[1]);
    if (pid < 0) {
      close(ends[0]);
      throw NoRun(std::string("no process for a seed: ") + std::strerror(error) + "; lower --jobs");
    }
    children_.push_back({.pid = pid, .socket = ends[0], .folder = folder});
    ++started_;
  }

  int be_child(int socket, const std::filesystem::path& folder) {
    const bool is_last = started_ + 1 == request_.test_count;
    std::optional<SeedRun> run;
    std::ostringstream trouble;
    const auto make = [&] {
      run.emplace(request_, request_.test.seed + started_, folder, screen_);
      if (run->status() == kValid && !is_last) run->finish_quietly();
      return run->status();
    };
    const int status = status_after(make, screen_.out, trouble);
    const bool ends = status != kValid || is_last;
    const std::string summary = trouble.str().empty() ? run->summary() : "";
    if (!ends) run.reset();

    char word = ends ? kSeedEnds : kSeedGoesOn;
    if (send(socket, &word, 1, MSG_NOSIGNAL) != 1 || recv(socket, &word, 1, 0) != 1) return kBroken;
    const auto print = [&] {
      err_ << trouble.str();
      if (summary.empty()) return status;
      screen_.out << summary << "\n";
      if (ends) run->finish();
      return status;
    };
    return status_after(print, screen_.out, err_);
  }

  /// A child that has died ends the command in its turn.
  void listen() {
    std::vector<pollfd> sockets;
    sockets.reserve(children_.size());
    for (const Child& child : children_) sockets.push_back({.fd = child.said == 0 ? child.socket : -1, .events = POLLIN, .revents = 0});
    if (poll(sockets.data(), sockets.size(), kSignalPollMs) <= 0) return;
    for (std::size_t i = 0; i < children_.size(); ++i) {
      if (sockets[i].revents != 0 && recv(children_[i].socket, &children_[i].said, 1, 0) != 1) children_[i].said = kSeedEnds;
    }
  }

  /// Lets the first child print, and waits for its end. Returns the exit status if the command ends with it.
  std::optional<int> give_turn() {
    if (children_.front().said == kSeedEnds) cancel_from(1);
    const Child child = children_.front();
    latest_ = child.folder;
    if (child.said == kSeedEnds) link_as_latest(latest_);
    children_.pop_front();
    (void)send(child.socket, &kSeedsTurn, 1, MSG_NOSIGNAL);
    bool passed_on = false;
    for (pollfd closed{.fd = child.socket, .events = POLLIN, .revents = 0}; poll(&closed, 1, kSignalPollMs) <= 0;) {
      // Ctrl-C reaches the child by itself. A second SIGINT could end it after it has stopped shrinking.
      if (StopOnSignal::number() == SIGTERM && !std::exchange(passed_on, true)) kill(child.pid, SIGTERM);
    }
    const int how = reap(child);
    const std::uint64_t seed = request_.test.seed + finished_++;
    if (WIFSIGNALED(how)) {
      err_ << "clio: the process of seed " << seed << " was ended by signal " << WTERMSIG(how) << "\n";
      return StopOnSignal::asked() ? kSignalled + StopOnSignal::number() : kBroken;
    }
    if (child.said == kSeedGoesOn && WEXITSTATUS(how) == kValid) return std::nullopt;
    return WEXITSTATUS(how);
  }

  static int reap(const Child& child) {
    close(child.socket);
    int how = 0;
    while (waitpid(child.pid, &how, 0) < 0) {
      if (errno != EINTR) return W_EXITCODE(kBroken, 0);
    }
    return how;
  }

  /// Stops these children and removes their folders. The very first folder stays, because the links need a target.
  void cancel_from(std::size_t first) {
    if (children_.size() <= first) return;
    for (std::size_t i = first; i < children_.size(); ++i) kill(children_[i].pid, SIGTERM);
    if (latest_.empty()) latest_ = children_.front().folder;
    try {
      link_as_latest(latest_);
    } catch (const UnwritableStore& error) {
      err_ << "clio: " << error.what() << "\n";
    }
    for (; children_.size() > first; children_.pop_back()) {
      reap(children_.back());
      std::error_code ignored;
      if (children_.back().folder != latest_) std::filesystem::remove_all(children_.back().folder, ignored);
    }
  }

  const Request& request_;
  Screen screen_;
  std::ostream& err_;
  const StopOnSignal signals_;
  std::deque<Child> children_;  ///< in seed order
  std::size_t started_ = 0, finished_ = 0;
  std::filesystem::path latest_;  ///< of the last seed that had its turn
};

}  // namespace

int status_after(const std::function<int()>& work, std::ostream& out, std::ostream& err) {
  int status = kBroken;
  try {
    status = work();
  } catch (const UsageError& error) {
    err << "clio: " << error.what() << "\n";
    status = kBadArguments;
  } catch (const UnwritableStore& error) {
    err << "clio: " << error.what() << "\n";
  } catch (const NoRun& error) {
    err << "clio: " << error.what() << "\n";
  } catch (const std::bad_alloc&) {
    err << "clio: out of memory\n";
  } catch (const std::exception& error) {
    err << "clio: internal error: " << error.what() << "\n";
  } catch (...) {
    err << "clio: internal error\n";
  }
  if (!out.flush()) {
    err << "clio: cannot write to standard output\n";
    status = kBroken;
  }
  err.flush();
  return status;
}

int run_seeds(const Request& request, Screen screen, std::ostream& err) {
  screen.out << first_lines(request, request.test.seed, request.test_count) << std::flush;
  if (request.test_count > 1) return SeedProcesses(request, screen, err).run();
  SeedRun run(request, request.test.seed, make_run_folder(request.store, request.test.workload), screen);
  run.finish();
  return run.status();
}

}  // namespace clio::maelstrom::cli

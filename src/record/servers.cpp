// A store's program says which processes make it (adapters/systems/system.hpp); here they are started, broken and ended, the same for all
// stores. One thread with one event loop does it all, beside the one that drives the clients; they share no more than the few members at
// the end of Thread.
//
// Servers listen on ports of their own and tell each other the ports of proxies. A proxy knows which server connects by asking the system
// whose process holds the connection: servers do not say so, and most tell all others the same address. Clients are no server's process,
// so the network serves them at once.
//
// Tested by tests/systems/.
#include "src/record/servers.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>
#include <thread>

#include "adapters/json/shallow_json.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/record/client_process.hpp"
#include "src/record/history_of_run.hpp"
#include "src/record/process_tree.hpp"
#include "src/record/stream_proxy.hpp"
#include "src/text/joined.hpp"

namespace clio {

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using Clock = std::chrono::steady_clock;
using store::Fault;

constexpr auto kLookAfter = std::chrono::milliseconds(20);      // whether processes still run
constexpr auto kRestartAfter = std::chrono::milliseconds(200);  // of a server that ended by itself
constexpr auto kServersEndingMax = std::chrono::seconds(2);     // servers that are asked to end get so long
constexpr std::size_t kLogLines = 5;                            // in messages
constexpr std::uint16_t kPortMin = 20'000, kPortMax = 32'000;   // below the ports that connections are given

std::string last_lines(std::istream& text) {
  std::deque<std::string> lines;
  for (std::string line; std::getline(text, line);) {
    if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
    lines.push_back(line);
    if (lines.size() > kLogLines) lines.pop_front();
  }
  return joined(lines, "\n  ", [](const std::string& line) { return line; });
}

std::string rest_of(int pipe) {
  std::string text;
  char bytes[4096];
  for (ssize_t size = 0; (size = read(pipe, bytes, sizeof bytes)) > 0;) text.append(bytes, static_cast<std::size_t>(size));
  return text;
}

/// Runs a command that ends by itself, and returns what it wrote.
Result<std::string, std::string> output_of(const std::string& command) {
  Result<ClientProcess, std::string> process = ClientProcess::start(command, {}, ClientProcess::Errors::piped);
  if (!process) return Unexpected(process.error());
  const std::string output = rest_of(process->output());  // until it ends
  while (!process->ended()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  const std::string how = process->end();
  if (how == "exited with status 0") return output;
  std::istringstream errors(rest_of(process->errors()));
  const std::string words = last_lines(errors);
  return Unexpected(words.empty() ? "it " + how : words);
}

std::uint16_t free_port() {
  static std::atomic<unsigned> next = static_cast<unsigned>(getpid()) * 97;
  asio::io_context io;
  for (int attempts = 0; attempts < 1000; ++attempts) {
    const auto port = static_cast<std::uint16_t>(kPortMin + next++ % (kPortMax - kPortMin));
    tcp::acceptor acceptor(io);
    boost::system::error_code taken;
    acceptor.open(tcp::v4());
    acceptor.bind({asio::ip::address_v4::loopback(), port}, taken);
    if (!taken) return port;
  }
  throw std::runtime_error("no port is free from " + std::to_string(kPortMin) + " to " + std::to_string(kPortMax));
}

}  // namespace

Result<SystemProgram, std::string> SystemProgram::named(const std::string& system) {
  const std::string name = system.substr(0, system.find(' '));
  if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    return Unexpected("found \"" + system + "\"; expected a system and its settings, such as redis or \"redis --wait 1\"");
  std::error_code unknown;
  const std::filesystem::path beside = std::filesystem::read_symlink("/proc/self/exe", unknown).parent_path() / ("clio-" + name);
  const bool here = !unknown && access(beside.c_str(), X_OK) == 0;
  SystemProgram program{.command = here ? shell_quoted(beside.string()) : "clio-" + name, .arguments = system.substr(name.size())};
  if (!here && !output_of("command -v " + program.command))
    return Unexpected("there is no program clio-" + name + ", neither beside clio nor on the PATH; docs/real-stores.md says what it needs");
  return program;
}

class Servers::Thread {
 public:
  Thread(const SystemProgram& program, const std::string& settings, const std::string& folder, const store::RunConfig& config)
      : program_(program),
        settings_(settings),
        folder_(folder),
        config_(config),
        network_(config.faults, config.options.nodes, config.options.nodes, 0, store::Random(config.seed).fork(store::kNetwork)),
        look_(io_),
        signals_(io_, SIGINT, SIGTERM) {
    signals_.async_wait([this](boost::system::error_code error, int number) {
      if (!error) fail("stopped by signal " + std::to_string(number));  // means nothing later on, when it is for the clients' thread
    });
    thread_ = std::thread([this] { work(); });
  }
  ~Thread() {
    asio::post(io_, [this] { io_.stop(); });
    thread_.join();
  }

  /// Waits for the first time that all are ready; the error says why that will not be.
  std::string wait() { return started_.get_future().get(); }
  [[nodiscard]] const std::string& arguments() const { return arguments_; }
  void begin() {
    asio::post(io_, [this] { begin_schedule(); });
  }
  bool healed() {
    if (!asked_to_heal_) asio::post(io_, [this] { heal(); });
    asked_to_heal_ = true;
    return healed_;
  }
  [[nodiscard]] bool recovered() const { return recovered_; }
  std::vector<std::string> events() {
    const std::lock_guard lock(mutex_);
    return events_;
  }
  std::vector<Fault> faults() {
    const std::lock_guard lock(mutex_);
    return ended_faults_;
  }

 private:
  struct Server {
    std::size_t node = 0;
    std::string name, command, folder;
    ClientProcess process;
    bool wanted = true;  ///< false while a fault keeps it down
    std::optional<Clock::time_point> ended;

    [[nodiscard]] std::string log() const { return folder + "/" + name + ".log"; }
    [[nodiscard]] std::string title() const { return name + " of n" + std::to_string(node); }
  };

  void work() {
    try {
      make();
      for (Server& server : servers_) start(server);
      await_all();
      look();
      io_.run();
    } catch (const std::exception& error) {
      fail(error.what());
    }
    end_all();
  }

  void fail(const std::string& why) {
    if (!std::exchange(answered_, true)) started_.set_value(why);
  }
  void tell(std::string event) {
    const std::lock_guard lock(mutex_);
    events_.push_back(std::move(event));
  }

  // Processes.

  void make() {
    Result<std::string, std::string> text = output_of(program_.line("servers", settings_));
    if (!text) throw std::runtime_error(text.error());
    const auto launch = parse_shallow<nlohmann::ordered_json>(*text);
    for (const auto& process : launch.at("processes")) {
      Server server{.node = process.at("node"), .name = process.at("name")};
      server.folder = folder_ + "/n" + std::to_string(server.node) + "/" + server.name;
      std::filesystem::create_directories(server.folder);
      server.command = placed(process.at("command"));
      for (const auto& [name, content] : process.at("files").items()) std::ofstream(server.folder + "/" + name) << placed(content);
      servers_.push_back(std::move(server));
    }
    arguments_ = placed(launch.at("arguments"));
  }

  /// The text with ports in place of their names: @listen:redis:1@, @reach:redis:1@.
  std::string placed(const std::string& text) {
    std::string result;
    for (std::size_t begin = 0;;) {
      const std::size_t at = std::min(text.find("@listen:", begin), text.find("@reach:", begin));
      result += text.substr(begin, at == std::string::npos ? at : at - begin);
      if (at == std::string::npos) return result;
      const std::size_t name = text.find(':', at) + 1, end = text.find('@', name);
      const std::string port = text.substr(name, end - name);
      result += std::to_string(text[at + 1] == 'l' ? listens(port) : reaches(port));
      begin = end + 1;
    }
  }
  std::uint16_t listens(const std::string& port) {
    std::uint16_t& number = ports_[port];
    if (number == 0) number = free_port();
    return number;
  }
  std::uint16_t reaches(const std::string& port) {
    std::unique_ptr<StreamProxy>& proxy = proxies_[port];
    const auto node = static_cast<store::Endpoint>(std::stoul(port.substr(port.rfind(':') + 1)));
    if (!proxy) {
      proxy = std::make_unique<StreamProxy>(
          io_, StreamProxy::Ways{.target = listens(port),
                                 .node = node,
                                 .who = [this, port](std::uint16_t from) { return who_connects(from, proxies_.at(port)->port()); },
                                 .fate = [this](store::Endpoint from, store::Endpoint to) { return network_.fate(from, to, now()); }});
    }
    return proxy->port();
  }
  std::optional<store::Endpoint> who_connects(std::uint16_t from, std::uint16_t to) {
    const std::uint64_t connection = connection_between(from, to);
    for (const Server& server : servers_) {
      if (connection != 0 && server.process.holds(connection)) return static_cast<store::Endpoint>(server.node);
    }
    return std::nullopt;
  }

  void start(Server& server) {
    server.ended.reset();
    server.wanted = true;
    const std::string log = shell_quoted(server.log());
    Result<ClientProcess, std::string> process =
        ClientProcess::start("cd " + shell_quoted(server.folder) + " && exec </dev/null >>" + log + " 2>&1\n" + server.command, {});
    if (!process) throw std::runtime_error(server.title() + ": " + process.error());
    server.process = std::move(process).value();
  }

  /// Looks after processes that end by themselves, and after the one that says when all are ready.
  void look() {
    for (Server& server : servers_) {
      if (!server.wanted || !server.process.ended()) continue;
      if (!server.ended) {
        server.ended = Clock::now();
        const std::string how = server.title() + " " + server.process.end();
        std::ifstream log(server.log());
        if (!answered_) return fail(how + "\n  " + last_lines(log));
        tell(how + "; it is started again");
      }
      if (Clock::now() - *server.ended >= kRestartAfter) start(server);
    }
    if (ready_ && ready_->ended()) {
      const std::string how = ready_->end();
      ready_.reset();
      if (how == "exited with status 0")
        all_ready();
      else if (!answered_)
        return fail("the servers do not get ready: " + program_.command + " ready " + how);
      else
        await_all();
    } else if (ready_ && Clock::now() >= patience_ends_) {
      std::istringstream said(rest_of(ready_->errors()));
      const std::string missing = last_lines(said);
      const std::string why = "the servers are not ready after " + std::to_string(config_.liveness / store::kMillisecond) + " ms" +
                              (missing.empty() ? "" : ": " + missing);
      ready_.reset();
      if (!answered_) return fail(why);
      tell(why + "; the closing reads are not marked final");
      recovered_ = false;
      healed_ = true;
    }
    look_.expires_after(kLookAfter);
    look_.async_wait([this](boost::system::error_code error) {
      if (!error) look();
    });
  }

  void await_all() {
    Result<ClientProcess, std::string> process =
        ClientProcess::start("exec " + program_.line("ready", settings_ + " " + arguments_), {}, ClientProcess::Errors::piped);
    if (!process) throw std::runtime_error(process.error());
    ready_ = std::move(process).value();
    patience_ends_ = Clock::now() + std::chrono::microseconds(config_.liveness);
  }
  void all_ready() {
    if (!answered_) return fail("");
    if (began_ && !schedule_.empty()) tell("all servers take part again at " + std::to_string(now() / store::kMillisecond) + " ms");
    healed_ = true;
  }

  /// Asks all to end at once, so that they can clear up, and then makes them.
  void end_all() {
    ready_.reset();
    for (const Server& server : servers_) server.process.signal(SIGCONT), server.process.signal(SIGTERM);
    const auto end = Clock::now() + kServersEndingMax;
    for (Server& server : servers_) {
      while (!server.process.ended() && Clock::now() < end) std::this_thread::sleep_for(std::chrono::milliseconds(1));
      server.process.end();
    }
  }

  // Faults.

  [[nodiscard]] store::Time now() const {
    return began_ ? std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - *began_).count() : 0;
  }

  void at(store::Time when, std::function<void()> then) {
    auto timer = std::make_shared<asio::steady_timer>(io_, *began_ + std::chrono::microseconds(when));
    timer->async_wait([timer, then = std::move(then)](boost::system::error_code error) {
      if (!error) then();
    });
  }

  void begin_schedule() {
    began_ = Clock::now();
    schedule_ = store::draw_schedule(config_.faults, config_.options.nodes, config_.options.nodes, false, config_.duration,
                                     store::Random(config_.seed).fork(store::kSchedule));
    active_.resize(schedule_.size());
    began_at_.resize(schedule_.size());
    for (std::size_t i = 0; i < schedule_.size(); ++i) {
      at(schedule_[i].at, [this, i] { begin_fault(i); });
      at(schedule_[i].until, [this, i] { end_fault(i); });
    }
  }

  template <class Do>
  void each_of(store::Node node, Do what) {
    for (Server& server : servers_) {
      if (server.node == index(node)) what(server);
    }
  }

  void begin_fault(std::size_t number) {
    if (asked_to_heal_) return;
    const Fault& fault = schedule_[number];
    active_[number] = true;
    tell(fault_in_words(fault));
    began_at_[number] = now();
    if (fault.kind == Fault::Kind::crash)
      each_of(fault.node, [](Server& server) { server.wanted = false, server.process.end(); });
    else if (fault.kind == Fault::Kind::pause || fault.kind == Fault::Kind::slow)
      each_of(fault.node, [](Server& server) { server.process.signal(SIGSTOP); });
    else
      network_.begin(fault);
  }

  void end_fault(std::size_t number) {
    if (!active_[number]) return;
    active_[number] = false;
    const Fault& fault = schedule_[number];
    if (fault.kind == Fault::Kind::crash)
      each_of(fault.node, [this](Server& server) { start(server); });
    else if (fault.kind == Fault::Kind::pause || fault.kind == Fault::Kind::slow)
      each_of(fault.node, [](Server& server) { server.process.signal(SIGCONT); });
    else
      network_.end(fault);
    const std::lock_guard lock(mutex_);
    ended_faults_.push_back(fault);
    ended_faults_.back().at = began_at_[number];
    ended_faults_.back().until = now();
  }

  void heal() {
    for (std::size_t i = 0; i < active_.size(); ++i) end_fault(i);
    network_.heal();
    await_all();
  }

  const SystemProgram program_;
  const std::string settings_, folder_;
  const store::RunConfig config_;
  asio::io_context io_{1};
  store::Network network_;
  asio::steady_timer look_;
  asio::signal_set signals_;
  std::map<std::string, std::uint16_t> ports_;
  std::map<std::string, std::unique_ptr<StreamProxy>> proxies_;
  std::vector<Server> servers_;
  std::optional<ClientProcess> ready_;  ///< says when all servers take part, while that is asked
  Clock::time_point patience_ends_;
  std::optional<Clock::time_point> began_;
  std::vector<Fault> schedule_;
  std::vector<bool> active_;
  std::vector<store::Time> began_at_;  ///< by fault
  bool answered_ = false;              ///< whether started_ has its value

  // Shared with the clients' thread.
  std::promise<std::string> started_;
  std::string arguments_;  ///< set before started_
  std::atomic<bool> asked_to_heal_ = false, healed_ = false, recovered_ = true;
  std::mutex mutex_;
  std::vector<std::string> events_;
  std::vector<Fault> ended_faults_;
  std::thread thread_;
};

Servers::Servers(std::unique_ptr<Thread> thread) : thread_(std::move(thread)) {}
Servers::~Servers() = default;

Result<std::unique_ptr<Servers>, std::string> Servers::start(const SystemProgram& program, const std::string& settings,
                                                             const std::string& folder, const store::RunConfig& config) {
  auto thread = std::make_unique<Thread>(program, settings, folder, config);
  if (std::string why = thread->wait(); !why.empty()) return Unexpected(std::move(why));
  return std::unique_ptr<Servers>(new Servers(std::move(thread)));
}

const std::string& Servers::arguments() const { return thread_->arguments(); }
void Servers::begin() { thread_->begin(); }
bool Servers::healed() { return thread_->healed(); }
bool Servers::recovered() const { return thread_->recovered(); }
std::vector<std::string> Servers::events() { return thread_->events(); }
std::vector<Fault> Servers::faults() { return thread_->faults(); }

}  // namespace clio

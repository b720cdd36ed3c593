// Servers and clients as processes of this machine, in real time, on one event loop.
//
// Servers listen on ports of their own and reach each other through proxies. A proxy finds out which node connects by asking the system
// whose process holds the connection: servers do not say so, and most tell all others the same address.
//
// Tested by tests/simulator/servers/, tests/adapters/systems/ and tests/store/client_run_test.cpp.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <map>
#include <thread>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/simulator/runtime/process_tree.hpp"
#include "src/simulator/runtime/reserved_ports.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/runtime/stream_proxy.hpp"

namespace clio {
namespace {

/// A command that runs. Handlers keep it alive, so that its Program may go inside a callback.
class RealProcess : public std::enable_shared_from_this<RealProcess> {
 public:
  RealProcess(boost::asio::io_context& io, Runtime::Command command, ClientProcess started)
      : process(std::move(started)), command_(std::move(command)), input_(io), output_(io), errors_(io), timer_(io) {}

  /// False if there are no more file descriptors.
  bool listen() {
    if (!assign(input_, process.input())) return false;
    process.close_input();
    return listen(output_, process.output()) && (process.errors() < 0 || listen(errors_, process.errors()));
  }

  bool send(std::string_view bytes) {
    if (closing_ || !input_.is_open()) return false;
    waiting_ += bytes;
    if (writing_.empty()) write_input();
    return true;
  }
  /// After what was sent.
  void close_input() {
    closing_ = true;
    if (writing_.empty()) write_input();
  }

  /// Ends its processes and hands over what they had written.
  void kill() {
    process.end();
    drain();
    forget();
  }

  /// Ends its processes. No callback comes after this.
  void forget() {
    over_ = true;
    process.end();
    boost::system::error_code ignored;
    input_.close(ignored);
    output_.close(ignored);
    errors_.close(ignored);
    timer_.cancel();
  }

  [[nodiscard]] std::optional<std::size_t> node() const { return command_.node; }

  ClientProcess process;

 private:
  using Pipe = boost::asio::posix::stream_descriptor;
  static constexpr std::size_t kPipeBytes = 65'536;

  static bool assign(Pipe& pipe, int descriptor) {
    const int copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
    if (copy < 0) return false;
    fcntl(copy, F_SETFL, O_NONBLOCK);
    pipe.assign(copy);
    return true;
  }

  bool listen(Pipe& pipe, int descriptor) {
    if (!assign(pipe, descriptor)) return false;
    await_bytes(pipe);
    return true;
  }

  void write_input() {
    writing_ = std::exchange(waiting_, {});
    if (writing_.empty()) {
      boost::system::error_code ignored;
      if (closing_) input_.close(ignored);
      return;
    }
    boost::asio::async_write(input_, boost::asio::buffer(writing_),
                             [self = shared_from_this()](boost::system::error_code error, std::size_t) {
                               if (error) self->closing_ = true, self->waiting_.clear();
                               self->write_input();
                             });
  }

  void await_bytes(Pipe& pipe) {
    pipe.async_wait(Pipe::wait_read, [self = shared_from_this(), &pipe](boost::system::error_code error) {
      if (error || self->over_) return;
      const ssize_t size = self->take(pipe);
      if (self->over_) return;
      if (size != 0) return self->await_bytes(pipe);
      if (&pipe == &self->output_) self->await_end(std::chrono::milliseconds(1));
    });
  }

  /// Reads once and calls back. Returns what read() does.
  ssize_t take(Pipe& pipe) {
    std::array<char, kPipeBytes> bytes;
    const ssize_t size = read(pipe.native_handle(), bytes.data(), bytes.size());
    const auto& tell = &pipe == &output_ ? command_.output : command_.errors;
    if (size > 0 && tell) tell({bytes.data(), static_cast<std::size_t>(size)});
    return size;
  }

  void drain() {
    for (Pipe* pipe : {&output_, &errors_}) {
      while (!over_ && pipe->is_open() && take(*pipe) > 0) {
      }
    }
  }

  /// The end of its output almost always means that the command is about to end.
  void await_end(std::chrono::milliseconds delay) {
    timer_.expires_after(delay);
    timer_.async_wait([self = shared_from_this(), delay](boost::system::error_code error) {
      if (error || self->over_) return;
      if (!self->process.ended()) return self->await_end(std::min(2 * delay, std::chrono::milliseconds(20)));
      self->drain();
      if (self->over_) return;
      const run::Ending how = self->process.end();
      self->forget();
      if (self->command_.ended) self->command_.ended(how);
    });
  }

  Runtime::Command command_;
  Pipe input_, output_, errors_;
  std::string writing_, waiting_;  ///< for its input
  bool closing_ = false;
  boost::asio::steady_timer timer_;
  bool over_ = false;
};

Warning bypass_warning(const std::optional<std::string>& port, const std::string& from, const std::string& other) {
  const std::string prefix = !port ? "NAME_" : port->empty() ? "" : *port + "_";
  return {run::kBypassedProxy, from + " connects directly to " +
                                   (port ? other + "'s own {" + prefix + "port}" : "a port of " + other + " that Clio does not know") +
                                   ". That traffic bypasses Clio's proxy, so partitions and delays do not affect it. " +
                                   (port ? "" : "Choose a NAME for the port, and list it under \"ports\" in the server file. ") +
                                   "For the address that a node advertises to others, use {advertised_" + prefix +
                                   "address} or {advertised_" + prefix +
                                   "port}. If the server cannot advertise a different address, use --runtime sim"};
}

class RealRuntime final : public Runtime {
 public:
  RealRuntime(std::string folder, run::Roles roles)
      : folder_(std::move(folder)), roles_(std::move(roles)), signals_(io_, SIGINT, SIGTERM, kLimitSignal) {
    // A path with spaces or quotes would break commands and configuration files, so programs get another path to the same folder.
    if (platform::is_linux() && !folder_.empty() && shell_quoted(folder_) != folder_)
      folder_descriptor_ = open(folder_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    signals_.async_wait([this](boost::system::error_code error, int number) {
      if (error || stopped_) return;
      stop_signal_ = number;
      stop(stop_text(number));
    });
  }
  ~RealRuntime() override {
    if (folder_descriptor_ >= 0) close(folder_descriptor_);
    std::signal(SIGPIPE, sigpipe_before_);
  }
  RealRuntime(const RealRuntime&) = delete;
  RealRuntime& operator=(const RealRuntime&) = delete;

  RuntimeKind kind() const override { return RuntimeKind::tcp; }
  run::Time now() const override { return std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - made_).count(); }

  void at(run::Time when, std::function<void()> then) override {
    // Calls for the same time keep their order, which timers do not promise.
    due_.emplace(when, std::move(then));
    if (due_.begin()->first == when) await_due();
  }

  std::optional<std::string> run_until(const std::function<bool()>& done) override {
    while (!stopped_ && !done()) io_.run_one();
    return stopped_;
  }
  int stop_signal() const override { return stop_signal_; }

  Result<std::unique_ptr<Program>, std::string> start(Command command) override {
    using Errors = ClientProcess::Errors;
    Result<ClientProcess, std::string> started =
        ClientProcess::start(command.line, command.environment, command.errors_with_output ? Errors::with_output : Errors::piped);
    if (!started) return Unexpected(started.error());
    const auto process = std::make_shared<RealProcess>(io_, std::move(command), std::move(started).value());
    std::unique_ptr<Program> program = std::make_unique<RealProgram>(*this, process);
    if (!process->listen()) return Unexpected(std::string("no pipe: ") + std::strerror(errno));
    return program;
  }

  std::uint16_t own_port(const std::string& name, std::size_t node) override {
    std::uint16_t& port = own_ports_[{name, node}];
    if (port == 0) port = reserved_.another();
    return port;
  }

  std::uint16_t reached_port(const std::string& name, std::size_t node) override {
    std::unique_ptr<Front>& front = fronts_[{name, node}];
    if (!front) front = make_front(name, static_cast<run::Endpoint>(node));
    return front->proxy.port();
  }

  bool listening(std::uint16_t own_port) const override { return somebody_listens(own_port); }

  std::string seen_folder() const override {
    return folder_descriptor_ < 0 ? folder_ : "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(folder_descriptor_);
  }

  std::string with_real_paths(std::string_view text) const override {
    std::string real(text);
    if (folder_descriptor_ >= 0) boost::algorithm::replace_all(real, seen_folder() + "/", folder_ + "/");
    return real;
  }

  void set_links(Links links) override {
    links_ = std::move(links);
    look_for_bypasses();
  }

  void set_paused(std::size_t node, bool paused) override {
    if (!platform::is_linux()) return stop("pausing a program requires Linux; disable the pause fault");
    signal_node(node, paused ? SIGSTOP : SIGCONT);
    paused_[node] = paused;
    // A process that was just being started has missed the signal.
    at(now() + 20 * run::kMillisecond, [this, node] {
      if (paused_[node]) signal_node(node, SIGSTOP);
    });
  }

  void reset_connections(std::size_t node) override {
    for (const auto& [port, front] : fronts_) front->proxy.reset_connections(static_cast<run::Endpoint>(node));
  }

  void move_clock(std::size_t, run::Time) override {}

  std::vector<Warning> remarks() const override {
    std::vector<Warning> all;
    for (const auto& [name, nodes] : bypasses_) all.push_back(bypass_warning(name, name_of(nodes.first), name_of(nodes.second)));
    return all;
  }

 private:
  using Clock = std::chrono::steady_clock;
  using PortName = std::pair<std::string, std::size_t>;

  class RealProgram final : public Program {
   public:
    RealProgram(RealRuntime& runtime, std::shared_ptr<RealProcess> running) : runtime_(runtime), running_(std::move(running)) {
      runtime_.processes_.push_back(running_.get());
      runtime_.open_fronts(running_->node());
    }
    ~RealProgram() override {
      // After Ctrl-C nobody can wait in run_until(), but a server that was asked to end should still clean up.
      while (runtime_.stopped_ && Clock::now() < may_run_until_ && !running_->process.ended())
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
      running_->forget();
      std::erase(runtime_.processes_, running_.get());
      runtime_.open_fronts(running_->node());
    }
    RealProgram(const RealProgram&) = delete;
    RealProgram& operator=(const RealProgram&) = delete;

    bool send(std::string_view bytes) override { return running_->send(bytes); }
    void close_input() override { running_->close_input(); }
    void ask_to_end() override {
      running_->process.ask_to_end();
      allow_time_to_end();
    }
    void allow_time_to_end() override { may_run_until_ = Clock::now() + std::chrono::seconds(2); }
    void kill() override { std::shared_ptr(running_)->kill(); }

   private:
    RealRuntime& runtime_;
    std::shared_ptr<RealProcess> running_;
    Clock::time_point may_run_until_;
  };

  /// What stands in front of a server's port.
  struct Front {
    Front(boost::asio::io_context& io, StreamProxy::Ways ways, std::uint16_t port)
        : proxy(io, std::move(ways), port), datagrams(io, {boost::asio::ip::address_v4::loopback(), port}) {}
    StreamProxy proxy;
    boost::asio::ip::udp::socket datagrams;  ///< only to notice them
  };

  std::unique_ptr<Front> make_front(const std::string& name, run::Endpoint node) {
    using Fate = run::Network::Fate;
    const std::uint16_t port = reserved_.another();
    StreamProxy::Ways ways{
        .target = own_port(name, node),
        .node = node,
        .who = [this, port](std::uint16_t from) { return who_connects(from, port); },
        .fate = [this](run::Endpoint from, run::Endpoint to) { return fate_between(from, to); },
        .client_fate = [this, node](bool to_node) { return links_.client_fate ? links_.client_fate(node, to_node, std::nullopt) : Fate(); },
        .trace =
            [this](run::TraceEvent event) {
              event.at = now();
              if (links_.trace) links_.trace(std::move(event));
            },
        .translate = [this, name](std::span<char> bytes) { translate(name, bytes); }};
    auto front = std::make_unique<Front>(io_, std::move(ways), port);
    front->datagrams.async_wait(boost::asio::ip::udp::socket::wait_read, [this, node](boost::system::error_code error) {
      if (!error) stop("a UDP datagram was sent to " + name_of(node) + ", but --runtime tcp supports only TCP; use --runtime sim");
    });
    return front;
  }

  [[nodiscard]] std::string name_of(std::size_t node) const { return node_name(run::node_at(node), roles_); }

  [[nodiscard]] run::Endpoint node_count() const {
    run::Endpoint count = 0;
    while (own_ports_.contains({"", count})) ++count;
    return count;
  }

  /// An unknown node may be any, so it is cut off while any is. To hold a stream back for longer is always allowed.
  run::Network::Fate fate_between(run::Endpoint from, run::Endpoint to) {
    constexpr run::Endpoint kUnknown = StreamProxy::kUnknown;
    if (!links_.fate) return {};
    if (from != kUnknown && to != kUnknown) return links_.fate(from, to);
    run::Network::Fate worst;
    for (run::Endpoint node = 0; node < node_count() && worst.loss == run::Network::Loss::none; ++node) {
      const run::Network::Fate fate = links_.fate(from == kUnknown ? node : from, to == kUnknown ? node : to);
      if (fate.loss != run::Network::Loss::none || fate.delay > worst.delay) worst = fate;
    }
    return worst;
  }

  /// All reserved ports have five digits, so the length of a message stays.
  void translate(const std::string& name, std::span<char> bytes) const {
    if (!std::ranges::contains(links_.translated, name)) return;
    std::string text(bytes.data(), bytes.size());
    const auto address = [](std::uint16_t port) { return "127.0.0.1:" + std::to_string(port); };
    for (const auto& [port, front] : fronts_) {
      if (port.first == name) boost::algorithm::replace_all(text, address(own_ports_.at(port)), address(front->proxy.port()));
    }
    text.copy(bytes.data(), bytes.size());
  }

  std::optional<run::Endpoint> who_connects(std::uint16_t from, std::uint16_t to) {
    const std::uint64_t connection = connection_between(from, to);
    if (connection == 0 && node_count() > 1) return StreamProxy::kUnknown;
    for (const RealProcess* running : processes_) {
      const std::optional<std::size_t> node = running->node();
      const std::vector<std::uint64_t> sockets = node ? running->process.sockets() : std::vector<std::uint64_t>();
      if (std::ranges::contains(sockets, connection)) return static_cast<run::Endpoint>(*node);
    }
    return std::nullopt;
  }

  /// Looks now and then, so it may miss connections that last only a moment.
  void look_for_bypasses() {
    if (!links_.has_faults) return;
    std::map<std::uint64_t, std::size_t> nodes;  // by socket
    for (const RealProcess* running : processes_) {
      if (!running->node()) continue;
      for (const std::uint64_t socket : running->process.sockets()) nodes[socket] = *running->node();
    }
    for (const Crossing& crossing : crossings(nodes)) {
      const auto own = std::ranges::find_if(own_ports_, [&](const auto& port) { return port.second == crossing.port; });
      const std::pair between(crossing.from, crossing.to);
      auto& known = bypasses_.try_emplace(own == own_ports_.end() ? std::nullopt : std::optional(own->first.first), between).first->second;
      known = std::min(known, between);  // so that runs say the same
    }
    at(now() + 250 * run::kMillisecond, [this] { look_for_bypasses(); });
  }

  void signal_node(std::size_t node, int number) {
    for (const RealProcess* running : processes_) {
      if (running->node() == node) running->process.signal(number);
    }
  }

  /// A node without processes refuses connections, so that clients know that their request has not arrived.
  void open_fronts(std::optional<std::size_t> node) {
    const bool runs = std::ranges::any_of(processes_, [&](const RealProcess* one) { return one->node() == node; });
    try {
      for (const auto& [port, front] : fronts_) {
        if (port.second == node) front->proxy.set_open(runs);
      }
    } catch (const boost::system::system_error& error) {
      stop("a proxy cannot reopen its port: " + error.code().message());
    }
  }

  void await_due() {
    timer_.expires_at(made_ + std::chrono::microseconds(due_.begin()->first));
    timer_.async_wait([this](boost::system::error_code error) {
      if (error || due_.empty()) return;
      if (due_.begin()->first > now()) return await_due();
      const std::function<void()> then = std::move(due_.extract(due_.begin()).mapped());
      if (!due_.empty()) await_due();
      then();
    });
  }

  void stop(std::string why) {
    if (!stopped_) stopped_ = std::move(why);
  }

  const std::string folder_;
  const run::Roles roles_;
  int folder_descriptor_ = -1;
  const Clock::time_point made_ = Clock::now();
  void (*const sigpipe_before_)(int) = std::signal(SIGPIPE, SIG_IGN);  // a program that is gone shows as a failed write
  ReservedPorts reserved_;
  boost::asio::io_context io_{1};
  boost::asio::signal_set signals_;
  boost::asio::steady_timer timer_{io_};
  std::multimap<run::Time, std::function<void()>> due_;
  Links links_;
  std::map<PortName, std::uint16_t> own_ports_;
  std::map<PortName, std::unique_ptr<Front>> fronts_;
  std::vector<RealProcess*> processes_;
  std::map<std::size_t, bool> paused_;
  /// By the name of a port, or nothing for one that Clio does not know: a node that has connected to it directly, and the port's node.
  std::map<std::optional<std::string>, std::pair<std::size_t, std::size_t>> bypasses_;
  std::optional<std::string> stopped_;
  int stop_signal_ = 0;
};

}  // namespace

std::unique_ptr<Runtime> real_runtime(const std::string& folder, const run::Roles& roles) {
  return std::make_unique<RealRuntime>(folder, roles);
}

}  // namespace clio

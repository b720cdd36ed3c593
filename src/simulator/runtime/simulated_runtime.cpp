// The runtime in virtual time: it translates between a run (nodes, microseconds, the store's network) and the simulator (hosts,
// nanoseconds, packets). Node i is host i. Each client has the first free host after the nodes.
//
// Tested by tests/simulator/servers/.

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "checker/history/duration.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/runtime/capture.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/simulator/runtime/early_certificate.hpp"
#include "src/simulator/runtime/flood.hpp"
#include "src/simulator/runtime/inputs_file.hpp"
#include "src/simulator/runtime/own_output.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/runtime/traffic_text.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/simulator/tracer/crash_stack.hpp"
#include "src/simulator/tracer/simulator.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

using tracer::HostId;
using tracer::Packet;

constexpr std::uint64_t kReadsOfEndsMax = 300'000;  // a correct server reads the end of each connection about once

/// "connect", "5 bytes: PING.", "datagram of 2 bytes: hi".
std::string packet_text(const Packet& packet) {
  switch (packet.kind) {
    case Packet::Kind::connect: return "connect";
    case Packet::Kind::accept: return "accept";
    case Packet::Kind::close: return "close";
    case Packet::Kind::reset: return "reset";
    case Packet::Kind::data:
    case Packet::Kind::datagram: break;
  }
  return (packet.kind == Packet::Kind::datagram ? "datagram of " : "") + traffic_text(packet.bytes);
}

run::Arrival arrival_in_run(const tracer::Arrival& arrival) {
  return {.from = run::node_at(arrival.from),
          .to = run::node_at(arrival.to),
          .ports = static_cast<std::uint32_t>(arrival.from_port) << 16 | arrival.to_port,
          .bytes = arrival.bytes,
          .is_handshake = arrival.kind == Packet::Kind::connect || arrival.kind == Packet::Kind::accept,
          .at = arrival.at / tracer::kMicrosecond};
}

/// Throws tracer::Error if CLIO_SPIN_LIMIT is no duration.
void read_simulator_variables(tracer::Options& options) {
  if (const char* path = std::getenv("CLIO_CALL_LOG")) options.call_log = path;
  const char* limit = std::getenv("CLIO_SPIN_LIMIT");
  if (limit == nullptr || *limit == '\0') return;
  constexpr Time kDayMs = 86'400'000;
  const Result<Duration, std::string> duration = duration_of(limit);
  const Time ms = duration && duration->in_seconds ? time_of(*duration, {.exponent = -3}, Rounding::up).value() : 0;
  if (ms <= 0) throw tracer::Error(std::string("CLIO_SPIN_LIMIT is \"") + limit + "\"; expected a duration with its unit, such as 30s");
  options.spin_limit = std::chrono::milliseconds(std::min(ms, kDayMs));
}

/// Throws tracer::Error if CLIO_MESSAGE_LIMIT is no number.
std::int64_t message_limit() {
  const char* text = std::getenv("CLIO_MESSAGE_LIMIT");
  std::int64_t limit = Flood::kUsualLimit;
  if (text == nullptr || *text == '\0' || (read_number_text(text, limit) && limit > 0)) return limit;
  throw tracer::Error(std::string("CLIO_MESSAGE_LIMIT is \"") + text + "\"; expected a positive integer, such as 1000000");
}

class SimulatedRuntime final : public Runtime {
 public:
  SimulatedRuntime(const std::string& folder, const run::Scenario& config, tracer::Options options, std::string way_out)
      : nodes_(config.nodes), roles_(config.roles), date_(config.date), way_out_(std::move(way_out)), flood_(message_limit()) {
    options.seed = config.seed_of_start();
    options.date = config.date * tracer::kSecond;
    options.cores = std::max<std::size_t>(1, config.cores_of_hosts());
    options.has_slow_clock_reads = options.yields_at_locks = config.cores != 0U;
    options.data_folder = folder.empty() ? folder : std::filesystem::absolute(folder).string();
    if (!roles_.empty()) options.host_names = config.cluster().names();
    options.fate = [this](const Packet& packet) { return fate_of(packet); };
    options.arrived = [this](const Packet& packet, const tracer::Fate& fate) { trace_arrival(packet, fate); };
    options.lets_in = [this](const tracer::Arrival& arrival) -> std::optional<tracer::Nanos> {
      const std::optional<run::Time> pause = links_.lets_in && is_between_nodes(arrival) ? links_.lets_in(arrival_in_run(arrival)) : 0;
      return pause ? std::optional(*pause * tracer::kMicrosecond) : std::nullopt;
    };
    options.taken = [this](const tracer::Arrival& arrival) {
      if (links_.taken && is_between_nodes(arrival)) links_.taken(arrival_in_run(arrival));
    };
    options.stays = [this](const Packet& packet) {
      flood_.count(now(), [&] { return name_of(packet.from) + " sends to itself"; }, packet.bytes);
    };
    options.repeats_old = [this](HostId from, HostId to, std::uint32_t nth) {
      return links_.repeats_old && links_.repeats_old(run::node_at(from), run::node_at(to), nth);
    };
    options.read_end = [this](HostId host) { count_read_of_end(host); };
    options.tracks_syncs = hits_disks(config);
    options.interrupted = [] { return StopOnSignal::asked().load(); };
    options.sync_time = config.faults.sync * tracer::kMicrosecond;
    options.syncs = [this, usual = options.sync_time](HostId host) {
      return host < nodes_ && links_.syncs ? links_.syncs(run::node_at(host)) * tracer::kMicrosecond : usual;
    };
    options.unlisted = [call_log = options.call_log](std::string_view name) { return name == call_log || is_own_output(name); };
    inputs_.apply_to(options);
    simulator_ = tracer::Simulator::make(std::move(options));

    const run::Time drift_max = config.faults.drift_ppm;
    for (HostId node = 0; node < nodes_; ++node) {
      run::Random random = run::Random(config.seed_of_start()).fork(run::kClocks).fork(node);
      const bool takes_faults = config.cluster().group_of(run::node_at(node)).takes_faults();
      clock_offsets_.push_back(takes_faults ? random.between(0, config.faults.skew_max) : 0);
      simulator_->set_clock_offset(node, clock_offsets_.back() * tracer::kMicrosecond);
      simulator_->set_drift(node, takes_faults ? random.between(-drift_max, drift_max) : 0);
    }
  }

  [[nodiscard]] RuntimeKind kind() const override { return RuntimeKind::sim; }
  [[nodiscard]] run::Time now() const override { return simulator_->now() / tracer::kMicrosecond; }
  [[nodiscard]] run::Time time_of_output() const override { return simulator_->time_of_output() / tracer::kMicrosecond; }
  void at(run::Time when, std::function<void()> then) override {
    simulator_->at(std::max(when * tracer::kMicrosecond, simulator_->now()), std::move(then));
  }
  void planned_at(run::Time when, std::uint32_t rank, std::function<void()> then) override {
    simulator_->at_rank(when * tracer::kMicrosecond, rank, [this, then = std::move(then)] { follows_plan_ ? then() : void(); });
  }
  void drop_planned() override { follows_plan_ = false; }

  std::optional<std::string> run_until(const std::function<bool()>& done) override {
    while (!stopped_ && !StopOnSignal::asked() && !done()) {
      guarded([this] {
        if (!simulator_->step()) throw tracer::Error("every simulated program is waiting, and nothing will wake any of them");
        if (flood_.complaint()) throw tracer::LimitReached(*flood_.complaint());
      });
    }
    if (!stopped_ && StopOnSignal::asked()) {
      stop_signal_ = StopOnSignal::number();
      stopped_ = stop_text(stop_signal_);
    }
    return stopped_;
  }
  void operation_ended() override { flood_.operation_ended(); }
  [[nodiscard]] std::uint64_t work() const override { return simulator_->work(); }
  [[nodiscard]] bool polls_closed_connections() const override { return reads_of_ends_ >= kReadsOfEndsMax; }
  [[nodiscard]] int stop_signal() const override { return stop_signal_; }
  [[nodiscard]] bool reached_limit() const override { return reached_own_limit_ || Runtime::reached_limit(); }

  Result<std::unique_ptr<Program>, std::string> start(Command command) override {
    try {
      return std::unique_ptr<Program>(std::make_unique<SimulatedProgram>(*this, std::move(command)));
    } catch (const tracer::Error& error) {
      return Unexpected(std::string(error.what()));
    }
  }

  std::uint16_t own_port(const std::string& name, std::size_t node) override {
    constexpr std::size_t kFirstSimulatedPort = 20'000, kPortsPerName = 100;
    static_assert(run::kNodesMax <= kPortsPerName);
    const auto order = static_cast<std::size_t>(std::ranges::find(port_names_, name) - port_names_.begin());
    if (order == port_names_.size()) port_names_.push_back(name);
    const auto port = static_cast<std::uint16_t>(kFirstSimulatedPort + order * kPortsPerName + node);
    simulator_->assign_port(port, static_cast<HostId>(node));
    return port;
  }
  std::uint16_t reached_port(const std::string& name, std::size_t node) override { return own_port(name, node); }
  [[nodiscard]] bool listening(std::uint16_t port) const override { return simulator_->listening(port); }
  [[nodiscard]] std::optional<std::vector<tracer::Listener>> listeners(std::size_t node) const override {
    return simulator_->listeners(static_cast<HostId>(node));
  }
  [[nodiscard]] std::string seen_folder() const override { return std::string(tracer::kDataFolder); }
  [[nodiscard]] std::string with_real_paths(std::string_view text) const override { return simulator_->with_real_paths(text); }

  void set_links(Links links) override { links_ = std::move(links); }
  void set_paused(std::size_t node, bool paused) override { simulator_->set_paused(static_cast<HostId>(node), paused); }
  void reset_connections(std::size_t node) override { simulator_->reset_connections(static_cast<HostId>(node)); }
  void reset_link(std::size_t one, std::size_t other) override {
    simulator_->reset_link(static_cast<HostId>(one), static_cast<HostId>(other));
  }
  void capture_into(Capture& capture) override { capture_ = &capture; }
  void ask_again() override { simulator_->ask_again(); }
  [[nodiscard]] tracer::Machines* machines() override { return simulator_.get(); }
  [[nodiscard]] tracer::Traps* traps() override { return &simulator_->traps(); }
  [[nodiscard]] tracer::Snapshots* snapshots() override { return simulator_.get(); }
  void move_clock(std::size_t node, run::Time by) override {
    clock_offsets_[node] += by;
    simulator_->set_clock_offset(static_cast<HostId>(node), clock_offsets_[node] * tracer::kMicrosecond);
  }

  [[nodiscard]] std::vector<Warning> remarks() const override {
    std::vector<Warning> all;
    for (std::string& text : simulator_->remarks()) all.push_back({"simulator", std::move(text)});
    const auto add_change = [&](const char* code, const std::string& what) {
      all.push_back({code, what + ", so this run may differ", what});
    };
    const auto& [processor, original, others] = simulator_->changed_inputs();
    if (!processor.empty())
      add_change(run::kProcessorChanged, "the processor is " + processor + " but was " + original + " in the original run");
    for (const std::string& input : others) add_change(run::kInputChanged, input + " has changed since the original run");
    all.insert(all.end(), causes_.begin(), causes_.end());
    for (const auto& [program, name] : servers_) {
      for (const tracer::RefusedCall& call : simulator_->refused_calls(program)) {
        if (!call.has_ended_thread || std::ranges::count(all, run::kRefusedCall, &Warning::code) > 0) continue;
        all.push_back(
            {run::kRefusedCall, refusal_text(call.name + " (" + call.error + ") just before a thread of the " + name + " ended")});
      }
    }
    return all;
  }
  [[nodiscard]] std::optional<run::Time> limited_since() const override { return limited_since_; }

 private:
  class SimulatedProgram final : public Program {
   public:
    SimulatedProgram(SimulatedRuntime& runtime, Command command)
        : runtime_(runtime), state_(std::make_shared<State>()), name_(command.name) {
      host_ = command.node ? static_cast<HostId>(*command.node) : runtime_.free_client_host();
      tracer::Command simulated{.host = host_,
                                .name = std::move(command.name),
                                .line = (command.errors_with_output ? "exec 2>&1; " : "") + command.line,
                                .environment = std::move(command.environment),
                                .inherits_all = command.inherits_all,
                                .by_lines = command.by_lines,
                                .has_traps = command.has_traps,
                                .in_container = std::move(command.in_container)};
      state_->output = std::move(command.output);
      state_->errors = command.errors_with_output ? state_->output : std::move(command.errors);
      state_->ended = std::move(command.ended);
      const auto stream = [&](auto State::* callback) {
        return [&runtime, callback, state = state_, name = simulated.name, pieces = 0U,
                certificates = EarlyCertificateFinder()](std::string_view bytes) mutable {
          constexpr unsigned kPiecesOfLineMax = 16;  // an unbuffered print makes a write for each word
          if (bytes.contains('\n') || ++pieces % kPiecesOfLineMax == 0)
            runtime.flood_.count(runtime.now(), [&] { return "the " + name + " writes"; }, bytes);
          if (certificates.finds(bytes)) runtime.remark_on_date(name);
          call(state, callback, bytes);
        };
      };
      simulated.output = stream(&State::output);
      simulated.errors = stream(&State::errors);
      simulated.ended = [state = state_](int wait_status) {
        state->running = false;
        state->signal = ending_of(wait_status).signal();
        call(state, &State::ended, ending_of(wait_status));
      };
      state_->child_crashed = std::move(command.child_crashed);
      simulated.child_crashed = [state = state_](int signal) {
        call(state, &State::child_crashed, run::Ending{run::Ending::Kind::killed, signal});
      };
      state_->part_ended = std::move(command.part_ended);
      simulated.part_ended = [state = state_](int wait_status) { call(state, &State::part_ended, ending_of(wait_status)); };
      state_->signalled = std::move(command.signalled);
      if (state_->signalled)
        simulated.signalled = [state = state_](const tracer::DeadlySignal& signal) { call(state, &State::signalled, signal); };
      id_ = runtime_.simulator_->start(std::move(simulated));
      if (host_ < runtime_.nodes_) runtime_.servers_[id_] = name_;
      if (host_ >= runtime_.nodes_) runtime_.client_hosts_[host_] = command.beside;
      if (command.exchanges) runtime_.exchanges_[host_] = std::move(command.exchanges);
    }
    ~SimulatedProgram() override {
      state_->wanted = false;
      runtime_.servers_.erase(id_);
      runtime_.client_hosts_.erase(host_);
      runtime_.exchanges_.erase(host_);
      kill();
    }
    SimulatedProgram(const SimulatedProgram&) = delete;
    SimulatedProgram& operator=(const SimulatedProgram&) = delete;

    bool send(std::string_view bytes) override { return state_->running && runtime_.simulator_->send(id_, bytes); }
    void close_input() override {
      if (state_->running) runtime_.simulator_->close_input(id_);
    }
    void ask_to_end() override {
      if (state_->running) runtime_.guarded([this] { runtime_.simulator_->ask_to_end(id_); });
    }
    void kill() override {
      if (std::exchange(state_->running, false)) runtime_.guarded([this] { runtime_.simulator_->kill(id_); });
    }
    run::Contacts take_contacts() override {
      runtime_.gateways_.erase(host_);
      return std::exchange(runtime_.contacts_[host_], {});
    }
    void remark_on_refusals() override {
      if (const std::optional<Refusal> refusal = last_refusal()) runtime_.add_cause({run::kRefusedCall, refusal->text});
    }
    bool stops_at_refusal() override {
      const std::optional<Refusal> refusal = last_refusal();
      const bool is_fault = tracer::is_signal_of_crash(state_->signal) && state_->signal != SIGABRT;  // abort() may report a failed call
      if (!refusal || is_fault) return false;
      runtime_.note_limit(refusal->since);
      if (!runtime_.stopped_) runtime_.stopped_ = refusal->text, runtime_.reached_own_limit_ = true;
      return true;
    }

   private:
    struct Refusal {
      std::string text;
      run::Time since = 0;
    };

    [[nodiscard]] std::optional<Refusal> last_refusal() const {
      constexpr tracer::Nanos kJustBefore = 5 * tracer::kSecond;  // a shutdown may wait for a timeout
      std::vector<std::string> calls;
      tracer::Nanos since = runtime_.simulator_->now();
      for (const tracer::RefusedCall& call : runtime_.simulator_->refused_calls(id_)) {
        if (!state_->running && (call.was_survived || runtime_.simulator_->now() - call.at > kJustBefore)) continue;
        calls.push_back(call.name + " (" + call.error + ")");
        since = std::min(since, call.at);
      }
      if (calls.empty()) return std::nullopt;
      const std::string failure = state_->running ? " before the " + name_ + " failed to respond" : " just before the " + name_ + " exited";
      return Refusal{runtime_.refusal_text(joined(calls, ", ") + failure), since / tracer::kMicrosecond};
    }

    /// The simulator's callbacks share it, because a program may go inside one of them.
    struct State {
      std::function<void(std::string_view)> output, errors;
      std::function<void(const run::Ending&)> ended, child_crashed, part_ended;
      std::function<void(const tracer::DeadlySignal&)> signalled;
      bool running = true, wanted = true;
      int signal = 0;  ///< the one that has killed the program
    };

    template <class Callback, class Argument>
    static void call(const std::shared_ptr<State>& shared, Callback State::* callback, const Argument& argument) {
      const std::shared_ptr<State> state = shared;  // NOLINT(performance-unnecessary-copy-initialization): the callback may end `shared`
      if (state->wanted && (*state).*callback) ((*state).*callback)(argument);
    }

    SimulatedRuntime& runtime_;
    std::shared_ptr<State> state_;
    std::string name_;
    HostId host_ = 0;
    tracer::ProgramId id_ = 0;
  };

  /// An error of the simulator stops the run.
  template <class Action>
  void guarded(const Action& action) {
    try {
      action();
    } catch (const tracer::Error& error) {
      if (stopped_ || StopOnSignal::asked()) return;
      stopped_ = error.what() + (dynamic_cast<const tracer::WrongSetup*>(&error) == nullptr ? way_out_ : "");
      reached_own_limit_ = dynamic_cast<const tracer::LimitReached*>(&error) != nullptr;
    }
  }

  /// Keeps the first remark with each code.
  void add_cause(Warning remark) {
    if (std::ranges::count(causes_, remark.code, &Warning::code) == 0) causes_.push_back(std::move(remark));
  }

  void note_limit(run::Time since) { limited_since_ = std::min(limited_since_.value_or(since), since); }

  [[nodiscard]] std::string refusal_text(const std::string& what) const {
    return "the simulator refused " + what + ". This limitation of the simulator may have caused the failure" + way_out_;
  }

  void count_read_of_end(HostId host) {
    if (host >= nodes_ || ++reads_of_ends_ != kReadsOfEndsMax) return;
    add_cause({"closed-connections", name_of(host) + " keeps reading from connections that the other side has closed, which slows the "
                                                     "simulation. A server must close a connection once a read returns 0 bytes (EOF). "
                                                     "A client of your own can keep its connection open (docs/own-server.md)"});
  }

  void remark_on_date(const std::string& program) {
    note_limit(time_of_output());
    add_cause({run::kSimulatedDate,
               "the " + program + " reports that a certificate is not yet valid. The simulated date is " + run::text_of_date(date_) +
                   R"(; for a later date, pass --date tomorrow, or set "settings": {"date": "tomorrow"} in a gate's subject)"});
  }

  [[nodiscard]] HostId free_client_host() const {
    auto host = static_cast<HostId>(nodes_);
    while (client_hosts_.contains(host)) ++host;
    return host;
  }

  [[nodiscard]] bool is_between_nodes(const tracer::Arrival& arrival) const { return arrival.from < nodes_ && arrival.to < nodes_; }
  [[nodiscard]] std::string name_of(HostId host) const { return host < nodes_ ? node_name(run::node_at(host), roles_) : "a client"; }

  tracer::Fate fate_of(const Packet& packet) {
    const bool from_node = packet.from < nodes_, to_node = packet.to < nodes_;
    if (from_node != to_node) note_contact(packet, to_node);
    if (from_node && to_node) note_forwarding(packet);
    if (!from_node && !to_node) gateways_[packet.from].insert(packet.to);
    flood_.count(now(), [&] { return name_of(packet.from) + " sends to " + name_of(packet.to); }, packet.bytes);
    run::Network::Fate fate;
    if (from_node && to_node && links_.fate) {
      fate = links_.fate(packet.from, packet.to);
    } else if (from_node != to_node && links_.client_fate) {
      const auto client = client_hosts_.find(to_node ? packet.from : packet.to);
      fate = links_.client_fate(to_node ? packet.to : packet.from, to_node, client == client_hosts_.end() ? std::nullopt : client->second);
    } else {
      return {};
    }
    const bool may_split = to_node && packet.kind == Packet::Kind::data && links_.split;
    const std::size_t split_at = may_split ? links_.split(packet.from, packet.to, fate, packet.bytes.size()) : 0;
    if (from_node && to_node && links_.trace) trace_departure(packet, fate, split_at);
    return {.lost = fate.loss != run::Network::Loss::none,
            .delay = fate.delay * tracer::kMicrosecond,
            .second_delay = fate.second_delay * tracer::kMicrosecond,
            .split_at = split_at,
            .number = fate.number,
            .may_come_again = from_node && to_node};
  }

  void note_contact(const Packet& packet, bool to_node) {
    const bool has_bytes = packet.kind == Packet::Kind::data || packet.kind == Packet::Kind::datagram;
    if (!has_bytes && packet.kind != Packet::Kind::connect) return;
    const HostId outside = to_node ? packet.from : packet.to;
    const run::Node node = run::node_at(to_node ? packet.to : packet.from);
    const auto note = [&](HostId client) {
      if (const auto watcher = exchanges_.find(client); has_bytes && watcher != exchanges_.end())
        watcher->second(node, to_node ? run::Direction::request : run::Direction::response);
      run::Contacts& contacts = contacts_[client];
      contacts.asked.insert(node);
      if (!has_bytes || to_node) return;
      contacts.last_heard = run::node_at(packet.from);
      contacts.heard.insert(contacts.last_heard);
      contacts.last_sent_at = now();
    };
    note(outside);
    for (const auto& [client, gateways] : gateways_) {
      if (gateways.contains(outside)) note(client);
    }
  }

  void note_forwarding(const Packet& packet) {
    constexpr std::uint16_t kFirstEphemeralPort = 32'768;  // what goes to such a port is a response
    if (packet.bytes.empty() || packet.to_port >= kFirstEphemeralPort) return;
    for (auto& [client, contacts] : contacts_) {
      if (contacts.asked.with(contacts.behind).contains(run::node_at(packet.from))) contacts.behind.insert(run::node_at(packet.to));
    }
  }

  /// A message that is split has all its bytes in its first event. So it can be read, and no password in it is cut in two.
  void trace_departure(const Packet& packet, const run::Network::Fate& fate, std::size_t split_at) {
    run::TraceEvent event{.at = now(),
                          .what = run::TraceEvent::What::sent,
                          .node = run::node_at(packet.from),
                          .peer = run::node_at(packet.to),
                          .message = fate.number,
                          .text = packet_text(packet)};
    const auto connection = std::tuple(packet.from, packet.to, packet.from_port, packet.to_port);
    const auto rest = rests_.extract(connection);
    const bool is_lost = fate.loss != run::Network::Loss::none;
    if (rest && rest.mapped().bytes == packet.bytes.size()) event.continues = rest.mapped().of;
    if (event.continues == 0) event.bytes = packet.bytes;
    if (const bool is_datagram = packet.kind == Packet::Kind::datagram; is_datagram || packet.kind == Packet::Kind::data)
      event.label = (is_datagram ? "datagram of " : "") + size_of_traffic(packet.bytes.size());
    if (event.continues != 0) event.text = text_of_piece(packet), pieces_.emplace(packet.from, packet.to, fate.number);
    if (is_lost ? event.continues != 0 : split_at > 0 && split_at < packet.bytes.size())
      rests_[connection] = {fate.number, packet.bytes.size() - (is_lost ? 0 : split_at)};
    links_.trace(event);
    if (!is_lost) return;
    event.bytes.clear(), event.label.clear(), event.continues = 0;
    event.what = run::TraceEvent::What::dropped;
    event.text = fate.loss == run::Network::Loss::cut ? "the network is partitioned" : "lost";
    links_.trace(std::move(event));
  }

  void trace_arrival(const Packet& packet, const tracer::Fate& fate) const {
    if (capture_ != nullptr && !fate.lost) capture_->add(packet, now());
    if (!links_.trace || packet.from >= nodes_ || packet.to >= nodes_ || fate.number == 0) return;
    if (fate.lost || fate.is_discarded) {
      return links_.trace({.at = now(),
                           .what = run::TraceEvent::What::dropped,
                           .node = run::node_at(packet.from),
                           .peer = run::node_at(packet.to),
                           .message = fate.number,
                           .text = fate.lost ? "the sender lost power" : "the receiver no longer has the connection"});
    }
    run::TraceEvent event{.at = now(),
                          .what = run::TraceEvent::What::delivered,
                          .node = run::node_at(packet.to),
                          .peer = run::node_at(packet.from),
                          .message = fate.number,
                          .text = pieces_.contains({packet.from, packet.to, fate.number}) ? text_of_piece(packet) : packet_text(packet)};
    if (fate.is_copy) {  // the original may be older than the trace
      event.bytes = packet.bytes;
      event.label = "datagram of " + size_of_traffic(packet.bytes.size());
    }
    links_.trace(std::move(event));
  }

  static std::string text_of_piece(const Packet& packet) { return std::to_string(packet.bytes.size()) + " bytes"; }

  /// What is still to be sent of a message that was split.
  struct Rest {
    std::uint64_t of = 0;  ///< the number of the packet before
    std::size_t bytes = 0;
  };

  const StopOnSignal signals_;
  std::size_t nodes_;
  run::Roles roles_;
  run::Date date_;
  std::string way_out_;  ///< ends the message of an error of the simulator
  Flood flood_;
  InputsFile inputs_;
  Links links_;
  Capture* capture_ = nullptr;
  std::map<std::tuple<HostId, HostId, std::uint16_t, std::uint16_t>, Rest> rests_;  ///< by hosts and ports
  std::set<std::tuple<HostId, HostId, std::uint64_t>> pieces_;                      ///< the packets that continue a message
  std::vector<run::Time> clock_offsets_;                                            ///< by node
  std::vector<std::string> port_names_;                                             ///< in the order of their first use
  std::map<HostId, std::optional<std::size_t>> client_hosts_;                       ///< those in use, with Command::beside
  std::map<HostId, run::Contacts> contacts_;                                        ///< of clients
  std::map<HostId, std::function<void(run::Node, run::Direction)>> exchanges_;      ///< Command::exchanges
  /// The processes beside the nodes that a client has asked during its operation. Their contacts count as its own.
  std::map<HostId, std::set<HostId>> gateways_;
  std::vector<Warning> causes_;  ///< limits of the simulator that may be why a program has failed
  std::optional<run::Time> limited_since_;
  std::map<tracer::ProgramId, std::string> servers_;  ///< the names of the nodes' programs
  std::optional<std::string> stopped_;
  std::uint64_t reads_of_ends_ = 0;
  int stop_signal_ = 0;
  bool reached_own_limit_ = false;
  bool follows_plan_ = true;
  std::unique_ptr<tracer::Simulator> simulator_;  ///< last, because its callbacks use the other members
};

}  // namespace

Result<std::unique_ptr<Runtime>, std::string> simulated_runtime(const std::string& folder, const run::Scenario& scenario,
                                                                const std::string& real_time_option,
                                                                std::map<HostId, tracer::Container> containers) {
  const std::string way_out =
      containers.empty() ? "; use " + real_time_option + " to run the programs in real time, without the simulator" : "";
  tracer::Options options;
  options.containers = std::move(containers);
  try {
    read_simulator_variables(options);
    (void)message_limit();
  } catch (const tracer::Error& error) {
    return Unexpected(std::string(error.what()));
  }
  try {
    return std::unique_ptr<Runtime>(std::make_unique<SimulatedRuntime>(folder, scenario, std::move(options), way_out));
  } catch (const tracer::Error& error) {
    return Unexpected(error.what() + way_out);
  }
}

}  // namespace clio

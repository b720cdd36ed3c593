// The course of a run: start, main phase under faults, final phase, end.
//
// Tested by tests/testing/maelstrom/run_test.cpp.

#include "src/testing/maelstrom/run.hpp"

#include <unistd.h>

#include <algorithm>
#include <deque>
#include <map>
#include <ostream>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "base/files/temporary.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/runtime/crash_reason.hpp"
#include "src/simulator/runtime/debugger_stop.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/simulator/swarm/aimed_crashes.hpp"
#include "src/simulator/tracer/simulator.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/nemesis.hpp"
#include "src/testing/maelstrom/node.hpp"
#include "src/testing/maelstrom/services.hpp"
#include "src/testing/maelstrom/swarm.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom {
namespace {

namespace fs = std::filesystem;

/// Real time ends a storm of messages at the time limit. Virtual time hardly moves in one.
constexpr std::uint64_t kServerMessagesMax = 5'000'000;

class Conductor final : private run::FaultRunner::Nodes {
 public:
  Conductor(Runtime& runtime, const Test& test, const Outputs& outputs)
      : runtime_(runtime),
        test_(test),
        outputs_(outputs),
        journal_(runtime, outputs.folder.empty() ? fs::path() : outputs.folder / "trace.jsonl"),
        network_(runtime, test, journal_, {.sent = outputs.log_net_send, .received = outputs.log_net_recv}),
        services_(Services::start(runtime, test, network_, mistakes_)),
        workers_(Workers::make(runtime, test, network_, journal_, mistakes_)),
        fault_runner_(faults_of(test), network_, *this) {
    for (Address node = 0; node < test.nodes.size(); ++node) {
      nodes_.emplace_back(Node::Surroundings{runtime, test, outputs, network_, journal_, mistakes_}, node);
      nodes_.back().watch_log(
          [this, node = node](const std::string& written, const std::string& line, bool /*is_whole*/) { logged(node, written, line); });
    }
  }

  /// Throws std::runtime_error if the trace cannot be written.
  Run run() {
    if (start_nodes() && set_up() && main_phase()) final_phase();
    run_.history = workers_->history();
    run_.traffic = network_.traffic();
    run_.fault_effects = fault_effects();
    const bool restarts_were_tested = std::ranges::any_of(nodes_, std::mem_fn(&Node::asked_after_restart));
    await_silent_nodes();
    end_nodes();
    if (!restarts_were_tested) warn_of_untested_restarts();
    if (!journal_.finish()) throw std::runtime_error("trace.jsonl cannot be written; is the disk full?");
    run_.mistakes = mistakes_.all();
    std::erase_if(run_.mistakes, [this](const Mistake& silence) {
      const std::string_view cause = silence.kind == "never-answered" ? "wrong-dest" : silence.kind == "no-topology-ok" ? "exited" : "";
      const auto explains_it = [&](const Mistake& other) { return other.node == silence.node && other.kind == cause; };
      return std::any_of(mistakes_.all().begin(), mistakes_.all().end(), explains_it);
    });
    run_.invoked = workers_->invoked();
    run_.faults = fault_runner_.as_run();
    run_.hints = services_->hints();
    for (Warning& remark : runtime_.remarks()) run_.remarks.push_back(std::move(remark));
    return std::move(run_);
  }

 private:
  /// False if the run cannot go on.
  bool run_until(const std::function<bool()>& done) {
    const auto storm = [this] { return runtime_.kind() == RuntimeKind::sim && network_.traffic().servers.sent > kServerMessagesMax; };
    const auto over = [&] {
      show_progress();
      return done() || storm() || !run_.abandoned.empty();
    };
    const std::optional<std::string> stopped = runtime_.run_until(over);
    if (run_.abandoned.empty()) run_.reached_limit = runtime_.reached_limit() || storm();
    if (stopped) {
      run_.signal = runtime_.reached_limit() ? 0 : runtime_.stop_signal();
      abandon(*stopped);
    }
    if (storm()) {
      abandon("the nodes sent more than 5,000,000 messages" + network_.commonest_type() +
              ". Clio stops a simulated run at that number of messages. Look for nodes that forward or reply to each other's "
              "messages in an endless loop, or lower --time-limit or --rate");
    }
    return run_.abandoned.empty();
  }
  /// The gaps between the lines grow to three times the first.
  void show_progress() {
    if (outputs_.progress == nullptr) return;
    const auto elapsed = std::chrono::steady_clock::now() - started_;
    if (elapsed < next_progress_) return;
    next_progress_ = elapsed + std::min<std::chrono::steady_clock::duration>(elapsed, 3 * outputs_.progress_after);
    *outputs_.progress << "Seed " + std::to_string(test_.seed) + " after " + std::to_string(elapsed / std::chrono::seconds(1)) +
                              " s of real time: at " + decimals(static_cast<double>(runtime_.now()) / kSecond, 2) +
                              " s of the run; so far " + counted(workers_->invoked().size(), "operation") + " and " +
                              counted(network_.traffic().servers.sent, "server message") + network_.commonest_type() + ".\n"
                       << std::flush;
  }
  bool abandon(const std::string& why) {
    if (run_.abandoned.empty()) run_.abandoned = why;
    return false;
  }
  /// Starts a step, and runs until it calls what it was given.
  bool await(const std::function<void(std::function<void()>)>& step) {
    const auto over = std::make_shared<bool>(false);
    step([over] { *over = true; });
    return run_until([&] { return *over; });
  }

  bool start_nodes() {
    for (Node& node : nodes_) {
      if (const std::optional<std::string> refused = node.start([&node] { node.release(); })) return abandon(*refused);
    }
    if (!run_until([this] { return std::ranges::none_of(nodes_, std::mem_fn(&Node::initializing)); })) return false;
    return std::ranges::all_of(nodes_, std::mem_fn(&Node::initialized)) || abandon("not every node answered init");
  }

  bool set_up() {
    return await([this](const std::function<void()>& done) {
      workers_->set_up([this, done](bool answered) { answered ? done() : void(abandon("not every node answered topology")); });
    });
  }

  /// A fault that lasts until the time limit goes on until the last operation has completed, as in Maelstrom.
  bool main_phase() {
    run_.began = runtime_.now();
    if (const std::optional<run::Reseed> reseed = test_.scenario ? test_.scenario->reseed : std::nullopt) {
      runtime_.planned_at(run_.began + reseed->at, kRankOfReseed, [this, seed = reseed->seed] {
        network_.reseed(seed);
        if (tracer::Snapshots* const simulator = runtime_.snapshots()) simulator->reseed(seed);
      });
    }
    for (std::size_t i = 0; i < fault_runner_.schedule().size(); ++i) {
      due(fault_runner_.schedule()[i].at, i, true);
      due(fault_runner_.schedule()[i].until, i, false);
    }
    if (!test_.faults && !test_.scenario && runtime_.kind() == RuntimeKind::sim && run::AimedCrashes::are_wanted(kill_settings_)) {
      aimed_.emplace(kill_settings_, run::kNoChanges.members, fault_runner_, std::bind_front(&Conductor::due, this));
      network_.watch(std::bind_front(&Conductor::aim_at, this));
    }
    return await([this](std::function<void()> done) { workers_->run_main_phase(std::move(done)); });
  }

  void aim_at(const Message& message) {
    const Micros now = runtime_.now() - run_.began;
    const bool is_from_node = network_.is_node(message.writer());
    if (network_.is_client(message.writer()) && network_.is_node(message.to)) {
      const bool changes_nothing = message.type == "read" || message.type == "poll" || message.type == "list_committed_offsets";
      if (changes_nothing || message.type == "init" || message.type == "topology") return;
      aimed_->update_began(message.from);
      aimed_->requested(message.from, run::node_at(message.to));
    } else if (is_from_node && network_.is_client(message.to)) {
      const bool succeeded = message.type.ends_with("_ok");
      if (succeeded) aimed_->acknowledged(now, message.to, run::node_at(message.writer()));
      aimed_->update_ended(message.to, succeeded);
    } else if (is_from_node) {
      aimed_->sent_to_peer(now, run::node_at(message.writer()));
    }
  }

  void due(Micros at, std::size_t fault, bool begins) {
    if (at >= test_.duration()) return;
    runtime_.planned_at(run_.began + at, static_cast<std::uint32_t>(kRanksOfFaults + 2 * fault + (begins ? 0 : 1)), [this, fault, begins] {
      if (!begins) return fault_runner_.end(fault);
      if (run_.abandoned.empty()) fault_runner_.begin(fault);
    });
  }

  void logged(Address node, const std::string& written, const std::string& line) {
    run_.has_logged = true;
    if (!fail_on_.match(written)) return;
    mistakes_.add({.kind = "assertion-failed",
                   .weight = Mistake::Weight::invalid,
                   .node = test_.nodes[node],
                   .at = runtime_.now(),
                   .text = "broke an assertion: " + excerpt(line),
                   .reason = with_places(CrashReason{.line = excerpt(line), .lines = {}}.code(), line),
                   .fatal_line = excerpt(line)});
  }

  void final_phase() {
    if (!workers_->has_final_phase()) return;
    fault_runner_.heal();
    if (await([this](std::function<void()> done) { runtime_.at(runtime_.now() + kRecovery, std::move(done)); }))
      await([this](std::function<void()> done) { workers_->run_final_phase(std::move(done)); });
  }

  [[nodiscard]] bool is_spoilt() const {
    const auto grave = [](const Mistake& mistake) { return mistake.weight != Mistake::Weight::warning; };
    return !run_.abandoned.empty() || std::any_of(mistakes_.all().begin(), mistakes_.all().end(), grave);
  }

  /// A node that stops replying gives no wrong answer, so no checker notices it.
  void await_silent_nodes() {
    const std::vector<std::size_t> silent = workers_->silent_nodes();
    if (silent.empty() || is_spoilt()) return;
    fault_runner_.heal();
    const auto waiting = std::make_shared<std::size_t>(silent.size());
    for (const std::size_t node : silent) workers_->await_reply(node, [waiting] { --*waiting; });
    run_until([&] { return *waiting == 0; });
  }

  [[nodiscard]] run::FaultEffects fault_effects() const {
    run::FaultEffects effects = fault_runner_.effects();
    if (!test_.scenario) add_asked(test_.nemeses, effects), add_asked(profile_, /*managed=*/false, effects);
    // All messages go through this network. If the nodes send each other none, then its faults have missed nothing.
    for (const Fault::Kind kind : {Fault::Kind::partition, Fault::Kind::loss, Fault::Kind::duplication}) {
      if (!network_.nodes_have_talked()) effects.erase(std::string(name_of(kind)));
    }
    return effects;
  }

  void end_nodes() {
    std::vector<const Node*> probed;
    for (Node& node : nodes_) {
      if (node.probe()) probed.push_back(&node);
    }
    const auto over = std::make_shared<bool>(false);
    runtime_.at(runtime_.now() + kSecond, [over] { *over = true; });
    (void)runtime_.run_until([&] { return *over || std::ranges::none_of(probed, std::mem_fn(&Node::running)); });
    for (Node& node : nodes_) node.finish();
  }

  /// A scenario says itself who is asked, so it gets no warning.
  void warn_of_untested_restarts() {
    const std::deque<Fault>& faults = fault_runner_.schedule();
    const auto kill = std::ranges::find_if(faults, [](const Fault& fault) { return fault.kind == Fault::Kind::crash; });
    if (kill == faults.end() || test_.scenario || test_.swarm || is_spoilt()) return;
    mistakes_.add({.kind = "restart-untested",
                   .node = test_.nodes[index(kill->node())],
                   .at = run_.began + kill->at,
                   .text = "was killed, but no restarted node received a client request, so this run does not test whether data "
                           "survives a kill. The node's clients may still have been waiting for an earlier request to time out, which "
                           "usually takes 5 s. Raise --time-limit or --concurrency, or lower --nemesis-interval."});
  }

  void announce(const Fault& fault, bool begins) override {
    const NemesisEvent event = event_of(fault, begins, test_);
    workers_->note_nemesis(event.f, event.asked, event.done);
    if (begins) return journal_.fault(text_of(fault, test_), name_of(fault.kind), nodes_hit(fault, test_.nodes.size()));
    journal_.healed(text_of(fault, test_));
  }
  void crash(run::Node node, const Fault& /*fault*/, std::size_t /*number*/) override {
    ++kills_[node];
    nodes_[index(node)].kill("killed by the nemesis");
  }
  void restart(run::Node which) override {
    if (--kills_[which] > 0) return;
    const std::size_t node = index(which);
    const auto release = [this, node] {
      if (nodes_[node].initialized()) nodes_[node].release();
    };
    if (const std::optional<std::string> refused = nodes_[node].start([this, node, release] { workers_->set_up_again(node, release); }))
      abandon(*refused);
  }
  void set_paused(run::Node node, bool paused) override { nodes_[index(node)].set_paused((pauses_[node] += paused ? 1 : -1) > 0); }
  void move_clock(run::Node node, Micros by) override { runtime_.move_clock(index(node), by); }

  Runtime& runtime_;
  const Test& test_;
  const Outputs& outputs_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::duration next_progress_ = outputs_.progress_after;
  Mistakes mistakes_;
  Journal journal_;
  Network network_;
  std::unique_ptr<Services> services_;
  std::unique_ptr<Workers> workers_;
  const LinePatterns fail_on_ = LinePatterns::of(test_.fail_on).value();
  const Scenario profile_ = profile_of(test_);
  const Scenario kill_settings_ = kill_settings_of(test_);
  run::FaultRunner fault_runner_;
  std::optional<run::AimedCrashes> aimed_;
  std::map<run::Node, int> kills_, pauses_;  ///< how many are going on; in a scenario they may overlap
  std::deque<Node> nodes_;
  Run run_;
};

Result<std::unique_ptr<Runtime>, std::string> runtime_for(const Test& test, const std::string& folder) {
  if (test.runtime != RuntimeKind::sim) return real_runtime(folder);
  return simulated_runtime(folder, {.seed = test.seed, .nodes = test.nodes.size()}, "--runtime real");
}

/// Copies the files that nodes wrote. Sockets, unreadable files and the like stay behind.
void keep_node_data(const Test& test, const fs::path& data, const fs::path& kept) {
  for (std::size_t node = 0; node < test.nodes.size(); ++node) {
    const fs::path folder = data / ("n" + std::to_string(node));
    std::error_code unreadable;
    for (fs::recursive_directory_iterator entry(folder, unreadable); entry != fs::end(entry); entry.increment(unreadable)) {
      if (!fs::is_regular_file(entry->symlink_status()) || access(entry->path().c_str(), R_OK) != 0) continue;
      const fs::path copy = kept / test.nodes[node] / entry->path().lexically_relative(folder);
      fs::create_directories(copy.parent_path());
      fs::copy_file(entry->path(), copy, fs::copy_options::overwrite_existing);
    }
  }
}

}  // namespace

std::optional<std::string> why_no_simulator() {
  try {
    const TemporaryFolder folder;
    (void)tracer::Simulator::make({.data_folder = folder.path().string()});
    return std::nullopt;
  } catch (const std::runtime_error& error) {
    return error.what();
  }
}

Result<Run, std::string> run_test(const Test& test, const Outputs& outputs) {
  try {
    const TemporaryFolder data;
    for (std::size_t node = 0; node < test.nodes.size(); ++node) fs::create_directory(data / ("n" + std::to_string(node)));
    if (!outputs.folder.empty()) fs::create_directories(outputs.folder / "node-logs");
    const Result<std::unique_ptr<Runtime>, std::string> runtime = runtime_for(test, data.path().string());
    if (!runtime) return Unexpected(runtime.error());
    const auto fill = [&](std::string command, std::size_t node) {
      replace_all(command, "{id}", test.nodes[node]);
      replace_all(command, "{folder}", shell_quoted(runtime.value()->seen_folder() + "/n" + std::to_string(node)));
      return command;
    };
    plan_debugger_stop({*runtime.value(), 0, test.nodes, data.path(), fill});
    const Test planned = with_episodes(test);
    Run run = Conductor(*runtime.value(), planned, outputs).run();
    if (!outputs.folder.empty()) keep_node_data(test, data.path(), outputs.folder / "node-data");
    return run;
  } catch (const std::runtime_error& error) {
    return Unexpected(std::string(error.what()));
  }
}

}  // namespace clio::maelstrom

// clio explore: its options. The search is in explored.cpp, the words are in explore_report.cpp.
//
// Tested by tests/apps/cli/transcripts/explore.txt.

#include "src/apps/cli/explore/explore_command.hpp"

#include <algorithm>
#include <map>
#include <ostream>
#include <sstream>

#include "base/text/shell_word.hpp"
#include "checker/check.hpp"
#include "src/apps/cli/explore/explore_report.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/output/progress_line.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/store/script/script.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio {
namespace {

constexpr const char* kExploreFooter =
    R"(Within the bounds, messages may be delayed, lost or duplicated any number of times (docs/store.md).

Examples:
  clio explore --protocol paxos --nodes 3                 verify Paxos with two proposers
  clio explore --protocol paxos --approach accept-every   find a bug in a flawed protocol
  clio explore --protocol quorum --operations W,RR --mutant no-read-write-back
  clio explore --protocol causal --mutant dropped-dependency-check
  clio explore --protocol chain.lua -m sequential         check a protocol of your own
  clio explore --protocol async-primary-backup -o lost.json
  clio record --scenario lost.json                        replay the failing schedule

Exit status:
  0  no schedule within the bounds fails
  1  a schedule fails
  2  bad usage
  3  unknown, because a limit was reached or the search was interrupted
  4  internal error)";

constexpr std::size_t kExploredOperationsMax = 12;

std::vector<const store::Entry*> explorable_entries() {
  std::vector<const store::Entry*> entries;
  std::ranges::copy_if(store::protocols(), std::back_inserter(entries), [](const store::Entry* one) { return one->by_hand.has_value(); });
  return entries;
}

std::vector<std::string_view> explorable_protocols() {
  std::vector<std::string_view> ids;
  for (const store::Entry* protocol : explorable_entries()) ids.push_back(protocol->id);
  return ids;
}

/// Describes a default that a member of ByHand holds.
template <class Member>
std::string explored_default(Member store::ByHand::* member) {
  const auto text = [&](const store::ByHand& usual) { return (std::ostringstream() << usual.*member).str(); };
  return defaults_of_protocols(explorable_entries(), text({}),
                               [&](const store::Entry& one) { return text(one.by_hand.value_or(store::ByHand())); });
}

/// Whether an option changes anything for this protocol. One that does not is refused, so that nobody believes that it was tried.
bool option_matters_to(const store::Entry& protocol, std::string_view name) {
  if (store::belongs_to_another(protocol, name)) return false;
  if (name == "proposers") return decides_once(protocol);
  if (name == "wait-for") return protocol.synchronously == store::Synchronously::by_waiting;
  if (name == "members-min" || name == "waits" || name == "isolations") return protocol.managed;
  return true;
}

/// Returns the read policy to explore if the user names none: at the primary if there is one, else the policy that exposes the bug.
store::Reads usual_reads(const store::RunConfig& config) {
  const std::vector<store::Reads>& supported = config.protocol->reads;
  if (std::count(supported.begin(), supported.end(), store::Reads::primary) > 0) return store::Reads::primary;
  const store::Mutant* mutant = enabled_mutant(config);
  return mutant != nullptr ? mutant->reads : supported.front();
}

/// Parses one client's operations, such as "WR" or "W0R1". Returns an empty list if the text is invalid.
std::vector<store::Access> accesses_in(std::string_view letters, const store::Entry& protocol) {
  const store::Operation write = decides_once(protocol) ? store::Operation::cas : store::Operation::write;
  std::vector<store::Access> accesses;
  while (!letters.empty()) {
    if (letters.find_first_of(store::takes_cas(protocol) ? "WRCwrc" : "WRwr") != 0) return {};
    store::Access& access = accesses.emplace_back();
    access.operation = letters.find_first_of("Rr") == 0 ? store::Operation::read : write;
    if (letters.find_first_of("Cc") == 0) access.operation = store::Operation::cas;
    letters.remove_prefix(1);
    if (letters.find_first_of("0123456789") != 0) continue;
    access.key = static_cast<store::Key>(letters.front() - '0');
    letters.remove_prefix(1);
  }
  return accesses;
}

std::vector<std::vector<store::Access>> operations_of_clients(const std::string& text, const store::Entry& protocol) {
  const auto refuse = [&](const std::string& expected) { throw UsageError("--operations is \"" + text + "\"; expected " + expected); };
  const store::Key keys = store::hand_keys(protocol);
  std::vector<std::vector<store::Access>> clients;
  std::size_t count = 0;
  for (const std::string& letters : split_at_commas(text)) {
    const std::vector<store::Access>& accesses = clients.emplace_back(accesses_in(letters, protocol));
    if (accesses.empty())
      refuse(std::string(store::takes_cas(protocol) ? "the letters W, R and C" : "the letters W and R") +
             " for each client, with commas between clients, such as W,RR");
    for (const store::Access access : accesses) {
      if (access.key >= keys) refuse("no key above " + std::to_string(keys - 1) + " for " + std::string(protocol.id));
    }
    count += accesses.size();
  }
  if (clients.size() > store::kHandClientsMax) refuse("at most " + counted(store::kHandClientsMax, "client"));
  if (count > kExploredOperationsMax) refuse("at most " + counted(kExploredOperationsMax, "operation"));
  return clients;
}

/// Throws UsageError for a model that says nothing of the histories that these clients can have.
void refuse_models_that_do_not_apply(const ExploreRequest& request) {
  store::RunResult sample;
  std::int64_t value = 0;
  for (const std::vector<store::Access>& operations : request.bounds.clients) {
    for (const store::Access access : operations) {
      store::Recorded& one = sample.operations.emplace_back();
      one.command.operation = access.operation;
      one.command.value = ++value;
      one.call = 2 * value;
      one.response = one.call + 1;
      one.status = store::Completed::Status::ok;
    }
  }
  const History history = history_of(sample, request.config, header_by_hand(request.config));
  for (const Model* model : request.models) {
    std::string why = not_applicable(history, *model);
    if (*model == kEventual) why = "this model needs reads after the replicas have converged, and a schedule has no such reads";
    if (*model == kBoundedStaleness) why = "this model needs timestamps, and the search does not model time";
    if (!why.empty()) throw UsageError(std::string(model->id) + " cannot be explored: " + why + "; try -m linearizable or -m sequential");
  }
}

class ExploreCommand final : public Command {
 public:
  explicit ExploreCommand(CLI::App& program)
      : command_(*program.add_subcommand("explore", "Model-check a small run of the included store by trying all schedules")) {
    add_settings();
    command_.add_option("-m,--model", models_, "The models that the clients' history must satisfy, separated by commas")
        ->type_name("MODEL")
        ->default_str("the guarantees of a script; " + explored_default(&store::ByHand::models));
    command_.add_option("-o,--out", out_, "Write the failing schedule to this scenario file; - is standard output")->type_name("OUT");
    command_.add_flag("--json", json_, "Print one line of JSON");
    colour_.add(command_);
    add_bounds();
    limits_.add(command_);
    command_.get_option("--timeout")->description("Stop the search after this time; the verdict is then unknown");
    command_.get_option("--memory")->description("Stop the search if it needs more memory than this");
    command_.footer(kExploreFooter);
  }

  ExitStatus run(Console& console) override {
    ExploreRequest request = asked();
    if (json_ && out_ == "-") throw UsageError("--json and -o both write to standard output; the JSON already contains the scenario");
    Outputs outputs(console, {});
    OutputFile* const out = out_.empty() ? nullptr : &outputs.open({"-o", out_, Derived::scenario});
    const Explored explored = search_all(request, console);
    const bool writes = out != nullptr && explored.failure;
    if (writes) {
      out->stream() << scenario_json(explored.failure->scenario);
      out->commit();
    }
    if (json_) {
      console.out << exploration_json(request, explored) << '\n';
    } else if (out_ == "-") {
      console.err << exploration_text(request, explored, Palette());
    } else {
      console.out << exploration_text(request, explored, colour_.palette(console));
      if (writes)
        console.out << (request.config.protocol->script != nullptr ? "  Replay it with: " : "  or replay it with: ")
                    << "clio record --scenario " << shell_quoted(out_) << '\n';
      if (out != nullptr && !writes) console.out << "  " << out_ << " was not written, because no failing schedule was found.\n";
    }
    if (explored.failure) return ExitStatus::violated;
    return explored.answer() == Answer::satisfied ? ExitStatus::holds : ExitStatus::undecided;
  }

 private:
  static constexpr const char* kBounds = "Bounds";

  void add_settings() {
    for (const std::string_view name : kHandSettings) {
      if (name != "clients") add_setting(command_, *setting_named(name), settings_[std::string(name)]);
    }
    command_.get_option("--protocol")
        ->description("The protocol to explore, or a Lua script")
        ->type_name(joined(explorable_protocols(), "|"))
        ->group("Options");
    command_.get_option("--nodes")->group("Options");
    command_.get_option("--reads")
        ->default_str("'primary' if the protocol supports that policy, else its default policy or the one that exposes --mutant")
        ->group(std::string(setting_named("mutant")->group));
  }

  void add_bounds() {
    CLI::Option* operations =
        command_
            .add_option("--operations", operations_,
                        "The operations of each client, where W is a write or proposal, R is a read and C is a compare-and-set. Separate "
                        "clients with commas: W,RR means that one client writes and another reads twice. With two keys, "
                        "a digit after the letter selects key 0 or 1")
            ->type_name("LIST")
            ->default_str(explored_default(&store::ByHand::operations))
            ->group(kBounds);
    command_.add_option("--proposers", proposers_, "For paxos, the number of clients. Each proposes one value")
        ->type_name("N")
        ->check(CLI::Range(1, static_cast<int>(store::kHandClientsMax)).description(""))
        ->default_str("2")
        ->excludes(operations)
        ->group(kBounds);
    const auto add = [&](const char* name, std::size_t& bound, int least, int most, const char* about) {
      command_.add_option(name, bound, about)
          ->type_name("N")
          ->check(CLI::Range(least, most).description(""))
          ->capture_default_str()
          ->group(kBounds);
    };
    add("--crashes", bounds_.crashes, 0, 9, "Maximum number of crashes, also within a step; a crashed node may restart or stay down");
    add("--timeouts", bounds_.timeouts, 0, 9, "Maximum number of timeouts in a schedule. A timeout that changes nothing is not counted");
    command_.get_option("--timeouts")->default_str(explored_default(&store::ByHand::timeouts));
    add("--waits", bounds_.waits, 0, 9,
        "For protocols with a membership manager, how many times the manager's timeout may expire, which lets it detect and replace failed "
        "nodes");
    add("--isolations", bounds_.isolations, 0, 9,
        "For protocols with a manager, how many times a running node may be disconnected from the manager");
    add("--steps", bounds_.steps, 1, 250, "Maximum number of steps in a schedule");
  }

  [[nodiscard]] store::RunConfig asked_config() const {
    const std::string& id = settings_.at("protocol");
    const std::vector<std::string_view> known = explorable_protocols();
    if (id.empty()) throw UsageError("--protocol is missing; expected " + joined(known, ", ") + " or a Lua script");
    if (store::protocol_named(id) == nullptr && !store::names_script(id))
      throw UsageError("--protocol is \"" + id + "\"; " + expected_word(id, known));
    store::RunConfig config;
    set_asked(config, *setting_named("protocol"), id);
    const store::Entry* const protocol = config.protocol;
    if (!protocol->by_hand) throw UsageError("the protocol " + id + " cannot be explored; choose " + listed(known, "or"));
    for (const CLI::Option* option : command_.get_options()) {
      if (option->count() > 0 && !option_matters_to(*protocol, option->get_single_name()))
        throw UsageError(option->get_name() + " does not apply to " + id + "; omit it");
    }
    for (const auto& [name, value] : settings_) {
      if (name != "protocol" && !value.empty()) set_asked(config, *setting_named(name), value);
    }
    if (settings_.at("reads").empty()) config.reads = usual_reads(config);
    if (const std::optional<std::string> wrong = contradiction_in(config)) throw UsageError(*wrong);
    return for_run_by_hand(config);
  }

  [[nodiscard]] ExploreRequest asked() const {
    ExploreRequest request{.config = asked_config(), .bounds = bounds_, .models = {}};
    const store::Entry& protocol = *request.config.protocol;
    const store::ByHand usual = protocol.by_hand.value_or(store::ByHand());
    if (command_.count("--model") == 0 && usual.models.empty())
      throw UsageError(std::string(protocol.id) + " guarantees no model that can be explored; choose one with -m");
    request.models = models_named({command_.count("--model") > 0 ? models_ : std::string(usual.models)});
    std::string operations = command_.count("--operations") > 0 ? operations_ : std::string(usual.operations);
    if (proposers_ > 0) operations = joined(std::vector<std::string>(proposers_, "W"), ",");
    request.bounds.clients = operations_of_clients(operations, protocol);
    if (command_.count("--timeouts") == 0) request.bounds.timeouts = usual.timeouts;
    request.config.workload.sessions = request.bounds.clients.size();
    if (const std::string wrong = store::HandRun::refusal(request.config); !wrong.empty()) throw UsageError(wrong);
    refuse_models_that_do_not_apply(request);
    return request;
  }

  /// Unless the user chose the operations, a script's compare-and-set then races with another one, and with a write. `request` becomes that
  /// of the last search.
  [[nodiscard]] Explored search_all(ExploreRequest& request, Console& console) const {
    const StopOnSignal stop;
    ProgressLine progress(console, 1);
    Limits limits = limits_.limits();
    limits.interrupted = &StopOnSignal::asked();
    limits.progress = progress.engine();
    Explored explored = explore_schedules(request, limits);
    const store::Entry& protocol = *request.config.protocol;
    std::string operations(protocol.by_hand.value_or(store::ByHand()).operations);
    if (protocol.script == nullptr || !protocol.cas || command_.count("--operations") > 0 ||
        operations.find_first_of("Cc") != std::string::npos)
      return explored;
    for (const char* next : {"CR,C", "CR,W"}) {
      if (explored.answer() != Answer::satisfied) break;
      request.passed.push_back(std::exchange(operations, next));
      request.bounds.clients = operations_of_clients(next, protocol);
      request.config.workload.sessions = request.bounds.clients.size();
      if (limits.time) *limits.time -= std::min(explored.spent, *limits.time);
      explored = explore_schedules(request, limits);
    }
    return explored;
  }

  CLI::App& command_;
  std::map<std::string, std::string> settings_;
  store::Bounds bounds_;
  std::string operations_, models_, out_;
  std::size_t proposers_ = 0;
  bool json_ = false;
  LimitOptions limits_;
  ColourOption colour_;
};

}  // namespace

std::unique_ptr<Command> add_explore(CLI::App& program) { return std::make_unique<ExploreCommand>(program); }

}  // namespace clio

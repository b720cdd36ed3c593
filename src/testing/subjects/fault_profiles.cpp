// Tested by tests/testing/search/swarm_test.cpp.
#include "src/testing/subjects/fault_profiles.hpp"

#include <algorithm>
#include <array>

#include "checker/support/assert.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "src/simulator/api/api.hpp"
#include "src/simulator/scenario/deal.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/scenario/time_scale.hpp"
#include "src/simulator/swarm/episodes.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/store/run/settling.hpp"
#include "src/testing/record/replay_options.hpp"

namespace clio::run {
namespace {

std::size_t sessions_max_of(const TestDescription& test) {
  std::size_t most = test.given.fixed.contains("clients") ? test.scenario.workload.sessions : SIZE_MAX;
  for (const auto& [name, values] : test.given.lists) {
    for (std::size_t i = 0; name == "clients" && i < values.size(); ++i)
      most = std::max<std::size_t>(i == 0 ? 0 : most, std::stoul(values[i]));
  }
  return most;
}

/// The shapes that the test's models need. Linearizability needs none, and whatever breaks these models breaks it too.
std::vector<Shape> shapes_for(const TestDescription& test, const Workload& workload) {
  const auto is_given = [&](const char* setting) { return test.given.fixed.contains(setting); };
  const auto is_asked = [&](const Model* model) { return test.expect.asks_about(model); };
  std::vector<Shape> shapes;
  if (std::ranges::any_of(std::array{"keys", "skew", "rotate-keys", "one-writer"}, is_given)) return shapes;
  if (std::ranges::count(test.expect.keeps, &kLinearizable) > 0) return shapes;
  // A list shows each of its updates anyway.
  if (std::ranges::any_of(kSessionGuarantees, is_asked) && workload.object != "list") shapes.push_back(Shape::one_writer);
  // In real time, the final reads of so many keys at a silent node would outlast the limit of a run.
  if (!workload.is_plain() || !test.simulated() || !(is_asked(&kEventual) || is_asked(&kCausalConvergent))) return shapes;
  // Most causal bugs need shared keys, so the first start keeps them.
  if (shapes.empty() && !is_asked(&kEventual)) shapes.push_back(Shape::usual);
  shapes.push_back(Shape::many_keys);
  return shapes;
}

/// A client program may not know the field `node`, so it gets moving episodes only if the fault list asks for them.
std::optional<Swarm::Episodes> episodes_for(const TestDescription& test) {
  const Swarm& swarm = *test.scenario.faults.swarm;
  if (swarm.episodes) return swarm.episodes;
  const auto is_given = [&](const char* setting) { return test.given.fixed.contains(setting); };
  const auto is_asked = [&](const Model* model) { return test.expect.asks_about(model); };
  if (std::ranges::none_of(kModelsOfStickyClients, is_asked) && std::ranges::none_of(kSessionGuarantees, is_asked)) return std::nullopt;
  if (std::ranges::any_of(std::array{"read-ratio", "think", "bursts", "skew", "rotate-keys", "one-writer"}, is_given)) return std::nullopt;
  if (!test.simulated() || !swarm.permits_episodes()) return std::nullopt;
  if (test.is(kProtocol)) return never_fails_over(test.of_store()) ? Swarm::Episodes::sticky : Swarm::Episodes::moving;
  const std::string& api = test.servers().api;
  const bool moves = !api.empty() && api::api_in(Members(parsed(api), "api"), api::Rules::optional).reads == api::Readers::any;
  return moves ? Swarm::Episodes::moving : Swarm::Episodes::sticky;
}

/// Every third start stays as usual, because some bugs need writes that conflict.
Shape shape_of_start(const TestDescription& test) {
  const std::vector<Shape> shapes = shapes_for(test, test.scenario.workload);
  const std::uint64_t turn = test.scenario.seed_of_start() % 3;
  return shapes.empty() || turn == 0 ? Shape::usual : turn == 1 ? shapes.front() : shapes.back();
}

/// Rounds and clock jumps need the simulator. Only a script that reads the wall clock notices its jumps.
void fit_to_protocol(Swarm& swarm, const TestDescription& test) {
  const store::Setup& setup = std::get<store::Setup>(test.what);
  if (!test.simulated()) std::erase_if(swarm.kinds, [](const Swarm::Kind& kind) { return kind.name == kRoundsName; });
  if (setup.protocol->any_writer && !store::reads_are_local(setup.reads)) swarm.is_leaderless = true;
  const auto clock = std::ranges::find(swarm.kinds, name_of(Fault::Kind::clock), &Swarm::Kind::name);
  if (setup.protocol->reads_clock && test.simulated() && clock != swarm.kinds.end()) clock->usual = *type_of(Fault::Kind::clock).in_servers;
}

}  // namespace

FaultProfiles::FaultProfiles(TestDescription test) : test_(std::move(test)), fixed_(test_.given.fixed), scale_(0) {
  if (const std::optional<Swarm>& swarm = test_.scenario.faults.swarm) scale_ = swarm->scale != 0 ? swarm->scale : kUsualScale;
  const bool has_cas =
      test_.is(kProtocol) ? test_.of_store().protocol->cas : test_.scenario.workload.transaction_max == 1 && !test_.scenario.workload.scans;
  if (test_.scenario.faults.swarm) slowest_ = test_.scenario.faults.swarm->slowest;
  if (test_.scenario.faults.swarm) suits_rounds_ = test_.scenario.faults.swarm->suits_rounds;
  if (test_.scenario.faults.swarm) spread_ = test_.scenario.faults.swarm->spread, episodes_ = episodes_for(test_);
  if (!has_cas) fixed_.insert("cas-ratio");
}

std::uint64_t FaultProfiles::start_of(std::uint64_t seed) const { return seed == 0 ? 0 : (seed - 1) / seeds_per_start() + 1; }

const std::string& FaultProfiles::value_of(const std::string& setting, const std::vector<std::string>& values, std::uint64_t seed) const {
  const auto start_with = [&](const std::string& value) {
    Scenario scenario = test_.scenario;
    CLIO_ASSERT(!setting_named(setting)->set(scenario, value));
    return what_the_start_uses(scenario);
  };
  const Scenario first = start_with(values.front());
  const bool of_start = std::ranges::any_of(values, [&](const std::string& value) { return start_with(value) != first; });
  const std::uint64_t turn = (of_start ? start_of(seed) : seed) - 1;
  if (setting != "nodes" || test_.is(kProtocol)) return values[dealt(setting, turn, values.size())];
  std::vector<const std::string*> by_size;  // the smallest cluster comes first, because it finds most bugs at the least cost
  for (const std::string& value : values) by_size.push_back(&value);
  std::ranges::sort(by_size, {}, [](const std::string* value) { return std::stoul(*value); });
  return *by_size[turn % by_size.size()];
}

TestDescription FaultProfiles::of_seed(std::uint64_t seed) const {
  TestDescription test = test_;
  Scenario& config = test.scenario;
  config.seed = seed;
  if (start_of(seed) != seed) config.start_seed = start_of(seed);
  for (const auto& [name, values] : test_.given.lists) CLIO_ASSERT(!setting_named(name)->set(config, value_of(name, values, seed)));
  for (std::size_t i = 0; i < test_.role_counts.size(); ++i) {
    const std::vector<std::size_t>& counts = test_.role_counts[i];
    config.roles[i].nodes = counts[dealt(config.roles[i].name, config.seed_of_start() - 1, counts.size())];
    config.nodes = nodes_in(config.roles);
  }
  if (test_.given.fills_duration) config.workload.operations = operations_for_duration(config);
  if (const std::lock_guard lock(slow_seeds_mutex_); slow_seeds_.contains(seed)) config.recovery_limit = kLongestRecovery;
  if (!config.faults.swarm && !config.plan && !fixed_.contains("duration"))
    config.duration = default_duration(config.workload, test_.is(kProtocol) ? Scenario() : default_scenario(test_));
  if (!config.faults.swarm) return test;
  config.faults.swarm->scale = scale_;
  if (scale_min_ != 0) config.faults.swarm->scale_min = scale_min_;
  config.faults.swarm->slowest = slowest_;
  config.faults.swarm->suits_rounds = suits_rounds_;
  config.faults.swarm->spread = spread_;
  config.faults.swarm->episodes = episodes_;
  if (is_leaderless_) config.faults.swarm->is_leaderless = true;
  auto* const protocol = std::get_if<store::Setup>(&test.what);
  if (protocol == nullptr) {
    constexpr std::size_t kStartsPerBoot = 5;
    Workload& workload = config.workload;
    // The objects take turns, so that the second start already has registers. A replay names its object, and needs no survey.
    const bool is_turn_of_lists = start_of(seed) % 4 != 2;
    if (workload.object.empty() && workload.transaction_max == 1) workload.object = draws_lists_ && is_turn_of_lists ? "list" : "register";
    const bool needs_opening = !test.simulated() || (workload.has_registers() && !starts_empty_);
    if (!fixed_.contains("opening-reads"))
      workload.opening_reads = needs_opening || dealt("opening-reads", config.seed_of_start() - 1, kStartsPerBoot) != 0;
    if (!fixed_.contains("rejoin")) config.rejoin = rejoins_from_ != 0 && (!config.roles.empty() || config.nodes >= rejoins_from_);
    draw_profile(config, fixed_, shape_of_start(test));
    return test;
  }
  constexpr std::int64_t kOperationsMax = 2000;  // they cost far less than those of servers
  fit_to_protocol(*config.faults.swarm, test);
  draw_profile(config, fixed_, shape_of_start(test), kOperationsMax);
  if (!fixed_.contains("snapshot-every"))
    protocol->options.snapshot_every = static_cast<std::size_t>(Random(seed).fork(kChoices).fork(hash_of("snapshot-every")).across(2, 200));
  config.settle = std::max(config.settle, store::settling_time(test.of_store()));
  return test;
}

void FaultProfiles::wait_longer_in(std::uint64_t seed) const {
  const std::lock_guard lock(slow_seeds_mutex_);
  slow_seeds_.insert(seed);
}

Scenario FaultProfiles::draw(std::uint64_t seed) const {
  return survey_failure_ && survey_failure_->seed == seed ? survey_failure_->scenario : of_seed(seed).scenario;
}

void FaultProfiles::account_for(const Scenario& scenario, Coverage& coverage) const {
  if (scenario.plan || coverage.runs == 0) return;
  for (const auto& [name, values] : test_.given.lists) coverage.count_value(name, values, value_of(name, values, scenario.seed));
  for (std::size_t i = 0; i < test_.role_counts.size(); ++i) {
    Coverage::Names counts;
    for (const std::size_t count : test_.role_counts[i]) counts.push_back(std::to_string(count));
    coverage.count_value(scenario.roles[i].name + ".nodes", counts, std::to_string(scenario.roles[i].nodes));
  }

  const Workload& workload = scenario.workload;
  if (workload.transaction_max > 1) {
    coverage.operations["txn"];
  } else if (workload.has_registers()) {
    const bool draws_cas = scenario.faults.swarm && !fixed_.contains("cas-ratio");
    if (workload.reads > 0) coverage.operations[workload.scans ? "scan" : "read"];
    if (workload.reads < 1 && workload.cas < 1) coverage.operations["write"];
    if (workload.reads < 1 && (workload.cas > 0 || draws_cas)) coverage.operations["cas"];
    const bool suits_models = std::ranges::all_of(test_.expect.keeps, judges_cas) || test_.is(kProtocol);
    if (lacks_cas_ || (scenario.faults.swarm && !suits_models && workload.cas == 0)) coverage.left_out["cas"] = 1;
  }

  if (!scenario.faults.swarm) return;
  coverage.calibration = calibrated_.calibration;
  if (draws_lists_) coverage.count_value("object", {"list", "register"}, workload.object);
  const std::vector<std::string_view> its = lasting_kinds(scenario.faults);
  for (const std::string_view kind : lasting_kinds(all_faults_of(*scenario.faults.swarm))) {
    coverage.values["faults"][std::string(kind)] = std::ranges::count(its, kind) > 0 ? 1 : 0;
  }
}

TestDescription FaultProfiles::of(const Scenario& scenario) const {
  TestDescription test = of_seed(scenario.seed);
  test.scenario = scenario;
  return test;
}

std::optional<std::string> FaultProfiles::objection(const Spelling& spelling) const {
  constexpr std::uint64_t kSeedsTried = 200;
  const auto promise = [](const TestDescription& test) { return store::promise_of(test.of_store()).keeps; };
  const TestDescription first = of_seed(test_.scenario.seed);
  std::optional<std::string> found = objection_to(first, spelling);
  for (std::uint64_t seed = 1; !found && (!test_.given.lists.empty() || !test_.role_counts.empty()) && seed <= kSeedsTried; ++seed) {
    const TestDescription test = of_seed(seed);
    found = objection_to(test, spelling);
    if (!found && test.is(kProtocol) && promise(test) != promise(first))
      found = "a setting lists several values, and the protocol's guarantees depend on the value; use a separate subject for each value";
  }
  return found;
}

std::vector<std::vector<std::size_t>> FaultProfiles::cluster_sizes() const {
  std::vector<std::vector<std::size_t>> all = test_.role_counts;
  if (all.empty()) all.push_back({test_.scenario.nodes});
  for (const auto& [name, values] : test_.given.lists) {
    for (std::size_t i = 0; name == "nodes" && i < values.size(); ++i) all.front().push_back(std::stoul(values[i]));
  }
  for (std::vector<std::size_t>& sizes : all) sort_and_unique(sizes);
  return all;
}

void FaultProfiles::survey(const Subject& subject, const Site& site, bool real_time) const {
  if (!test_.scenario.faults.swarm) return;
  std::call_once(surveyed_, [&] {
    Scenario calm = test_.scenario;
    calm.seed = 1;
    calm.majority_serves = calm.rejoin = false;
    calm.workload.opening_reads = true;
    calm.faults = {.forgets = !test_.is(kProtocol) && !real_time ? 1U : 0U};
    if (!test_.is(kProtocol) && !fixed_.contains("clients")) calm.workload.sessions = std::max<std::size_t>(3, majority(calm.nodes));
    measured_ = test_.given.calibration;
    earlier_ = site.earlier_calibration;
    Survey survey(subject, site, *test_.scenario.faults.swarm, sessions_max_of(test_));
    const bool has_stopped_nodes = survey_failover(survey, calm, real_time);
    const bool has_scale = test_.scenario.faults.swarm->scale != 0;  // then a client of lists alone can still be served
    if (!test_.is(kProtocol) && (has_scale || !survey.is_unanswered())) survey_servers(survey, calm, real_time);
    if (!survey.is_unanswered()) survey_spread(survey, calm);
    if (!has_stopped_nodes && survey.is_unanswered()) (void)survey.failover(calm, real_time);  // only its runs are long enough to tell
    if (survey.is_unanswered() && !test_.is(kProtocol))
      remarks_ = {
          {kSurveyUnanswered, "no operation succeeded during calibration. Does the client reach the servers, and do they form a cluster?"}};
    else if (test_.judges_servers() && !fixed_.contains("rejoin"))
      survey_rejoining(survey, calm);
    survey_failure_ = survey.failure();
    if (survey.doubt() && survey.has_run() && !survey_failure_) remarks_.push_back(*survey.doubt());
    if (!survey.has_run() || survey.is_unanswered() || survey.doubt() || survey_failure_ || measured_ == test_.given.calibration)
      measured_.clear();
  });
}

std::int64_t FaultProfiles::given_or(const char* name, const std::function<std::int64_t()>& measure) const {
  if (!measured_.contains(name)) measured_.emplace(name, std::to_string(measure()));
  return std::stoll(measured_.at(name));
}

Time FaultProfiles::time_given_or(const char* name, const std::function<Time()>& measure) const {
  constexpr Time kSimilar = 3;  // one split vote can double a failover
  return given_or(name, [&] {
    const Time now = measure(), earlier = earlier_.contains(name) ? std::stoll(earlier_.at(name)) : now;
    return now <= kSimilar * earlier && earlier <= kSimilar * now ? earlier : now;
  });
}

bool FaultProfiles::is_given_or(const char* name, const std::function<bool()>& measure) const {
  if (!measured_.contains(name)) measured_.emplace(name, measure() ? "yes" : "no");
  return measured_.at(name) == "yes";
}

bool FaultProfiles::survey_failover(Survey& survey, const Scenario& calm, bool real_time) const {
  const Swarm& swarm = *test_.scenario.faults.swarm;
  // Only the simulator sees the traffic of servers.
  const bool adapts = !test_.is(kProtocol) && !real_time && !suits_rounds_ && !swarm.only_rounds && !swarm.has_fixed_pace();
  // A list of sizes may begin with a single node, which shows no failover.
  Scenario several = calm;
  const std::vector<std::vector<std::size_t>> sizes = cluster_sizes();
  if (several.roles.empty() && several.nodes == 1) several.nodes = sizes.front().back();
  for (std::size_t i = 0; i < test_.role_counts.size(); ++i) {
    if (several.roles[i].nodes == 1) several.roles[i].nodes = sizes[i].back();
    several.nodes = nodes_in(several.roles);
  }
  const bool stops_nodes = swarm.scale == 0 || (adapts && several.nodes > 1);
  const bool is_given = measured_.contains("scale");
  Failover failover = !stops_nodes ? Failover() : is_given ? Failover{.is_measured = true} : survey.failover(several, real_time);
  std::string design = several.nodes == 1 ? kOneServer : survey.design(several.cluster(), failover);
  if (failover.is_measured) {
    failover.scale = time_given_or("scale", [&] { return failover.scale; });
    design = measured_.emplace("design", design).first->second;
    if (!is_given && !failover.interrupts) measured_["interrupts"] = "no";
    failover.interrupts = !measured_.contains("interrupts") || measured_.at("interrupts") == "yes";
  }
  if (swarm.scale == 0) scale_ = failover.scale;
  if (adapts) suits_rounds_ = design == kWithLeader || design == kPeersTalk || (several.nodes > 1 && !failover.is_measured);
  is_leaderless_ = failover.is_measured && design == kPeersTalk && !test_.is(kProtocol);
  if (adapts && (several.nodes == 1 || failover.is_measured)) calibrated_.calibration[design] = 1;
  if (calibrated_.calibration.contains(kPeersTalk)) calibrated_.calibration[kWithoutLeader] = 1;
  if (swarm.scale == 0 && failover.is_measured && !failover.interrupts) {
    calibrated_.calibration[kUninterrupted] = 1;
    // What was measured is only the time of an update. Timeouts and retries take longer.
    if (test_.simulated() && !test_.is(kProtocol) && scale_ < kUsualScale) scale_min_ = std::exchange(scale_, kUsualScale);
  }
  return stops_nodes && !is_given;
}

void FaultProfiles::survey_spread(Survey& survey, Scenario calm) const {
  if (spread_ != 0 || episodes_.value_or(Swarm::Episodes::none) == Swarm::Episodes::none) return;
  if (calm.roles.empty()) calm.nodes = std::max(calm.nodes, cluster_sizes().front().back());
  if (suits_episodes(calm)) spread_ = time_given_or("spread", [&] { return survey.spread(calm, *episodes_); });
}

void FaultProfiles::survey_rejoining(Survey& survey, Scenario calm) const {
  if (test_.scenario.faults.swarm->find("pause") == nullptr || !test_.scenario.workload.final_reads) return;
  if (std::ranges::all_of(cluster_sizes(), [](const std::vector<std::size_t>& sizes) { return sizes.back() < 3; })) return;
  const Scenario drawn = of_seed(1).scenario;
  calm.workload.object = drawn.workload.object;
  calm.settle = drawn.settle, calm.liveness = drawn.liveness;
  // Larger clusters are not tried. If one of them stops, a run without faults checks whether it may.
  rejoins_from_ = static_cast<std::size_t>(given_or("rejoin", [&]() -> std::int64_t {
    for (const std::size_t nodes : calm.roles.empty() ? cluster_sizes().front() : std::vector{calm.nodes}) {
      calm.nodes = nodes;
      if (!fixed_.contains("clients")) calm.workload.sessions = std::max<std::size_t>(3, majority(nodes));  // the fewest of any profile
      const std::optional<bool> needs_minority = nodes >= 3 ? survey.needs_some_minority(calm) : true;
      is_rejoining_untested_ = is_rejoining_untested_ || !needs_minority.has_value();
      if (needs_minority == false) return static_cast<std::int64_t>(nodes);
    }
    return 0;
  }));
}

std::string FaultProfiles::why_no_rejoining(const Scenario& scenario, const RunRecord& record) const {
  const std::optional<Swarm>& swarm = test_.scenario.faults.swarm;
  const Cluster cluster = scenario.cluster();
  if (std::ranges::none_of(cluster.groups(), [](const Cluster::Group& group) { return group.takes_faults() && group.minority() > 0; }))
    return "the check needs at least three nodes (of one role) that faults can target";
  if (!scenario.workload.final_reads) return "final reads are disabled";
  if (!scenario.rejoin && (fixed_.contains("rejoin") || !swarm)) return "the setting \"rejoin\" is not enabled";
  if (!scenario.rejoin && swarm->find("pause") == nullptr) return "the swarm does not include the fault \"pause\"";
  if (!scenario.rejoin && test_.given.calibration.contains("rejoin")) return "the configured calibration disables this check";
  if (!scenario.rejoin && is_rejoining_untested_) return "calibration could not test whether the store tolerates a paused minority";
  if (!scenario.rejoin) return "updates stop while a minority is paused, even without faults";
  if (record.coverage.write_after_faults.answered > 0 && std::ranges::none_of(record.findings, &Finding::ends_run))
    return "this type of object may correctly reject updates";
  return record.findings.empty() ? "the run did not end with a successful update" : "the servers had already failed";
}

void FaultProfiles::survey_servers(Survey& survey, Scenario calm, bool real_time) const {
  if (slowest_ == 0) slowest_ = real_time ? scale_ / 4 : time_given_or("slowest", [&] { return survey.slowest_sync(calm, scale_); });
  // With these settings, one of the following runs shares its cluster start with the run that pauses minorities.
  const Scenario drawn = of_seed(1).scenario;
  calm.settle = drawn.settle, calm.liveness = drawn.liveness;
  const auto lists = [&](std::string_view setting, std::string_view value) {
    return std::ranges::any_of(test_.given.lists, [&](const auto& list) {
      return list.first == setting && (value.empty() || std::ranges::count(list.second, value) > 0);
    });
  };
  const bool asks_for_cas = calm.workload.cas > 0 || lists("cas-ratio", "");
  if (!fixed_.contains("object") && !asks_for_cas && calm.workload.transaction_max == 1) {
    Survey::Ability appends;
    draws_lists_ = is_given_or("lists", [&] { return (appends = survey.appends(calm, scale_)).has_it; });
    if (!draws_lists_ && test_.given.calibration.contains("lists")) {
      remarks_.push_back(
          {kNoLists,
           "the configured calibration has \"lists=no\", so the swarm uses only registers, where most lost writes go undetected"});
    } else if (!draws_lists_ && survey.has_run()) {
      remarks_.push_back({kNoLists,
                          "calibration could not append to a list and read it back, so the swarm uses only registers, where most lost "
                          "writes go undetected. Implement append in the client (docs/clients.md), or set \"object\" to \"register\""});
    }
    if (!appends.trouble.empty()) remarks_.push_back({"append-failed", "when calibration tried an append, " + appends.trouble});
  }
  const bool registers = calm.workload.has_registers() || lists("object", "register");
  calm.workload.object.clear();
  if (!fixed_.contains("cas-ratio") && registers) {
    Survey::Ability cas;
    lacks_cas_ = !is_given_or("cas", [&] { return (cas = survey.cas(calm)).has_it; });
    if (!cas.trouble.empty())
      remarks_.push_back(
          {"no-cas",
           "compare-and-set (cas) did not work, so the swarm does not use it; fix cas, or set \"cas-ratio\" to 0. During calibration, " +
               cas.trouble});
  }
  if (lacks_cas_ || !registers) fixed_.insert("cas-ratio");

  // Lists begin at boot without this. The survey must read every register that a run may have.
  if (real_time || draws_lists_ || !registers || fixed_.contains("opening-reads") || lists("keys", "")) return;
  const bool has_many_keys = std::ranges::count(shapes_for(test_, calm.workload), Shape::many_keys) > 0;
  if (!fixed_.contains("keys")) calm.workload.keys = has_many_keys ? kManyKeys : kDrawnKeysMax;
  starts_empty_ = calm.workload.is_plain() && is_given_or("empty", [&] { return survey.starts_empty(calm); });
}

}  // namespace clio::run

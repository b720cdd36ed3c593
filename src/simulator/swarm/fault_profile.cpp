// Swarm testing (Groce et al., ISSTA 2012). A run with every fault at one rate hides many bugs, because one fault undoes what another has
// prepared. So each seed leaves some kinds out, and draws the rates of the others over orders of magnitude. What one seed draws is a
// fault profile.
//
// All times are multiples of the swarm's scale, which is about as long as a failover takes. A ratio whose range begins below 0 is 0 in
// some profiles. The bounds are judgements, and their comments give the reasons. round_odds.cpp has those of rounds.
//
// Each kind draws from a stream of its own, so leaving one out changes little else. The kinds are dealt out over a few profiles at a time,
// so the first eight seeds meet all of them.
//
// Tested by tests/testing/search/swarm_test.cpp.
#include "src/simulator/swarm/fault_profile.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "checker/support/assert.hpp"
#include "src/simulator/scenario/deal.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/simulator/swarm/episodes.hpp"

namespace clio::run {
namespace {

// Of each 16 seeds, three have faults by the clock, and the others are played in rounds. The first two of these share all kinds out. The
// included store has seven by the clock, because only those lose and reorder single messages.
constexpr std::uint64_t kCycle = 16, kFirstByClock = 2, kSecondByClock = 6, kThirdByClock = 12;
// Where rounds are rare, only this one has them, and most others have a focus.
constexpr std::uint64_t kRareRounds = 8;
// This one has rounds of single operations. Without a leader, so has each seed that is even or a multiple of three.
constexpr std::uint64_t kSingleOperations = 14;
// With versions, two more have an upgrade and no fault.
constexpr std::uint64_t kRollingUpgrade = 3, kUpgradeAtOnce = 7;
constexpr std::size_t kProfilesOfDeal = 4;  // in a swarm without rounds
constexpr double kShareOfAll = 0.1;         // of the profiles by the clock
constexpr Fault::Kind kDeposingKinds[] = {Fault::Kind::crash, Fault::Kind::partition, Fault::Kind::pause, Fault::Kind::clog};
// A queue repeats the job of a dead worker only after a lease, a periodic check and a pause before the next try.
constexpr Time kLivenessOfApplication = 180 * kSecond;
constexpr Time kLongestSetting = 3600 * kSecond;

bool can_play_rounds(const Scenario& scenario) {
  return scenario.faults.swarm->allows(kRoundsName) && scenario.nodes > 1 && !scenario.cluster().targets().empty();
}

/// Precondition: the list was checked when it was read.
void set_checked(Faults& faults, std::string_view list) {
  const bool is_valid = list.empty() || set_faults(faults, list);
  CLIO_ASSERT(is_valid);
}

Time scale_of_profile(const Swarm& swarm, std::uint64_t seed) {
  return swarm.scale_min == 0 ? swarm.scale : Random(seed).fork(kProfile).fork(hash_of("scale")).across(swarm.scale_min, swarm.scale);
}

bool is_calm_upgrade_of(const Swarm& swarm, std::uint64_t seed) {
  return swarm.find(kVersionsName) != nullptr && !swarm.only_rounds &&
         (seed % kCycle == kRollingUpgrade || seed % kCycle == kUpgradeAtOnce);
}

/// Usually the odd seeds have episodes. If the user's faults take the even seeds, some odd ones are left for rounds. An application has a
/// cycle of focuses, and an odd period lets each of them have its turn.
bool is_turn_of_episodes(const Swarm& swarm, std::uint64_t seed) {
  const std::uint64_t period = swarm.has_rare_rounds() ? 5 : swarm.names_timed_fault() ? 4 : 2;
  return swarm.has_episodes() && seed % period == 1 && !is_calm_upgrade_of(swarm, seed);
}

/// Episodes rely on the clock, so their runs have no faults at random times. Each run omits some of the episodes' own faults.
Faults faults_of_episodes(const Swarm& swarm, const Faults& of_start, Random random) {
  Faults faults{.skew_max = of_start.skew_max, .drift_ppm = of_start.drift_ppm, .sync = of_start.sync, .forgets = of_start.forgets};
  if (faults.forgets != 0) faults.kills = 0.5;
  if (all_faults_of(swarm).clock_jump > 0) faults.clock_jump = 2 * kSecond;
  for (const std::string& item : swarm.fixed_items()) set_checked(faults, item);
  faults.swarm = swarm;
  faults.calm = of_start.calm, faults.preempts = of_start.preempts, faults.threads_for = of_start.threads_for;
  EpisodeOdds& odds = faults.episodes.emplace();
  if (swarm.spread != 0) odds.step = 2 * swarm.spread;
  if (random.chance(0.8) && swarm.allows("crash") && !swarm.has_fixed_length()) odds.restart = std::max(swarm.scale, 2 * odds.step);
  if (random.chance(0.8) && swarm.allows("clock")) odds.clock_jump = faults.clock_jump;
  if (random.chance(0.25) && swarm.allows("reset")) odds.resets = 0.1;
  if (!swarm.allows("reordering")) odds.overtaking = 0;
  if (swarm.is_of_store()) odds.timeout = 2 * kSecond;
  if (swarm.allows("hold") && !swarm.is_of_store()) odds.holds = EpisodeOdds::Holds::queue;
  odds.moves = swarm.episodes == Swarm::Episodes::moving;
  return faults;
}

/// Replaces the faults and the workload that were drawn for the seed, unless the user's duration leaves no time for an episode.
Scenario with_episodes(const Scenario& drawn, const SettingNames& fixed) {
  const std::size_t operations = drawn.faults.swarm->is_of_store() ? 1200 : 400;
  constexpr Time kDurationMax = 300 * kSecond;  // idle servers cost time too
  Scenario scenario = drawn;
  scenario.faults = faults_of_episodes(*drawn.faults.swarm, drawn.faults, Random(drawn.seed).fork(kProfile).fork(hash_of("episodes")));
  scenario.workload.on_demand = false;
  if (!fixed.contains("ops")) scenario.workload.operations = operations;
  if (!fixed.contains("duration")) scenario.duration = kDurationMax;
  const Episodes episodes = draw_episodes(scenario);
  if (!fixed.contains("duration")) scenario.duration = episodes.duration;
  return episodes.plan.empty() ? drawn : scenario;
}

class ProfileDraw {
 public:
  ProfileDraw(const Scenario& scenario, std::uint64_t seed)
      : swarm_(*scenario.faults.swarm),
        scale_(scale_of_profile(swarm_, seed)),
        slowest_(swarm_.scale_min == 0 ? swarm_.slowest_sync() : std::min(swarm_.slowest_sync(), scale_ / 4)),
        nodes_(scenario.nodes),
        can_play_(can_play_rounds(scenario)),
        seed_(seed),
        random_(Random(seed).fork(kProfile)) {
    if (!has_rounds() && !is_calm_upgrade() && !is_for_named_faults()) focus_ = focus_of(swarm_, scenario.cluster(), seed);
  }

  [[nodiscard]] bool has_rounds() const {
    const std::uint64_t place = seed_ % kCycle;
    if (is_for_named_faults()) return false;
    if (swarm_.has_rare_rounds()) return can_play_ && place == kRareRounds;
    const bool is_by_clock = swarm_.is_of_store() ? place % 4 >= 2 && place != kSingleOperations
                                                  : place == kFirstByClock || place == kSecondByClock || place == kThirdByClock;
    return can_play_ && !is_calm_upgrade() && (swarm_.only_rounds || !is_by_clock);
  }
  [[nodiscard]] bool has_single_operations() const {
    const std::uint64_t turn = swarm_.has_episodes() ? seed_ / 2 : seed_;
    return has_rounds() && (seed_ % kCycle == kSingleOperations || (swarm_.is_leaderless && (turn % 2 == 0 || turn % 3 == 0)));
  }
  /// Whether this is the profile of `--faults all`.
  [[nodiscard]] bool is_all() const { return !has_rounds() && !focus_ && !is_calm_upgrade() && stream("all").chance(kShareOfAll); }

  [[nodiscard]] Faults faults() {
    if (is_all()) {
      faults_ = all_faults_of(swarm_);
    } else if (is_calm_upgrade()) {
      faults_.commands = {kVersionsName};
      // The cluster recovers from each restart before the next, as in a careful upgrade.
      faults_.command_every = faults_.command_for = stream("own commands").across(2 * scale_, 4 * scale_);
      faults_.upgrades_at_once = seed_ % kCycle == kUpgradeAtOnce;
      faults_.down_max = faults_.upgrades_at_once ? static_cast<std::uint32_t>(nodes_) : 1;
    } else if (focus_) {
      draw_disks_and_clocks();
      draw_commands();
      add_focus(faults_, *focus_);
      // A killed process closes its connections, and its host refuses new ones. A power failure is as silent as a partition.
      if (swarm_.allows("disk")) faults_.kills = 0.85;
      faults_.down_max = static_cast<std::uint32_t>(nodes_);
    } else {
      draw_network();
      draw_disks_and_clocks();
      draw_commands();
      has_rounds() ? draw_rounds() : draw_recurring();
      // A missing sync shows only if a majority may be down, so most profiles allow that. Lost disks never come with it, because only data
      // that a minority has lost can be had again.
      const bool replaces = faults_.replace_every != 0;
      if (!replaces && stream("down").chance(0.85)) faults_.down_max = static_cast<std::uint32_t>(nodes_);
    }
    // The user has asked for it, so each profile has it. Most races need another request in their window, and some a new leader.
    if (swarm_.allows("threads")) faults_.preempts = 1, faults_.threads_for = stream("threads").across(1 + scale_ / 8, 2 * scale_);
    for (const std::string& item : swarm_.fixed_items()) set_checked(faults_, item);
    faults_.swarm = swarm_;
    return faults_;
  }

  void draw_workload(Scenario& scenario, const SettingNames& fixed, std::int64_t operations_max) const {
    Random random = stream("workload");
    const auto draw = [&](std::string_view name, auto& setting, auto value) {
      if (!fixed.contains(name)) setting = value;
    };
    Workload& workload = scenario.workload;
    // Three clients can overlap a write with two reads, and more than eight make the check slow. One must reach each majority.
    draw("clients", workload.sessions, std::max(static_cast<std::size_t>(random.across(3, 8)), majority(nodes_)));
    // With keys in turn, a lost write is read before the next one hides it. Few keys give more conflicts.
    draw("rotate-keys", workload.rotates, random.chance(0.6) && !fixed.contains("skew") && workload.object != "list");
    // Each client reads each key before and after the run.
    const Time keys = workload.rotates ? random.across(4, static_cast<Time>(kDrawnKeysMax / workload.sessions)) : random.across(1, 4);
    draw("keys", workload.keys, static_cast<std::size_t>(keys));
    if (workload.one_writer) {
      // A client with few keys soon reads what it has written. A second key shows the order of its writes.
      draw("rotate-keys", workload.rotates, false);
      draw("keys", workload.keys, std::min(kDrawnKeysMax, workload.sessions * static_cast<std::size_t>(random.between(1, 2))));
    }
    // A violation needs both an update and a read.
    draw("read-ratio", workload.reads, random.hundredths_between(0.2, 0.8));
    // Every second profile has no compare-and-set, because most of them fail under contention and change nothing.
    draw("cas-ratio", workload.cas, random.hundredths_between(0.05, 0.6) * static_cast<double>(dealt("cas-ratio", seed_ - 1, 2)));
    // A third of the profiles have hot keys, and about as many have requests without a pause between them.
    draw("skew", workload.skew, std::max(0.0, random.hundredths_between(-4, 2)));
    draw("bursts", workload.bursts, std::max(0.0, random.hundredths_between(-1, 0.6)));
    if (focus_) draw("bursts", workload.bursts, 0.0);
    // Most locks and jobs belong to updates.
    if (focus_ && focus_->kind == Focus::Kind::after_answers)
      draw("read-ratio", workload.reads, stream("reads").hundredths_between(0.2, 0.4));

    // The operations are spread over the run's length. With fewer than a hundred, most faults would meet none.
    const auto length = static_cast<double>(fixed.contains("duration") || is_all() ? scenario.duration : calm_length());
    const double pausing = std::max(0.05, 1 - workload.bursts) / static_cast<double>(workload.sessions);
    const double to_fill_it = length / pausing / static_cast<double>(std::max(workload.think, kMillisecond));
    const bool has_slow_links = focus_ && focus_->kind == Focus::Kind::slow_links;  // races need many tries
    const Time operations = has_slow_links ? 3 * operations_max / 2 : random.across(100, operations_max);
    draw("ops", workload.operations,
         static_cast<std::size_t>(fixed.contains("think") ? std::clamp(to_fill_it, 20.0, fixed.contains("duration") ? 1e6 : 1e3)
                                                          : static_cast<double>(operations)));
    const double pauses = pausing * static_cast<double>(std::max<std::size_t>(1, workload.operations));
    draw("think", workload.think, std::min(kLongestSetting, static_cast<Time>(length / pauses)));
    // Operations that wait for faults make a run longer.
    const double expected = std::max(length * (has_slow_links ? 4 : 1), pauses * static_cast<double>(workload.think));
    draw("duration", scenario.duration, static_cast<Time>(std::min<double>(kLongestSetting, 3 * expected)));
    draw("on-demand", workload.on_demand, has_rounds() && !fixed.contains("ops") && !fixed.contains("think") && !fixed.contains("bursts"));
    if (workload.on_demand) {
      constexpr std::size_t kCallsMax = 2000;
      draw("ops", workload.operations, kCallsMax);
      // Rounds add reads of their own, so the drawn calls are mostly updates.
      draw("read-ratio", workload.reads, random.hundredths_between(0.05, 0.6));
      // It takes several reads to show what an interrupted update has left behind.
      if (has_single_operations()) draw("read-ratio", workload.reads, random.hundredths_between(0.55, 0.8));
      draw("duration", scenario.duration, std::min(kLongestSetting, 500 * scale_));
    }
    const bool is_application = swarm_.has_rare_rounds() && scenario.roles.size() > 1;
    // A correct store must not fail for being slow to recover, so these are generous. All profiles of a start must share them.
    draw("settle", scenario.settle, std::max(scenario.settle, 2 * swarm_.scale));
    draw("liveness", scenario.liveness, std::max({scenario.liveness, 30 * swarm_.scale, is_application ? kLivenessOfApplication : 0}));
  }

  /// The number of keys belongs to the start, so one of them is made busy by its skew.
  void draw_busy_key(Workload& workload, const SettingNames& fixed) const {
    constexpr double kSkew = 6;
    const bool needs_one = (focus_ && focus_->has_busy_key) || (has_single_operations() && workload.on_demand);
    const bool has_one = needs_one || (swarm_.allows("threads") && stream("busy key").chance(0.5));
    if (!has_one || fixed.contains("skew") || (fixed.contains("rotate-keys") && workload.rotates)) return;
    workload.rotates = false;
    workload.skew = kSkew;
    if (focus_ && focus_->kind == Focus::Kind::slow_links && !fixed.contains("one-writer")) workload.one_writer = false;
  }

 private:
  [[nodiscard]] Random stream(std::string_view name) const { return random_.fork(hash_of(name)); }

  [[nodiscard]] bool is_for_named_faults() const { return seed_ % 2 == 0 && swarm_.names_timed_fault(); }

  [[nodiscard]] bool is_calm_upgrade() const { return is_calm_upgrade_of(swarm_, seed_); }

  /// How long the operations take if no fault holds them up. That is enough for a few failovers, and an upgrade has time for each node.
  [[nodiscard]] Time calm_length() const {
    if (focus_) return focus_->run_length;
    return is_calm_upgrade() ? static_cast<Time>(12 * nodes_) * scale_ : stream("length").across(8 * scale_, 48 * scale_);
  }

  /// The kind's stream, if this profile has the kind.
  [[nodiscard]] std::optional<Random> having(std::string_view name, double share) const {
    Random random = stream(name);
    const bool is_drawn = random.chance(share);
    if (swarm_.names(name) && seed_ % 2 == 0) return random;
    return swarm_.find(name) != nullptr && is_dealt(name, share).value_or(is_drawn) ? std::optional(random) : std::nullopt;
  }

  /// Nothing if this profile takes no part in a deal.
  [[nodiscard]] std::optional<bool> is_dealt(std::string_view name, double share) const {
    const std::uint64_t place = seed_ % kCycle;
    const bool are_few = can_play_ || (swarm_.has_rare_rounds() && !swarm_.has_fixed_pace() && nodes_ > 1);  // the profiles with a mix
    if (are_few && (swarm_.only_rounds || (place != kFirstByClock && place != kSecondByClock))) return std::nullopt;
    const std::size_t profiles = are_few ? 2 : kProfilesOfDeal;
    const std::uint64_t turn = are_few ? seed_ / kCycle * 2 + (place == kFirstByClock ? 0 : 1) : seed_ - 1;
    return static_cast<long>(dealt(name, turn, profiles)) < std::max(1L, std::lround(share * static_cast<double>(profiles)));
  }

  void draw_network() {
    // Old datagrams are duplicates that were held up. They crowd out other packets, so half of the profiles have none.
    if (swarm_.allows("duplication") && swarm_.allows("hold") && !swarm_.is_of_store())
      faults_.old_duplicates = stream("old duplicates").chance(0.5) ? 1 : 0;
    // From hardly any delay to the most with which the store still serves.
    if (auto random = having("delay", 0.5)) faults_.lag = random->across(1 + slowest_ / 125, slowest_ / 2);
    for (const FaultType& type : fault_table()) {
      std::optional<Random> random = type.chance.ratio == nullptr ? std::nullopt : having(type.name, type.chance.of_profiles);
      if (!random) continue;
      // A short gate may have only this profile with the kind, and few messages.
      const std::int64_t least = seed_ % kCycle <= kSecondByClock && !has_rounds() ? type.chance.most / 2 : type.chance.least;
      faults_.*type.chance.ratio = static_cast<double>(random->across(least, type.chance.most)) / 1000;
      // The longest delay lets a message of one leader arrive under the next.
      if (type.chance.ratio == &Faults::reordering) faults_.reordering_max = random->across(1 + scale_ / 50, scale_);
    }
  }

  /// What the subject's disks and clocks can do at all shows in what their names set.
  void draw_disks_and_clocks() {
    // A power failure finds all that a kill finds, and more. So most profiles have them, and few of their crashes are only kills.
    if (auto random = having("disk", 0.9)) {
      set_checked(faults_, swarm_.find("disk")->usual);
      // A slow sync widens the moment in which a crash loses something.
      if (random->chance(0.8)) faults_.slow_sync = random->across(1 + slowest_ / 50, slowest_);
      faults_.torn = random->hundredths_between(0, 1);
      if (faults_.kills > 0) faults_.kills = std::max(0.0, random->hundredths_between(-0.4, 0.6));
    }
    // Only stores with leases or timestamps mind the clock. Its errors range from well below a lease to far above one.
    if (auto random = having("clock", 0.3)) {
      set_checked(faults_, swarm_.find("clock")->usual);
      faults_.skew_max = random->across(1 + scale_ / 10, 30 * scale_);
      if (faults_.clock_every == 0) return;
      faults_.clock_every = random->across(scale_, 10 * scale_);
      faults_.clock_for = random->across(scale_, 10 * scale_);
      faults_.clock_jump = random->across(scale_, 30 * scale_);
    }
  }

  /// Faults come from once in each failover to once in a short run. One ends, on average, before the next of its kind begins.
  void draw_pace(const FaultType& type, Random random) {
    if (type.kind == Fault::Kind::crash) set_checked(faults_, swarm_.find(type.name)->usual);  // which aims some crashes
    const Time every = faults_.*type.pace.every = random.across(scale_, 8 * scale_);
    if (type.pace.length != nullptr) faults_.*type.pace.length = random.across(1 + every / 10, every);
    // A clog may or may not outlast an election, a stall always does, and a slow node keeps answering.
    if (type.kind == Fault::Kind::clog) faults_.clog_delay = random.across(1 + scale_ / 20, 2 * scale_);
    if (type.kind == Fault::Kind::stall) faults_.stall_takes = random.across(2 * scale_, 6 * scale_);
    if (type.kind == Fault::Kind::slow) faults_.slow_step = random.across(1 + scale_ / 500, 1 + scale_ / 30);
  }

  void draw_recurring() {
    // A profile has at least one of the faults that can depose a leader. It has few others, so that the store still serves.
    std::vector<std::string_view> deposing;
    for (const Fault::Kind kind : kDeposingKinds) {
      if (swarm_.find(name_of(kind)) != nullptr) deposing.push_back(name_of(kind));
    }
    const std::string_view certain = deposing.empty() ? "" : stream("certain").one_of(deposing);
    for (const FaultType& type : fault_table()) {
      if (type.pace.every == nullptr || type.kind == Fault::Kind::clock) continue;
      const double share = type.name == certain ? 1 : std::count(deposing.begin(), deposing.end(), type.name) > 0 ? 0.5 : 0.25;
      if (const std::optional<Random> random = having(type.name, share)) draw_pace(type, *random);
    }
    // A client that stays with a deposed leader shows its stale reads. Crashes of several nodes at once show missing syncs.
    if (auto random = having("with-clients", 0.5)) faults_.with_clients = random->hundredths_between(0.3, 1);
    Random together = stream("together");
    faults_.together = std::clamp(together.hundredths_between(-0.6, 1.4), 0.0, 0.9);
  }

  /// The user has asked for these, so most profiles have each. An undo comes before or after a failover.
  void draw_commands() {
    for (const Swarm::Kind& kind : swarm_.kinds) {
      const double share = seed_ == 1 ? 1 : kind.name == kVersionsName ? 0.9 : 0.8;  // a gate may have only one seed
      if (kind.own && having(kind.name, share)) faults_.commands.push_back(kind.name);
    }
    if (faults_.commands.empty()) return;
    Random random = stream("own commands");
    faults_.command_every = random.across(scale_, 10 * scale_);
    faults_.command_for = random.across(1 + scale_ / 4, 4 * scale_);
  }

  void draw_rounds() {
    // Without connections, a reset only loses the messages that wait.
    const auto allows = [&](std::string_view kind) { return swarm_.allows(kind == "reset" && swarm_.is_of_store() ? "loss" : kind); };
    const auto has = [&](const char* name) { return std::count(faults_.commands.begin(), faults_.commands.end(), name) > 0; };
    const RoundBounds bounds{.time_scale = scale_,
                             .round_trip_min = faults_.delay_min + faults_.delay_mean,
                             .sync_max = swarm_.slowest == 0 && swarm_.is_of_store() ? scale_ / 12 : slowest_,  // as for servers
                             .allows = allows,
                             .changes_members = has(kMembersName),
                             .changes_versions = has(kVersionsName)};
    Random random = stream("odds");
    RoundOdds& odds = faults_.rounds.emplace(draw_round_odds(bounds, random));
    draw_odds_of_changes(odds, bounds, stream("odds of changes"));
    if (has_single_operations()) draw_odds_of_operations(odds, bounds, stream("odds of operations"));
    if (swarm_.is_of_store()) draw_odds_of_store(odds, stream("odds of store"));
    // A lost packet only stalls its connection, and rounds do that better.
    faults_.loss = faults_.reordering = 0;
    faults_.lag = allows("delay") ? odds.round_trip / 2 : 0;
    // A sync outlasts a packet, so that an answer which was sent too early arrives before the crash.
    faults_.slow_sync = allows("disk") ? random.across(odds.round_trip, 4 * odds.round_trip) : 0;
  }

  const Swarm swarm_;
  const Time scale_, slowest_;
  const std::size_t nodes_;
  const bool can_play_;  ///< in rounds
  const std::uint64_t seed_;
  const Random random_;
  std::optional<Focus> focus_;
  Faults faults_;
};

}  // namespace

void draw_profile(Scenario& scenario, const SettingNames& fixed, Shape shape, std::int64_t operations_max) {
  Workload& workload = scenario.workload;
  if (shape == Shape::one_writer) workload.one_writer = true;
  // What the start uses is drawn from its seed (same_past.cpp).
  ProfileDraw of_start(scenario, scenario.seed_of_start()),
      own(scenario, scenario.fewer_rounds ? scenario.fewer_rounds->profile_seed : scenario.seed);
  Scenario start = scenario;
  of_start.draw_workload(start, fixed, operations_max);
  workload.sessions = start.workload.sessions, workload.keys = start.workload.keys, workload.rotates = start.workload.rotates;
  if (shape == Shape::many_keys) {
    // Each key costs each client two reads, so the keys are bounded like the operations.
    const auto updates = static_cast<std::int64_t>(static_cast<double>(start.workload.operations) * (1 - start.workload.reads));
    const std::size_t fewest = fixed.contains("ops") ? std::clamp<std::size_t>(workload.operations / 2, 1, kManyKeys) : kManyKeys;
    workload.keys = std::max(fewest, static_cast<std::size_t>(std::min(updates, operations_max)));
    workload.rotates = true;
  }
  const bool is_for_episodes = is_turn_of_episodes(*scenario.faults.swarm, scenario.seed);
  if (is_for_episodes || (scenario.faults.swarm->has_episodes() && scenario.start_seed)) {  // other runs may share the start
    constexpr std::size_t kKeysOfChain = 4;
    if (!fixed.contains("clients")) workload.sessions = std::max(workload.sessions, nodes_of_episodes(scenario.cluster()).size);
    if (!fixed.contains("keys")) workload.keys = std::max(workload.keys, kKeysOfChain);
  }
  SettingNames settled = fixed;
  settled.insert({"clients", "keys", "rotate-keys"});
  own.draw_workload(scenario, settled, operations_max);
  if (shape != Shape::many_keys) own.draw_busy_key(workload, fixed);

  const Faults first = of_start.faults(), all = all_faults_of(*scenario.faults.swarm);
  Faults& faults = scenario.faults = own.faults();
  faults.skew_max = first.skew_max, faults.drift_ppm = first.drift_ppm, faults.sync = first.sync, faults.forgets = all.forgets;
  if (faults.rounds && scenario.fewer_rounds) faults.rounds->rounds = scenario.fewer_rounds->rounds;
  // The first updates succeed in peace, so that the faults have something to take.
  if (faults.swarm->slowest != 0 && workload.opening_reads) faults.calm = 3 * faults.swarm->scale;
  if (is_for_episodes && suits_episodes(scenario)) scenario = with_episodes(scenario, fixed);
}

Faults all_faults_of(const Swarm& swarm) {
  Faults faults;
  for (const Swarm::Kind& kind : swarm.kinds) {
    set_checked(faults, kind.usual);
    if (kind.own) faults.commands.push_back(kind.name);
  }
  for (const std::string& item : swarm.fixed_items()) set_checked(faults, item);
  return faults;
}

void add_asked(const Scenario& scenario, bool managed, FaultEffects& effects) {
  const std::optional<Swarm>& swarm = scenario.faults.swarm;
  const Faults all = swarm ? all_faults_of(*swarm) : scenario.faults;
  const bool has_rounds = swarm && can_play_rounds(scenario);
  std::vector<Fault::Kind> kinds = recurring_kinds(all, managed);
  if (has_rounds && !swarm->has_rare_rounds()) kinds.push_back(Fault::Kind::round);
  if (has_rounds && swarm->only_rounds) {
    std::erase(kinds, Fault::Kind::partition);
    std::erase(kinds, Fault::Kind::clog);
  }
  // Servers need not sync at all, and rounds have restarts and stalls in few profiles. So these are missed only if the list names them.
  const auto is_optional = [&](Fault::Kind kind) { return type_of(kind).is_late && !swarm->list.contains(name_of(kind)); };
  if (swarm) std::erase_if(kinds, is_optional);
  add_asked(kinds, effects);
  for (const std::string& name : all.commands) effects.try_emplace(name);
  if (has_power_failures(all)) effects.try_emplace(kPowerFailures);
  for (const FaultType& type : fault_table()) {
    const bool is_left_out = has_rounds && swarm->only_rounds && (type.name == "loss" || type.name == "reordering");
    if (type.chance.ratio != nullptr && all.*type.chance.ratio > 0 && !is_left_out) effects.try_emplace(std::string(type.name));
  }
}

std::vector<std::string_view> lasting_kinds(const Faults& faults) {
  const Faults none;
  const auto is_set = [&](const FaultMember& member) {
    return member.lasts && std::visit([&](auto field) { return faults.*field != none.*field; }, member.field);
  };
  std::vector<std::string_view> names;
  for (const FaultType& type : fault_table()) {
    const bool is_counted =
        type.kind == Fault::Kind::threads || type.chance.ratio != nullptr || (type.pace.every != nullptr && faults.*type.pace.every != 0);
    if (!is_counted && std::ranges::any_of(type.members, is_set)) names.push_back(type.name);
  }
  return names;
}

Faults lasting_faults(const Faults& faults) {
  Faults lasting;
  for (const FaultMember* member : fault_members()) {
    if (member->lasts) std::visit([&](auto field) { lasting.*field = faults.*field; }, member->field);
  }
  return lasting;
}

}  // namespace clio::run

// A drawn run is cut into epochs. In each, a node gets traps at a random share of its sites, and a trap holds at most one thread. So a site
// that runs once is as likely as one that runs all the time. The share follows the arrivals, and needs no calibration.
//
// A trap becomes a fault only when it holds a thread, which is after that fault's beginning. So FaultRunner cannot have these. A drawn run
// and its replay are alike because both release threads at one rank, in the order of their arrival.
//
// Tested by tests/races.
#include "src/simulator/servers/held_threads.hpp"

#include <algorithm>
#include <set>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/run/in_history.hpp"
#include "src/simulator/scenario/time_units.hpp"

namespace clio {
namespace {

constexpr std::ptrdiff_t kHeldOnNodeMax = 2;  // Go has one more processor
constexpr std::uint64_t kTrapsMax = 128;      // in an epoch, of one kind in one file
constexpr run::Time kEpochMin = 20 * run::kMillisecond;

}  // namespace

void HeldThreads::plan() {
  if (traps_ == nullptr) return;
  if (config_.schedule) {
    planned_ = *config_.schedule;
    std::erase_if(planned_, std::not_fn(&run::Fault::holds_thread));
    for (auto& [number, one] : armed_) one.fault = planned_.at(number);
    for (auto& [number, one] : holds_) one.fault = planned_.at(number);
  } else if (config_.faults.threads_for > 0) {
    random_ = run::Random(config_.seed).fork(run::hash_of("threads"));
    next_epoch_ = config_.faults.calm;
  }
  set_alarm();
}

void HeldThreads::heal() {
  is_healed_ = true;
  alarm_.cancel();
  // A replay heals only after its last fault.
  for (Hold* one : in_order_) {
    if (one->is_generated()) one->fault.until = std::min(one->fault.until, events_.now());
  }
  for (const Hold* one : std::exchange(holding_, {})) traps_->remove(one->trap);
  for (const auto& [number, one] : std::exchange(armed_, {})) traps_->remove(one.trap);
}

void HeldThreads::set_alarm() {
  std::optional<run::Time> next = begun_ < planned_.size() ? planned_[begun_].at : next_epoch_;
  const auto by = [&next](run::Time time) { next = std::min(time, next.value_or(time)); };
  for (const auto& [number, one] : armed_) by(one.fault.until);
  for (const Hold* one : holding_) by(one->fault.until);
  if (!next || is_healed_) return alarm_.cancel();
  alarm_.planned_at(*events_.began() + *next, kRanksOfSessions - 2, [this, now = *next] { advance_to(now); });
}

void HeldThreads::advance_to(run::Time now) {
  for (Hold* one : holding_) {
    // Such a node learns of a new leader only afterwards, and the other threads must act on that first.
    if (one->fault.until <= now && one->is_generated() && !one->is_over && is_apart_(one->fault.node()))
      one->fault.until = std::min(now + one->length, config_.duration);
    if (one->fault.until <= now) traps_->remove(one->trap);
  }
  std::erase_if(holding_, std::mem_fn(&Hold::is_over));
  std::erase_if(armed_, [&](const auto& entry) {
    if (entry.second.fault.until <= now) traps_->remove(entry.second.trap);
    return entry.second.fault.until <= now;
  });
  while (begun_ < planned_.size() && planned_[begun_].at <= now) arm(planned_[begun_]);
  if (next_epoch_ == now) draw_epoch(now);
  set_alarm();
}

void HeldThreads::draw_epoch(run::Time now) {
  if (now >= config_.duration) return next_epoch_.reset();
  const run::Time usual = std::max(kEpochMin, config_.faults.threads_for);
  next_epoch_ = std::min(config_.duration, now + random_.between(usual / 2, 3 * usual / 2));
  // Most races have a lock or an atomic instruction in their window.
  for (const run::Node node : config_.cluster().targets())
    draw_traps({.kind = run::Fault::Kind::threads, .at = now, .until = *next_epoch_, .nodes = {node}}, random_.chance(0.75));
}

void HeldThreads::draw_traps(run::Fault fault, bool at_locks) {
  Share& share = shares_[{fault.node(), at_locks}];
  const std::uint64_t arrivals = std::exchange(share.arrivals, 0);
  share.one_in = arrivals > 2    ? (share.one_in * arrivals + 1) / 2
                 : arrivals == 0 ? std::max<std::uint64_t>(1, share.one_in * 2 / 3)
                                 : share.one_in;
  std::set<std::pair<std::string, std::uint64_t>> drawn;
  for (const tracer::Sites* sites : traps_->sites(static_cast<tracer::HostId>(index(fault.node())))) {
    const std::vector<std::uint64_t>& all = at_locks ? sites->locks : sites->others;
    for (std::uint64_t left = std::min(kTrapsMax, (all.size() + random_.below(share.one_in)) / share.one_in); left > 0; --left)
      drawn.emplace(sites->file, random_.one_of(all));
  }
  for (const auto& site : drawn) {
    std::tie(fault.name, fault.address) = site;
    // Where all locks share a site, the first arrival would always be the first lock of a request.
    fault.skip = random_.chance(0.5) ? 0 : static_cast<std::uint32_t>(random_.across(1, 15));
    arm(fault, random_.across(1 + config_.faults.threads_for / 16, config_.faults.threads_for), &share);
  }
}

void HeldThreads::arm(const run::Fault& fault, run::Time length, Share* share) {
  const std::size_t number = begun_++;
  tracer::Trap trap{static_cast<tracer::HostId>(index(fault.node())), fault.name, fault.address, fault.skip};
  trap.reached = [this, number, share](const std::function<std::string()>& place) {
    if (share != nullptr) ++share->arrivals;
    return hold(number, place);
  };
  trap.ended = events_.guarded([this, number] {
    Hold& one = holds_.at(number);
    one.told.to = events_.now();
    one.is_over = true;
    trace(one);
  });
  armed_[number] = {fault, traps_->set(std::move(trap)), length};
}

/// False if the thread is to go on.
bool HeldThreads::hold(std::size_t number, const std::function<std::string()>& place) {
  Armed armed = armed_.extract(number).mapped();
  const auto is_on_node = [&](const Hold* other) { return !other->is_over && other->fault.nodes == armed.fault.nodes; };
  if (armed.is_generated()) {
    if (std::ranges::count_if(holding_, is_on_node) >= kHeldOnNodeMax) return false;
    armed.fault.until = std::min(events_.now() + armed.length, config_.duration);
  }
  Hold& one = holds_[number] = {armed, {.fault = armed.fault, .from = events_.now(), .place = config_.trace ? place() : ""}};
  in_order_.push_back(&one);
  holding_.push_back(&one);
  trace(one);
  set_alarm();
  return true;
}

void HeldThreads::trace(const Hold& hold) {
  const std::string label = "paused thread at " + (hold.told.place.empty() ? site_of(hold.fault) : hold.told.place);
  const std::string text = label + " on " + node_name(hold.fault.node(), config_.roles) + " from " + std::to_string(hold.told.from);
  if (hold.is_over) return events_.trace({.what = run::TraceEvent::What::healed, .text = text});
  events_.trace(
      {.what = run::TraceEvent::What::fault, .text = text, .kind = name_of(hold.fault.kind), .nodes = hold.fault.nodes, .label = label});
}

void HeldThreads::add_sites(run::Coverage& coverage) const {
  const run::Cluster cluster = config_.cluster();
  for (const run::Node node : cluster.targets()) {
    run::SiteCoverage& sum = coverage.sites[cluster.has_roles() ? cluster.group_of(node).role->name : "server"];
    const std::vector<const tracer::Sites*> files = traps_->sites(static_cast<tracer::HostId>(index(node)));
    std::uint64_t locks = 0, others = 0;
    for (const tracer::Sites* sites : files) locks += sites->locks.size(), others += sites->others.size();
    sum.locks = std::max(sum.locks, locks), sum.others = std::max(sum.others, others);
    for (const Hold* one : in_order_) {
      const auto has_lock = [&](const tracer::Sites* sites) {
        return sites->file == one->fault.name && std::ranges::binary_search(sites->locks, one->fault.address);
      };
      if (one->fault.node() == node) (std::ranges::any_of(files, has_lock) ? sum.held_locks : sum.held_others).insert(site_of(one->fault));
    }
  }
}

void HeldThreads::finish(ClientRunResult& result) {
  constexpr std::size_t kListedMax = 10;
  if (traps_ == nullptr) return;
  heal();
  for (const Hold* one : in_order_) {
    result.held.push_back(one->told);
    result.held.back().fault = one->fault;
    run::Fault really = one->fault;
    really.at = one->told.from;
    really.until = one->told.to;
    events_.annotate(annotation_of(really, config_.roles));
    if (holds_.size() <= kListedMax) events_.list("at " + milliseconds_text(really.at) + ", " + text_of(one->told, config_.roles));
    result.coverage.faults[name_of(really)].count(1);
  }
  if (!config_.schedule || !planned_.empty()) add_sites(result.coverage);
  if (holds_.size() < planned_.size()) {
    result.remarks.push_back(
        {"no-fault-met", std::to_string(planned_.size() - holds_.size()) +
                             " of the scenario's \"threads\" faults did not pause a thread. These faults refer to code "
                             "addresses, which may change when the program is rebuilt"});
  }
}

}  // namespace clio

#include "src/simulator/faults/fault_runner.hpp"

#include <algorithm>
#include <utility>

#include "src/simulator/scenario/fault_table.hpp"

namespace clio::run {
namespace {

bool is_of_links(const Fault& fault) { return type_of(fault.kind).hits == FaultType::Hits::links; }

}  // namespace

FaultEffects FaultRunner::effects() const {
  FaultEffects all;
  for (std::size_t i = 0; i < begun_.size(); ++i) {
    const Fault& fault = schedule_[i];
    if (begun_[i]) all[name_of(fault)].count(is_of_links(fault) ? network_.hits(fault) : fault.nodes.size());
  }
  return all;
}

std::vector<Fault> FaultRunner::as_run() const {
  std::vector<Fault> all;
  for (std::size_t i = 0; i < schedule_.size(); ++i) {
    if ((i < planned_ && !left_out_.contains(i)) || begun_[i]) all.push_back(schedule_[i]);
  }
  std::ranges::stable_sort(all, [](const Fault& a, const Fault& b) { return a.at < b.at; });
  return all;
}

void FaultRunner::reschedule(const std::vector<Fault>& schedule) {
  planned_ = schedule.size();
  schedule_.resize(planned_), active_.resize(planned_), begun_.resize(planned_);
  std::ranges::copy(schedule, schedule_.begin());
}

std::size_t FaultRunner::add(Fault fault) {
  schedule_.push_back(std::move(fault));
  active_.push_back(false);
  begun_.push_back(false);
  return schedule_.size() - 1;
}

void FaultRunner::begin(std::size_t number) {
  if (healed_ || left_out_.contains(number)) return;
  if (nodes_.allows(schedule_[number])) return carry_out(number, true);
  left_out_.insert(number);
}

void FaultRunner::end(std::size_t number) {
  if (active_[number]) carry_out(number, false);
}

void FaultRunner::heal() {
  for (std::size_t i = 0; i < active_.size(); ++i) end(i);
  network_.heal();
  healed_ = true;
}

void FaultRunner::carry_out(std::size_t number, bool begins) {
  const Fault& fault = schedule_[number];
  active_[number] = begins;
  begun_[number] = true;
  begun_count_ += begins && !fault.is_message_fault() ? 1 : 0;
  nodes_.announce(fault, begins);
  if (is_of_links(fault)) return begins ? network_.begin(fault) : network_.end(fault);
  if (fault.kind == Fault::Kind::command || fault.is_change_by_command()) return nodes_.run_command(fault, begins);
  for (const Node node : fault.nodes) hit(node, number, begins);
}

void FaultRunner::hit(Node node, std::size_t number, bool begins) {
  const Fault& fault = schedule_[number];
  switch (fault.kind) {
    case Fault::Kind::crash:
    case Fault::Kind::replace: return begins ? nodes_.crash(node, fault, begun_count_ - 1) : nodes_.restart(node);
    case Fault::Kind::pause: return nodes_.set_paused(node, begins);
    case Fault::Kind::slow: return nodes_.set_slow(node, begins ? fault.amount : 0);
    case Fault::Kind::leave: return nodes_.set_member(node, !begins);
    case Fault::Kind::clock: return nodes_.move_clock(node, begins ? fault.amount : -fault.amount);
    case Fault::Kind::corrupt:
    case Fault::Kind::io_error:
    case Fault::Kind::full: return nodes_.break_disk(node, fault, begins);
    case Fault::Kind::restart:
    case Fault::Kind::upgrade:
    case Fault::Kind::rollback: return begins ? nodes_.stop(node, fault) : nodes_.restart(node);
    case Fault::Kind::stall: return nodes_.stall(node, fault, begins);
    case Fault::Kind::join:
      if (begins) nodes_.set_member(node, true);
      return;
    case Fault::Kind::reset:
      if (begins) nodes_.reset_connections(node, fault.side);
      return;
    case Fault::Kind::threads:
    case Fault::Kind::command:
    case Fault::Kind::add:
    case Fault::Kind::remove:
    case Fault::Kind::finalize:
    case Fault::Kind::partition:
    case Fault::Kind::clog:
    case Fault::Kind::hold:
    case Fault::Kind::round:
    case Fault::Kind::loss:
    case Fault::Kind::reordering:
    case Fault::Kind::duplication: return;
  }
}

}  // namespace clio::run

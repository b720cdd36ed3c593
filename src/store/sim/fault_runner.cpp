#include "src/store/sim/fault_runner.hpp"

namespace clio::store {

void FaultRunner::begin(std::size_t number) {
  if (!healed_) carry_out(number, true);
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
  nodes_.announce(fault, begins);
  switch (fault.kind) {
    case Fault::Kind::partition:
    case Fault::Kind::clog:
    case Fault::Kind::hold: return begins ? network_.begin(fault) : network_.end(fault);
    case Fault::Kind::crash:
    case Fault::Kind::replace: return begins ? nodes_.crash(fault, number) : nodes_.restart(fault.node);
    case Fault::Kind::pause: return nodes_.set_paused(fault.node, begins);
    case Fault::Kind::slow: return nodes_.set_slow(fault.node, begins ? fault.amount : 0);
    case Fault::Kind::leave: return nodes_.set_member(fault.node, !begins);
    case Fault::Kind::clock: return nodes_.move_clock(fault.node, begins ? fault.amount : -fault.amount);
    case Fault::Kind::join:
      if (begins) nodes_.set_member(fault.node, true);
      return;
    case Fault::Kind::reset:
      if (begins) nodes_.reset_connections(fault.node);
      return;
  }
}

}  // namespace clio::store

// Tested by tests/store/message_faults_test.cpp.
#include "src/simulator/faults/message_fault_log.hpp"

#include <algorithm>

namespace clio::run {
namespace {

constexpr Time kReach = 20 * kMillisecond;  // of a window to either side; far more than delays vary, and less than a retransmission takes

}  // namespace

void MessageFaultLog::move_on(Sending& sending, Time now) {
  if (now == sending.at) return;
  const Time border = sending.at < 0 ? 0 : (sending.at + now) / 2 + 1;
  for (const std::size_t hit : sending.hits) faults_[hit].until = std::min(faults_[hit].until, border);
  sending = {.begin = std::max(border, now - kReach), .at = now};
}

void MessageFaultLog::sent(Link link, Time now) {
  Sending& sending = last_sent_[link];
  move_on(sending, now);
  if (++sending.messages != 2) return;
  for (const std::size_t hit : sending.hits) faults_[hit].skip = 1;  // time alone no longer identifies the first message
}

void MessageFaultLog::add(Sending& sending, Fault fault, Link link) {
  if (faults_.size() > kFaultsMax) return;
  fault.at = sending.begin;
  fault.until = sending.at + kReach;
  if (link.first != kNobody) fault.nodes = {link.first};
  if (link.second != kNobody) fault.side.insert(link.second);
  sending.hits.push_back(faults_.size());
  faults_.push_back(std::move(fault));
}

void MessageFaultLog::add(Fault::Kind kind, Link link, Time amount) {
  Sending& sending = last_sent_[link];
  add(sending, {.kind = kind, .amount = amount, .skip = sending.messages > 1 ? sending.messages : 0}, link);
}

void MessageFaultLog::add_old_datagram(Link link, Time now, std::uint32_t nth) {
  Sending& sending = last_repeated_[link];
  move_on(sending, now);
  if (std::ranges::any_of(sending.hits, [&](std::size_t hit) { return faults_[hit].skip == nth; })) return;
  add(sending, {.kind = Fault::Kind::duplication, .skip = nth}, link);
}

std::vector<Fault> MessageFaultLog::faults() const {
  std::vector<Fault> sorted = faults_.size() > kFaultsMax ? std::vector<Fault>() : faults_;
  std::ranges::stable_sort(sorted, [](const Fault& a, const Fault& b) { return a.at < b.at; });
  return sorted;
}

}  // namespace clio::run

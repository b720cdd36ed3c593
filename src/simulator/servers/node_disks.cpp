// Tested by tests/testing/gate/harsh_machine_test.cpp.
#include "src/simulator/servers/node_disks.hpp"

#include <csignal>
#include <utility>

#include "src/simulator/run/trace.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

tracer::HostId host_of_node(std::size_t node) { return static_cast<tracer::HostId>(node); }

std::string loss_in_words(const tracer::Loss& loss) {
  switch (loss.kind) {
    case tracer::Loss::Kind::creation: return "the creation of " + loss.file;
    case tracer::Loss::Kind::rename: return "the rename of " + loss.old_name + " to " + loss.file;
    case tracer::Loss::Kind::removal: return "the removal of " + loss.file + " (which is back)";
    case tracer::Loss::Kind::resizing: return "the resizing of " + loss.file;
    case tracer::Loss::Kind::bytes: break;
  }
  return counted(loss.bytes, "byte") + " of " + loss.file;
}

std::string first_losses(std::vector<tracer::Loss> losses, std::size_t most) {
  const std::string more = losses.size() > most ? " and " + std::to_string(losses.size() - most) + " more" : "";
  losses.resize(std::min(losses.size(), most));
  return printable(joined(losses, ", ", loss_in_words)) + more;
}

std::string format_in_words(std::optional<tracer::DiskFormat> format) {
  if (!format) return " (the option garbage may have put random bytes in their place)";
  return format == tracer::DiskFormat::ext4 ? " (as ext4 can)" : " (as XFS can)";
}

std::string files_json(std::vector<tracer::FileWithLoss> files, std::size_t most, run::Time began) {
  const auto member = [began](const std::string& name, std::optional<std::int64_t> nanoseconds) {
    return nanoseconds ? ",\"" + name + "\":" + std::to_string(*nanoseconds / 1000 - began) : "";
  };
  const auto object = [&](const tracer::FileWithLoss& file) {
    return "{\"file\":" + run::json_string(printable(file.name)) + member("written", file.written) + member("synced", file.synced) + "}";
  };
  files.resize(std::min(files.size(), most));
  return files.empty() ? "" : "[" + joined(files, ",", object) + "]";
}

}  // namespace

bool is_memory_fault(const run::Ending& how) {
  const int signal = how.signal();
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGILL || signal == SIGTRAP || signal == SIGFPE;
}

void NodeDisks::empty_shared_memory(std::size_t node) {
  if (machines_ != nullptr) machines_->empty_shared_memory(host_of_node(node));
}

void NodeDisks::adopt_files(std::size_t node) {
  if (machines_ != nullptr) machines_->adopt_files(host_of_node(node));
  empty_shared_memory(node);
  if (node < nodes_.size()) nodes_[node].damaged = nodes_[node].awaits_repair = false;
}

void NodeDisks::end_setup(std::size_t node) {
  if (machines_ != nullptr) machines_->end_setup(host_of_node(node));
}

void NodeDisks::make_durable() {
  for (std::size_t node = 0; machines_ != nullptr && node < nodes_.size(); ++node) machines_->sync_disk(host_of_node(node));
}

NodeDisks::Lost NodeDisks::crash(std::size_t node, const run::Fault& fault, run::Time began, const Kill& kill) {
  constexpr std::size_t kNamedInShort = 3, kNamedAtLength = 40;
  if (!loses_power(fault)) return kill(), Lost();
  machines_->go_silent(host_of_node(node));
  for (const run::Node peer : fault.lost_to) machines_->lose_in_flight(host_of_node(node), host_of_node(index(peer)));
  kill();
  empty_shared_memory(node);
  auto [losses, format, files] = machines_->forget_unsynced(host_of_node(node), {fault.torn, config_.faults.garbage});
  run::FaultEffect& effect = effects_[run::kPowerFailures];
  ++effect.came;
  effect.had_effect += losses.empty() ? 0 : 1;
  for (const tracer::Loss& loss : losses) effect.amount += loss.bytes;
  if (losses.empty()) return {};
  return {first_losses(losses, kNamedInShort) + format_in_words(format), first_losses(losses, kNamedAtLength) + format_in_words(format),
          files_json(files, kNamedAtLength, began)};
}

std::string NodeDisks::begin(const run::Fault& fault, const Kill& kill) {
  const std::size_t node = index(fault.node());
  OfNode& state = nodes_.at(node);
  if (fault.kind != run::Fault::Kind::corrupt) {
    state.troubles.push_back(&fault);
    set_trouble(node);
    return "";
  }
  kill();
  std::string damage = machines_->corrupt_file(host_of_node(node), fault.sector);
  ++state.corruptions;
  state.damaged = state.damaged || !damage.empty();
  state.awaits_repair = state.awaits_repair || state.damaged;
  effects_["corrupt"].count(damage.empty() ? 0 : 1);
  return damage;
}

void NodeDisks::end(const run::Fault& fault, const Kill& kill) {
  const std::size_t node = index(fault.node());
  OfNode& state = nodes_.at(node);
  if (fault.kind == run::Fault::Kind::corrupt) {
    if (--state.corruptions > 0) return;
    state.damaged = false;
    if (!state.has_refused) return;
    kill();
    return repair(node);
  }
  std::erase(state.troubles, &fault);
  set_trouble(node);
  if (state.hits > 0) kill();
  effects_[std::string(name_of(fault.kind))].count(std::exchange(state.hits, 0));
}

void NodeDisks::set_trouble(std::size_t node) {
  using tracer::DiskTrouble;
  OfNode& state = nodes_[node];
  const DiskTrouble trouble = state.troubles.empty()                                  ? DiskTrouble::none
                              : state.troubles.back()->kind == run::Fault::Kind::full ? DiskTrouble::full
                                                                                      : DiskTrouble::errors;
  state.hits += machines_->set_disk_trouble(host_of_node(node), trouble);
}

void NodeDisks::repair(std::size_t node) {
  machines_->repair_files(host_of_node(node));
  nodes_[node].damaged = nodes_[node].has_refused = nodes_[node].awaits_repair = false;
}

bool NodeDisks::repair_if_damaged(std::size_t node, const Kill& kill) {
  if (!nodes_.at(node).awaits_repair) return false;
  kill();
  repair(node);
  return true;
}

bool NodeDisks::excuses_exit(std::size_t node, const run::Ending& how) {
  if (machines_ == nullptr || node >= nodes_.size() || is_memory_fault(how)) return false;
  OfNode& state = nodes_[node];
  if (!state.troubles.empty()) set_trouble(node);
  if (!state.damaged && !machines_->is_damaged(host_of_node(node))) return state.hits > 0;
  state.has_refused = true;
  if (state.corruptions == 0) repair(node);
  return true;
}

void NodeDisks::add_effects(run::FaultEffects& effects) const {
  for (const auto& [kind, effect] : effects_) effects[kind] = effect;
}

}  // namespace clio

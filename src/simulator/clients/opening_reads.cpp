// Tested by tests/store/client_run_test.cpp.
#include "src/simulator/clients/opening_reads.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "base/text/utf8.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr int kOpeningRoundsMax = 10;  // for keys of which the sessions read different values
constexpr int kRefusedShare = 6;       // reads may fail for this part of `liveness`: some clients answer `fail` for a missing key

}  // namespace

bool OpeningReads::need_values(const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks) {
  if (hooks.workload != nullptr) return false;
  const auto reads = [](const run::Call& planned) { return planned.operation != run::Operation::write; };
  return config.workload.final_reads || config.calls_on_demand() || std::ranges::any_of(plan, reads);
}

OpeningReads::OpeningReads(ClientSessions& sessions, const run::Scenario& config, const run::Plan& plan, const ClientRunHooks& hooks)
    : sessions_(sessions),
      config_(config),
      need_values_(config.workload.opening_reads && need_values(config, plan, hooks)),
      fail_may_mean_missing_(!hooks.of_system),
      starts_servers_(static_cast<bool>(hooks.healed)),
      readers_(sessions.size()) {
  std::vector<std::set<run::Key>> planned(readers_.size());
  for (const run::Call& call : plan) planned[call.session].insert(call.key);
  for (std::size_t place = 0; place < readers_.size(); ++place) {
    std::vector<bool> asked(config.workload.keys, config.workload.final_reads || (hooks.reads_all_keys && need_values_));
    for (const run::Key key : planned[place]) asked[key] = true;
    if (hooks.workload != nullptr || !config.workload.opening_reads) asked = {true};  // one request shows that the client is ready
    for (std::size_t key = 0; key < asked.size(); ++key) {
      if (asked[key]) readers_[place].keys.push_back(key);
    }
  }
  for (std::size_t place = 0; place < readers_.size(); ++place) read_next(place);
}

void OpeningReads::read_next(std::size_t place) {
  if (readers_[place].done < readers_[place].keys.size()) return read(place, sessions_.now());
  if (++readers_done_ == readers_.size()) end_round();
}

void OpeningReads::read(std::size_t place, run::Time since) {
  const Reader& reader = readers_[place];
  sessions_.probe(place, reader.keys[reader.done], since,
                  [this, place, since](const ClientAnswerLine& answer) { answered(place, since, answer); });
}

void OpeningReads::answered(std::size_t place, run::Time since, const ClientAnswerLine& answer) {
  Reader& reader = readers_[place];
  const std::size_t key = reader.keys[reader.done];
  const run::Time now = sessions_.now();
  const std::string why = shortened(answer.why, 300);
  const bool refused = fail_may_mean_missing_ && answer.status == Status::fail;
  if (refused && !reader.refused_since) reader.refused_since = now;
  if (answer.status == Status::ok) {
    found_.add(key, answer.value);
  } else if (need_values_ && refused && now - reader.refused_since.value_or(now) >= config_.liveness / kRefusedShare) {
    refused_.try_emplace(key, place, why);
  } else if (need_values_ && now - since < config_.liveness) {
    return sessions_.alarm(place).after(ClientSessions::kRetryAfter, [this, place, since] { read(place, since); });
  } else if (need_values_) {
    return sessions_.give_up("the initial value of " + sessions_.name_of_key(key) + " could not be read within " +
                             milliseconds_text(config_.liveness) + "; the last response had the status \"" +
                             std::string(name_of(answer.status)) + "\"" + (why.empty() ? "" : " and the reason " + Value(why).to_json()) +
                             " (for a missing key, the client must return \"ok\" with the value null)");
  }
  ++reader.done;
  read_next(place);
}

/// A follower may rightly refuse a read. So only the keys that no session could read are worth a note.
void OpeningReads::note_refused_keys() {
  std::erase_if(refused_, [&](const auto& entry) { return found_.was_read(entry.first); });
  if (refused_.empty()) return;
  const auto& [place, why] = refused_.begin()->second;
  const std::string others = refused_.size() == 1 ? "" : " and " + counted(refused_.size() - 1, "other key");
  sessions_.note(place, "reads of " + sessions_.name_of_key(refused_.begin()->first) + others + " failed before the run" +
                            (why.empty() ? "" : " (" + why + ")") + ", so Clio assumes that there is no initial value" +
                            (starts_servers_ ? "" : "; if an earlier run left data in the store, delete that data first"));
}

/// If sessions have read different values of a key, all read it again after `settle`.
void OpeningReads::end_round() {
  const std::vector<std::size_t> disputed = found_.disputed();
  finished_ = disputed.empty() || ++rounds_ == kOpeningRoundsMax;
  if (finished_) return note_refused_keys();
  readers_done_ = 0;
  for (const std::size_t key : disputed) found_.forget(key);
  for (std::size_t place = 0; place < readers_.size(); ++place) {
    std::erase_if(readers_[place].keys, [&](std::size_t key) { return !std::ranges::binary_search(disputed, key); });
    readers_[place].done = 0;
    sessions_.alarm(place).after(config_.settle, [this, place] { read_next(place); });
  }
}

}  // namespace clio

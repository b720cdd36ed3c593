// Tested by tests/testing/gate/gallery_test.cpp.
#include "src/simulator/clients/closing_writes.hpp"

#include <utility>

namespace clio {

ClosingWrites::ClosingWrites(ClientSessions& sessions, ClientRequests& requests, const run::Scenario& config, std::int64_t value_max)
    : sessions_(sessions), requests_(requests), config_(config), began_(sessions.now()), value_(value_max), is_asking_(sessions.size()) {
  is_asking_.front() = true;
  ask(0);
}

void ClosingWrites::ask_anew() {
  ++turn_;
  succeeded_ = false;
  began_ = sessions_.now();
  let_all_ask();
}

void ClosingWrites::let_all_ask() {
  for (std::size_t place = 0; place < sessions_.size(); ++place) {
    if (!is_asking_[place]) sessions_.alarm(place).after(1, [this, place] { ask(place); });
    is_asking_[place] = true;
  }
}

void ClosingWrites::ask(std::size_t place) {
  if (succeeded_) return ask_again(place);
  // A key may rightly take no more updates: a lock is held, or a value is decided. But some servers know only the keys of the run.
  constexpr int kKnownKeysShare = 6;  // of `liveness`
  const bool tries_new_key =
      refused_ && !new_key_took_one_ && sessions_.now() - began_ > config_.liveness / kKnownKeysShare && tries_ % 2 == 1;
  std::size_t key = tries_new_key ? config_.workload.keys : tries_ / 2 % config_.workload.keys;
  ++tries_;
  sessions_.when_ready(place, 0, [this, place, key]() mutable {
    std::optional<ClientRequestLine> request = requests_.toward_update(place, key, ++value_);
    if (!request) return ask_again(place);
    sessions_.ask(place, *std::move(request),
                  [this, place, key, turn = turn_](const ClientRequestLine& asked, const ClientAnswerLine& answer) {
                    const bool evades = key == config_.workload.keys && always_takes_updates(config_.workload.object);
                    const Service service = requests_.answered(place, key, asked, answer);
                    if (service == Service::update && turn == turn_) (evades ? new_key_took_one_ : succeeded_) = true;
                    is_excused_ = is_excused_ || (service == Service::answer && !always_takes_updates(config_.workload.object));
                    refused_ = refused_ || answer.status == Status::fail || service == Service::answer;
                    const bool changes_nothing = answer.status == Status::ok && service == Service::answer;
                    if (asked.kind != Kind::read)
                      last_failure_ = described(asked) + ": " + (changes_nothing ? "it changed nothing" : outcome_text(answer));
                    ask_again(place);
                  });
  });
}

void ClosingWrites::ask_again(std::size_t place) {
  constexpr std::size_t kDrawsMax = 100;  // without an update among them
  if (succeeded_ || sessions_.now() - began_ >= config_.time_to_recover() || (!asked() && tries_ >= kDrawsMax)) {
    is_asking_[place] = false;
    return;
  }
  const run::Time pause = asked() ? sessions_.retry_pause(sessions_.now() - began_) : 1;
  sessions_.alarm(place).after(pause, [this, place] { ask(place); });
  if (asked() && !std::exchange(all_ask_, true)) let_all_ask();
}

}  // namespace clio

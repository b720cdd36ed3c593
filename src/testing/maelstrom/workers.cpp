// Jepsen's interpreter of generators, for the clients: the rate, free workers, process numbers and the phases.
//
// A scenario made of invoked() must repeat the run that it came from, so both must set the same timers in the same order. One rule serves
// both: while some worker is free, the next operation is dispatched if it is due, and otherwise one timer waits for it. In a drawn run
// every such timer leads to an invocation, and the scenario has its time.
//
// Tested by tests/testing/maelstrom/workers_test.cpp and replies_test.cpp.
#include "src/testing/maelstrom/workers.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <utility>

#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/clients/operations.hpp"
#include "src/testing/maelstrom/clients/topology.hpp"

namespace clio::maelstrom {
namespace clients {
namespace {

class WorkerPool final : public Workers {
 public:
  WorkerPool(Runtime& runtime, const Test& test, Network& network, Journal& journal, Mistakes& mistakes)
      : test_(test),
        runtime_(runtime),
        around_{runtime, network, journal, mistakes, attendance_},
        operations_(Operations::of(test)),
        habits_(operations_->habits()),
        random_(test.random(Test::Stream::operations)),
        workers_(test.concurrency),
        free_(test.concurrency) {}

  void set_up(std::function<void(bool)> done) override {
    // As in Maelstrom, every workload opens one client for each node before those of the workers.
    for (std::size_t node = 0; node < test_.nodes.size(); ++node) clients_.emplace_back(around_, node, kReplyTimeout);
    for (std::size_t worker = 0; worker < workers_.size(); ++worker) {
      workers_[worker].process = worker;
      open_client(worker);
    }
    if (test_.workload != Workload::broadcast) return done(true);
    const Request topology = topology_request(test_);
    for (std::size_t node = 0; node < test_.nodes.size(); ++node) {
      clients_[node].ask(topology, [this, node, done](const Reply& reply) {
        all_set_up_ = accepted_topology(node, reply) && all_set_up_;
        if (++nodes_set_up_ == test_.nodes.size()) done(all_set_up_);
      });
    }
  }

  void set_up_again(std::size_t node, std::function<void()> done) override {
    if (test_.workload != Workload::broadcast) return done();
    Client& client = clients_.emplace_back(around_, node, std::nullopt);
    client.ask(topology_request(test_), [this, node, done = std::move(done)](const Reply& reply) {
      accepted_topology(node, reply);
      done();
    });
  }

  void run_main_phase(std::function<void()> done) override {
    begin_phase(std::move(done));
    runtime_.at(began_ + test_.duration(), [this] {
      time_is_over_ = true;
      end_main_phase_if_over();
    });
    advance();
  }

  [[nodiscard]] bool has_final_phase() const override { return habits_.final_phase; }

  void run_final_phase(std::function<void()> done) override {
    if (!has_final_phase()) return done();
    begin_phase(std::move(done));
    for (std::size_t worker = 0; worker < workers_.size(); ++worker) take_final_step(worker);
  }

  std::vector<std::size_t> silent_nodes() override {
    std::vector<std::size_t> silent;
    bool some_answered = false;
    for (std::size_t node = 0; node < test_.nodes.size(); ++node) {
      some_answered = some_answered || attendance_.latest(node).answered;
      if (attendance_.latest(node).ignored) silent.push_back(node);
    }
    return some_answered ? silent : std::vector<std::size_t>();
  }

  void await_reply(std::size_t node, std::function<void()> done) override { repeat_request(node, runtime_.now(), done); }

  void note_nemesis(std::string_view f, std::string_view asked, std::string_view done) override {
    for (const std::string_view value : {asked, done}) {
      history_.add({.at = runtime_.now(), .type = "info", .f = f, .process = ":nemesis", .value = value});
    }
  }

  [[nodiscard]] const std::string& history() const override { return history_.text(); }
  [[nodiscard]] const std::vector<run::Invoked>& invoked() const override { return invoked_; }

 private:
  struct Worker {
    std::size_t process = 0;
    Client* client = nullptr;
    bool busy = false;
    Invocation invocation;  // the last one, like the next two
    Shown shown;
    std::uint64_t number = 0;
    std::deque<std::size_t> overdue;  // places in the scenario's plan
    std::size_t final_steps = 0;
  };

  void open_client(std::size_t worker) {
    workers_[worker].client = &clients_.emplace_back(around_, worker % test_.nodes.size(), habits_.timeout);
  }

  void repeat_request(std::size_t node, Micros since, const std::function<void()>& done) {
    const Attendance::Latest& latest = attendance_.latest(node);
    const Request& request = latest.answered ? *latest.answered : *latest.ignored;
    clients_.emplace_back(around_, node, habits_.timeout).ask(request, [=, this, type = request.type](const Reply& reply) {
      if (reply.kind != Reply::Kind::timeout) return done();
      if (runtime_.now() - since < kSilenceMax) return repeat_request(node, since, done);
      around_.mistakes.add({.kind = std::string(kWentSilent),
                            .weight = Mistake::Weight::invalid,
                            .node = test_.nodes[node],
                            .at = runtime_.now(),
                            .text = "went silent: the last request to it timed out, and it did not reply to " + std::string(type) +
                                    " for " + std::to_string(kSilenceMax / kSecond) +
                                    " s after the run, although no fault was active; expected a reply or an error for each request."});
      done();
    });
  }

  bool accepted_topology(std::size_t node, const Reply& reply) {
    if (reply.kind == Reply::Kind::ok) return true;
    const std::string expected = R"(; expected a body {"type": "topology_ok", "in_reply_to": 1})";
    around_.mistakes.add({.kind = "no-topology-ok",
                          .weight = Mistake::Weight::crash,
                          .node = test_.nodes[node],
                          .at = runtime_.now(),
                          .line = reply.line,
                          .text = reply.kind == Reply::Kind::timeout
                                      ? "did not answer topology within " + std::to_string(kReplyTimeout / kSecond) + " s" + expected
                                      : "did not acknowledge topology" + expected + "\n  " + excerpt(reply.body)});
    return false;
  }

  void begin_phase(std::function<void()> done) {
    began_ = runtime_.now();
    phase_done_ = std::move(done);
  }

  void end_phase() { std::exchange(phase_done_, nullptr)(); }

  [[nodiscard]] Micros elapsed() const { return runtime_.now() - began_; }

  /// When the next operation of the main phase is to be dispatched, if there is one.
  [[nodiscard]] std::optional<Micros> next_time() const {
    if (test_.scenario) {
      const run::Plan& planned = *test_.scenario->plan;
      return dispatched_ < planned.size() ? std::optional(planned[dispatched_].at) : std::nullopt;
    }
    const Micros at = std::max(next_drawn_, elapsed());
    return test_.rate > 0 && at < test_.time_limit ? std::optional(at) : std::nullopt;
  }

  void advance() {
    while (!timer_set_ && free_ != 0) {
      const std::optional<Micros> at = next_time();
      if (!at) return;
      if (*at <= elapsed()) {
        dispatch(*at);
        continue;
      }
      timer_set_ = true;
      runtime_.planned_at(began_ + *at, kRanksOfSessions, [this, due = *at] {
        timer_set_ = false;
        dispatch(due);
        advance();
      });
    }
  }

  void dispatch(Micros at) {
    if (test_.scenario) {
      const Call& call = (*test_.scenario->plan)[dispatched_++];
      if (workers_[call.session].busy) return workers_[call.session].overdue.push_back(dispatched_ - 1);
      return invoke_planned(call, dispatched_ - 1);
    }
    const std::size_t worker = draw_worker();
    Invocation drawn = operations_->draw(worker, at, random_);
    ++dispatched_;
    const double gap = random_.fraction() * 2 * kSecond / test_.rate;
    next_drawn_ = at + std::llround(std::min(gap, static_cast<double>(test_.time_limit)));
    invoke_planned(call_of(at, std::move(drawn)), invoked_.size());
  }

  /// Precondition: one is free.
  std::size_t draw_worker() {
    const std::size_t size = habits_.team_size == 0 ? workers_.size() : habits_.team_size;
    while (true) {
      const std::size_t first = size * random_.below(workers_.size() / size);
      for (std::size_t i = 0; i < size; ++i) {
        const std::size_t worker = first + (dispatched_ + i) % size;
        if (!workers_[worker].busy) return worker;
      }
    }
  }

  void invoke_planned(Call call, std::size_t place) {
    // Others may have overtaken an overdue operation, and invoked() must stay sorted.
    if (!invoked_.empty()) call.at = std::max(call.at, invoked_.back().call.at);
    const Micros at = call.at;
    invoked_.push_back({.call = std::move(call), .place = place, .id = history_.lines() + 1, .began = at});
    invoke(invocation_of(invoked_.back().call));
  }

  void end_main_phase_if_over() {
    if (!phase_done_ || !time_is_over_ || timer_set_ || free_ != workers_.size()) return;
    if (!has_final_phase()) attendance_.report(test_, around_.mistakes);
    end_phase();
  }

  void take_final_step(std::size_t worker) {
    std::optional<Operations::FinalStep> step = operations_->final_step(worker, workers_[worker].final_steps++, elapsed());
    if (step && step->at <= elapsed()) {
      invoke(std::move(step->invocation));
    } else if (step) {
      runtime_.at(began_ + step->at, [this, invocation = std::move(step->invocation)] { invoke(invocation); });
    } else if (++workers_finished_ == workers_.size()) {
      attendance_.report(test_, around_.mistakes);
      end_phase();
    }
  }

  void invoke(Invocation invocation) {
    const std::size_t index = invocation.worker;
    Worker& worker = workers_[index];
    worker.busy = true;
    --free_;
    worker.invocation = std::move(invocation);
    worker.shown = operations_->shown(worker.invocation);
    const std::size_t node = test_.node_of(worker.invocation);
    if (worker.invocation.node) worker.shown.more += ", :node " + string_literal(test_.nodes[node]);
    worker.client->move_to(node);
    worker.number = invocations_++;
    record(worker, "invoke", worker.shown.value, "");
    around_.journal.of_operation(Journal::What::invoked, {index, worker.number}, worker.shown.command);
    worker.client->begin({index, worker.number});
    performing_ = true;
    operations_->perform(worker.invocation, *worker.client, [this, index](Completion completion) {
      if (!performing_) return complete(index, completion);
      // An operation without a request takes a moment too. That keeps complete() out of advance().
      runtime_.at(runtime_.now() + 1, [this, index, later = std::move(completion)] { complete(index, later); });
    });
    performing_ = false;
  }

  void complete(std::size_t index, const Completion& completion) {
    runtime_.operation_ended();
    Worker& worker = workers_[index];
    const bool unknown = completion.type == Completion::Type::info;
    const std::string_view type = unknown ? "info" : completion.type == Completion::Type::ok ? "ok" : "fail";
    record(worker, type, completion.value ? *completion.value : worker.shown.value, completion.more);
    around_.journal.of_operation(Journal::What::completed, {index, worker.number}, unknown ? "unknown" : type);
    worker.busy = false;
    ++free_;
    if (unknown) worker.process += workers_.size();
    if (unknown && !habits_.keeps_client) open_client(index);

    if (worker.invocation.final) return take_final_step(index);
    invoked_[worker.number].ended = elapsed();
    invoked_[worker.number].outcome = completion.error.empty() ? std::string(unknown ? "unknown" : type) : completion.error;
    invoked_[worker.number].completion = history_.text().size();
    if (!worker.overdue.empty()) {
      const std::size_t place = worker.overdue.front();
      worker.overdue.pop_front();
      invoke_planned((*test_.scenario->plan)[place], place);
    }
    advance();
    end_main_phase_if_over();
  }

  void record(const Worker& worker, std::string_view type, std::string_view value, const std::string& more) {
    history_.add({.at = runtime_.now(),
                  .type = type,
                  .f = worker.invocation.f,
                  .process = std::to_string(worker.process),
                  .value = value,
                  .more = worker.shown.more + more});
  }

  const Test& test_;
  Runtime& runtime_;
  Attendance attendance_;
  Surroundings around_;
  std::unique_ptr<Operations> operations_;
  Habits habits_;
  run::Random random_;
  std::deque<Client> clients_;  // replaced ones stay for their late replies
  std::vector<Worker> workers_;
  std::size_t free_;
  HistoryText history_;
  std::vector<run::Invoked> invoked_;
  std::uint64_t invocations_ = 0;
  bool performing_ = false;

  std::size_t nodes_set_up_ = 0;
  bool all_set_up_ = true;

  Micros began_ = 0;  // of the current phase
  std::function<void()> phase_done_;
  std::size_t dispatched_ = 0;
  Micros next_drawn_ = 0;
  bool timer_set_ = false, time_is_over_ = false;
  std::size_t workers_finished_ = 0;  // with the final phase
};

std::optional<std::string> scenario_refusal(const Test& test, const Scenario& scenario) {
  const std::unique_ptr<Operations> operations = Operations::of(test);
  Micros earliest = 0;
  for (std::size_t i = 0; i < scenario.plan->size(); ++i) {
    const Micros at = (*scenario.plan)[i].at;
    const Invocation planned = invocation_of((*scenario.plan)[i]);
    const auto refused = [&](const std::string& why) { return "operation " + std::to_string(i + 1) + " of the scenario " + why; };
    if (at < earliest)
      return refused("starts before the previous operation or before time 0; sort the operations by time, starting at 0 or later");
    earliest = at;
    if (planned.worker >= test.concurrency) {
      return refused("is for worker " + std::to_string(planned.worker) + ", but the last worker is " +
                     std::to_string(test.concurrency - 1) + "; pass the --concurrency of the run that the scenario came from");
    }
    if (const std::optional<std::string> expected = operations->objection(planned)) {
      return refused("is " + excerpt(string_literal(planned.f)) + " with the value " + excerpt(planned.value.to_json()) + ", but the " +
                     std::string(name_of(test.workload)) + " workload accepts only " + *expected);
    }
  }
  return std::nullopt;
}

}  // namespace
}  // namespace clients

std::unique_ptr<Workers> Workers::make(Runtime& runtime, const Test& test, Network& network, Journal& journal, Mistakes& mistakes) {
  return std::make_unique<clients::WorkerPool>(runtime, test, network, journal, mistakes);
}

std::optional<std::string> Workers::refusal(const Test& test) {
  if (test.nodes.empty()) return "there are no nodes; pass --node-count 1 or more";
  for (const auto& [option, value] :
       {std::pair{"--concurrency", test.concurrency}, std::pair{"--key-count", test.key_count},
        std::pair{"--max-txn-length", test.max_txn_length}, std::pair{"--max-writes-per-key", test.max_writes_per_key}}) {
    if (value == 0) return std::string(option) + " is 0; expected 1 or more";
  }
  if (const std::size_t group = 2 * test.nodes.size(); has_groups_of_clients(test) && test.concurrency % group != 0) {
    return "the number of clients is " + std::to_string(test.concurrency) + ", but lin-kv needs a multiple of " + std::to_string(group) +
           ", because each key has a reader and a writer at every node; pass --concurrency 2n (or 4n, 6n, ...)";
  }
  return test.scenario ? clients::scenario_refusal(test, *test.scenario) : std::nullopt;
}

}  // namespace clio::maelstrom

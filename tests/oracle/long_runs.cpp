#include "tests/oracle/long_runs.hpp"

#include <algorithm>
#include <bitset>
#include <functional>
#include <stdexcept>
#include <unordered_set>

#include "adapters/formats/native/native.hpp"
#include "adapters/objects/lua_object.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::oracle {
namespace {

constexpr std::size_t kRunOperationsMin = 15, kRunOperationsMax = 300;
constexpr const char* kRunScript = R"(initial = { n = 0 }
reads = { "read" }
function add(state, op) state.n = (2 * state.n + op.value) % 11 end
function swap(state, op) local old = state.n; state.n = op.value; return old end
function read(state) return state.n end)";

/// What a key holds. A register, a counter and a mutex hold one integer.
using KeyState = std::vector<int>;
using StoreState = std::vector<KeyState>;

StoreState fresh_store(const LongRun& run) {
  const bool single =
      run.object == Object::register_ || run.object == Object::counter || run.object == Object::mutex || run.object == Object::user;
  return StoreState(run.keys, single ? KeyState{0} : KeyState{});
}

/// The sequential specification. Returns the answer, or nothing if the operation cannot happen now.
std::optional<std::vector<int>> serve(Object object, const RunStep& step, int process, KeyState& state) {
  std::vector<int> answer;
  const auto place = std::ranges::find(state, step.argument);
  switch (step.kind) {
    case Kind::read: return state;
    case Kind::write: state = {step.argument}; break;
    case Kind::erase: state = {0}; break;
    case Kind::cas:
      answer = {state[0] == step.expected ? 1 : 0};
      if (answer[0] == 1) state = {step.argument};
      break;
    case Kind::add:
      if (object == Object::counter) state[0] += step.argument;
      if (object == Object::user) state[0] = (2 * state[0] + step.argument) % 11;
      if (object == Object::set && place == state.end()) state.insert(std::ranges::lower_bound(state, step.argument), step.argument);
      break;
    case Kind::remove: std::erase(state, step.argument); break;
    case Kind::contains: answer = {place != state.end() ? 1 : 0}; break;
    case Kind::enqueue:
    case Kind::push:
    case Kind::append: state.push_back(step.argument); break;
    case Kind::dequeue:
    case Kind::pop:
      if (state.empty()) return std::vector{0};
      answer = {step.kind == Kind::pop ? state.back() : state.front()};
      state.erase(step.kind == Kind::pop ? state.end() - 1 : state.begin());
      break;
    case Kind::acquire:
    case Kind::release:
      if (state[0] != (step.kind == Kind::acquire ? 0 : process + 1)) return std::nullopt;
      state[0] = step.kind == Kind::acquire ? process + 1 : 0;
      break;
    case Kind::scan:
    case Kind::call: answer = std::exchange(state, {step.argument}); break;
  }
  return answer;
}

bool only_looks_at(const RunStep& step) { return step.kind == Kind::read || step.kind == Kind::contains; }

class RunMaker {
 public:
  RunMaker(Object object, std::uint64_t seed) : dice_(seed * 16 + static_cast<std::uint64_t>(object)) {
    run_.object = object;
    run_.scripted = (object == Object::queue || object == Object::stack) && dice_.chance(10);
    run_.transactions = dice_.chance(35);
    run_.timed = dice_.chance(92);
    run_.uncertainty = run_.timed && dice_.chance(10) ? 2 : 0;
    run_.keys = dice_.chance(65) ? 1 : 2 + dice_.below(2);
    choose_kinds();
  }

  LongRun make() && {
    const std::size_t most = one_of<std::size_t>({25, 50, 100, kRunOperationsMax});
    const std::size_t operations = kRunOperationsMin + dice_.below(most - kRunOperationsMin + 1);
    std::vector<Client> clients(2 + dice_.below(4));
    const Time skew = dice_.chance(20) ? 40 : 0;
    for (Client& client : clients) client = {.process = processes_++, .skew = dice_.between(0, skew)};
    past_ = {fresh_store(run_)};
    for (std::size_t made = 0; made < operations; made += run_.units.back().steps.size()) {
      now_ += dice_.between(0, 3);
      Client& client = clients[dice_.below(clients.size())];
      act(client, run_.transactions ? std::min(1 + dice_.below(longest_), operations - made) : 1);
    }
    for (std::size_t wrong = one_of<std::size_t>({0, 0, 0, 1, 1, 2, 4}); wrong > 0; --wrong) change_an_answer();
    if (dice_.chance(50))  // so that neither the file nor the numbers of the processes follow the time
      std::ranges::stable_sort(run_.units, [](const RunUnit& a, const RunUnit& b) { return a.process > b.process; });
    return std::move(run_);
  }

 private:
  struct Client {
    int process = 0;
    Time skew = 0, free_at = 0;
    std::size_t seen = 0;  // the newest state of the store that it knows
  };

  template <class T>
  T one_of(std::vector<T> choices) {
    return choices[dice_.below(choices.size())];
  }

  void choose_kinds() {
    using enum Kind;
    using Kinds = std::vector<Kind>;
    switch (run_.object) {
      case Object::register_: kinds_ = one_of<Kinds>({{read, write}, {read, write, cas}, {read, read, write, cas, cas, erase}}); break;
      case Object::counter: kinds_ = {read, add}; break;
      case Object::set: kinds_ = one_of<Kinds>({{read, add}, {contains, add, remove}, {read, contains, add, remove}}); break;
      case Object::queue: kinds_ = {enqueue, dequeue}; break;
      case Object::stack: kinds_ = {push, pop}; break;
      case Object::list: kinds_ = {read, append}; break;
      case Object::mutex: kinds_ = {acquire}; break;
      case Object::text: kinds_ = one_of<Kinds>({{read, append}, {read, read, append, append, write}}); break;
      case Object::user: kinds_ = {read, add, call}; break;
    }
  }

  RunStep draw_step(const Client& client, const StoreState& store) {
    RunStep step{.kind = one_of(kinds_), .key = dice_.below(run_.keys)};
    const KeyState& state = store[step.key];
    step.argument = values_ == 0 ? ++last_value_ : static_cast<int>(dice_.between(1, values_));
    if (step.kind == Kind::contains || step.kind == Kind::remove) step.argument = static_cast<int>(dice_.between(1, step.argument));
    if (run_.object == Object::text) step.argument = 1 + step.argument % 26;
    if (run_.object == Object::counter && both_signs_ && dice_.chance(40)) step.argument = -step.argument;
    if (step.kind == Kind::cas) step.expected = values_ == 0 || dice_.chance(60) ? state[0] : static_cast<int>(dice_.between(1, values_));
    if (step.kind == Kind::acquire && state[0] == client.process + 1) step.kind = Kind::release;
    if (state.size() > 3 && (step.kind == Kind::enqueue || step.kind == Kind::push)) step.kind = kinds_.back();
    return step;
  }

  /// Makes one operation or transaction, which takes effect now, later or never.
  void act(Client& client, std::size_t length) {
    if (!late_.empty() && dice_.chance(15)) take_late_effect();
    now_ = std::max(now_, client.free_at);
    RunUnit unit{.process = client.process, .call = std::max(client.free_at, now_ - dice_.between(0, latency_))};
    unit.response = now_ + dice_.between(0, latency_);
    StoreState store = past_.back();
    for (std::size_t i = 0; i < length; ++i) {
      RunStep& step = unit.steps.emplace_back(draw_step(client, store));
      if (!serve(run_.object, step, unit.process, store[step.key])) unit.status = Status::fail;
    }
    if (dice_.chance(2)) unit.status = Status::fail;
    if (timeouts_ > 0 && dice_.chance(12)) --timeouts_, unit.status = Status::unknown;
    const bool looks = std::ranges::all_of(unit.steps, only_looks_at);
    client.seen = std::max(client.seen, past_.size() - 1 - (looks ? dice_.below(std::min(lag_, past_.size())) : 0));
    store = past_[client.seen];
    const bool possible = perform(unit, store);
    if (unit.status == Status::unknown && dice_.chance(50)) {
      if (dice_.chance(60)) late_.push_back(unit);
    } else if (unit.status != Status::fail && possible && !looks) {
      client.seen = past_.size();
      past_.push_back(std::move(store));
    }
    client.free_at = unit.response + (touching_ ? 0 : 1 + run_.uncertainty);
    if (unit.status == Status::unknown && run_.object != Object::mutex && dice_.chance(50)) client.process = processes_++;
    unit.call += client.skew, unit.response += client.skew;
    run_.units.push_back(std::move(unit));
  }

  bool perform(RunUnit& unit, StoreState& store) const {
    return std::ranges::all_of(unit.steps, [&](RunStep& step) {
      const auto answer = serve(run_.object, step, unit.process, store[step.key]);
      step.answer = answer.value_or(std::vector<int>());
      return answer.has_value();
    });
  }

  void take_late_effect() {
    std::swap(late_[dice_.below(late_.size())], late_.back());
    if (StoreState store = past_.back(); perform(late_.back(), store)) past_.push_back(std::move(store));
    late_.pop_back();
  }

  /// An operation gets the answer of a similar one nearby, or trades answers with it. Or an update is said to have failed, or the other way
  /// round.
  void change_an_answer() {
    for (int tries = 0; tries < 30; ++tries) {
      const std::size_t at = dice_.below(run_.units.size());
      RunUnit& unit = run_.units[at];
      if (unit.status != Status::unknown && (run_.object == Object::mutex || dice_.chance(3))) {
        if (unit.status == Status::fail && run_.object != Object::mutex) continue;
        unit.status = unit.status == Status::ok ? Status::fail : Status::ok;
        return;
      }
      RunUnit& other = run_.units[std::min(run_.units.size() - 1, at + dice_.below(12) - std::min<std::size_t>(at, 8))];
      RunStep& step = unit.steps[dice_.below(unit.steps.size())];
      RunStep& similar = other.steps[dice_.below(other.steps.size())];
      if (unit.status != Status::ok || step.kind != similar.kind || step.key != similar.key || step.answer == similar.answer) continue;
      const bool trade = other.status == Status::ok && (step.kind == Kind::dequeue || step.kind == Kind::pop) && dice_.chance(70);
      const std::vector<int> own = std::exchange(step.answer, similar.answer);
      if (trade) similar.answer = own;
      return;
    }
  }

  Dice dice_;
  LongRun run_;
  std::vector<Kind> kinds_;
  const int values_ = one_of<int>({0, 0, 1, 2, 3, 5});  // 0: each update has a new one
  const std::size_t lag_ = one_of<std::size_t>({1, 1, 1, 4}), longest_ = one_of<std::size_t>({1, 2, 3});
  const Time latency_ = one_of<Time>({2, 6, 15});
  const bool touching_ = dice_.chance(20), both_signs_ = dice_.chance(40);
  int timeouts_ = one_of<int>({0, 0, 2, 5, 12});
  int processes_ = 0, last_value_ = 0;
  Time now_ = 0;
  std::vector<StoreState> past_;
  std::vector<RunUnit> late_;  // timed out, and still under way
};

std::string step_text(const LongRun& run, const RunStep& step, bool answered) {
  const auto values = [&](const std::vector<int>& numbers, bool whole) {
    std::string text;
    for (const int n : numbers) {
      if (run.object == Object::text) {
        text += static_cast<char>('a' + n - 1);
      } else {
        const bool null = n == 0 && run.object != Object::counter && run.object != Object::user;
        text += (text.empty() ? "" : ",") + (null ? "null" : std::to_string(n));
      }
    }
    if (run.object == Object::text) return '"' + text + '"';
    return whole && (run.object == Object::set || run.object == Object::list) ? '[' + text + ']' : text;
  };
  const Kind kind = step.kind;
  std::string text = R"("op":")" + std::string(kind == Kind::call ? "swap" : name_of(kind)) + R"(","key":)" + std::to_string(step.key);
  if (kind == Kind::erase || run.object == Object::mutex) return text;
  const bool returns = kind == Kind::read || kind == Kind::dequeue || kind == Kind::pop;
  if (!returns) text += R"(,"value":)" + values({step.argument}, false);
  if (kind == Kind::cas) text += R"(,"expected":)" + values({step.expected}, false);
  if (!answered) return text;
  if (returns || kind == Kind::call) text += (returns ? R"(,"value":)" : R"(,"result":)") + values(step.answer, true);
  if (kind == Kind::cas || kind == Kind::contains) text += step.answer[0] == 1 ? R"(,"success":true)" : R"(,"success":false)";
  return text;
}

class OrderSearch {
 public:
  OrderSearch(const LongRun& run, const Model& model, std::optional<std::size_t> key, std::size_t states_max)
      : run_(run), cas_writes_(model.unit == Unit::transaction), states_max_(states_max) {
    for (const RunUnit& unit : run.units) {
      const bool looks = std::ranges::all_of(unit.steps, only_looks_at);
      if (unit.status == Status::ok || (unit.status == Status::unknown && !looks)) {
        if (!key || unit.steps.front().key == *key) units_.push_back(&unit);
      }
    }
    std::ranges::stable_sort(units_, [](const RunUnit* a, const RunUnit* b) { return a->call < b->call; });
    const bool real_time = model.needs_times, sessions = model != kAdyaSerializable;
    before_.resize(units_.size());
    for (std::size_t a = 0; a < units_.size(); ++a) {
      needed_[a] = units_[a]->status == Status::ok;
      for (std::size_t b = a + 1; b < units_.size() && needed_[a]; ++b) {
        before_[b][a] = (sessions && units_[a]->process == units_[b]->process) ||
                        (real_time && units_[a]->response + run.uncertainty < units_[b]->call);
      }
    }
  }

  std::optional<bool> run() {
    const bool found = search({}, fresh_store(run_));
    return found || seen_.size() < states_max_ ? std::optional(found) : std::nullopt;
  }

 private:
  using Units = std::bitset<kRunOperationsMax>;
  struct State {
    Units done;
    StoreState store;
    bool operator==(const State&) const = default;
  };
  struct StateHash {
    std::size_t operator()(const State& state) const {
      std::size_t hash = std::hash<Units>()(state.done);
      for (const KeyState& key : state.store) {
        for (const int n : key) hash = hash * 1'000'003 + static_cast<std::size_t>(n);
      }
      return hash;
    }
  };

  bool search(const Units& done, const StoreState& store) {
    const Units left = ~done;
    if ((needed_ & left).none()) return true;
    if (seen_.size() >= states_max_ || !seen_.insert({done, store}).second) return false;
    StoreState next;
    for (std::size_t i = 0; i < units_.size(); ++i) {
      if (done[i] || (before_[i] & left).any()) continue;
      next = store;
      if (fits(*units_[i], next) && search(Units(done).set(i), next)) return true;
    }
    return false;
  }

  bool fits(const RunUnit& unit, StoreState& store) const {
    return std::ranges::all_of(unit.steps, [&](const RunStep& step) {
      if (unit.status == Status::unknown && step.kind == Kind::cas && cas_writes_) store[step.key] = {step.expected};
      const auto answer = serve(run_.object, step, unit.process, store[step.key]);
      return answer && (unit.status == Status::unknown || *answer == step.answer);
    });
  }

  const LongRun& run_;
  bool cas_writes_;  // one that timed out, whatever the key holds
  std::size_t states_max_;
  std::vector<const RunUnit*> units_;  // by call, which keeps the order of each process
  std::vector<Units> before_;
  Units needed_;
  std::unordered_set<State, StateHash> seen_;
};

}  // namespace

LongRun long_run(Object object, std::uint64_t seed) { return RunMaker(object, seed).make(); }

std::string native_text(const LongRun& run) {
  std::string text = R"({"clio":1,"clock":{"uncertainty":)" + std::to_string(run.uncertainty) + "}";
  if (run.object != Object::user && !run.scripted) text += R"(,"object":")" + std::string(name_of(run.object)) + '"';
  text += "}\n";
  for (const RunUnit& unit : run.units) {
    std::string steps;
    for (const RunStep& step : unit.steps) steps += (steps.empty() ? "" : "},{") + step_text(run, step, unit.status == Status::ok);
    text += R"({"process":)" + std::to_string(unit.process) + "," + (run.transactions ? R"("txn":[{)" + steps + "}]" : steps);
    if (run.timed) text += R"(,"call":)" + std::to_string(unit.call) + R"(,"return":)" + std::to_string(unit.response);
    text += R"(,"status":")" + std::string(name_of(unit.status)) + "\"}\n";
  }
  return text;
}

History history_of(const LongRun& run) {
  static const auto script = lua_object("swapper.lua", kRunScript).value();
  static const auto queue = lua_object("fifo.lua", R"(initial = {}
function enqueue(state, op) table.insert(state, op.value) end
function dequeue(state) return table.remove(state, 1) end)")
                                .value();
  static const auto stack = lua_object("lifo.lua", R"(initial = {}
function push(state, op) table.insert(state, op.value) end
function pop(state) return table.remove(state) end)")
                                .value();
  ReadOptions options;
  if (run.object == Object::user || run.scripted) options.object = !run.scripted ? script : run.object == Object::queue ? queue : stack;
  const std::string text = native_text(run), padded = text + std::string(kPaddingBytes, ' ');
  HistoryOrErrors history = read_native(std::string_view(padded).substr(0, text.size()), options);
  if (!history) throw std::logic_error(history.error().front().message + "\n" + text);
  return std::move(history).value();
}

std::optional<bool> has_order(const LongRun& run, const Model& model, std::size_t states_max) {
  if (model.scope != Scope::per_key) return OrderSearch(run, model, std::nullopt, states_max).run();
  std::optional<bool> all = true;
  for (std::size_t key = 0; key < run.keys; ++key) {
    const std::optional<bool> one = OrderSearch(run, model, key, states_max).run();
    if (one == false) return false;
    if (!one) all.reset();
  }
  return all;
}

}  // namespace clio::oracle

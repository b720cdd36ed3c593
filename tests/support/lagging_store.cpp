// One request takes effect at each tick of the store. All updates go into one log, and a view is what somebody has applied of it.
#include "tests/support/lagging_store.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <random>
#include <vector>

namespace clio::test {
namespace {

class LaggingRun {
 public:
  explicit LaggingRun(const LaggingStore& store) : store_(store), dice_(store.seed), builder_(header(store.object)) {
    builder_.set_timed(store.timed);
    const View empty{.keys = std::vector<Held>(static_cast<std::size_t>(store.keys))};
    latest_ = empty;
    nodes_.assign(kNodes, empty);
    for (int i = 0; i < store.clients; ++i) clients_.push_back({.process = i, .skew = kTick * below(store.skew + 1), .view = empty});
  }

  History history() && {
    std::vector<Operation> operations;
    for (int tick = 0; std::ssize(operations) < store_.operations; ++tick) {
      const int number = below(store_.clients);
      Client& client = clients_[static_cast<std::size_t>(number)];
      if (client.free_at < kTick * tick) operations.push_back(ask(client, number % kNodes, tick));
    }
    if (store_.planted) plant(operations);
    std::ranges::stable_sort(operations, [](const Operation& a, const Operation& b) { return a.call < b.call; });
    for (const Operation& operation : operations) builder_.add(operation);
    return *std::move(builder_).build();
  }

 private:
  using Replication = LaggingStore::Replication;
  static constexpr int kNodes = 5;
  static constexpr Time kTick = 100;
  struct Held {
    std::vector<std::int64_t> values;
    int tick = -1;  // of the last update
  };
  struct View {
    std::vector<Held> keys;
    std::size_t applied = 0;
  };
  struct Update {
    Kind kind;
    std::size_t key;
    std::int64_t value;
    int node, tick;
  };
  struct Client {
    int process;
    Time skew, free_at = -1;
    View view;
  };

  static Header header(Object object) {
    Header header;
    header.object = object;
    if (object == Object::counter) header.initial = Value(std::int64_t{0});
    return header;
  }
  int below(int bound) { return static_cast<int>(dice_() % static_cast<std::uint64_t>(bound)); }

  Kind random_kind() {
    if (store_.object == Object::register_)
      return std::array{Kind::read, Kind::write, store_.values == 0 ? Kind::read : Kind::cas}[dice_() % 3];
    if (store_.object == Object::queue) return below(2) == 0 ? Kind::enqueue : Kind::dequeue;
    if (below(2) == 0) return Kind::read;
    if (store_.object == Object::list) return Kind::append;
    return store_.object == Object::set && below(2) == 0 ? Kind::remove : Kind::add;
  }

  void apply(const Update& update, View& view) const {
    Held& held = view.keys[update.key];
    if (store_.replication == Replication::lww && update.tick < held.tick) return;
    held.tick = update.tick;
    if (store_.object == Object::register_) held.values.clear();
    if (store_.object == Object::set) std::erase(held.values, update.value);
    if (update.kind == Kind::dequeue)
      held.values.erase(held.values.begin());
    else if (update.kind != Kind::remove)
      held.values.push_back(update.value);
  }
  /// Applies the log up to a tick, but for what the node `own` has written.
  void catch_up(View& view, int tick, int own = -1) {
    for (; view.applied < log_.size() && log_[view.applied].tick <= tick; ++view.applied) {
      if (log_[view.applied].node != own) apply(log_[view.applied], view);
    }
  }

  Value shown(const std::vector<std::int64_t>& values) const {
    if (store_.object == Object::counter) return Value(std::accumulate(values.begin(), values.end(), std::int64_t{0}));
    if (store_.object == Object::set || store_.object == Object::list) return Value(Value::Array(values.begin(), values.end()));
    return values.empty() ? Value() : Value(values.front());
  }

  /// Two more processes, with values that nobody else has.
  void plant(std::vector<Operation>& operations) {
    Time now = operations[operations.size() * 4 / 5].call;
    for (const auto& [kind, value] : {std::pair(Kind::write, -1), {Kind::write, -2}, {Kind::read, -2}, {Kind::read, -1}}) {
      const ProcessId process = builder_.process(Value(kind == Kind::write ? "writer" : "reader"));
      operations.push_back(
          {.kind = kind, .process = process, .key = builder_.key(0), .value = builder_.value(value), .call = now, .response = now + 1});
      now += kTick;
    }
  }

  Operation ask(Client& client, int node, int tick) {
    const Update update{random_kind(), static_cast<std::size_t>(below(store_.keys)), store_.values == 0 ? tick : 1 + below(store_.values),
                        node, tick};
    const bool multi_primary = store_.replication == Replication::causal || store_.replication == Replication::lww;
    View& view = multi_primary ? nodes_[static_cast<std::size_t>(node)] : store_.replication == Replication::sticky ? client.view : latest_;
    catch_up(view, tick - store_.lag * (node + 3) / kNodes, multi_primary ? node : -1);
    const bool observes = update.kind == Kind::read || (update.kind == Kind::dequeue && view.keys[update.key].values.empty());
    if (!multi_primary && (!observes || &view == &latest_)) catch_up(view, tick);

    const std::vector<std::int64_t>& values = view.keys[update.key].values;
    Operation operation{
        .kind = update.kind, .process = builder_.process(client.process), .key = builder_.key(static_cast<int>(update.key))};
    const bool answers = update.kind == Kind::read || update.kind == Kind::dequeue;
    operation.value = answers ? builder_.value(shown(values)) : builder_.value(update.value);
    bool changes = update.kind != Kind::read && (update.kind != Kind::dequeue || !values.empty());
    if (update.kind == Kind::cas) {
      operation.expected = builder_.value(1 + below(store_.values));
      operation.success = changes = operation.expected == builder_.value(shown(values));
    }
    operation.call = std::max(client.free_at + 1, kTick * tick - below(2 * kTick)) + client.skew;
    client.free_at = kTick * tick + below(2 * kTick);
    operation.response = client.free_at + client.skew;
    if (below(100) < store_.timeouts) {
      operation.status = Status::unknown;
      operation.success = true;
      if (answers) operation.value = kNull;
      client.process += store_.clients;
      changes = changes && below(2) == 0;
    } else if (!operation.success) {
      operation.status = Status::fail;
      operation.success = true;
    }
    if (changes) {
      log_.push_back(update);
      if (multi_primary)
        apply(update, view);
      else
        catch_up(view, tick);
    }
    if (store_.versions && operation.status == Status::ok) {
      operation.node = builder_.node(Value(std::int64_t{node}));
      operation.version = multi_primary ? view.keys[update.key].tick + 1 : static_cast<std::int64_t>(view.applied);
    }
    return operation;
  }

  const LaggingStore& store_;
  std::mt19937_64 dice_;
  HistoryBuilder builder_;
  std::vector<Update> log_;
  View latest_;
  std::vector<View> nodes_;
  std::vector<Client> clients_;
};

}  // namespace

History lagging_history(const LaggingStore& store) { return LaggingRun(store).history(); }

}  // namespace clio::test

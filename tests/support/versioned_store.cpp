#include "tests/support/versioned_store.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "tests/oracle/dice.hpp"

namespace clio::test {
namespace {

class VersionedStore {
 public:
  explicit VersionedStore(Reports reports) : reports_(reports) {}

  struct State {
    ValueId value = kNull;
    std::int64_t modified = 0, writes = 0;
  };

  [[nodiscard]] const std::vector<State>& states(std::size_t key) const { return states_.at(key); }

  void update(std::size_t key, ValueId value) {
    const State now = states(key).back();
    const bool skips_equal_values = reports_ == Reports::skipping || reports_ == Reports::unchanged_index;
    if (value == now.value && (value == kNull || skips_equal_values)) return;
    states_.at(key).push_back({value, ++revision_, value == kNull ? 0 : now.writes + 1});
  }

  [[nodiscard]] std::optional<std::int64_t> version_of(const State& state, bool is_current) const {
    if (reports_ == Reports::revision || reports_ == Reports::skipping) return is_current ? revision_ : state.modified;
    if (state.value == kNull) return std::nullopt;
    return reports_ == Reports::counter ? state.writes : state.modified;
  }

 private:
  Reports reports_;
  std::int64_t revision_ = 0;
  std::array<std::vector<State>, 2> states_{{{State{}}, {State{}}}};
};

}  // namespace

History history_of_store(const StoreSettings& settings, Header header) {
  constexpr std::array kKinds{Kind::read, Kind::read, Kind::read, Kind::write, Kind::write, Kind::erase, Kind::cas};
  oracle::Dice dice(settings.seed);
  VersionedStore store(settings.reports);
  HistoryBuilder builder(std::move(header));
  builder.set_timed(true);
  std::array<Time, 3> idle_from{};
  std::array<std::int64_t, 3> names{0, 1, 2};
  for (Time now = 10; std::ssize(builder.so_far().columns().kind) < settings.operations; now += 10) {
    const std::size_t client = dice.below(3), key = dice.below(2);
    if (idle_from.at(client) > now) continue;
    Operation row{.kind = kKinds.at(dice.below(kKinds.size() - (settings.has_cas ? 0 : 1))),
                  .process = builder.process(names.at(client)),
                  .key = builder.key(static_cast<std::int64_t>(key)),
                  .call = std::max(idle_from.at(client), now - dice.between(0, 15)),
                  .response = now + dice.between(1, 15)};
    idle_from.at(client) = row.response + 1;
    const std::vector<VersionedStore::State>& states = store.states(key);
    if (row.kind == Kind::read) {
      const std::size_t seen = dice.chance(settings.stale_reads) ? dice.below(states.size()) : states.size() - 1;
      row.value = states[seen].value;
      row.version = store.version_of(states[seen], seen + 1 == states.size());
      builder.add(row);
      continue;
    }
    if (row.kind != Kind::erase) row.value = builder.value(dice.between(1, 2));
    if (row.kind == Kind::cas) row.expected = builder.value(dice.between(1, 2));
    const bool matches = row.kind != Kind::cas || row.expected == states.back().value, times_out = dice.chance(10);
    if (matches && (!times_out || dice.chance(50))) store.update(key, row.value);
    if (times_out) {
      row.status = Status::unknown;
      names.at(client) += 3;
    } else {
      row.success = matches;
      if (!dice.chance(settings.updates_without_version)) row.version = store.version_of(states.back(), true);
    }
    builder.add(row);
  }
  return std::move(builder).build().value();
}

}  // namespace clio::test

#include "tests/truth/workloads.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace clio::truth {
namespace {

/// `added` is the member that the event's session has added to the key last, or 0.
std::vector<Write> writes_of(const Event& event, Workload workload, std::size_t keys, std::int64_t& added) {
  run::Random random = run::Random(static_cast<std::uint64_t>(event.call)).fork(event.session);
  const auto one_of = [&](std::uint64_t count) { return static_cast<std::int64_t>(random.below(count)); };
  switch (workload) {
    case Workload::unique_values: return {{.key = event.key, .value = event.update}};
    case Workload::create_and_delete:
      return {{.kind = one_of(2) == 0 ? Kind::erase : Kind::write, .key = event.key, .value = event.update}};
    case Workload::flag: return {{.key = event.key, .value = one_of(2)}};
    case Workload::status: return {{.key = event.key, .value = one_of(4)}};
    case Workload::sets:
      if (const std::int64_t last = std::exchange(added, 0); last != 0 && one_of(2) == 0) return {{Kind::remove, event.key, last, last}};
      added = event.update;
      return {{Kind::add, event.key, added, added}};
    case Workload::lists: return {{Kind::append, event.key, event.update, event.update}};
    case Workload::transactions: return {{.key = event.key, .value = event.update}, {.key = (event.key + 1) % keys, .value = event.update}};
  }
  return {};
}

Value answer_of(const Access::Read& read, Object object) {
  Value::Array values;
  for (const Write& write : read.shown) {
    if (write.kind != Kind::erase && write.kind != Kind::remove) values.emplace_back(write.value);
  }
  if (object == Object::set) std::ranges::sort(values);
  if (object != Object::register_) return values;
  return values.empty() ? Value() : values.front();
}

}  // namespace

std::vector<Access> accesses_of(const Execution& execution, Workload workload, std::size_t keys) {
  std::vector<Access> accesses(execution.size(), {.sources = Events(execution.size()), .missed = Events(execution.size())});
  std::map<std::pair<std::size_t, std::size_t>, std::int64_t> added;                               // by session and key
  std::vector<std::map<std::size_t, std::pair<std::size_t, Write>, std::greater<>>> of_key(keys);  // by version, the newest first
  for (std::size_t i = 0; i < execution.size(); ++i) {
    const Event& event = execution[i];
    if (event.update != 0) accesses[i].writes = writes_of(event, workload, keys, added[{event.session, event.key}]);
    for (const Write& write : accesses[i].writes) {
      if (event.version != 0) of_key[write.key][event.version] = {i, write};
    }
    if (event.ok && (event.update == 0 || workload == Workload::transactions)) accesses[i].reads = {{event.key}};
    if (event.ok && workload == Workload::transactions) accesses[i].reads.push_back({(event.key + 1) % keys});
  }
  for (std::size_t i = 0; i < execution.size(); ++i) {
    for (Access::Read& read : accesses[i].reads) {
      std::set<std::int64_t> settled;  // members of which a newer write is shown
      for (const auto& [version, entry] : of_key[read.key]) {
        const auto& [update, write] = entry;
        if (update == i || settled.contains(write.member)) continue;
        if (!execution[i].applied[update]) {
          accesses[i].missed.set(update);
          continue;
        }
        accesses[i].sources.set(update);
        read.shown.insert(read.shown.begin(), write)->version = version;
        settled.insert(write.member);
      }
    }
  }
  return accesses;
}

History history_of(const Execution& execution, Workload workload, const std::vector<Access>& accesses, bool with_versions) {
  Header header;
  header.version_order = with_versions;
  header.object = workload == Workload::sets ? Object::set : workload == Workload::lists ? Object::list : Object::register_;
  header.one_clock = true;
  HistoryBuilder builder(header);
  builder.set_timed(true);
  for (std::size_t i = 0; i < execution.size(); ++i) {
    const Event& event = execution[i];
    std::vector<Operation> operations;
    const auto add = [&](Kind kind, std::size_t key, const Value& value, std::size_t version) {
      operations.push_back({.kind = kind,
                            .status = event.ok ? Status::ok : Status::unknown,
                            .process = builder.process(static_cast<std::int64_t>(event.session)),
                            .key = builder.key(static_cast<std::int64_t>(key)),
                            .value = builder.value(value),
                            .call = event.call,
                            .response = event.ok ? event.response : kNever,
                            .version = with_versions && event.ok ? std::optional(static_cast<std::int64_t>(version + 1)) : std::nullopt,
                            .final = event.final && workload != Workload::transactions});
    };
    for (const Access::Read& read : accesses[i].reads)
      add(Kind::read, read.key, answer_of(read, header.object), read.shown.empty() ? 0 : read.shown.front().version);
    for (const Write& write : accesses[i].writes)
      add(write.kind, write.key, write.kind == Kind::erase ? Value() : Value(write.value), event.version);
    workload == Workload::transactions ? builder.add_transaction(operations) : void(builder.add(operations.front()));
  }
  return std::move(builder).build().value();
}

}  // namespace clio::truth

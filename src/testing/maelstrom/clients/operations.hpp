#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/maelstrom/clients/client.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom::clients {

/// The textual forms of an invocation, for the history and the trace.
struct Shown {
  std::string value;    ///< EDN
  std::string more;     ///< text to append to the fields of both the invocation and the completion, such as ", :final? true"
  std::string command;  ///< the text for the trace, such as "read 0"
};

struct Completion {
  enum class Type : std::uint8_t { ok, fail, info };
  Type type = Type::ok;
  std::optional<std::string> value = {};  ///< EDN; if `nullopt`, the invocation's value is used
  std::string more = {};                  ///< text to append to the event's fields, such as ", :error :net-timeout"
  std::string error = {};                 ///< the name of the error if the request did not succeed, such as "net-timeout" or "abort"
};

/// Whether an operation can have side effects. For an operation without side effects, an unknown outcome is recorded as :fail.
enum class Effect : std::uint8_t { none, possible };
/// Returns the completion for an unsuccessful request. Precondition: the reply is not ok.
[[nodiscard]] Completion failure(const Reply& reply, Effect effect);

/// Describes how a workload uses its workers. A worker is a logical thread that performs one operation at a time.
struct Habits {
  /// The workers are divided into teams of this size; 0 means a single team. Each operation is assigned to a random team, and the workers
  /// of a team take turns.
  std::size_t team_size = 0;
  bool keeps_client = false;  ///< if false, a worker opens a new client after each :info completion
  bool final_phase = false;
  Micros timeout = kReplyTimeout;
};

/// The operations of one workload: its generator and its client.
///
/// When a scenario is replayed, draw() is not called. The other functions must therefore not depend on state that draw() changes.
class Operations {
 public:
  using Done = std::function<void(Completion)>;
  struct FinalStep {
    Micros at = 0;  ///< relative to the beginning of the final phase
    Invocation invocation;
  };

  /// Creates the implementation for `test.workload`. `test` must outlive the returned object.
  [[nodiscard]] static std::unique_ptr<Operations> of(const Test& test);
  virtual ~Operations() = default;

  [[nodiscard]] virtual Habits habits() const = 0;
  /// Generates the next operation of the main phase. `elapsed` is the time since that phase began.
  [[nodiscard]] virtual Invocation draw(std::size_t worker, Micros elapsed, run::Random& random) = 0;
  /// Returns a worker's next operation in the final phase, or `nullopt` if the worker is finished. `completed` is the number of final
  /// operations that the worker has already performed. By default, each worker performs one read.
  [[nodiscard]] virtual std::optional<FinalStep> final_step(std::size_t worker, std::size_t completed, Micros elapsed);
  /// Validates an operation from a scenario file. Returns `nullopt` if it is valid, or else a description of what the workload expects. The
  /// object remembers the values in the operations that it has validated so far, so that it can reject a duplicate value.
  [[nodiscard]] virtual std::optional<std::string> objection(const Invocation& planned) = 0;

  [[nodiscard]] virtual Shown shown(const Invocation& invocation) const;
  /// Performs the operation and calls `done` once, possibly before returning. `invocation` stays valid until then.
  virtual void perform(const Invocation& invocation, Client& client, Done done) = 0;
};

/// The base class for workloads in which each operation sends a single request. Operations named "read" have no side effects.
class SingleRequests : public Operations {
 public:
  void perform(const Invocation& invocation, Client& client, Done done) override;

 protected:
  [[nodiscard]] virtual Request request(const Invocation& invocation) const = 0;
  /// Returns the :value to record for a successful reply that carries a result. The default is that result, Reply::value.
  [[nodiscard]] virtual std::string answer(const Invocation& invocation, const Reply& reply) const;
};

[[nodiscard]] std::unique_ptr<Operations> echo_operations();
[[nodiscard]] std::unique_ptr<Operations> id_operations();
[[nodiscard]] std::unique_ptr<Operations> set_operations(Workload workload);
[[nodiscard]] std::unique_ptr<Operations> counter_operations(Workload workload);
[[nodiscard]] std::unique_ptr<Operations> register_operations(const Test& test);
[[nodiscard]] std::unique_ptr<Operations> transaction_operations(const Test& test);
[[nodiscard]] std::unique_ptr<Operations> kafka_operations(const Test& test);

/// Returns the items of `value` if it is a list of exactly `count` items, and otherwise null.
[[nodiscard]] const Value::Array* tuple_of(const Value& value, std::size_t count);

/// Generates reads and writes as Elle does. Keys are chosen from a pool: the second key half as often as the first, the third half as often
/// as the second, and so on. The writes to a key use the values 1, 2, ...
class KeyPool {
 public:
  struct Step {
    std::int64_t key = 0;
    std::optional<std::int64_t> written;  ///< `nullopt` for a read
  };

  explicit KeyPool(const Test& test);
  [[nodiscard]] Step draw(run::Random& random);

 private:
  struct Key {
    std::int64_t name = 0;
    std::size_t writes = 0;
  };

  std::vector<Key> keys_;  // the most likely first
  std::int64_t next_name_;
  std::size_t writes_max_;
};

}  // namespace clio::maelstrom::clients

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

/// How the history and the trace show an invocation.
struct Shown {
  std::string value;    ///< EDN
  std::string more;     ///< further fields of both its events: ", :final? true"
  std::string command;  ///< "read 0"
};

struct Completion {
  enum class Type : std::uint8_t { ok, fail, info };
  Type type = Type::ok;
  std::optional<std::string> value = {};  ///< EDN; nothing: that of the invocation
  std::string more = {};                  ///< further fields: ", :error :net-timeout"
  std::string error = {};                 ///< a name for the reason, if a request did not succeed: "net-timeout", "abort"
};

/// Whether an operation can change anything. One that cannot has simply failed if its outcome is unknown.
enum class Effect : std::uint8_t { none, possible };
/// Precondition: the reply is not ok.
[[nodiscard]] Completion failure(const Reply& reply, Effect effect);

/// How a workload uses its workers.
struct Habits {
  /// Workers form teams of this size. An operation goes to a random team, whose members take turns. 0: all are one team.
  std::size_t team_size = 0;
  bool keeps_client = false;  ///< after an :info; otherwise the worker opens a new one
  bool final_phase = false;
  Micros timeout = kReplyTimeout;
};

/// The operations of one workload: its generator and its client.
///
/// A scenario replaces draw(). So nothing else may depend on what draw() has done.
class Operations {
 public:
  using Done = std::function<void(Completion)>;
  struct FinalStep {
    Micros at = 0;  ///< from the beginning of the final phase
    Invocation invocation;
  };

  /// It borrows the test.
  [[nodiscard]] static std::unique_ptr<Operations> of(const Test& test);
  virtual ~Operations() = default;

  [[nodiscard]] virtual Habits habits() const = 0;
  /// The next operation of the main phase, which began `elapsed` ago.
  [[nodiscard]] virtual Invocation draw(std::size_t worker, Micros elapsed, run::Random& random) = 0;
  /// The next operation of a free worker in the final phase, in which it has completed `completed`. By default it reads once.
  [[nodiscard]] virtual std::optional<FinalStep> final_step(std::size_t worker, std::size_t completed, Micros elapsed);
  /// What was expected, if an operation of a scenario is not one of this workload. It remembers the values that must be unique.
  [[nodiscard]] virtual std::optional<std::string> objection(const Invocation& planned) = 0;

  [[nodiscard]] virtual Shown shown(const Invocation& invocation) const;
  /// Calls `done` once, perhaps at once. The invocation lasts until then.
  virtual void perform(const Invocation& invocation, Client& client, Done done) = 0;
};

/// Operations that are one request each. Those named "read" have no effect.
class SingleRequests : public Operations {
 public:
  void perform(const Invocation& invocation, Client& client, Done done) override;

 protected:
  [[nodiscard]] virtual Request request(const Invocation& invocation) const = 0;
  /// The :value of an ok completion, if the reply has a field of its own. By default it is that field.
  [[nodiscard]] virtual std::string answer(const Invocation& invocation, const Reply& reply) const;
};

[[nodiscard]] std::unique_ptr<Operations> echo_operations();
[[nodiscard]] std::unique_ptr<Operations> id_operations();
[[nodiscard]] std::unique_ptr<Operations> set_operations(Workload workload);
[[nodiscard]] std::unique_ptr<Operations> counter_operations(Workload workload);
[[nodiscard]] std::unique_ptr<Operations> register_operations(const Test& test);
[[nodiscard]] std::unique_ptr<Operations> transaction_operations(const Test& test);
[[nodiscard]] std::unique_ptr<Operations> kafka_operations(const Test& test);

/// The items of a value that is a list of exactly `count`; else null.
[[nodiscard]] const Value::Array* tuple_of(const Value& value, std::size_t count);

/// Elle's choice of reads and writes. Each key of the pool is twice as likely as the one before, and a key's values are 1, 2, ...
class KeyPool {
 public:
  struct Step {
    std::int64_t key = 0;
    std::optional<std::int64_t> written;  ///< nothing: a read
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

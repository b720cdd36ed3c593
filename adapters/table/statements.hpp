#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"

namespace clio::table {

/// Puts the statements of several sessions together into transactions. Either begin, commit and rollback enclose them, or they have the
/// name of their transaction. A transaction lasts from its first call to its last return.
///
/// Members that return a text say what is wrong with the statement, or nothing.
class Statements {
 public:
  enum class Boundary : std::uint8_t { begin, commit, rollback };
  /// Nothing for any other word.
  [[nodiscard]] static std::optional<Boundary> boundary_named(std::string_view word);

  /// Whether it has taken anything. From then on it must get every operation, so that they keep their order.
  [[nodiscard]] bool in_use() const { return !transactions_.empty(); }
  /// `name` is that of its transaction, or empty.
  [[nodiscard]] std::string add(const Operation& statement, std::string_view name);
  /// Of `statement` it takes the process, the times, the status, the line and a commit's version.
  [[nodiscard]] std::string add(Boundary boundary, const Operation& statement, std::string_view name);
  /// Whether the process is between a begin and its end.
  [[nodiscard]] bool is_enclosed(ProcessId process) const;
  /// The line of the first read without a name that may belong to the next transaction of its process; 0 if there is none. That is so if
  /// names may come only with the first write, because every transaction that lacks a begin starts with one.
  [[nodiscard]] std::size_t read_before_late_name() const;
  /// Adds all transactions in the order of their beginnings, and notes what it had to assume.
  void finish(HistoryBuilder& builder);

 private:
  struct Transaction {
    std::string name = {};
    bool is_plain = false;  ///< a single operation outside of any transaction
    bool has_begin = false, tried_to_commit = false;
    Time call = 0, last_call = 0, response = 0;
    std::optional<Status> end = {};  ///< what its commit or rollback says
    std::vector<Operation> rows = {};
  };

  [[nodiscard]] std::string open(const Operation& first, std::string_view name);
  [[nodiscard]] static std::string extend(Transaction& transaction, const Operation& statement);
  [[nodiscard]] std::string end(Boundary boundary, const Operation& statement, std::string_view name);
  /// Null if the process has none.
  [[nodiscard]] Transaction* open_one(ProcessId process);

  std::vector<Transaction> transactions_;
  std::map<ProcessId, std::size_t> last_;  ///< the place of each process's last one
  std::set<std::pair<ProcessId, std::string>> names_;
  bool has_commits_ = false;
  std::string repeated_commit_;  ///< where the first one stands
};

}  // namespace clio::table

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

/// Groups each process's statements into transactions. Statements belong to the same transaction if they appear between a begin and its
/// commit or rollback, or if they have the same transaction name. A transaction lasts from its first call to its last return.
///
/// Methods that return a string return an error message about the statement, or an empty string on success.
class Statements {
 public:
  enum class Boundary : std::uint8_t { begin, commit, rollback };
  /// Returns nullopt if `word` is not a transaction boundary.
  [[nodiscard]] static std::optional<Boundary> boundary_named(std::string_view word);

  /// True once a statement has been added. From then on, the table reader must add every operation through this class, so that the
  /// operations stay in order.
  [[nodiscard]] bool in_use() const { return !transactions_.empty(); }
  /// Adds a statement. `name` is the name of its transaction, or empty.
  [[nodiscard]] std::string add(const Operation& statement, std::string_view name);
  /// Adds a begin, commit or rollback. Only the process, times, status and line of `statement` are used, plus the version for a commit.
  [[nodiscard]] std::string add(Boundary boundary, const Operation& statement, std::string_view name);
  /// True if the process is between a begin and the matching commit or rollback.
  [[nodiscard]] bool is_enclosed(ProcessId process) const;
  /// Some databases name a transaction only at its first write, so its earlier reads appear to be outside it. Returns the line of the first
  /// read that has no transaction name and is directly followed, in its process, by a transaction without a begin row. Returns 0 if there
  /// is no such read, or if any transaction without a begin row starts with a read, which shows that reads do get names.
  [[nodiscard]] std::size_t read_before_late_name() const;
  /// What the whole log says about commits. `included` means that each transaction's last statement includes the commit.
  enum class Commits : std::uint8_t { logged, included, unknown };
  /// Adds all transactions to `builder` in the order in which they began, and records any assumptions as notes in the header.
  void finish(HistoryBuilder& builder, Commits commits);

 private:
  struct Transaction {
    std::string name = {};
    bool is_plain = false;  ///< a single operation outside of any transaction
    bool has_begin = false, tried_to_commit = false;
    Time call = 0, last_call = 0, response = 0;
    std::optional<Status> end = {};  ///< the outcome of its commit or rollback
    std::vector<Operation> rows = {};
  };

  [[nodiscard]] std::string open(const Operation& first, std::string_view name);
  [[nodiscard]] static std::string extend(Transaction& transaction, const Operation& statement);
  [[nodiscard]] std::string end(Boundary boundary, const Operation& statement, std::string_view name);
  /// Returns the process's open transaction, or null.
  [[nodiscard]] Transaction* open_one(ProcessId process);

  std::vector<Transaction> transactions_;
  std::map<ProcessId, std::size_t> last_;  ///< the index of each process's last transaction
  std::set<std::pair<ProcessId, std::string>> names_;
  std::string repeated_commit_;  ///< the location of the first repeated commit
};

}  // namespace clio::table

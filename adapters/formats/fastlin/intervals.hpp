#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text/line_cursor.hpp"
#include "checker/history/history.hpp"

namespace clio {

/// fastlin and fptlin are linearizability checkers. Their files have a header such as "# queue", followed by one operation per line.
enum class IntervalTool : std::uint8_t { fastlin, fptlin };

/// Maps the operations in a fastlin or fptlin file to Clio's objects. Queues and stacks are built in. A set becomes one boolean register
/// per element, because every operation concerns a single element. A semaphore becomes a queue of identical permits. Neither mapping
/// changes the verdict.
class IntervalObject {
 public:
  IntervalObject(IntervalTool tool, HistoryBuilder& builder) : tool_(tool), builder_(builder) {}

  [[nodiscard]] bool known() const { return type_.has_value(); }
  /// Parses the line that names the object. Returns an error message, or an empty string on success.
  std::string take_name(LineCursor& cursor);
  /// Parses a method and its values, such as "ENQ 3" or "INSERT 3 1". Precondition: known().
  std::string take_operation(LineCursor& cursor, Operation& row);

  /// True if the text begins with the name of an object, followed by an operation in the tool's syntax.
  [[nodiscard]] static bool begins(IntervalTool tool, std::string_view text);

  enum class Type : std::uint8_t { queue, stack, set, semaphore, rmw };

 private:
  std::string take_values(LineCursor& cursor, std::string_view method, Operation& row);
  [[nodiscard]] std::string methods(bool with_peek) const;

  IntervalTool tool_;
  HistoryBuilder& builder_;
  std::optional<Type> type_;
};

[[nodiscard]] std::string take_interval(LineCursor& cursor, Operation& row);

/// Makes an operation that ends at time t precede an operation that starts at t, as fastlin and fptlin assume. A History would treat the
/// two operations as concurrent. If the file has such a tie, adds a note to the header and triples all times: an end at t becomes 3t, an
/// operation of zero duration moves to 3t + 1, and a start becomes 3t + 2.
void put_ends_before_starts(std::vector<Operation>& rows, Header& header);

}  // namespace clio

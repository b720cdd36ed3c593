#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

// Rules are the entries of the --columns mapping that apply to one kind of operation or to one column (adapters/table/README.md).
namespace clio::table {

/// A rule that says which column contains a field for one operation. The syntax is OPERATION.FIELD=COLUMN, as in cas.value=new.
struct FieldRule {
  std::string operation, field;
  std::size_t column = 0;
};

/// A rule that says which outcome a value means. The syntax is [OPERATION.]OUTCOME=[COLUMN:]WORD, as in write.fail=rows:0 (a write failed
/// if its column "rows" is 0). The outcome `no`, as in no=412, means that a read found nothing or a cas did not swap.
struct WordRule {
  static constexpr std::string_view kAnyWord = "*";  ///< matches every value that would otherwise be unrecognised (doubts.hpp)

  std::string operation;  ///< empty for any operation
  std::optional<std::size_t> column = {};
  std::string word;
  Status status = Status::ok;
  bool says_no = false;
  std::optional<Value> answer = {};  ///< the result to give the operation, if the rule specifies one; only for user-defined objects
};

struct Rules {
  std::vector<FieldRule> fields;
  std::vector<WordRule> words;

  [[nodiscard]] bool empty() const { return fields.empty() && words.empty(); }
};

/// Parses the mapping's rules for a table with these columns. Returns an error message if a rule is invalid.
[[nodiscard]] Result<Rules, std::string> rules_of(const ReadOptions& options, const std::vector<std::string>& columns);

/// Returns the name that rules use for this kind of operation. A scan counts as a read, and a remove as a delete.
[[nodiscard]] std::string_view name_in_rules(Kind kind);

}  // namespace clio::table

#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/format.hpp"

// The entries of a mapping that concern one kind of operation or one column (adapters/table/README.md).
namespace clio::table {

/// OPERATION.FIELD=COLUMN, such as cas.value=new.
struct FieldRule {
  std::string operation, field;
  std::size_t column = 0;
};

/// [OPERATION.]OUTCOME=[COLUMN:]WORD, such as no=412 or write.fail=rows:0.
struct WordRule {
  static constexpr std::string_view kAnyWord = "*";  ///< every word that Clio would otherwise doubt

  std::string operation;  ///< empty: any
  std::optional<std::size_t> column = {};
  std::string word;
  Status status = Status::ok;
  bool says_no = false;
  std::optional<Value> answer = {};  ///< of a user's object
};

struct Rules {
  std::vector<FieldRule> fields;
  std::vector<WordRule> words;

  [[nodiscard]] bool empty() const { return fields.empty() && words.empty(); }
};

/// The rules of the mapping for a table with these columns, or what is wrong with one.
[[nodiscard]] Result<Rules, std::string> rules_of(const ReadOptions& options, const std::vector<std::string>& columns);

/// What rules call this kind of operation. A scan counts as a read, and a remove as a delete.
[[nodiscard]] std::string_view name_in_rules(Kind kind);

}  // namespace clio::table

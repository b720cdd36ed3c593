#pragma once

#include <string>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio::table {

/// The entries of a --columns option. Each pairs a name that Clio defines with a column name or value from the file, as in {"key", "item"}.
/// The second string is empty if Clio has no candidate to suggest.
using Mapping = std::vector<std::pair<std::string, std::string>>;

/// One possible interpretation of an ambiguous file.
struct Reading {
  std::string condition;  ///< the text after "If" in the suggestion, such as "it contains the keys"
  Mapping mapping;
};

class Columns;

/// Formats one alternative in an error message, on its own line.
[[nodiscard]] inline std::string choice(const std::string& text) { return std::string(kChoiceBegin) + text; }

/// Returns the interpretation that ignores the columns in `which`.
[[nodiscard]] Reading ignoring(const Columns& columns, const std::vector<std::size_t>& which);

/// Returns the part of an error message that suggests how to read an ambiguous file. Each element of `readings` becomes one line, "If
/// CONDITION: COMMAND"; pass the most likely one first. Each mapping is first tested by rereading the file with it (see Rereading). If that
/// fails, the line shows no command, only a --columns option with placeholders such as key=COLUMN.
[[nodiscard]] std::string offer(const ReadOptions& options, const std::vector<Reading>& readings);

/// Formats `mapping` as a --columns option. If the file cannot be read with that mapping, uses placeholders such as key=COLUMN instead of
/// the actual names.
[[nodiscard]] std::string tried_option(const ReadOptions& options, const Mapping& mapping);

/// True if the file can be read with `--object NAME`, where `name` is one of the Lua objects that come with Clio. Use it before suggesting
/// that option. Also true if `options` provide no way to reread the file.
[[nodiscard]] bool is_read_with_object(const ReadOptions& options, const std::string& name);

/// Returns the user's existing mapping combined with `more`.
[[nodiscard]] Mapping with_earlier_answers(const ReadOptions& options, const Mapping& more);
[[nodiscard]] ReadOptions with_mapping(const ReadOptions& options, const Mapping& more);

/// Returns the error message for a file that contains only reads. Clio cannot tell whether its keys start as null (a register) or as
/// `initial` ("0" for a counter, "[]" for a collection), so the message asks the user to pass --initial.
[[nodiscard]] std::string only_reads_message(const std::string& initial);

/// Returns the part of an error message that suggests a --columns mapping for `word`, an operation name that Clio does not recognise.
[[nodiscard]] std::string offer_for_operation(const ReadOptions& options, const std::string& word);

}  // namespace clio::table

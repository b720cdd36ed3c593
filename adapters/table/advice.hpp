#pragma once

#include <string>
#include <utility>
#include <vector>

#include "adapters/format.hpp"

namespace clio::table {

/// Pairs of Clio's word and the file's. The file's word is empty if neither its name nor a known word supports the pair.
using Mapping = std::vector<std::pair<std::string, std::string>>;

/// One way to read what a file leaves open.
struct Reading {
  std::string condition;  ///< such as "it holds the keys"
  Mapping mapping;
};

class Columns;

/// One option of a rejection, on a line of its own.
[[nodiscard]] inline std::string choice(const std::string& text) { return std::string(kChoiceBegin) + text; }

/// The reading in which these columns do not matter.
[[nodiscard]] Reading ignoring(const Columns& columns, const std::vector<std::size_t>& which);

/// A choice() for each reading; pass the most likely one first. It has a command if the file was read with it (Rereading), and otherwise
/// only the form of the option, such as key=COLUMN.
[[nodiscard]] std::string offer(const ReadOptions& options, const std::vector<Reading>& readings);

/// The option with this mapping if the file was read with it, and otherwise only its form.
[[nodiscard]] std::string tried_option(const ReadOptions& options, const Mapping& mapping);

/// Whether the file can be read with the shipped object of this name.
[[nodiscard]] bool is_read_with_object(const ReadOptions& options, const std::string& name);

/// What the user has mapped already, and `more`.
[[nodiscard]] Mapping with_earlier_answers(const ReadOptions& options, const Mapping& more);
[[nodiscard]] ReadOptions with_mapping(const ReadOptions& options, const Mapping& more);

/// What to type if a file only reads, and finds `initial`, with which a counter or a collection begins.
[[nodiscard]] std::string only_reads_message(const std::string& initial);

/// What to type if the word is an operation that Clio does not know.
[[nodiscard]] std::string offer_for_operation(const ReadOptions& options, const std::string& word);

}  // namespace clio::table

// Tested by tests/apps/cli/partial_test.cpp.
#include "src/analysis/judgement/partial_logs.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "adapters/format.hpp"
#include "adapters/lint/unwritten_reads.hpp"
#include "base/text/shell_word.hpp"
#include "checker/history/parts.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/describe.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// True if all reads without a write returned one value, and no read found its key empty. That value may then be the initial one.
bool may_be_initial(const BaseRelations& relations, ValueId value) {
  const History& log = relations.history();
  const auto contradicts = [&](OpId op) {
    if (!relations.reads(op) || relations.reads_other(op)) return false;
    return relations.writers(relations.read_cell(op)).empty() && observed_value(log, op) != value;
  };
  return first_operation(log, contradicts) == kNoOp;
}

bool has_unused_versions(const History& log) { return !log.columns().version.empty() && !log.header().version_order; }

}  // namespace

std::optional<History> completed_if_partial(const History& log) {
  if (!is_declared_partial(log.header()) || log.header().assumed) return std::nullopt;
  return with_assumed_writes(log, log.header().partial);
}

std::optional<InputError> question_about_missing_writes(const BaseRelations& relations) {
  const History& log = relations.history();
  const OpId read = log.header().partial == Partial::unsaid ? first_unwritten_read(relations) : kNoOp;
  if (read == kNoOp) return std::nullopt;
  const Value value = log.value_at(observed_value(log, read)), &key = log.key_name(log.key(read));
  const std::string what = describe(value) + (key.is_null() ? "" : " from the key " + describe(key));
  const bool is_mismatch = relations.reads_other(read);
  const std::string found = log.kind(read) == Kind::cas ? "found a compare-and-set that expected " : "found a read of ";
  std::string text =
      found + what + (is_mismatch ? " and did not match, but no line writes to its key." : ", but no line writes that value.");
  const auto offer = [&](const std::string& option) { text.append(kChoiceBegin).append(option); };
  for (const LintFinding& finding : look_at_unwritten_reads(relations).findings) {
    if (finding.rule == "number-and-text" || finding.rule == "similar-names") offer("If the log is wrong, correct it: " + finding.message);
  }
  if (!is_mismatch && may_be_initial(relations, observed_value(log, read)) && !value.is_object())
    offer("If every key begins with that value, add --initial " + shell_quoted(value.to_json()));
  if (has_unused_versions(log)) offer("If the versions give the order of each key's values, add --version-order --partial writes");
  offer("If the log begins in the middle of a run and lacks nothing else, add --partial start");
  offer("If any line may be missing, add --partial writes");
  offer("If the log has every write, add --complete");
  return InputError{log.line(read), text};
}

History completed_in_doubt(const History& log, const InputError& question) {
  const History completed = with_assumed_writes(log, Partial::unsaid);
  Header header = completed.header();
  header.assumed->untested = "it depends on whether writes are missing" +
                             (question.line == 0 ? "" : ", as line " + std::to_string(question.line) + " suggests") +
                             "; add --partial or --complete";
  return copy_with_header(completed, all_operations(completed), std::move(header));
}

Warning warning_on_assumed_writes(const History& history) {
  const Assumed& assumed = *history.header().assumed;
  std::string text = "Clio assumed " + counted(assumed.writes, "write") + " that the log lacks";
  if (history.header().partial != Partial::start) {
    text += ", and that no missing update deletes a key or repeats one of its values";
    text += history.header().version_order ? ", unless the key shows that and has versions" : "";
  } else {
    text += history.timed() ? ", none slower than its slowest operation" : "";
    text += assumed.may_repeat ? "" : ". Their values are new, unless the log shows repeats or deletes";
  }
  if (assumed.writes != 0 && has_unused_versions(history)) text += ". To use the versions of the reads, add --version-order";
  return {"assumed-writes", text, text};  // the verdicts depend on all of it
}

}  // namespace clio

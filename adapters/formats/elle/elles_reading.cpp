// Tested by tests/apps/cli/elle_cli_test.cpp.
#include "adapters/formats/elle/elles_reading.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "adapters/formats/jepsen/read_maps.hpp"

namespace clio::elle {
namespace {

/// Whether an :info completion holds a transaction with answers that its invocation did not have.
bool is_info_with_answers(const jepsen::Recorded& recorded, std::string_view text) {
  return recorded.outcome == jepsen::Outcome::info && (!recorded.repeats || !recorded.called) &&
         recorded.answered.of(text).starts_with('[');
}

void commit_infos_with_answers(jepsen::Log& log, std::string_view text) {
  std::uint32_t end = 0;
  for (const jepsen::Recorded& recorded : log.operations) end = std::max({end, recorded.called_at, recorded.returned_at});
  for (jepsen::Recorded& recorded : log.operations) {
    if (!is_info_with_answers(recorded, text)) continue;
    recorded.outcome = jepsen::Outcome::ok;
    recorded.returned_at = ++end;
    recorded.by = jepsen::Recorded::By::name;  // Elle gives it no place in a session
    recorded.process = static_cast<std::int64_t>(log.names.size());
    log.names.push_back("info " + std::to_string(end));
  }
}

}  // namespace

Result<Readings, std::vector<InputError>> read_both_ways(std::string_view text, edn::Syntax syntax, const ReadOptions& options) {
  Result<jepsen::Log, std::vector<InputError>> log = jepsen::read_maps(text, syntax, options);
  if (!log) return Unexpected(std::move(log).error());
  const bool out_of_order = !log->sorted;
  const bool answers = std::any_of(log->operations.begin(), log->operations.end(),
                                   [&](const jepsen::Recorded& recorded) { return is_info_with_answers(recorded, text); });
  jepsen::Log copy = out_of_order || answers ? *log : jepsen::Log();
  HistoryOrErrors history = jepsen::history_of(*std::move(log), text, syntax, jepsen::Dialect::jepsen, options);
  if (!history) return Unexpected(std::move(history).error());
  Readings readings{.history = std::move(history).value(), .as_elle = std::nullopt};
  const bool lists = answers && readings.history.object() == Object::list;  // of registers Elle reads :ok transactions only
  if (lists) commit_infos_with_answers(copy, text);
  if (lists || out_of_order) {
    copy.events_timed = 0;
    readings.as_elle = jepsen::history_of(std::move(copy), text, syntax, jepsen::Dialect::jepsen, options);
  }
  return readings;
}

}  // namespace clio::elle

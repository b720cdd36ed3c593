// From what clients saw to a history.
//
// Tested by tests/store/record_test.cpp.

#include "src/record/history_of_run.hpp"

#include <algorithm>
#include <cstdlib>

#include "checker/history/parts.hpp"
#include "checker/support/assert.hpp"
#include "src/record/settings.hpp"
#include "src/record/time_units.hpp"
#include "src/store/hand/clients.hpp"
#include "src/store/run/settling.hpp"

namespace clio {
namespace {

Status status_of(store::Completed::Status status) {
  switch (status) {
    case store::Completed::Status::ok: return Status::ok;
    case store::Completed::Status::fail: return Status::fail;
    case store::Completed::Status::unknown: return Status::unknown;
  }
  return Status::unknown;
}

bool is_instant(const store::Fault& fault) { return fault.kind == store::Fault::Kind::join || fault.kind == store::Fault::Kind::reset; }

/// "crash of n0", from its begin to its end.
Annotation annotation_of(const store::Fault& fault) {
  const bool instant = is_instant(fault);
  const std::string text = text_of(fault);
  Annotation annotation{.begin = fault.at, .end = instant ? fault.at : std::max(fault.at, fault.until), .text = text.substr(0, text.rfind(instant ? " at " : " from "))};
  if (fault.kind == store::Fault::Kind::clock)
    annotation.text.replace(annotation.text.rfind(' ') + 1, std::string::npos, milliseconds_text(std::abs(fault.amount)));
  if (fault.kind != store::Fault::Kind::partition) annotation.node = Value("n" + std::to_string(store::index(fault.node)));
  return annotation;
}

/// All faults heal when the planned operations are over, and the final reads begin `settle` later. Faults planned for later never begin.
store::Time healed_at(const store::RunResult& run, const store::RunConfig& config) {
  const auto first = std::find_if(run.operations.begin(), run.operations.end(), [](const store::Recorded& one) { return one.final_read; });
  return std::min(config.duration, first == run.operations.end() ? run.ended : first->call - config.settle);
}

}  // namespace

std::string fault_in_words(const store::Fault& fault) {
  std::string what = annotation_of(fault).text;
  if (fault.kind == store::Fault::Kind::hold) what.insert(what.find(" what "), " us");
  if (is_instant(fault)) return what + " at " + milliseconds_text(fault.at);
  return what + " from " + milliseconds_text(fault.at) + " to " + milliseconds_text(fault.until);
}

std::vector<store::Fault> faults_begun(const store::RunResult& run, const store::RunConfig& config) {
  const store::Time healed = healed_at(run, config);
  std::vector<store::Fault> begun;
  for (store::Fault fault : run.schedule) {
    fault.until = std::min(fault.until, healed);
    if (fault.at <= healed) begun.push_back(fault);
  }
  return begun;
}

History with_faults(History history, std::span<const store::Fault> faults) {
  if (faults.empty() || !history.timed()) return history;
  Header header = history.header();
  for (const store::Fault& fault : faults) header.annotations.push_back(annotation_of(fault));
  return copy_with_header(history, all_operations(history), std::move(header));
}

Kind kind_of(store::Operation operation) {
  switch (operation) {
    case store::Operation::read: return Kind::read;
    case store::Operation::write: return Kind::write;
    case store::Operation::cas: return Kind::cas;
  }
  return Kind::read;
}

Header header_of(const store::RunConfig& config) {
  Header header;
  header.name = std::string(config.protocol->id) + ", seed " + std::to_string(config.seed);
  header.about = "clio record " + options_of(config);
  header.one_clock = true;
  header.time_unit.exponent = -6;
  return header;
}

History history_of(const store::RunResult& run, const store::RunConfig& config, const Header& header) {
  HistoryBuilder builder(header);
  builder.set_timed(true);
  builder.reserve(run.operations.size());
  for (const store::Fault& fault : faults_begun(run, config)) builder.header().annotations.push_back(annotation_of(fault));
  const bool settled = store::has_final_reads(config);
  // Where each key is decided once, every answer has version 1. Two decisions would then look like a failover.
  const bool has_versions = config.protocol == nullptr || store::storing_step(*config.protocol) != store::Step::What::propose;
  std::vector<KeyId> keys;
  for (std::size_t i = 0; i < config.workload.keys; ++i) keys.push_back(builder.key(std::string_view("k" + std::to_string(i))));
  const auto value = [&](const store::Value& v) { return v ? builder.value(*v) : kNull; };
  for (const store::Recorded& recorded : run.operations) {
    Operation operation{.kind = kind_of(recorded.command.operation), .status = status_of(recorded.status),
                        .process = builder.process(static_cast<std::int64_t>(store::index(recorded.session))),
                        .key = keys[recorded.command.key], .call = recorded.call, .final = settled && recorded.final_read};
    if (operation.status != Status::unknown) operation.response = recorded.response;
    const bool answered = operation.status == Status::ok;
    if (operation.kind == Kind::read) {
      if (answered) operation.value = value(recorded.value);
    } else {
      operation.value = value(recorded.command.value);
    }
    if (operation.kind == Kind::cas) {
      operation.expected = value(recorded.command.expected);
      operation.success = !answered || recorded.success;
    }
    if (answered && recorded.node != store::kNobody) {
      operation.node = builder.node(Value("n" + std::to_string(store::index(recorded.node))));
      if (has_versions) operation.version = static_cast<std::int64_t>(recorded.version);
    }
    builder.add(operation);
  }
  Result<History, std::vector<InputError>> history = std::move(builder).build();
  CLIO_ASSERT(history.has_value());
  return std::move(history).value();
}

Recorder::Operation record_invocation(Recorder& recorder, const store::Recorded& recorded) {
  const auto process = static_cast<std::int64_t>(store::index(recorded.session));
  const std::string key = "k" + std::to_string(recorded.command.key);
  const store::Command& command = recorded.command;
  switch (command.operation) {
    case store::Operation::read: break;
    case store::Operation::write: return recorder.invoke(process, "write", key, command.value);
    case store::Operation::cas: return recorder.invoke(process, "cas", key, command.expected, command.value);
  }
  return recorder.invoke(process, "read", key);
}

void record_completion(Recorder& recorder, Recorder::Operation& operation, const store::Recorded& recorded) {
  switch (recorded.status) {
    case store::Completed::Status::fail: return recorder.fail(operation);
    case store::Completed::Status::unknown: return recorder.unknown(operation);
    case store::Completed::Status::ok: break;
  }
  std::optional<Recorder::Value> answer;
  if (recorded.command.operation == store::Operation::read) answer = Recorder::Value(recorded.value);
  if (recorded.command.operation == store::Operation::cas) answer = Recorder::Value(recorded.success);
  std::optional<Recorder::Replica> replica;
  if (recorded.node != store::kNobody) replica = Recorder::Replica{"n" + std::to_string(store::index(recorded.node)), static_cast<std::int64_t>(recorded.version)};
  if (answer && replica) recorder.ok(operation, *answer, *replica);
  else if (answer) recorder.ok(operation, *answer);
  else if (replica) recorder.ok(operation, *replica);
  else recorder.ok(operation);
}

}  // namespace clio

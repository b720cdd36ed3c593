// A record as JSON, member by member. Tested by tests/testing/search/subject_test.cpp.
#include <fstream>
#include <nlohmann/json.hpp>

#include "base/json/strict_json.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/simulator/run/record.hpp"

namespace nlohmann {

template <class T>
struct adl_serializer<std::optional<T>> {
  static void to_json(json& to, const std::optional<T>& value) { to = value ? json(*value) : json(); }
  static void from_json(const json& from, std::optional<T>& value) { value = from.is_null() ? std::nullopt : std::optional(from.get<T>()); }
};

template <>
struct adl_serializer<clio::Value> {
  static void to_json(json& to, const clio::Value& value) { to = value.to_json(); }
  static void from_json(const json& from, clio::Value& value) {
    const auto& text = from.get_ref<const std::string&>();
    const auto read = clio::parse_json(text);
    if (!read) throw std::runtime_error(read.error().message);
    value = clio::to_value(*read);
  }
};

template <>
struct adl_serializer<clio::run::NodeSet> {
  static void to_json(json& to, clio::run::NodeSet nodes) { to = nodes.bits(); }
  static void from_json(const json& from, clio::run::NodeSet& nodes) { nodes = clio::run::NodeSet::from_bits(from); }
};

}  // namespace nlohmann

namespace clio {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Warning, code, text, brief)
}  // namespace clio

namespace clio::run {

static void to_json(nlohmann::json& to, const Fault& fault) {
  Fault::fields(fault, [&](const char* name, const auto& member) { to[name] = member; });
}
static void from_json(const nlohmann::json& from, Fault& fault) {
  Fault::fields(fault, [&](const char* name, auto& member) { from.at(name).get_to(member); });
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HeldThread, fault, from, to, place)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Call, session, operation, key, value, think, at, request, adapts, node)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Invoked, call, place, id, completion, began, ended, outcome)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RoundAccount::Lead, node, at)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RoundAccount::Update, value, is_acknowledged)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RoundAccount::Late, from, to, packets, since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RoundAccount, at, until, side, leaders, updates, late)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Observed, claimants, first_leaders, with_peers, hubs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Contacts, asked, heard, last_heard)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Ending, kind, number, why)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Frame, function, place)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Finding, grade, code, what, output, ending, model, remark, calls, at, keeps, line, ends_run, repeats,
                                   fatal_line, frames, crash_report_line, step, follows_another, is_assertion, echo_of)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunRecord, invoked, schedule, choices, healed_at, findings, remarks, coverage, rounds, observed,
                                   log_patterns, held, contacts, message_faults)

void write_record(const std::filesystem::path& file, const RunRecord& record) {
  std::ofstream(file) << nlohmann::json(record).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::optional<RunRecord> read_record(const std::filesystem::path& file) try {
  return nlohmann::json::parse(std::ifstream(file)).get<RunRecord>();
} catch (const std::exception&) {
  return std::nullopt;
}

}  // namespace clio::run

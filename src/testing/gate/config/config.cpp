// A gate's configuration: JSON, every member known, every value checked where it is read. Its subjects are read in subject_reader.cpp.
//
// Tested by tests/testing/gate/config_test.cpp.

#include "src/testing/gate/config/config.hpp"

#include <algorithm>
#include <limits>
#include <set>

#include "src/testing/gate/config/kept_secret.hpp"
#include "src/testing/gate/config/subject_reader.hpp"
#include "src/testing/gate/config/without_effect.hpp"
#include "src/testing/subjects/subject_of.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::int64_t kDay = 86'400;

/// Where a subject of this name begins, 1-based; 0 if that cannot be told.
std::size_t line_of(std::string_view text, const std::string& name) {
  const std::string quoted = Json(name).dump();
  for (std::size_t at = text.find(quoted); at != std::string_view::npos; at = text.find(quoted, at + 1)) {
    const std::size_t colon = text.find_last_not_of(" \t\r\n", at - 1);
    if (colon == std::string_view::npos || text[colon] != ':') continue;
    const std::size_t quote = text.find_last_not_of(" \t\r\n", colon - 1);
    if (quote != std::string_view::npos && text.substr(0, quote + 1).ends_with("\"name\"")) return 1 + static_cast<std::size_t>(std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(at), '\n'));
  }
  return 0;
}

class Reader {
 public:
  explicit Reader(std::string_view text) : text_(text), json_(parsed(text)) {}

  Config read() {
    Members members(json_, "", "the configuration");
    if (const Json& version = members.required("clio_gate"); version != 1) expected("clio_gate", version, "1, the version of this format");
    (void)members.find("$schema");  // for editors
    if (const auto name = name_with_secret(text_)) throw WrongMember{Json(*name).dump() + " contains a secret, but results show names and paths in full; remove the secret"};
    config_.name = members.text("name");
    if (const Json* seeds = members.find("seeds")) read_seeds(*seeds);
    config_.run_twice = members.ratio("run_twice", config_.run_twice);
    if (const Json* keep = members.find("keep")) read_keep(*keep);
    if (const Json* limits = members.find("limits")) read_limits(*limits);
    if (const Json* stop = members.find("stop")) {
      if (*stop != "first" && *stop != "never") expected("stop", *stop, "\"first\" (at the first failure) or \"never\"");
      config_.stop_at_first = *stop == "first";
    }
    shared_.path = members.texts("path");
    shared_.workloads = named_values(members.find("workloads"), "workloads");
    shared_.faults = named_values(members.find("faults"), "faults");
    const Json& subjects = members.required("subjects");
    if (!subjects.is_array() || subjects.empty()) expected("subjects", subjects, "an array of at least one subject");
    for (std::size_t i = 0; i < subjects.size(); ++i) read_subject(subjects[i], "subjects[" + std::to_string(i) + "]");
    members.nothing_else();
    note_parts_without_effect(json_, config_);
    return std::move(config_);
  }

 private:
  void read_seeds(const Json& json) {
    Members members(json, "seeds");
    config_.seeds.from = static_cast<std::uint64_t>(members.number("from", 0, std::numeric_limits<std::int64_t>::max() / 2, 1));
    const bool counted = members.find("count") != nullptr, timed = members.find("seconds") != nullptr;
    if (counted == timed) throw WrongMember{"seeds has " + std::string(counted ? "both" : "neither") + " \"count\" " + (counted ? "and" : "nor") + " \"seconds\"; set exactly one of them"};
    if (counted) config_.seeds.count = static_cast<std::uint64_t>(members.number("count", 1, std::numeric_limits<std::int32_t>::max()));
    if (timed) config_.seeds.budget = std::chrono::seconds(members.number("seconds", 1, 7 * kDay));
    members.nothing_else();
  }

  void read_keep(const Json& json) {
    Members members(json, "keep");
    config_.keep_failing = static_cast<std::size_t>(members.number("failing", 1, 1'000'000, static_cast<std::int64_t>(config_.keep_failing)));
    config_.keep_sampled = static_cast<std::size_t>(members.number("sampled", 0, 1'000'000, static_cast<std::int64_t>(config_.keep_sampled)));
    members.nothing_else();
  }

  void read_limits(const Json& json) {
    Members members(json, "limits");
    const auto seconds = [&](const char* name, std::chrono::milliseconds& limit) { limit = std::chrono::seconds(members.number(name, 1, kDay, limit.count() / 1000)); };
    seconds("timeout", shared_.limits.timeout);
    shared_.limits.memory_mib = static_cast<std::size_t>(members.number("memory", 1, 1 << 24, static_cast<std::int64_t>(shared_.limits.memory_mib)));
    seconds("run", shared_.limits.run);
    seconds("shrink", shared_.limits.shrink);
    shared_.limits.shrinks_briefly = members.find("shrink") == nullptr;
    members.nothing_else();
  }

  void read_subject(const Json& json, const std::string& where) {
    Members subject(json, where);
    const std::string name = subject.text("name");
    if (name.empty()) throw WrongMember{subject.path("name") + " is missing; every subject needs a name for its reports and directories"};
    if (!names_.insert(name).second) expected(subject.path("name"), name, "a name that no other subject has");
    const std::size_t line = line_of(text_, name);
    for (Case& one : cases_of_subject(subject, where, shared_)) {
      if (!cases_.insert(one.name()).second) throw WrongMember{where + " defines the case \"" + one.name() + "\", which another subject already defines"};
      one.line = line;
      if (!one.advice.empty()) one.advice = without_secrets_of(text_, one.advice);
      config_.cases.push_back(std::move(one));
    }
  }

  std::string_view text_;
  Json json_;
  Config config_;
  SharedBySubjects shared_;
  std::set<std::string> names_, cases_;
};

}  // namespace

std::vector<const Model*> models_called(const std::vector<std::string_view>& ids) {
  std::vector<const Model*> all;
  for (const std::string_view id : ids) all.push_back(model_named(id));
  return all;
}

std::vector<std::string_view> ids_of(const std::vector<const Model*>& models) {
  std::vector<std::string_view> ids;
  for (const Model* model : models) ids.push_back(model->id);
  return ids;
}

bool contains(const std::vector<const Model*>& models, const Model* model) { return std::find(models.begin(), models.end(), model) != models.end(); }

void drop_eventual(Config& config) {
  for (Case& one : config.cases) std::erase(one.expect.keeps, &kEventual), std::erase(one.expect.caught, &kEventual);
  std::erase_if(config.cases, [](const Case& one) { return one.expect.keeps.empty() && one.expect.caught.empty() && !one.expect.breaks_invariant; });
}

const SourceTraits& traits_of(Source source) {
  constexpr std::string_view kAssertion = "an assertion", kNoAssertion = "no assertion ever failed";
  static constexpr SourceTraits kSources[] = {
      {.name = "simulated", .has_invariants = true},
      {.name = "processes"},
      {.name = "command"},
      {.name = "client"},
      {.name = "system", .has_remarks = true, .invariant = kAssertion, .never_broken = kNoAssertion},
      {.name = "server", .watches_exits = true, .has_remarks = true, .invariant = kAssertion, .never_broken = kNoAssertion},
      {.name = "maelstrom", .watches_exits = true, .has_remarks = true, .validates = true, .invariant = "validity", .never_broken = "no run was invalid",
       .kept = "be valid", .broken = "the run is invalid", .exit = "a node crashed", .nothing_done = "nothing was tested"}};
  return kSources[static_cast<std::size_t>(source)];
}

Source Case::source() const {
  switch (kind()) {
    case kProtocol: return simulated() ? Source::simulated : Source::processes;
    case kOwnServers: return Source::server;
    case kKnownSystem: return Source::system;
    case kCommand: return Source::command;
    case kMaelstrom: return Source::maelstrom;
    default: return Source::client;
  }
}

Case case_of(TestDescription test) {
  Case one{std::move(test)};
  one.runs = run::subject_of(one);
  return one;
}

std::string Case::name() const {
  std::string text = subject;
  for (const std::string* part : {&workload, &faults}) {
    if (!part->empty()) text += " / " + *part;
  }
  return text;
}

Result<Config, std::string> read_config(std::string_view text) {
  try {
    return Reader(text).read();
  } catch (const WrongMember& wrong) {
    return Unexpected(without_secrets_of(text, wrong.message));
  }
}

}  // namespace clio::gate

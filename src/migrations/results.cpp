// Tested by tests/compatibility/stored_files_test.py and tests/testing/gate/shard_test.cpp.
#include "src/migrations/results.hpp"

#include <nlohmann/json.hpp>

#include "adapters/lint/gaps.hpp"
#include "src/support/text/replace_all.hpp"

namespace clio::migrations {
namespace {

using StoredJson = nlohmann::ordered_json;

/// Calls `complete` for each object in the array `name`.
template <class Complete>
void for_each_object(StoredJson& parent, const char* name, const Complete& complete) {
  if (!parent.contains(name) || !parent[name].is_array()) return;
  for (StoredJson& object : parent[name]) {
    if (object.is_object()) complete(object);
  }
}

std::string text_at(const StoredJson& object, const char* name) {
  return object.contains(name) && object[name].is_string() ? object[name].get<std::string>() : "";
}

void copy_if_missing(StoredJson& object, const char* name, const char* source) {
  if (object.contains(source)) object.emplace(name, StoredJson(object[source]));
}

/// Up to 0.8.0, a description spelt some fields in its own way.
void complete_description(StoredJson& description) {
  for (std::string name : {"password-file", "tls-ca", "tls-cert", "tls-key"}) {
    if (!description.contains(name)) continue;
    const StoredJson value = description[name];
    description.erase(name);
    replace_all(name, "-", "_");
    description[name] = value;
  }
  if (std::string path = text_at(description, "path"); !path.empty()) {
    replace_all(path, ":", ", ");
    description["path"] = path;
  }
}

/// Up to 0.6.0, only the sentence says whether it reports the violated model.
void complete_failure(StoredJson& failure) {
  const std::string model = text_at(failure, "model"), what = text_at(failure, "what");
  if (!model.empty()) failure.emplace("names_model", what.empty() || what.starts_with(model + " is violated"));
}

void complete_case(StoredJson& one) {
  if (one.contains("description")) complete_description(one["description"]);
  for_each_object(one, "failures", complete_failure);
  for_each_object(one, "bugs", [](StoredJson& bug) {
    copy_if_missing(bug, "starts", "runs");
    copy_if_missing(bug, "last_seed", "first_seed");
  });
}

/// Up to 0.6.0, only the text shows that the validator has disputed a counterexample.
void complete_verdict(StoredJson& verdict) {
  if (!verdict.contains("violation") || !verdict["violation"].is_object()) return;
  const std::string degraded = text_at(verdict["violation"], "degraded");
  if (degraded.contains("a bug of Clio") || degraded.contains("a bug in Clio")) verdict["violation"].emplace("disputed", true);
}

}  // namespace

void complete_gate_result(nlohmann::ordered_json& result) { for_each_object(result, "cases", complete_case); }

void complete_shard_header(nlohmann::ordered_json& header) {
  if (!header.is_object()) return;
  header.emplace("asynchronous_models", false);  // the first releases did not check `eventual`
  for_each_object(header, "descriptions", complete_description);
}

void complete_shard_run(nlohmann::ordered_json& run) {
  if (!run.is_object()) return;
  // 0.5.0 wrote only the whole sentence, and 0.6.0 did not say which finding the sentence reports.
  const std::string what = text_at(run, "what");
  if (const std::size_t more = what.find("; "); more != std::string::npos) run.emplace("further", what.substr(more + 2));
  std::string quoted;
  for_each_object(run, "symptoms", [&](StoredJson& symptom) {
    copy_if_missing(symptom, "released_line", "fatal_line");
    if (what.ends_with(text_at(symptom, "what"))) quoted = text_at(symptom, "finding") + ": " + text_at(symptom, "code");
  });
  run.emplace("quoted", quoted);
}

void complete_check_shard(nlohmann::ordered_json& shard) {
  if (shard.contains("operations")) shard.emplace("gaps", Gaps{.operations = shard["operations"]});
  if (shard.contains("warnings")) shard.emplace("warning_codes", std::vector<std::string>(shard["warnings"].size(), "uncoded"));
  for_each_object(shard, "results", complete_verdict);
}

void complete_checkpoint(nlohmann::json& header) {
  header.emplace("gaps", Gaps{.operations = header.at("operations")});
  header.emplace("object", "");
  header.emplace("digest", "");
}

}  // namespace clio::migrations

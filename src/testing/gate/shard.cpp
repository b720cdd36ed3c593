// Shards of a gate: which seeds they run, and what they write for whoever puts them together.
// Tested by tests/testing/gate/shard_test.cpp.
#include "src/testing/gate/shard.hpp"

#include <algorithm>
#include <fstream>
#include <limits>
#include <set>

#include "adapters/json/configuration_text.hpp"
#include "adapters/json/shallow_json.hpp"
#include "checker/history/user_object.hpp"
#include "checker/models/catalogue.hpp"
#include "src/analysis/report/json.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/simulator/run/ending_json.hpp"
#include "src/support/json/members.hpp"
#include "src/testing/gate/coded_texts.hpp"
#include "src/testing/gate/evidence.hpp"
#include "src/testing/gate/kept_secret.hpp"
#include "src/testing/gate/known_entries.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;
namespace fs = std::filesystem;

constexpr int kShardVersion = 1;
constexpr const char* kSelfTest = "--self-test";

std::vector<const Model*> models_of_ids(const Json& list) {
  std::vector<const Model*> all;
  for (const Json& id : list) {
    all.push_back(model_named(id.get<std::string>()));
    if (all.back() == nullptr) throw std::out_of_range(id.get<std::string>());
  }
  return all;
}

Made made_of(const Json& json, const Config& config) {
  Made made;
  made.which = json.at("case");
  const Case& one = config.cases.at(made.which);
  made.twice = json.at("twice"), made.run.broken = json.at("broken");
  made.warnings = with_codes(json.at("warnings"), json.value("warning_codes", std::vector<std::string>()));
  made.run.ending = run::ending_in(json);
  made.run.bug = json.value("bug", "");
  made.run.cut_short = json.value("cut_short", "");
  made.run.log_patterns = json.value("log_patterns", std::vector<std::uint64_t>());
  made.run.has_mechanism = json.value("has_mechanism", false);
  made.run.known = json.value("known", std::vector<std::string>());
  made.run.ended_early = json.value("ended_early", false);
  if (json.contains("excused")) json["excused"].get_to(made.run.excused);
  if (json.contains("symptoms")) made.run.symptoms = symptoms_in(json["symptoms"]);
  if (json.contains("entries")) made.run.entries = entries_in(&json["entries"], "entries");
  for (const Json& bucket : json.at("latency")) made.latency.add(bucket.at(0), bucket.at(1));
  Run& run = made.run;
  run.seed = json.at("seed");
  run.grade = grade_named(json.at("finding").get<std::string>()).value();
  run.what = json.at("what"), run.output = json.at("output");
  const std::size_t more = run.what.find("; ");  // shards of version 0.5 have only the whole sentence
  run.further = json.value("further", more == std::string::npos ? "" : run.what.substr(more + 2));
  run.quoted = json.value("quoted", "");
  for (const Symptom& symptom : run.symptoms) {  // those of version 0.6 do not say which finding that sentence reports
    if (!json.contains("quoted") && run.what.ends_with(symptom.finding.what)) run.quoted = symptom.finding.reference();
  }
  run.violated = models_of_ids(json.at("violated")), run.undecided = models_of_ids(json.at("undecided")),
  run.judged = models_of_ids(json.at("judged"));
  if (!json.at("strongest").is_null()) run.strongest = model_named(json.at("strongest").get<std::string>());
  run.strength_known = json.at("strength_known");
  run.hash = json.at("hash"), run.operations = json.at("operations"), run.ok = json.at("ok"), run.failed = json.at("failed"),
  run.unknown = json.at("unknown");
  run.messages = json.at("messages"), run.bytes = json.at("bytes");
  if (json.contains("staleness")) run.staleness = read_least_bound(json.at("staleness"), "staleness");
  if (json.contains("tested")) run.coverage = nlohmann::json(json.at("tested"));
  if (json.contains("lost_writes")) run.lost_writes = json.at("lost_writes");
  if (json.contains("stable_ms")) run.stable = {.runs = 1, .median_ms = json["stable_ms"].at(0), .greatest_ms = json["stable_ms"].at(1)};
  if (!one.runs->traits().in_memory) made.elsewhere = json.at("folder").get<std::string>();
  return made;
}

std::string hash_of_objects(const Config& config) {
  std::string scripts;
  for (const Case& one : config.cases) scripts += one.runs->reading().object ? one.runs->reading().object->source() : "";
  return hex_text(hash_of(scripts));
}

/// The runs that a complete shard has, in its order: every case under every seed, but a canary only until the shard has caught it,
/// and no case after ends_its_case().
class DueRuns {
 public:
  DueRuns(const Config& config, const Seeds& seeds) : config_(config), seeds_(seeds), over_(config.cases.size()) {
    for (const Case& one : config.cases) uncaught_.push_back(one.expect);
  }

  [[nodiscard]] bool none() const { return next_ == seeds_.count * config_.cases.size(); }
  [[nodiscard]] std::string text() const {
    return none() ? "the end marker" : "\"" + config_.cases[which()].name() + "\" under seed " + std::to_string(seed());
  }
  /// False if another run is due.
  [[nodiscard]] bool take(const Made& made) {
    if (none() || made.which != which() || made.run.seed != seed()) return false;
    Expectation& left = uncaught_[made.which];
    std::erase_if(left.caught, [&](const Model* model) { return contains(made.run.violated, model); });
    left.breaks_invariant = left.breaks_invariant && !made.run.broken;
    const Case& one = config_.cases[made.which];
    const bool is_caught = one.expect.names_mechanism() ? made.run.has_mechanism : left.caught.empty() && !left.breaks_invariant;
    over_[made.which] = (one.canary && is_caught) || ends_its_case(one, made);
    ++next_;
    while (!none() && over_[which()]) ++next_;
    return true;
  }

 private:
  [[nodiscard]] std::size_t which() const { return next_ % config_.cases.size(); }
  [[nodiscard]] std::uint64_t seed() const { return seeds_.from + next_ / config_.cases.size(); }

  const Config& config_;
  Seeds seeds_;
  std::vector<Expectation> uncaught_;  ///< by case
  std::vector<bool> over_;             ///< by case
  std::uint64_t next_ = 0;
};

}  // namespace

Seeds seeds_of(const Shard& shard, const Seeds& all) {
  const auto begin = [&](std::uint64_t number) {  // without overflow: counts are below 2^31, shards below 2^17
    return all.from + all.count * number / shard.of;
  };
  return {.from = begin(shard.number - 1), .count = begin(shard.number) - begin(shard.number - 1), .budget = all.budget};
}

std::string line_of(const Made& made, const Config& config) {
  const Run& run = made.run;
  Json json{
      {"case", made.which}, {"seed", run.seed},    {"twice", made.twice}, {"broken", made.run.broken}, {"finding", name_of(run.grade)},
      {"what", run.what},   {"output", run.output}};
  json.update({{"violated", ids_of(run.violated)},
               {"undecided", ids_of(run.undecided)},
               {"judged", ids_of(run.judged)},
               {"strongest", run.strongest == nullptr ? Json(nullptr) : Json(run.strongest->id)},
               {"strength_known", run.strength_known}});
  json.update({{"hash", run.hash},
               {"operations", run.operations},
               {"ok", run.ok},
               {"failed", run.failed},
               {"unknown", run.unknown},
               {"messages", run.messages},
               {"bytes", run.bytes}});
  if (run.staleness) json["staleness"] = least_bound_json(*run.staleness);
  if (run.coverage.runs > 0) json["tested"] = nlohmann::json(run.coverage);
  if (run.lost_writes > 0) json["lost_writes"] = run.lost_writes;
  if (run.stable.runs > 0) json["stable_ms"] = Json::array({run.stable.median_ms, run.stable.greatest_ms});
  run::add_ending(json, run.ending);
  if (!run.bug.empty()) json["bug"] = run.bug;
  if (!run.cut_short.empty()) json["cut_short"] = run.cut_short;
  if (run.has_mechanism) json["has_mechanism"] = true;
  if (!run.known.empty()) json.update({{"known", run.known}, {"ended_early", run.ended_early}, {"excused", run.excused}});
  if (!run.symptoms.empty()) json["symptoms"] = symptoms_json(run.symptoms);
  if (!run.what.empty()) json.update({{"further", run.further}, {"quoted", run.quoted}});
  if (!run.log_patterns.empty()) json["log_patterns"] = run.log_patterns;
  json["warnings"] = Json::array();
  add_coded_texts(json, "warning", made.warnings);
  json["latency"] = Json::array();
  for (const auto& [upper, count] : made.latency.buckets()) json["latency"].push_back(Json::array({upper, count}));
  if (!config.cases[made.which].runs->traits().in_memory) json["folder"] = made.folder;
  return json_line(json);
}

std::string ShardFile::header(const Shard& shard, const Config& config, const std::string& path, std::string_view program) {
  std::vector<Described> descriptions;
  for (const Case& one : config.cases) descriptions.push_back(described_test(one));
  return json_line(Json{{"clio_gate_shard", kShardVersion},
                        {"shard", text_of(shard)},
                        {"program", program},
                        {"configuration", path},
                        {"from", config.seeds.from},
                        {"count", config.seeds.count},
                        {"timeout_ms", config.cases.front().limits.timeout.count()},
                        {"memory_mib", config.cases.front().limits.memory_mib},
                        {"objects", hash_of_objects(config)},
                        {"asynchronous_models", true},
                        {"descriptions", descriptions}});
}

std::string ShardFile::end(std::uint64_t elapsed_ms, const std::string& interruption) {
  return json_line(Json{{"ends", interruption.empty() ? "complete" : interruption}, {"elapsed_ms", elapsed_ms}});
}

Result<ShardFile, std::string> ShardFile::open(const fs::path& folder) {
  const std::string path = (folder / kName).string();
  ShardFile file;
  file.folder_ = folder;
  std::ifstream lines(path);
  std::string line, last;
  if (!std::getline(lines, line)) return Unexpected(path + " is empty");
  try {
    const Json json = parsed(line);
    Members members(json, "", path);
    if (const std::int64_t version = members.number("clio_gate_shard", 1, std::numeric_limits<std::int64_t>::max());
        version != kShardVersion)
      return Unexpected(path + " has format version " + std::to_string(version) + ", which this version of Clio cannot read");
    const Result<Shard, std::string> shard = shard_named(members.text("shard"));
    if (!shard) return Unexpected(path + ": " + shard.error());
    file.shard_ = *shard;
    file.program_ = members.text("program"), file.path_ = members.text("configuration");
    file.objects_ = members.text("objects");
    if (const Json* const descriptions = members.find("descriptions")) descriptions->get_to(file.descriptions_);
    file.asynchronous_models_ = members.truth("asynchronous_models", false);
    file.seeds_.from = static_cast<std::uint64_t>(members.number("from", 0, std::numeric_limits<std::int64_t>::max()));
    file.seeds_.count = static_cast<std::uint64_t>(members.number("count", 0, std::numeric_limits<std::int64_t>::max()));
    file.timeout_ms_ = members.number("timeout_ms", 1, std::numeric_limits<std::int64_t>::max());
    file.memory_mib_ = static_cast<std::size_t>(members.number("memory_mib", 1, std::numeric_limits<std::int64_t>::max()));
    while (std::getline(lines, line)) last.swap(line);
    const Json end = last.starts_with("{\"ends\":") ? parsed(last) : Json::object();
    const std::string how = end.value("ends", std::string("its process was killed"));
    if (how != "complete")
      return Unexpected("shard " + text_of(*shard) + " in " + folder.string() + " is not complete (" + how + "): run it again");
    file.elapsed_ms_ = end.value("elapsed_ms", std::uint64_t{0});
  } catch (const WrongMember& wrong) {
    return Unexpected(path + ": " + wrong.message);
  } catch (const Json::exception&) {
    return Unexpected(path + " is damaged: run that shard again");
  }
  if (file.path_ == kSelfTest) return file;
  Result<std::string, std::string> text = configuration_text((folder / "configuration.json").string());
  if (!text) return Unexpected(std::move(text).error());
  file.configuration_ = configuration_with_secrets(*text, file.path_);
  return file;
}

std::string ShardFile::difference(const ShardFile& other) const {
  if (program_ != other.program_ || asynchronous_models_ != other.asynchronous_models_)
    return "versions of Clio (" + program_ + " and " + other.program_ + ")";
  if (configuration_ != other.configuration_ || path_ != other.path_) return "configurations";
  if (objects_ != other.objects_) return "object scripts";
  if (!(seeds_ == other.seeds_)) return "seeds";
  if (timeout_ms_ != other.timeout_ms_ || memory_mib_ != other.memory_mib_) return "limits";
  for (std::size_t i = 0; i < std::min(descriptions_.size(), other.descriptions_.size()); ++i) {
    const std::vector<Difference> all = differences(descriptions_[i], other.descriptions_[i]);
    if (!all.empty()) return "values of " + all.front().name + " (\"" + all.front().before + "\" and \"" + all.front().now + "\")";
  }
  return shard_.of != other.shard_.of ? "numbers of shards" : "";
}

Result<Config, std::string> ShardFile::config() const {
  Result<Config, std::string> config =
      path_ == kSelfTest ? Result<Config, std::string>(self_test(seeds_.count)) : read_config(configuration_);
  if (!config) return config;
  if (!asynchronous_models_) drop_eventual(*config);
  config->seeds = seeds_;
  for (Case& one : config->cases) {
    one.limits.timeout = std::chrono::milliseconds(timeout_ms_);
    one.limits.memory_mib = memory_mib_;
  }
  return config;
}

void ShardFile::each_run(const Config& config, const std::function<void(Made)>& take) const {
  std::ifstream lines(folder_ / kName);
  std::string line;
  std::getline(lines, line);
  std::size_t number = 2;
  const auto wrong = [&](const std::string& what) {
    return UnwritableEvidence((folder_ / kName).string() + ": line " + std::to_string(number) + " " + what + ": run shard " +
                              text_of(shard_) + " again");
  };
  DueRuns due(config, seeds_of(shard_, seeds_));
  for (; std::getline(lines, line) && !line.starts_with("{\"ends\":"); ++number) {
    Made made;
    try {
      made = made_of(parse_shallow<Json>(line), config);
    } catch (const std::exception&) {  // of the JSON library, or of a look-up
      throw wrong("is damaged");
    } catch (const WrongMember&) {
      throw wrong("is damaged");
    }
    if (!due.take(made)) {
      throw wrong("is the run of \"" + config.cases[made.which].name() + "\" under seed " + std::to_string(made.run.seed) + "; expected " +
                  due.text() + " (a line is missing or duplicated)");
    }
    if (!made.elsewhere.empty()) made.elsewhere = folder_ / made.elsewhere;
    take(std::move(made));
  }
  if (!due.none()) throw wrong("is the end marker; expected " + due.text() + " (a line is missing)");
  if (std::getline(lines, line)) throw wrong("is the end marker, but more lines follow");
}

Result<std::vector<ShardFile>, std::string> shards_below(const std::vector<std::string>& folders) {
  std::set<fs::path> found;
  for (const std::string& folder : folders) {
    std::error_code error;
    const fs::path root = fs::canonical(folder, error);
    if (error) return Unexpected(folder + " cannot be read: " + error.message());
    const std::size_t before = found.size();
    for (fs::recursive_directory_iterator entry(root, fs::directory_options::skip_permission_denied, error);
         !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
      if (entry->path().filename() == ShardFile::kName) found.insert(entry->path().parent_path());
    }
    if (found.size() == before) return Unexpected("found no shard in " + folder + "; expected a directory created by clio gate --shard");
  }
  std::vector<ShardFile> shards;
  for (const fs::path& folder : found) {
    Result<ShardFile, std::string> shard = ShardFile::open(folder);
    if (!shard) return Unexpected(std::move(shard).error());
    shards.push_back(std::move(shard).value());
  }
  for (const ShardFile& shard : shards) {
    const std::string difference = shards.front().difference(shard);
    if (!difference.empty())
      return Unexpected("shard " + text_of(shards.front().shard()) + " in " + shards.front().folder().string() + " and shard " +
                        text_of(shard.shard()) + " in " + shard.folder().string() + " were run with different " + difference);
  }
  std::sort(shards.begin(), shards.end(), [](const ShardFile& a, const ShardFile& b) { return a.shard().number < b.shard().number; });
  std::vector<std::pair<Shard, std::string>> places;
  for (const ShardFile& shard : shards) places.emplace_back(shard.shard(), shard.folder().string());
  if (std::string gap = gap_in(std::move(places)); !gap.empty()) return Unexpected(std::move(gap));
  return shards;
}

}  // namespace clio::gate

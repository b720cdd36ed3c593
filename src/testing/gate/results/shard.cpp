// Shards of a gate: which seeds they run, and what they write for whoever puts them together.
// Tested by tests/testing/gate/shard_test.cpp.
#include "src/testing/gate/results/shard.hpp"

#include <algorithm>
#include <fstream>
#include <limits>
#include <set>

#include "base/json/configuration_text.hpp"
#include "base/json/shallow_json.hpp"
#include "checker/history/user_object.hpp"
#include "checker/models/catalogue.hpp"
#include "src/analysis/report/json.hpp"
#include "src/migrations/results.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/store/script/script.hpp"
#include "src/support/json/members.hpp"
#include "src/testing/gate/config/kept_secret.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "src/testing/gate/results/result_fields.hpp"

namespace clio {

static void fields(JsonFields& json, run::Frame& frame) {
  json.required("function", frame.function);
  json.required("place", frame.place);
}

}  // namespace clio

namespace clio::gate {

static void fields(JsonFields& json, Symptom& symptom) {
  run::Finding& finding = symptom.finding;
  json.required("kind", symptom.kind);
  json.required("identity", symptom.identity);
  json.required("finding", finding.grade);
  json.required("code", finding.code);
  json.required("what", finding.what);
  json.required("output", finding.output);
  json.required("model", finding.model);
  json.required("line", finding.line);
  json.required("fatal_line", finding.fatal_line);
  json.required("released_line", finding.crash_report_line);
  json.optional("step", finding.step);
  ending_field(json, finding.ending);
  json.optional("frames", finding.frames);
}

static void fields(JsonFields& json, Made& made) {
  Run& run = made.run;
  json.required("case", made.which);
  json.required("seed", run.seed);
  json.required("twice", made.twice);
  json.required("broken", run.broken);
  json.required("finding", run.grade);
  json.required("what", run.what);
  json.required("output", run.output);
  json.required("violated", run.violated);
  json.required("undecided", run.undecided);
  json.required("judged", run.judged);
  if (!json.is_reading() || !json.slot().in->value("strongest", nlohmann::ordered_json()).is_null())
    json.optional("strongest", run.strongest);
  json.required("strength_known", run.strength_known);
  json.as_is("hash", run.hash, true);
  json.required("operations", run.operations);
  json.required("ok", run.ok);
  json.required("failed", run.failed);
  json.required("unknown", run.unknown);
  json.required("messages", run.messages);
  json.required("bytes", run.bytes);
  json.optional("staleness", run.staleness);
  json.optional("anomalous", run.anomalous);
  json.as_is("tested", run.coverage, run.coverage.runs > 0);
  json.optional("lost_writes", run.lost_writes);
  std::optional<std::pair<std::uint64_t, std::uint64_t>> stable;
  if (run.stable.runs > 0) stable.emplace(run.stable.median_ms, run.stable.greatest_ms);
  json.optional("stable_ms", stable);
  if (stable) run.stable = {.runs = 1, .median_ms = stable->first, .greatest_ms = stable->second};
  ending_field(json, run.ending);
  json.optional("bug", run.bug);
  json.optional("cut_short", run.cut_short);
  json.optional("has_mechanism", run.has_mechanism);
  json.optional("known", run.known);
  json.optional("uncoded_known", run.uncoded_known);
  json.optional("ended_early", run.ended_early);
  json.as_is("excused", run.excused, !run.excused.empty());
  json.optional("symptoms", run.symptoms, !run.symptoms.empty());
  json.optional("entries", run.entries);
  json.optional("further", run.further, !run.what.empty());
  json.optional("quoted", run.quoted, !run.what.empty());
  json.as_is("log_patterns", run.log_patterns, !run.log_patterns.empty());
  warning_fields(json, "warning", made.warnings);
  bucket_field(json, "latency", made.latency);
  json.optional("folder", made.folder, true);
}

namespace {

using Json = nlohmann::ordered_json;
namespace fs = std::filesystem;

constexpr int kShardVersion = 1;
constexpr const char* kSelfTest = "--self-test";

std::string hash_of_objects(const Config& config) {
  std::string scripts;
  for (const Case& one : config.cases) scripts += one.runs->reading().object ? one.runs->reading().object->source() : "";
  for (const Case& one : config.cases) scripts += one.script() != nullptr ? one.script()->text : "";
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
  Json json = written_json(made);
  if (config.cases[made.which].runs->traits().in_memory) json.erase("folder");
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
    Json json = parsed(line);
    migrations::complete_shard_header(json);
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
      Json json = parse_shallow<Json>(line);
      migrations::complete_shard_run(json);
      made = read_from_json<Made>(json);
      if (!config.cases.at(made.which).runs->traits().in_memory) made.elsewhere = json.at("folder").get<std::string>();
      made.folder.clear();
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
  std::ranges::sort(shards, [](const ShardFile& a, const ShardFile& b) { return a.shard().number < b.shard().number; });
  std::vector<std::pair<Shard, std::string>> places;
  for (const ShardFile& shard : shards) places.emplace_back(shard.shard(), shard.folder().string());
  if (std::string gap = gap_in(std::move(places)); !gap.empty()) return Unexpected(std::move(gap));
  return shards;
}

}  // namespace clio::gate

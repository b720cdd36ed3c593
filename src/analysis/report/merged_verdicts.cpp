// Tested by tests/analysis/report/merged_verdicts_test.cpp.
#include "src/analysis/report/merged_verdicts.hpp"

#include <algorithm>
#include <set>

#include "src/analysis/judgement/merged_shards.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/warning_lines.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/palette.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;

/// A violation as its shard has put it. There is no picture, because the merge does not read the history.
std::string violation_of_shard(const std::string& model, const OrderedJson& violation, const MergeOptions& options) {
  const auto paragraph = [](const std::string& text, std::string_view indent) {
    return text.empty() ? text : wrapped(printable(text), 100, indent) + "\n";
  };
  const std::string explanation = violation.value("explanation", "");
  if (explanation.empty()) return {};
  std::string text =
      "\n  " + model + " is violated: " + anomaly_in_words(violation.value("anomaly", "")) + "\n" + paragraph(explanation, "    ");
  if (violation.contains("cause")) text += paragraph("cause: " + violation.at("cause").get<std::string>(), "    ");
  for (const std::string& remark : violation.value("remarks", std::vector<std::string>())) text += paragraph(remark, "    ");
  std::vector<std::string> ids;
  for (const OrderedJson& id :
       violation.value(violation.contains("shown") && !options.proof ? "shown" : "operations", OrderedJson::array())) {
    ids.push_back(id.dump());
  }
  const std::string proof = violation.value("proof", "");
  text += (ids.size() == 1 ? "    operation " : "    operations ") + listed_within(ids, 60) +
          (proof.empty() || options.proof ? "" : "; --proof shows each step") + "\n";
  for (std::size_t begin = 0, end = 0; options.proof && begin < proof.size(); begin = end + 1) {
    end = std::min(proof.find('\n', begin), proof.size());
    text += paragraph(proof.substr(begin, end - begin), "      ");
  }
  const std::string degraded = violation.value("degraded", "");
  const bool disputed = violation.value("disputed", false);
  if (!degraded.empty() && (options.proof || disputed)) text += paragraph("degraded: " + degraded, "    ");
  return text;
}

std::string text_of_merged(const MergedShards& merged, const MergeOptions& options) {
  std::string text =
      merged.history + "\n  " + counted(merged.operations, "operation") + ", checked in " + counted(merged.shards, "shard") + "\n";
  std::string reasons;
  std::set<std::string> explained;
  for (const auto& [answer, shard, json] : merged.verdicts) {
    const std::string model = json.at("model");
    text += "  " + Palette().sign(answer) + " " + model + "  " + std::string(name_of(answer)) + (shard.empty() ? "" : " in shard " + shard);
    if (json.contains("bound")) text += ", bound " + json.at("bound").at("text").get<std::string>();
    text += "\n";
    if (json.contains("violation") && explained.insert(json.at("violation").value("explanation", "")).second)
      reasons += violation_of_shard(model, json.at("violation"), options);
    if (json.contains("reason")) reasons += "\n  " + model + ": " + json.at("reason").get<std::string>() + "\n";
  }
  text += reasons + (reasons.empty() || merged.warnings.empty() ? "" : "\n");
  for (const Warning& warning : merged.warnings) text += warning_line(warning);
  return text;
}

std::string json_of_merged(const MergedShards& merged) {
  OrderedJson json{{"schema", kJsonSchema},           {"history", merged.history}, {"shards", merged.shards},
                   {"operations", merged.operations}, {"pending", merged.pending}, {"results", OrderedJson::array()}};
  for (const MergedShards::Verdict& verdict : merged.verdicts) json["results"].push_back(verdict.json);
  add_warnings(json, merged.warnings);
  return json_line(json);
}

}  // namespace

Result<MergedVerdicts, std::string> merged_verdicts(const std::vector<std::pair<std::string, std::string>>& files,
                                                    const MergeOptions& options) try {
  const auto merged = merged_shards(files, options.refuses_untested ? UntestedShards::refused : UntestedShards::allowed);
  if (!merged) return Unexpected(merged.error());
  return MergedVerdicts{json_of_merged(*merged), text_of_merged(*merged, options), merged->outcome};
} catch (const nlohmann::json::exception& wrong) {  // a member that is missing, or of another type
  return Unexpected(std::string("a shard's verdict is malformed: ") + wrong.what());
}

}  // namespace clio

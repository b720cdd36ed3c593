// A model that is judged key by key holds if it does for each key. So of each model the worst verdict of all shards is that of the whole.
// Tested by tests/analysis/report/merged_verdicts_test.cpp.
#include "src/analysis/report/merged_verdicts.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "adapters/gaps.hpp"
#include "adapters/json/shallow_json.hpp"
#include "checker/support/name_list.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/warning_lines.hpp"
#include "src/support/text/fitting.hpp"
#include "src/support/text/palette.hpp"
#include "src/support/text/shard.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;

/// What one shard has found.
struct Share {
  Shard shard;
  std::string place;  ///< the file
  OrderedJson json;

  [[nodiscard]] std::string history() const {
    const std::string path = json.at("history");
    return path.substr(path.rfind('/') + 1);  // machines keep it in different folders; npos + 1 is 0
  }
  [[nodiscard]] std::string models() const {
    std::string ids;
    for (const OrderedJson& result : json.at("results")) ids += (ids.empty() ? "" : ",") + result.at("model").get<std::string>();
    return ids;
  }
};

constexpr std::array kAnswers{Answer::satisfied, Answer::unknown, Answer::violated};  // the later one decides
constexpr std::array kOutcomes{ExitStatus::holds, ExitStatus::undecided, ExitStatus::violated};

std::size_t rank_of(const OrderedJson& result) {
  const std::string verdict = result.at("verdict");
  const auto* const found = std::find_if(kAnswers.begin(), kAnswers.end(), [&](Answer answer) { return name_of(answer) == verdict; });
  return static_cast<std::size_t>(found - kAnswers.begin());
}

Result<std::vector<Share>, std::string> shares_in(const std::vector<std::pair<std::string, std::string>>& files) {
  std::vector<Share> shares;
  for (const auto& [path, text] : files) {
    const std::size_t before = shares.size();
    for (std::size_t begin = 0; begin < text.size(); begin = std::min(text.find('\n', begin), text.size()) + 1) {
      OrderedJson json = parse_shallow<OrderedJson>(text.substr(begin, text.find('\n', begin) - begin), nullptr, false);
      if (!json.is_object() || !json.contains("shard")) continue;
      const Result<Shard, std::string> shard =
          json.at("shard").is_string() ? shard_named(json.at("shard").get<std::string>()) : Unexpected(std::string("no shard"));
      if (!shard) return Unexpected(path + ": " + shard.error());
      if (json.contains("error"))
        return Unexpected(path + ": shard " + text_of(*shard) + " was not checked: " + json.at("error").at("message").get<std::string>());
      shares.push_back({*shard, path, std::move(json)});
    }
    if (shares.size() == before)
      return Unexpected(path + " does not contain a shard's verdict; expected the output of clio check --shard K/N");
  }
  return shares;
}

std::string difference(const Share& a, const Share& b) {
  if (a.shard.of != b.shard.of) return "numbers of shards";
  if (a.history() != b.history() || a.json.at("bytes") != b.json.at("bytes")) return "histories";
  return a.models() != b.models() ? "models" : "";
}

/// Names two shards whose digests in this member differ. Shards of earlier versions have no digests.
std::optional<std::string> pair_that_differs(const std::vector<Share>& shares, const char* member) {
  const Share* first = nullptr;
  for (const Share& share : shares) {
    if (!share.json.contains(member)) continue;
    if (first == nullptr) first = &share;
    if (first->json.at(member) != share.json.at(member)) return first->place + " and " + share.place;
  }
  return std::nullopt;
}

/// Says which shards could not be compared, and repeats each warning of the shards once.
std::vector<Warning> warnings_of_shares(const std::vector<Share>& shares, std::uint64_t operations) {
  std::vector<Warning> warnings;
  std::vector<std::string> unidentified;
  std::set<std::string> told;
  for (const Share& share : shares) {
    if (!share.json.contains("content_digest") || !share.json.contains("options_digest")) unidentified.push_back(text_of(share.shard));
    if (share.json.at("operations") == 0) continue;  // no key may fall to a shard
    const auto texts = share.json.value("warnings", std::vector<std::string>());
    auto codes = share.json.value("warning_codes", std::vector<std::string>());
    codes.resize(texts.size(), "uncoded");  // of an earlier version
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (told.insert(texts[i]).second) warnings.push_back({codes[i], "in shard " + text_of(share.shard) + ": " + texts[i]});
    }
  }
  if (operations == 0) warnings.push_back(no_operations());
  if (!unidentified.empty() && shares.size() > 1) {
    const std::string what =
        (unidentified.size() == 1 ? "shard " : "shards ") + listed(unidentified) + " used the same input and options as the others";
    warnings.push_back({"shards-not-compared",
                        "cannot confirm that " + what +
                            ". A shard that read from a pipe, or ran with an earlier version of Clio, records no digest of its input "
                            "and options. Only the file's name and size were compared",
                        "cannot confirm that " + what});
  }
  return warnings;
}

/// A violation as its shard has put it. There is no picture, because the merge does not read the history. Shards of earlier versions have
/// the proof in the explanation, and no remarks.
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
  // Shards from earlier versions have no field `disputed`, so the text decides, in its old or its new wording.
  const bool disputed = violation.value(
      "disputed", degraded.find("a bug of Clio") != std::string::npos || degraded.find("a bug in Clio") != std::string::npos);
  if (!degraded.empty() && (options.proof || disputed)) text += paragraph("degraded: " + degraded, "    ");
  return text;
}

}  // namespace

Result<MergedVerdicts, std::string> merged_verdicts(const std::vector<std::pair<std::string, std::string>>& files,
                                                    const MergeOptions& options) try {
  Result<std::vector<Share>, std::string> found = shares_in(files);
  if (!found) return Unexpected(std::move(found).error());
  std::vector<Share>& shares = *found;
  for (const Share& share : shares) {
    const std::string what = difference(shares.front(), share);
    if (!what.empty()) return Unexpected(shares.front().place + " and " + share.place + " come from runs with different " + what);
  }
  if (const auto pair = pair_that_differs(shares, "content_digest"))
    return Unexpected(*pair + " come from different histories: the files have the same name and size, but different content");
  if (const auto pair = pair_that_differs(shares, "options_digest")) {
    return Unexpected(*pair +
                      " were checked with different options; expected the same --format, --object (and script), --initial, --columns, "
                      "--read-nil, --fail-cas, --staleness, --settled-after and slice");
  }
  std::vector<std::pair<Shard, std::string>> places;
  for (const Share& share : shares) places.emplace_back(share.shard, share.place);
  if (std::string gap = gap_in(std::move(places)); !gap.empty()) return Unexpected(std::move(gap));

  MergedVerdicts merged;
  std::uint64_t operations = 0, pending = 0;
  Gaps gaps;
  for (const Share& share : shares) {
    const Gaps none{.operations = share.json.at("operations")};  // shards of earlier versions do not say
    operations += none.operations, pending += share.json.at("pending").get<std::uint64_t>();
    gaps.add(share.json.value("gaps", none));
  }
  OrderedJson json{{"schema", kJsonSchema}, {"history", shares.front().history()}, {"shards", shares.size()}, {"operations", operations},
                   {"pending", pending},    {"results", OrderedJson::array()}};
  std::string reasons;
  std::set<std::string> explained;
  merged.text =
      shares.front().history() + "\n  " + counted(operations, "operation") + ", checked in " + counted(shares.size(), "shard") + "\n";
  for (std::size_t i = 0; i < shares.front().json.at("results").size(); ++i) {
    const auto result_of = [&](const Share& share) -> const OrderedJson& { return share.json.at("results").at(i); };
    const auto worst = std::max_element(shares.begin(), shares.end(),
                                        [&](const Share& a, const Share& b) { return rank_of(result_of(a)) < rank_of(result_of(b)); });
    OrderedJson result = result_of(*worst);
    const bool by_one = kAnswers.at(rank_of(result)) != Answer::satisfied;
    if (by_one) result["shard"] = text_of(worst->shard);
    const Model* const asked = by_one || !options.refuses_untested ? nullptr : model_named(result.at("model").get<std::string>());
    const Need* const need = asked == nullptr ? nullptr : gaps.first(asked);
    if (need != nullptr) {
      result = {{"model", result.at("model")}, {"verdict", name_of(Answer::unknown)}, {"reason", untested_text(*need)}};
      merged.outcome = worse(merged.outcome, ExitStatus::unusable);
    }
    const std::size_t rank = rank_of(result);
    const Answer answer = kAnswers.at(rank);
    const auto bounded = [&](const Share& share) { return share.json.at("operations") != 0 && result_of(share).contains("bound"); };
    if (const auto one = std::find_if(shares.begin(), shares.end(), bounded); one != shares.end())
      result["bound"] = result_of(*one).at("bound");
    double seconds = 0;
    for (const Share& share : shares) seconds += result_of(share).value("seconds", 0.0);
    result["seconds"] = seconds;
    if (answer == Answer::satisfied) {
      std::string methods;
      for (const Share& share : shares) add_names(methods, result_of(share).value("method", ""));
      result["method"] = methods;
      const auto unnamed = [&](const Share& share) { return !result_of(share).contains("method"); };  // of an older version
      if (std::any_of(shares.begin(), shares.end(), unnamed)) result.erase("method");
      const auto differs = [&](const Share& share) { return result_of(share).value("implied_by", "") != result.value("implied_by", ""); };
      if (std::any_of(shares.begin(), shares.end(), differs)) result.erase("implied_by");
    }
    merged.outcome = worse(merged.outcome, kOutcomes.at(rank));
    const std::string model = result.at("model"), by_shard = by_one ? " in shard " + text_of(worst->shard) : "";
    merged.text += "  " + Palette().sign(answer) + " " + model + "  " + std::string(name_of(answer)) + by_shard;
    if (result.contains("bound")) merged.text += ", bound " + result.at("bound").at("text").get<std::string>();
    merged.text += "\n";
    if (result.contains("violation") && explained.insert(result.at("violation").value("explanation", "")).second) {
      reasons += violation_of_shard(model, result.at("violation"), options);
    }
    if (result.contains("reason")) reasons += "\n  " + model + ": " + result.at("reason").get<std::string>() + "\n";
    json["results"].push_back(std::move(result));
  }
  const std::vector<Warning> warnings = warnings_of_shares(shares, operations);
  merged.text += reasons + (reasons.empty() || warnings.empty() ? "" : "\n");
  for (const Warning& warning : warnings) merged.text += warning_line(warning);
  add_warnings(json, warnings);
  merged.json = json_line(json);
  return merged;
} catch (const nlohmann::json::exception& wrong) {  // a member that is missing, or of another type
  return Unexpected(std::string("a shard's verdict is malformed: ") + wrong.what());
}

}  // namespace clio

// A model that is judged key by key holds if it does for each key. So of each model the worst verdict of all shards is that of the whole.
// Tested by tests/analysis/report/merged_verdicts_test.cpp.
#include "src/analysis/judgement/merged_shards.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "adapters/lint/gaps.hpp"
#include "base/json/shallow_json.hpp"
#include "checker/support/name_list.hpp"
#include "src/migrations/results.hpp"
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
  const auto found = std::ranges::find_if(kAnswers, [&](Answer answer) { return name_of(answer) == verdict; });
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
      migrations::complete_check_shard(json);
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

/// Names two shards whose digests in this member differ. A shard may have no digests.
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
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if (told.insert(texts[i]).second)
        warnings.push_back({share.json.at("warning_codes").at(i), "in shard " + text_of(share.shard) + ": " + texts[i]});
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

/// Returns why the shards are not the parts of one check, or an empty string.
std::string objection_to_shares(const std::vector<Share>& shares) {
  for (const Share& share : shares) {
    const std::string what = difference(shares.front(), share);
    if (!what.empty()) return shares.front().place + " and " + share.place + " come from runs with different " + what;
  }
  if (const auto pair = pair_that_differs(shares, "content_digest"))
    return *pair + " come from different histories: the files have the same name and size, but different content";
  if (const auto pair = pair_that_differs(shares, "options_digest")) {
    return *pair +
           " were checked with different options; expected the same --format, --object (and script), --initial, --columns, "
           "--read-nil, --fail-cas, --staleness, --settled-after and slice";
  }
  std::vector<std::pair<Shard, std::string>> places;
  for (const Share& share : shares) places.emplace_back(share.shard, share.place);
  return gap_in(std::move(places));
}

/// Adds what all shards have contributed to the verdict at this place.
void add_totals(const std::vector<Share>& shares, std::size_t place, MergedShards::Verdict& verdict) {
  double seconds = 0;
  std::string methods;
  bool has_methods = true, has_one_source = true;
  for (auto share = shares.rbegin(); share != shares.rend(); ++share) {
    const OrderedJson& result = share->json.at("results").at(place);
    if (share->json.at("operations") != 0 && result.contains("bound")) verdict.json["bound"] = result["bound"];
  }
  for (const Share& share : shares) {
    const OrderedJson& result = share.json.at("results").at(place);
    seconds += result.value("seconds", 0.0);
    add_names(methods, result.value("method", ""));
    has_methods = has_methods && result.contains("method");
    has_one_source = has_one_source && result.value("implied_by", "") == verdict.json.value("implied_by", "");
  }
  verdict.json["seconds"] = seconds;
  if (verdict.answer != Answer::satisfied) return;
  verdict.json["method"] = methods;
  if (!has_methods) verdict.json.erase("method");
  if (!has_one_source) verdict.json.erase("implied_by");
}

MergedShards::Verdict worst_verdict(const std::vector<Share>& shares, std::size_t place) {
  const Share& worst = *std::ranges::max_element(shares, [&](const Share& a, const Share& b) {
    return rank_of(a.json.at("results").at(place)) < rank_of(b.json.at("results").at(place));
  });
  const OrderedJson& result = worst.json.at("results").at(place);
  MergedShards::Verdict verdict{kAnswers.at(rank_of(result)), "", result};
  if (verdict.answer != Answer::satisfied) verdict.json["shard"] = verdict.shard = text_of(worst.shard);
  return verdict;
}

}  // namespace

Result<MergedShards, std::string> merged_shards(const std::vector<std::pair<std::string, std::string>>& files, UntestedShards untested) {
  Result<std::vector<Share>, std::string> found = shares_in(files);
  if (!found) return Unexpected(std::move(found).error());
  const std::vector<Share>& shares = *found;
  if (std::string objection = objection_to_shares(shares); !objection.empty()) return Unexpected(std::move(objection));

  MergedShards merged{shares.front().history(), shares.size()};
  Gaps gaps;
  for (const Share& share : shares) {
    merged.operations += share.json.at("operations").get<std::uint64_t>();
    merged.pending += share.json.at("pending").get<std::uint64_t>();
    gaps.add(share.json.at("gaps").get<Gaps>());
  }
  for (std::size_t i = 0; i < shares.front().json.at("results").size(); ++i) {
    MergedShards::Verdict& verdict = merged.verdicts.emplace_back(worst_verdict(shares, i));
    const std::string id = verdict.json.at("model");
    const Model* const passed = verdict.answer == Answer::satisfied && untested == UntestedShards::refused ? model_named(id) : nullptr;
    if (const Need* const need = passed == nullptr ? nullptr : gaps.first(passed)) {
      verdict = {Answer::unknown, "", {{"model", id}, {"verdict", name_of(Answer::unknown)}, {"reason", untested_text(*need)}}};
      merged.outcome = worse(merged.outcome, ExitStatus::unusable);
    }
    add_totals(shares, i, verdict);
    merged.outcome = worse(merged.outcome, kOutcomes.at(rank_of(verdict.json)));
  }
  merged.warnings = warnings_of_shares(shares, merged.operations);
  return merged;
}

}  // namespace clio

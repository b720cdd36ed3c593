// A checkpoint: a line of JSON, the lines that are held with their numbers, and the values that were dropped for want of room, as bytes.
// The archive is not in it.

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/json/shallow_json.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/running_digest.hpp"
#include "src/analysis/watch/watch.hpp"
#include "src/migrations/results.hpp"

namespace clio::watch {
namespace {

constexpr int kVersion = 1;
constexpr const char* kBroken = "the file is not a checkpoint of clio watch, or it is corrupt";

std::string digest_of_script(const Settings& settings) {
  if (!settings.object) return {};
  RunningDigest digest;
  digest.add(settings.object->source());
  return digest.text();
}

}  // namespace

void Watch::save(std::ostream& out, std::string_view digest) const {
  nlohmann::ordered_json models = nlohmann::ordered_json::array();
  for (const Standing& standing : standings_) {
    models.push_back({{"id", standing.model->id},
                      {"violations", standing.violations},
                      {"unknown_from", standing.unknown_from},
                      {"why", standing.why},
                      {"judged", standing.judged}});
  }
  const std::string dropped = dropped_.bytes();
  const nlohmann::ordered_json head{{"clio_watch", kVersion},
                                    {"position", position_},
                                    {"digest", digest},
                                    {"object", digest_of_script(settings_)},
                                    {"lines", lines_},
                                    {"operations", operations_},
                                    {"gaps", gaps_},
                                    {"horizon", horizon_},
                                    {"ends_dropped", ends_dropped_},
                                    {"real_time_limited", real_time_limited_},
                                    {"others_limited", others_limited_},
                                    {"archived", !archive_.empty() || !archive_whole_},
                                    {"models", std::move(models)},
                                    {"held", text_.lines()},
                                    {"dropped_bytes", dropped.size()}};
  out << head.dump() << '\n';
  for (std::size_t line = 0; line < text_.lines(); ++line)
    out << text_.number(line) << ' ' << text_.operation(line) << ' ' << text_.line(line) << '\n';
  out << dropped;
}

Result<Watch, std::string> Watch::resume(Settings settings, const std::string& checkpoint) {
  using nlohmann::json;
  std::size_t begin = checkpoint.find('\n');
  json head = parse_shallow<json>(checkpoint.substr(0, begin), nullptr, false);
  if (!head.is_object() || !head.contains("clio_watch")) return Unexpected<std::string>(kBroken);
  if (head["clio_watch"] != kVersion) return Unexpected<std::string>("the checkpoint was written by a different version of clio watch");
  Watch watch(std::move(settings));
  try {
    migrations::complete_checkpoint(head);
    const json& models = head.at("models");
    std::string asked;
    for (const json& model : models) asked += (asked.empty() ? "" : ",") + model.at("id").get<std::string>();
    bool same = models.size() == watch.standings_.size();
    for (std::size_t i = 0; same && i < models.size(); ++i) {
      Standing& standing = watch.standings_[i];
      same = models[i].at("id").get<std::string>() == standing.model->id;
      models[i].at("violations").get_to(standing.violations);
      models[i].at("unknown_from").get_to(standing.unknown_from);
      models[i].at("why").get_to(standing.why);
      models[i].at("judged").get_to(standing.judged);
    }
    if (!same) return Unexpected("the checkpoint was written with -m " + asked + "; expected the same models");
    if (head.at("object") != digest_of_script(watch.settings_))
      return Unexpected<std::string>(
          "the checkpoint was written with a different --object or a different version of the script; expected the same object and script");
    head.at("position").get_to(watch.position_);
    head.at("digest").get_to(watch.saved_digest_);
    head.at("lines").get_to(watch.lines_);
    head.at("operations").get_to(watch.operations_);
    head.at("gaps").get_to(watch.gaps_);
    head.at("horizon").get_to(watch.horizon_);
    head.at("ends_dropped").get_to(watch.ends_dropped_);
    head.at("real_time_limited").get_to(watch.real_time_limited_);
    head.at("others_limited").get_to(watch.others_limited_);
    watch.archive_whole_ = !head.at("archived").get<bool>();
    for (std::size_t held = head.at("held").get<std::size_t>(); held > 0; --held) {
      const std::size_t end = checkpoint.find('\n', ++begin);
      if (end == std::string::npos) return Unexpected<std::string>(kBroken);
      const std::string line = checkpoint.substr(begin, end - begin);
      std::size_t number_end = 0, operation_end = 0;
      const unsigned long number = std::stoul(line, &number_end);
      const unsigned long operation = std::stoul(line.substr(number_end), &operation_end);
      watch.text_.add(std::string_view(line).substr(std::min(line.size(), number_end + operation_end + 1)),
                      static_cast<std::uint32_t>(number), static_cast<std::uint32_t>(operation));
      begin = end;
    }
    const std::string dropped = checkpoint.substr(std::min(checkpoint.size(), begin + 1));
    if (dropped.size() != head.at("dropped_bytes").get<std::size_t>()) return Unexpected<std::string>(kBroken);
    watch.dropped_.set_bytes(dropped);
  } catch (const std::exception&) {  // a member that is missing or of another type, a number that is none
    return Unexpected<std::string>(kBroken);
  }
  watch.judged_lines_ = watch.text_.lines();
  watch.judged_bytes_ = watch.text_.bytes();
  return watch;
}

}  // namespace clio::watch

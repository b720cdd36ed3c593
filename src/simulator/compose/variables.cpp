// The output of `docker compose config` does not say where a value came from. So a value counts as public only if the Compose files contain
// it. The variables are also looked up one by one, because a server may log just the password of an interpolated connection string.
//
// Tested by tests/simulator/images/variables_test.py.
#include "src/simulator/compose/variables.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "base/json/configuration_text.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/replace_all.hpp"

namespace clio::compose {
namespace {

std::string text_if_readable(const std::filesystem::path& file) {
  const Result<std::string, std::string> text = configuration_text(file.string());
  return text ? *text : "";
}

using Variables = std::map<std::string, std::string>;

/// Replaces $NAME, ${NAME}, ${NAME:-DEFAULT} and their relatives. The environment takes precedence over the file's earlier lines. Adds
/// the values that it inserts to `values`.
std::string interpolated(std::string text, const Variables& earlier, std::vector<std::string>& values) {
  static const Regex kInnermost(R"(\$(\{([A-Za-z_]\w*)(:?([-+?])([^{}$]*))?\}|([A-Za-z_]\w*)))");
  constexpr int kReferencesMax = 100;
  for (int count = 0; count < kReferencesMax; ++count) {
    const std::vector<Regex::Match> references = kInnermost.matches_in(text);
    if (references.empty()) break;
    const Regex::Match& reference = references.front();
    const std::string name = reference[2] + reference[6];
    const char* const set = std::getenv(name.c_str());
    const std::string& value = values.emplace_back(set != nullptr ? set : earlier.contains(name) ? earlier.at(name) : "");
    const bool takes_other = reference[4] == (value.empty() ? "-" : "+");
    text.replace(text.find(reference[0]), reference[0].size(), takes_other ? reference[5] : value);
  }
  return text;
}

/// The syntax is that of "Env_file format" in the Compose specification. A value may be quoted, or be followed by a comment.
std::vector<std::string> values_in_env_file(const std::filesystem::path& file) {
  static const Regex kName(R"((^|\n)[ \t]*(export[ \t]+)?([\w.-]+)[ \t]*[=:][ \t]*)");
  const std::string text = text_if_readable(file);
  std::vector<std::string> values;
  Variables earlier;
  std::size_t begin = 0;
  for (const Regex::Match& name : kName.matches_in(text)) {
    begin = text.find(name[0], begin) + name[0].size();
    std::string value;
    if (text[begin] == '"' || text[begin] == '\'') {
      for (std::size_t i = begin + 1; i < text.size() && text[i] != text[begin]; ++i)
        value += text[i] == '\\' && text[i + 1] == text[begin] ? text[++i] : text[i];
    } else {
      value = text.substr(begin, std::min(text.find('\n', begin), text.find(" #", begin)) - begin);
      value.erase(value.find_last_not_of(" \t\r") + 1);
    }
    earlier[name[3]] = text[begin] == '\'' ? value : interpolated(value, earlier, values);
    values.insert(values.end(), {value, earlier[name[3]]});
  }
  return values;
}

}  // namespace

OutsideValues::OutsideValues(const Request& request, const std::string& translation) {
  constexpr std::size_t kFilesMax = 100;
  std::vector<std::filesystem::path> files(request.files.begin(), request.files.end());
  for (std::size_t i = 0; i < std::min(files.size(), kFilesMax); ++i) {
    const std::filesystem::path folder = files[i].parent_path();
    const std::string text = text_if_readable(files[i]);
    files_ += text + "\n";
    std::ranges::copy(values_in_env_file(folder / ".env"), std::back_inserter(values_));
    // `include` and `extends` name further files.
    for (const Regex::Match& name : Regex(R"((^|[\s"'\[])([\w./-]{1,200}\.ya?ml))").matches_in(text)) {
      const std::filesystem::path file = (folder / name[2]).lexically_normal();
      const bool has_services = text_if_readable(file).contains("services:");
      if (has_services && std::ranges::count(files, file) == 0) files.push_back(file);
    }
  }
  replace_all(files_, "$$", "$ ");
  for (const Regex::Match& reference : Regex(R"(\$\{?([A-Za-z_]\w*))").matches_in(files_)) {
    if (const char* const value = std::getenv(reference[1].c_str())) values_.emplace_back(value);
  }
  std::ranges::copy(values_in_env_file(".env"), std::back_inserter(values_));
  const nlohmann::json leaves = nlohmann::json::parse(translation, nullptr, false).flatten();
  for (const auto& [path, leaf] : leaves.items()) {
    if (leaf.is_string() && path.contains("/environment/")) values_.push_back(leaf);
  }
  // A value such as a service's name is public, and hiding it would garble the reports.
  std::erase_if(values_, [this](const std::string& value) { return files_.contains(value); });
}

bool OutsideValues::may_be_in(const std::string& path, const std::string& text) const {
  if (std::ranges::any_of(values_, [&](const std::string& value) { return text.contains(value); })) return true;
  static const Regex kSetting("/(command|entrypoint|healthcheck|user|working_dir)(/[0-9]+)?$");
  if (!path.contains("/environment/")) return !kSetting.matches_in(path).empty() && !files_.contains(text);
  const std::string name = path.substr(path.rfind('/') + 1);
  const auto is_defined_with = [&](const char* sign) { return files_.contains(name + sign + text); };
  return std::ranges::none_of(std::array{"=", ": ", ": \"", ": '", "\": \""}, is_defined_with);
}

}  // namespace clio::compose

// Tested by tests/testing/gate/maelstrom_test.cpp.
#include "src/testing/gate/config/maelstrom_options.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <sstream>
#include <utility>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/swarm.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::gate {
namespace {

/// With what the configuration has in their place.
constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kOptionsOfTheGate{{
    {"--seed", "set \"seeds\""},
    {"--test-count", "set \"seeds\""},
    {"--scenario", "set \"seeds\""},
    {"--runtime", "set the subject's \"runtime\""},
    {"--shrink-limit", "set limits.shrink"},
    {"--store", "use clio gate --out"},
    {"--jobs", "use clio gate --jobs"},
}};

std::vector<std::string> words_between_spaces(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

/// In their long forms.
std::vector<std::string> option_names(const std::string& text) {
  std::vector<std::string> names;
  for (const std::string& word : words_between_spaces(text)) {
    if (word == "--") break;
    if (word.starts_with("--")) names.push_back(word.substr(0, word.find('=')));
    if (word == "-w") names.emplace_back("--workload");
  }
  return names;
}

void refuse_what_the_gate_sets(const MaelstromOptions& options) {
  const std::vector<std::string> words = words_between_spaces(options.text);
  const auto command = std::ranges::adjacent_find(
      words, [](const std::string& program, const std::string& next) { return program.ends_with("maelstrom") && next == "test"; });
  if (!words.empty() && (words.front() == "test" || (!words.front().starts_with('-') && command != words.end())))
    throw WrongMember{options.where + " begins with a command; expected only the options that follow \"maelstrom test\""};
  for (const auto& [option, instead] : kOptionsOfTheGate) {
    if (options.has(option))
      throw WrongMember{options.where + " has " + std::string(option) + ", which the gate sets itself; remove it and " +
                        std::string(instead)};
  }
}

}  // namespace

bool MaelstromOptions::has(std::string_view option) const {
  const std::vector<std::string> names = option_names(text);
  return std::ranges::contains(names, option);
}

std::optional<std::string> MaelstromOptions::value(std::string_view option) const {
  std::string unquoted = text;
  std::erase_if(unquoted, [](char c) { return c == '"' || c == '\''; });
  const std::vector<std::string> words = words_between_spaces(unquoted);
  std::optional<std::string> found;
  for (std::size_t i = 0; i < words.size() && words[i] != "--"; ++i) {
    const std::string word = words[i] == "-w" ? "--workload" : words[i];
    if (word == option && i + 1 < words.size()) found = words[i + 1];
    if (word.starts_with(std::string(option) + "=")) found = word.substr(option.size() + 1);
  }
  return found;
}

bool MaelstromOptions::is_lin_kv() const {
  if (const std::optional<std::string> workload = value("--workload")) return *workload == name_of(maelstrom::Workload::lin_kv);
  const auto may_select_workload = [](const std::string& word) { return word.starts_with("-w") || word.find_first_of("$`") != word.npos; };
  return std::ranges::none_of(words_between_spaces(text), may_select_workload);
}

std::string nemesis_option(std::string_view faults, RuntimeKind runtime, const std::string& where) {
  if (faults == "none") return {};
  if (run::names_swarm(faults)) {
    const Result<run::Swarm, std::string> swarm = maelstrom::swarm_of_nodes(faults);
    if (!swarm) throw WrongMember{where + " is not valid for a maelstrom subject: " + swarm.error()};
    return "--nemesis " + swarm->text();
  }
  const std::vector<std::string_view> known = maelstrom::nemesis_names();
  std::vector<std::string> names = split_at_commas(faults == "all" ? joined(known, ",") : std::string(faults));
  if (faults == "all" && runtime != RuntimeKind::sim) std::erase(names, "clock");
  for (std::string& name : names) {
    const std::optional<run::Fault::Kind> kind = maelstrom::nemesis_named(name);
    if (!kind)
      expected(where, faults, "none, all, swarm, or some of " + joined(known, ", ") + ", because a maelstrom subject uses this fault set");
    name = maelstrom::nemesis_name(*kind);
  }
  return "--nemesis " + joined(names, ",");
}

std::string options_of_case(const MaelstromOptions& subject, const MaelstromOptions& workload, const std::string& nemesis) {
  const std::vector<std::string> shared = words_between_spaces(workload.text);
  if (std::ranges::contains(shared, "--"))
    throw WrongMember{workload.where + " has arguments for the node program (after \"--\"); move them to " + subject.where};
  refuse_what_the_gate_sets(subject);
  refuse_what_the_gate_sets(workload);
  for (const std::string& name : option_names(subject.text)) {
    if (workload.has(name))
      throw WrongMember{subject.where + " and " + workload.where + " both set " + name + "; set it in only one place"};
  }
  if (!subject.has("--bin") && !workload.has("--bin"))
    throw WrongMember{subject.where + " has no --bin; expected the options of maelstrom test, such as \"-w echo --bin ./echo\""};
  std::vector<std::string> parts{workload.text, nemesis, subject.text};  // the subject's may end with arguments for the node
  std::erase(parts, "");
  return joined(parts, " ");
}

std::string options_for_models(const std::string& options, const std::vector<const Model*>& models) {
  const MaelstromOptions given{options, ""};
  if (models.empty() || !given.is_lin_kv() || given.has("--consistency-models")) return options;
  const auto is_tested = [&](const Model* model) { return std::ranges::count(models, model) > 0; };
  if (is_tested(&kLinearizable) || is_tested(&kStrictSerializable)) return options;
  std::vector<const Model*> claimed = maelstrom::claimable_models();
  std::erase_if(claimed, std::not_fn(is_tested));
  return "--consistency-models " + (claimed.empty() ? std::string(maelstrom::kNoModel) : joined(claimed, ",", &Model::id)) + " " + options;
}

}  // namespace clio::gate

#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace clio::maelstrom::cli {

enum class Subcommand : unsigned char { test, analyze };

struct OptionRow {
  std::string name;    ///< "--workload"
  std::string letter;  ///< "-w", or empty
  std::string type;    ///< what the help calls the value, or the choices, "a|b"; empty for a flag
  std::string group;   ///< empty: accepted, but not shown
  std::string usual;   ///< the default, for the help
  std::string about;
  std::string short_type = {};  ///< shown instead of a long list of choices
};
[[nodiscard]] std::vector<OptionRow> option_rows(Subcommand subcommand);

/// A command line, split as Maelstrom's parser (Clojure's tools.cli) splits it. CLI11 would take some of a node's arguments for its own.
class Words {
 public:
  /// Throws UsageError for an option that is unknown or unsupported, or that lacks its value.
  Words(Subcommand subcommand, std::span<const std::string> words);

  /// The last value counts.
  [[nodiscard]] std::optional<std::string> value(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> values(const std::string& name) const;
  [[nodiscard]] bool has(const std::string& name) const { return given_.contains(name); }
  void set(const std::string& name, const std::string& value) { given_[name].push_back(value); }
  /// The words that are no options, and all after "--".
  [[nodiscard]] const std::vector<std::string>& arguments() const { return arguments_; }
  /// A sentence for each argument before "--" that looks like a fault or an option.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  std::map<std::string, std::vector<std::string>> given_;
  std::vector<std::string> arguments_, warnings_;
};

}  // namespace clio::maelstrom::cli

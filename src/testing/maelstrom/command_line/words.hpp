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
  std::string type;    ///< the value's placeholder in the help, or its choices ("a|b"); empty for a flag
  std::string group;   ///< the heading in the help; if empty, the option is accepted but hidden
  std::string usual;   ///< the default value, as shown by --help
  std::string about;
  std::string short_type = {};  ///< the placeholder that the help shows instead of a long list of choices
};
[[nodiscard]] std::vector<OptionRow> option_rows(Subcommand subcommand);

/// A command line, parsed the way Maelstrom's parser (Clojure's tools.cli) does it. Clio cannot use CLI11 here, because CLI11 would mistake
/// some of the arguments meant for the node for options of Clio.
class Words {
 public:
  /// Throws UsageError if an option is unknown or unsupported, or its value is missing.
  Words(Subcommand subcommand, std::span<const std::string> words);

  /// Returns the option's last value.
  [[nodiscard]] std::optional<std::string> value(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> values(const std::string& name) const;
  [[nodiscard]] bool has(const std::string& name) const { return given_.contains(name); }
  void set(const std::string& name, const std::string& value) { given_[name].push_back(value); }
  /// Returns the arguments that are not options, and everything after "--".
  [[nodiscard]] const std::vector<std::string>& arguments() const { return arguments_; }
  /// Returns warnings about likely typos: arguments that look like the name of a fault or a Clio option, but will be passed to the nodes.
  /// Arguments after "--" cause no warnings.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  std::map<std::string, std::vector<std::string>> given_;
  std::vector<std::string> arguments_, warnings_;
};

}  // namespace clio::maelstrom::cli

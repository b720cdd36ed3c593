#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "src/apps/cli/command.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

// Groups of options that several commands share, and what they mean. Bad values throw UsageError when the meaning is asked for.

/// A history that a command's paths name, or what is wrong with that path.
struct Input {
  std::string path;
  std::optional<InputError> error;
};

/// Which files, and how they are read.
class InputOptions {
 public:
  /// The paths as they were typed.
  [[nodiscard]] const std::vector<std::string>& given() const { return paths_; }
  void add_paths(CLI::App& command);
  enum class FormatOption { present, absent };
  void add_reading(CLI::App& command, FormatOption format = FormatOption::present);

  /// The format asked for, null to recognise it.
  [[nodiscard]] const Format* format() const;
  [[nodiscard]] ReadOptions read_options() const;
  /// Every history that the paths name, in the order given and sorted below folders. Says on standard error what else lies in the folders.
  [[nodiscard]] std::vector<Input> inputs(Console& console) const;
  /// The pages that explain the folders named: a README there, and what the folder `docs` two folders up has under the folder's name, as for the lecture's histories.
  [[nodiscard]] std::vector<std::string> pages() const;
  /// What --columns says: a file that is read, or the columns themselves.
  [[nodiscard]] const std::string& columns() const { return columns_; }

 private:
  std::vector<std::string> paths_;
  std::string format_, initial_, object_, read_nil_, fail_cas_, columns_, staleness_, settled_after_, partial_;
  bool version_order_ = false, complete_ = false;
  const CLI::Option* initial_option_ = nullptr;
  const CLI::App* command_ = nullptr;
};

/// --key, --process, --from, --to.
class SliceOptions {
 public:
  void add(CLI::App& command);
  [[nodiscard]] const Slice& slice() const { return slice_; }

 private:
  Slice slice_;
};

/// --timeout, --memory, --jobs.
class LimitOptions {
 public:
  void add(CLI::App& command);
  [[nodiscard]] Limits limits() const;
  /// The same where nobody has named a model: then a search that may take exponential time gets a minute, and half of the machine's memory.
  [[nodiscard]] Limits limits_of_classifying() const;
  [[nodiscard]] unsigned jobs() const;

 private:
  std::optional<double> timeout_;
  std::optional<std::uint64_t> memory_mib_;
  std::optional<std::uint64_t> jobs_;
};

/// --color, NO_COLOR and TERM.
class ColourOption {
 public:
  void add(CLI::App& command);
  [[nodiscard]] Palette palette(const Console& console) const;

 private:
  std::string when_ = "auto";
};

/// The models of comma-separated lists, each once, in the order asked. Throws UsageError naming the known ones; an empty name is not one.
[[nodiscard]] std::vector<const Model*> models_named(const std::vector<std::string>& lists);
/// Whether one of these names is Adya's PL-2.99.
[[nodiscard]] bool allows_phantoms(const std::vector<std::string>& lists);
/// A format of the table. Throws UsageError naming the nearest ones.
[[nodiscard]] const Format* known_format(const std::string& id);

/// Adds an option that takes one of a few words; its type name "a|b|c" is also what completes it in a shell.
CLI::Option* add_choice(CLI::App& command, const std::string& name, std::string& value, const std::vector<std::string>& choices,
                        const std::string& description);

namespace store {
struct Entry;
}
struct Setting;
/// Describes a default that depends on the protocol: "W,W for paxos; else WR,R".
[[nodiscard]] std::string defaults_of_protocols(std::span<const store::Entry* const> protocols, const std::string& usual,
                                                const std::function<std::string(const store::Entry&)>& default_of);
/// Adds the option for a setting of the store, with its default. `value` stays empty unless the option is given.
CLI::Option* add_setting(CLI::App& command, const Setting& setting, std::string& value);
/// A setting's value as a default in the help. A time gets its largest whole unit, as in "200ms".
[[nodiscard]] std::string shown_in_help(const Setting& setting, std::string value);

}  // namespace clio

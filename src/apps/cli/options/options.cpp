#include "src/apps/cli/options/options.hpp"

#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <map>
#include <thread>

#include "adapters/load/folder_contents.hpp"
#include "adapters/formats/csv/csv.hpp"
#include "base/json/strict_json.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/models/aliases.hpp"
#include "checker/platform/platform.hpp"
#include "checker/support/nearest.hpp"
#include "checker/support/number_text.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/parsed_command.hpp"
#include "src/apps/cli/options/piped_model.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/words.hpp"
#include "checker/history/assumed.hpp"

namespace clio {
namespace {

constexpr const char* kReading = "Reading files";
constexpr const char* kSlices = "Selecting operations (this can hide violations)";
constexpr const char* kAsynchronous = "Asynchronous stores";
constexpr const char* kLimits = "Limits";

template <class Items, class IdOf>
std::vector<std::string_view> ids_of(const Items& items, const IdOf& id_of) {
  std::vector<std::string_view> ids;
  for (const auto& item : items) ids.push_back(id_of(item));
  return ids;
}

/// True if `asked` is probably not a misspelling of `known`: it adds or replaces a word, as causal-serializable does, or it is another acronym.
bool may_be_another_model(std::string_view asked, std::string_view known) {
  const std::string word = names::plain_word(asked), other = names::plain_word(known);
  if (word.size() <= 3) return !other.starts_with(word);
  const auto separators = [](std::string_view name) {
    return std::ranges::count_if(name.substr(0, name.find_last_not_of("-_ ") + 1), [](char c) { return std::string_view("-_ +").contains(c); });
  };
  if (separators(asked) > 0 && word.front() != other.front() && !other.contains(word)) return true;
  return separators(asked) > separators(known) && word.contains(other);
}

/// What to say of a name that is neither a model nor another name of one.
std::string instead_of_model(const std::string& name) {
  if (const std::string known = nearest_models(name); !known.empty()) return known;
  const std::string unknown = "unknown model \"" + name + "\"; ";
  for (const Model* model : catalogue()) {  // as tables head their columns
    if (CLI::detail::to_lower(name) == CLI::detail::to_lower(std::string(model->abbreviation))) return unknown + "did you mean " + std::string(model->id) + "?";
  }
  const std::string asked = name.substr(0, name.find("consisten"));  // "causal-consistency" is causal, not causal-convergent
  const std::vector<std::string_view> ids = ids_of(catalogue(), [](const Model* m) { return m->id; });
  std::vector<std::string_view> names = ids;
  for (const Alias& alias : aliases()) names.push_back(alias.name);
  for (const NoRow& row : models_without_row()) names.push_back(row.name);
  std::erase_if(names, [&](std::string_view known) { return may_be_another_model(asked, known); });
  if (const std::string hint = did_you_mean(asked, names); !hint.empty()) return unknown + hint;
  return unknown + "expected " + listed(ids, "or");
}

/// What to say of a name that is no format's. It may be an extension, a typing error, or the tool that writes the format.
std::string instead_of_format(const std::string& name) {
  if (const Format* format = recognise("file." + name, {})) return "did you mean " + std::string(format->id) + "?";
  if (std::string hint = did_you_mean(name, ids_of(formats(), [](const Format& f) { return f.id; })); !hint.empty()) return hint;
  std::vector<std::string_view> of_tool;
  for (const Format& format : formats()) {
    const std::string title = CLI::detail::to_lower(std::string(format.title));
    if (name.size() >= 4 && title.find(CLI::detail::to_lower(name)) != std::string::npos) of_tool.push_back(format.id);
  }
  if (!of_tool.empty() && of_tool.size() <= 3) return "did you mean " + listed(of_tool, "or") + "?";
  return "try native, json or csv; 'clio convert --help' lists all formats";
}

/// A few names, then a count: a folder may hold thousands.
void say_what_is_left_out(const std::string& folder, const FolderContents& contents, Console& console) {
  constexpr std::size_t kNamed = 3;
  if (!contents.others.empty()) {
    std::vector<std::string> names;
    for (const std::string& file : contents.others) {
      if (names.size() == kNamed && contents.others.size() > kNamed + 1) {
        names.push_back(std::to_string(contents.others.size() - kNamed) + " more");
        break;
      }
      names.push_back(printable(std::filesystem::path(file).lexically_relative(folder).string()));
    }
    console.err << printable(folder) << ": skipped " << counted(contents.others.size(), "file") << " that " << (contents.others.size() == 1 ? "is not a history" : "are not histories") << ": " << listed(names) << '\n';
  }
  if (!contents.of_runs.empty()) {
    console.err << printable(folder) << ": using only the history file of each Jepsen run; skipped " << counted(contents.of_runs.size(), "file")
                << " with another copy of the same events\n";
  }
  console.err << std::flush;
}

}  // namespace

CLI::Option* add_choice(CLI::App& command, const std::string& name, std::string& value, const std::vector<std::string>& choices,
                        const std::string& description) {
  const auto check = [choices](const std::string& text) {
    if (std::find(choices.begin(), choices.end(), text) != choices.end()) return std::string();
    const std::string hint = did_you_mean(text, std::vector<std::string_view>(choices.begin(), choices.end()));
    return "\"" + text + "\" is not " + (hint.empty() ? listed(choices, "or") : "known; " + hint);
  };
  return command.add_option(name, value, description)->type_name(joined(choices, "|"))->check(check);
}

std::string defaults_of_protocols(std::span<const store::Entry* const> protocols, const std::string& usual,
                                  const std::function<std::string(const store::Entry&)>& default_of) {
  std::map<std::string, std::vector<std::string_view>> ids;
  for (const store::Entry* protocol : protocols) ids[default_of(*protocol)].push_back(protocol->id);
  ids.erase(usual);
  std::string text;
  for (const auto& [value, some] : ids) text += value + " for " + listed(some) + "; ";
  return text + "else " + usual;
}

CLI::Option* add_setting(CLI::App& command, const Setting& setting, std::string& value) {
  CLI::Option* option = command.add_option("--" + std::string(setting.name), value, std::string(setting.about))->group(std::string(setting.group));
  if (setting.name == "protocol") return option->type_name(joined(store::protocols(), "|", &store::Entry::id))->option_text("PROTOCOL");
  option->type_name(std::string(setting.type));
  if (setting.type == "US") option->option_text("TIME");
  if (setting.name == "reads") return option->option_text("POLICY")->default_str("'quorum' for etcd and zookeeper; " + defaults_of_protocols(store::protocols(), "'primary'", [](const store::Entry& one) { return "'" + std::string(name_of(one.reads.front())) + "'"; }));
  return option->default_str(shown_in_help(setting, setting.get(default_config(*store::protocols().front()))));
}

std::string shown_in_help(const Setting& setting, std::string value) {
  if (value.empty()) return "none";
  if (setting.type != "US") return value;
  for (const char* unit : {"us", "ms"}) {
    if (!value.ends_with("000")) return value + unit;
    value.resize(value.size() - 3);
  }
  return value + "s";
}

const Format* known_format(const std::string& id) {
  const Format* format = format_named(id);
  if (format == nullptr) throw UsageError("unknown format \"" + id + "\"; " + instead_of_format(id));
  return format;
}

std::vector<const Model*> models_named(const std::vector<std::string>& lists) {
  std::vector<const Model*> models;
  for (const std::string& list : lists) {
    for (const std::string& id : split_at_commas(list)) {
      const Model* model = model_called(id);
      if (model == nullptr) throw UsageError(instead_of_model(id));
      if (std::find(models.begin(), models.end(), model) == models.end()) models.push_back(model);
    }
  }
  return models;
}

bool allows_phantoms(const std::vector<std::string>& lists) {
  const auto names_it = [](const std::string& list) { return CLI::detail::to_lower(list).find("pl-2.99") != std::string::npos; };
  return std::any_of(lists.begin(), lists.end(), names_it);
}

void InputOptions::add_paths(CLI::App& command) {
  command.add_option("PATH", paths_, "A history file, a directory of histories, or - for standard input")->type_name("")->required();
}

void InputOptions::add_reading(CLI::App& command, FormatOption format) {
  command_ = &command;
  if (format == FormatOption::present) {
    command.add_option("--format", format_, "Read the files in this format; 'clio convert --help' lists all formats")->default_str("detected")->type_name("FORMAT")->group(kReading);
  }
  initial_option_ = command.add_option("--initial", initial_, "The value of every key before the first write, as JSON or a plain word. To give each key its own value, pass a JSON object")->default_str("from the file, else empty")
                        ->type_name("VALUE")
                        ->group(kReading);
  command.add_option("--object", object_, "The type of object that the operations act on: a name from 'clio models', or a Lua script that describes it")->default_str("detected")->type_name("FILE|NAME")->group(kReading);
  add_choice(command, "--read-nil", read_nil_, {"unknown", "initial"}, "In Jepsen histories, what it means if a read returns nil: the result is unknown, or the key has its initial value")->default_str("initial")->group(kReading);
  add_choice(command, "--fail-cas", fail_cas_, {"mismatch", "none"},
             "In Jepsen histories, what it means if a cas fails: the key had a different value (mismatch), or the cas was not executed (none)")->default_str("inferred from the operation's :error and the file format")
      ->group(kReading);
  command.add_option("--columns", columns_, "The names that your CSV or JSON uses for Clio's fields and operations. For example, process=client,write=save means that the column 'client' identifies the process, and that the operation 'save' is a write. You can also pass a JSON file with the mapping")->default_str("detected")->type_name("MAPPING|FILE")->group(kReading);
  command.add_flag("--version-order", version_order_, "Use the store's version numbers to order the updates of each key, and to identify the update that each read observed")->group(kReading);
  CLI::Option* const partial = add_choice(command, "--partial", partial_, {"start", "writes"}, "What the log lacks: the operations before its start, or any line. Clio then assumes the writes that its reads need")->default_str("from the file")->group(kReading);
  command.add_flag("--complete", complete_, "The log has every write, so a read of any other value is a violation")->group(kReading)->excludes(partial);
  const auto duration = [](const std::string& text) {
    const Result<Duration, std::string> read = duration_of(text);
    return read ? std::string() : read.error();
  };
  command.add_option("--staleness", staleness_, "How stale a read may be under bounded-staleness, such as 500ms. A plain number is in the history's time unit")->default_str("from the file")
      ->type_name("DURATION")
      ->group(kAsynchronous)
      ->check(duration);
  command.add_option("--settled-after", settled_after_, "For the model eventual, how long replicas may take to converge. A read is treated as a final read if it began at least this long after the last successful update of its key")->default_str("only reads marked as final in the file")
      ->type_name("DURATION")
      ->group(kAsynchronous)
      ->check(duration);
}

const Format* InputOptions::format() const { return format_.empty() ? nullptr : known_format(format_); }

ReadOptions InputOptions::read_options() const {
  UserCommand command = parsed_command(*command_);
  if (!paths_.empty()) command.arguments.clear();  // a suggestion is about one of the files
  ReadOptions options{.command = std::make_shared<UserCommand>(std::move(command)), .allow_untested = true};  // judge() applies that rule
  if (initial_option_ != nullptr && initial_option_->count() > 0) {
    std::optional<Value> json = value_of_json(initial_);
    if (!json && (!object_.empty() || initial_.starts_with('{'))) {  // the state of a user's object, such as the accounts of a bank
      if (const Result<Json, JsonFault> members = parse_json(initial_)) json = to_value(*members);
    }
    if (!json && initial_.find_first_of("{[\"") == 0) throw UsageError("--initial: " + initial_ + " starts like JSON, but is not a JSON value that Clio supports");
    options.initial = json ? *json : Value(initial_);
  }
  if (object_.starts_with(kPipedModel) && object_.find_first_of("./") == std::string::npos) {  // else it is a script's file
    options.object = usable(piped_model(object_.substr(kPipedModel.size())), "--object: ");
  } else if (!object_.empty()) {
    Result<std::shared_ptr<const UserObject>, InputError> object = object_at(object_);
    if (!object) throw UsageError("--object: " + object.error().message);
    options.object = std::move(object).value();
  }
  if (!read_nil_.empty()) options.read_nil = read_nil_ == "initial" ? ReadOptions::ReadNil::initial : ReadOptions::ReadNil::unknown;
  if (!fail_cas_.empty()) options.fail_cas = fail_cas_ == "none" ? ReadOptions::FailCas::none : ReadOptions::FailCas::mismatch;
  options.version_order = version_order_;
  options.partial = complete_ ? Partial::nothing : partial_named(partial_);
  if (!staleness_.empty()) options.staleness = usable(duration_of(staleness_));
  if (!settled_after_.empty()) options.settled_after = usable(duration_of(settled_after_));
  if (columns_.empty()) return options;
  const bool json = columns_.front() == '{';
  if (json || columns_.find('=') == std::string::npos) {
    Result<std::map<std::string, std::string>, InputError> columns = json ? columns_of_json(columns_) : read_columns(columns_);
    if (!columns) throw UsageError("--columns: " + error_text(columns_, columns.error()));
    options.columns = std::move(columns).value();
    return options;
  }
  for (std::size_t begin = 0; begin < columns_.size();) {
    const std::size_t end = std::min(columns_.find(',', begin), columns_.size());
    const std::string pair = columns_.substr(begin, end - begin);
    const std::size_t sign = pair.find('=');
    if (sign == std::string::npos || sign == 0) throw UsageError("--columns: found \"" + pair + "\"; expected CLIO_NAME=NAME_IN_FILE, such as process=client");
    std::string& words = options.columns[pair.substr(0, sign)];
    words += (words.empty() ? "" : "\n") + pair.substr(sign + 1);
    begin = end + 1;
  }
  return options;
}

std::vector<Input> InputOptions::inputs(Console& console) const {
  const Format* forced = format();
  if (std::count(paths_.begin(), paths_.end(), "-") > 1) throw UsageError("standard input (-) can be read only once");
  std::vector<Input> inputs;
  for (const std::string& path : paths_) {
    if (path == "-") {
      inputs.push_back({.path = path, .error = std::nullopt});
      continue;
    }
    Result<FolderContents, InputError> found = contents_at(path, forced);
    if (!found) {
      inputs.push_back({.path = path, .error = found.error()});
      continue;
    }
    say_what_is_left_out(path, *found, console);
    if (found->histories.empty()) {
      const auto test = std::find_if(found->others.begin(), found->others.end(), [](const std::string& file) { return file.ends_with("test.jepsen"); });
      std::string why;
      if (test != found->others.end()) why = ": Clio cannot read test.jepsen, which is in Jepsen's binary format; pass history.edn, history.txt or jepsen.log from the same Jepsen run";
      inputs.push_back({.path = path, .error = InputError{.line = 0, .message = "no history found in this directory" + why}});
    }
    for (std::string& history : found->histories) inputs.push_back({.path = std::move(history), .error = std::nullopt});
  }
  return inputs;
}

std::vector<std::string> InputOptions::pages() const {
  std::vector<std::string> pages;
  for (const std::string& path : paths_) {
    const std::filesystem::path folder = std::filesystem::path(path + "/").lexically_normal().parent_path();
    for (const std::filesystem::path& page : {folder / "README.md", folder / "../../docs" / (folder.filename().string() + ".md")}) {
      if (std::error_code ignored; std::filesystem::is_regular_file(page, ignored)) pages.push_back(page.lexically_normal().string());
    }
  }
  return pages;
}

void SliceOptions::add(CLI::App& command) {
  command.add_option("--key", slice_.keys, "Keep only operations on this key; may be repeated. To match only the string \"1\" and not the number 1, include the double quotes")
      ->type_name("KEY")
      ->group(kSlices)
      ->allow_extra_args(false)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  command.add_option("--process", slice_.processes, "Keep only this process's reads, and the updates of its keys; may be repeated")
      ->type_name("PROCESS")
      ->group(kSlices)
      ->allow_extra_args(false)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  const auto time = [](const std::string& text) {
    Time number = 0;
    return read_number_text(text, number) ? std::string() : "\"" + text + "\" is not a 64-bit integer";
  };
  command.add_option("--from", slice_.from, "Omit the reads that began before this time, and the keys that are not used from then on. TIME is in the history's unit; for dates, that is nanoseconds since 1970")->type_name("TIME")->group(kSlices)->check(time);
  command.add_option("--to", slice_.to, "Omit the reads that began after this time, and the keys that are not used until then")->type_name("TIME")->group(kSlices)->check(time);
}

void LimitOptions::add(CLI::App& command) {
  const auto positive = [](const std::string& text) {
    char* end = nullptr;
    const double number = std::strtod(text.c_str(), &end);
    return end != text.c_str() && *end == '\0' && number > 0 ? std::string() : "\"" + text + "\" is not a number greater than 0";
  };
  const auto positive_integer = [](const std::string& text) {
    std::uint64_t number = 0;
    return read_number_text(text, number) && number > 0 ? std::string() : "\"" + text + "\" is not an integer greater than 0";
  };
  command.add_option("--timeout", timeout_, "Give up on a model after this time; its verdict is then unknown")->default_str("no limit")
      ->type_name("SECONDS")
      ->group(kLimits)
      ->check(positive);
  command.add_option("--memory", memory_mib_, "Give up on a model if its search needs more memory than this")->default_str("stop when the process uses 3/4 of the available memory")
      ->type_name("MIB")
      ->group(kLimits)
      ->check(positive_integer)
      ->each([](const std::string&) { platform::give_back_large_blocks_at_once(); });
  command.add_option("--jobs,-j", jobs_, "Number of threads")->default_str("one per processor")
      ->type_name("N")
      ->group(kLimits)
      ->check(positive_integer);
}

unsigned LimitOptions::jobs() const {
  const std::uint64_t wanted = jobs_.value_or(std::thread::hardware_concurrency());
  return static_cast<unsigned>(std::clamp<std::uint64_t>(wanted, 1, 256));
}

Limits LimitOptions::limits() const {
  Limits limits;
  limits.jobs = jobs();
  limits.explain_briefly = true;
  if (timeout_) {
    const double nanoseconds = std::min(*timeout_ * 1e9, 9e18);
    limits.set_timeout(std::chrono::nanoseconds(static_cast<std::int64_t>(nanoseconds)));
  }
  if (memory_mib_)
    limits.memory_bytes =
        static_cast<std::size_t>(std::min<std::uint64_t>(*memory_mib_, std::numeric_limits<std::size_t>::max() >> 20) << 20);
  return limits;
}

Limits LimitOptions::limits_of_classifying() const {
  Limits limits = this->limits();
  limits.search_time = std::chrono::seconds(60);
  limits.search_memory = static_cast<std::size_t>(platform::machine_memory().value_or(std::numeric_limits<std::size_t>::max()) / 2);
  return limits;
}

void ColourOption::add(CLI::App& command) {
  add_choice(command, "--color", when_, {"auto", "always", "never"}, "When to use colours; auto means on a terminal, unless NO_COLOR is set")->default_str(when_);
}

Palette ColourOption::palette(const Console& console) const {
  const auto palette = [&](bool coloured) {
    console.raw->coloured = coloured;
    return Palette(coloured);
  };
  if (when_ != "auto") return palette(when_ == "always");
  const auto set = [](const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0';
  };
  const char* terminal = std::getenv("TERM");
  const bool dumb = terminal != nullptr && std::string_view(terminal) == "dumb";
  return palette(console.out_is_terminal && !set("NO_COLOR") && !dumb);
}

}  // namespace clio

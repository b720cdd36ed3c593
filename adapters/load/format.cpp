#include "adapters/format.hpp"

#include <algorithm>
#include <array>

#include "adapters/load/asked_durations.hpp"
#include "adapters/formats/awdit/awdit.hpp"
#include "adapters/formats/axe/axe.hpp"
#include "adapters/formats/cobra/cobra.hpp"
#include "adapters/formats/columnar/columnar.hpp"
#include "adapters/formats/csv/csv.hpp"
#include "adapters/formats/dbcop/dbcop.hpp"
#include "adapters/formats/etcd/etcd.hpp"
#include "adapters/formats/fastlin/fastlin.hpp"
#include "adapters/formats/jepsen/jepsen_history.hpp"
#include "adapters/formats/jepsen_log/jepsen_log.hpp"
#include "adapters/formats/json/json.hpp"
#include "adapters/formats/lecture/diagram.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/step_lines.hpp"
#include "adapters/formats/limo/limo.hpp"
#include "adapters/formats/maelstrom/maelstrom.hpp"
#include "adapters/formats/native/call_line.hpp"
#include "adapters/formats/native/native.hpp"
#include "adapters/formats/plume/plume.hpp"
#include "adapters/formats/porcupine/porcupine_kv.hpp"
#include "adapters/formats/recording/recording.hpp"
#include "adapters/formats/schedule/schedule.hpp"
#include "adapters/formats/timekiller/timekiller.hpp"
#include "adapters/formats/viper/viper.hpp"
#include "adapters/lint/gaps.hpp"
#include "adapters/load/rounded_numbers.hpp"
#include "base/files/compressed.hpp"
#include "base/files/files.hpp"
#include "base/files/input_text.hpp"
#include "adapters/load/other_files.hpp"
#include "adapters/load/unrecognised.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/load/rereading.hpp"
#include "adapters/load/session_files.hpp"
#include "base/text/encoding.hpp"
#include "base/text/plain_text.hpp"
#include "adapters/load/weighing.hpp"
#include "checker/history/scan.hpp"

namespace clio {
namespace {

/// Whether a text is meant to be JSON though it is none: in other quotes, say, or with a comment first. The reader says where.
bool is_somehow_json(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(" \t\r\n[");
  if (begin == std::string_view::npos || text[begin] != '{') return false;
  const std::size_t name = text.find_first_not_of(" \t\r\n", begin + 1);
  if (name == std::string_view::npos) return false;
  const std::string_view rest = text.substr(name);
  return rest.starts_with('"') || rest.starts_with('\'') || rest.starts_with("\u201c") || rest.starts_with("\u201e") || rest.starts_with("\u00a0");
}

constexpr std::array<std::string_view, 2> kNativeExtensions{".jsonl", ".ndjson"};
constexpr std::array<std::string_view, 1> kColumnarExtensions{".clio"};
constexpr std::array<std::string_view, 1> kLectureExtensions{".history"};
constexpr std::array<std::string_view, 1> kJepsenLogExtensions{".log"};
constexpr std::array<std::string_view, 1> kRecordingExtensions{".rec"};
constexpr std::array<std::string_view, 1> kPlumeExtensions{".plume"};
constexpr std::array<std::string_view, 1> kAwditExtensions{".awdit"};
constexpr std::array<std::string_view, 1> kDbcopTextExtensions{".hist"};
constexpr std::array<std::string_view, 1> kDbcopBincodeExtensions{".bincode"};
constexpr std::array<std::string_view, 1> kLimoExtensions{".hist"};
constexpr std::array<std::string_view, 1> kAxeExtensions{".axe"};
constexpr std::array<std::string_view, 1> kFastlinExtensions{".fastlin"};
constexpr std::array<std::string_view, 1> kFptlinExtensions{".fptlin"};
constexpr std::array<std::string_view, 1> kCsvExtensions{".csv"};
constexpr std::array<std::string_view, 1> kEdnExtensions{".edn"};

/// Maps of Jepsen's in JSON are objects, too.
bool is_native(std::string_view beginning) { return recognises_native(beginning) && !recognises_jepsen_json(beginning); }

const std::array kFormats{
    Format{.id = "native", .title = "Clio's JSON Lines", .extensions = kNativeExtensions, .recognises = is_native,
           .read = read_native, .write = write_native},
    Format{.id = "columnar", .title = "Clio's binary columns", .extensions = kColumnarExtensions, .recognises = recognises_columnar,
           .read = read_columnar, .write = write_columnar},
    Format{.id = "schedule", .title = "a schedule of transactions, as in textbooks", .extensions = {}, .recognises = recognises_schedule,
           .read = read_schedule, .write = nullptr},
    Format{.id = "lecture", .title = "lecture notation", .extensions = kLectureExtensions, .recognises = recognises_lecture,
           .read = read_lecture, .write = write_lecture},
    Format{.id = "jepsen-log", .title = "Jepsen's log output", .extensions = kJepsenLogExtensions,
           .recognises = recognises_jepsen_log, .read = read_jepsen_log, .write = nullptr, .takes_columns = true},
    Format{.id = "recording", .title = "a recording, which a recorder writes while operations run", .extensions = kRecordingExtensions,
           .recognises = recognises_recording, .read = read_recording, .write = nullptr},
    Format{.id = "plume", .title = "Plume's and PolySI's text", .extensions = kPlumeExtensions, .recognises = recognises_plume, .read = read_plume,
           .write = write_plume},
    Format{.id = "awdit", .title = "AWDIT's test text", .extensions = kAwditExtensions, .recognises = recognises_awdit,
           .read = read_awdit, .write = nullptr},
    Format{.id = "dbcop-json", .title = "dbcop's JSON", .extensions = {}, .recognises = recognises_dbcop_json,
           .read = read_dbcop_json, .write = nullptr},
    Format{.id = "dbcop-text", .title = "dbcop's text", .extensions = kDbcopTextExtensions, .recognises = recognises_dbcop_text,
           .read = read_dbcop_text, .write = write_dbcop_text},
    Format{.id = "cobra", .title = "Cobra's binary logs, a directory with one file per session", .extensions = {}, .recognises = recognises_cobra, .read = read_cobra,
           .write = nullptr, .read_folder = read_cobra_folder, .claims_session = is_cobra_log},
    Format{.id = "etcd", .title = "a report of etcd's robustness tests", .extensions = {}, .recognises = recognises_etcd, .read = read_etcd, .write = nullptr,
           .read_folder = read_etcd_folder, .claims_session = is_etcd_client_file, .file_of_session = "operations.json"},
    Format{.id = "dbcop-bincode", .title = "dbcop's binary format of 2019", .extensions = kDbcopBincodeExtensions, .recognises = recognises_dbcop_bincode,
           .read = read_dbcop_bincode, .write = nullptr},
    Format{.id = "viper", .title = "Viper's JSON, a directory with one file per session", .extensions = {}, .recognises = recognises_viper, .read = read_viper,
           .write = nullptr, .read_folder = read_viper_folder, .claims_session = is_viper_log},
    Format{.id = "timekiller", .title = "TimeKiller's JSON", .extensions = {}, .recognises = recognises_timekiller, .read = read_timekiller, .write = nullptr},
    Format{.id = "limo", .title = "LiMo's histories of queues and stacks", .extensions = kLimoExtensions, .recognises = recognises_limo,
           .read = read_limo, .write = nullptr},
    Format{.id = "axe", .title = "an Axe test", .extensions = kAxeExtensions, .recognises = recognises_axe,
           .read = read_axe, .write = nullptr},
    Format{.id = "fastlin", .title = "fastlin's intervals", .extensions = kFastlinExtensions, .recognises = recognises_fastlin,
           .read = read_fastlin, .write = nullptr},
    Format{.id = "fptlin", .title = "fptlin's intervals", .extensions = kFptlinExtensions, .recognises = recognises_fptlin,
           .read = read_fptlin, .write = nullptr},
    Format{.id = "csv", .title = "comma-separated values", .extensions = kCsvExtensions, .recognises = recognises_csv,
           .read = read_csv, .write = write_csv, .takes_columns = true},
    Format{.id = "porcupine-kv", .title = "Porcupine's log of a key-value store", .extensions = {}, .recognises = recognises_porcupine_kv,
           .read = read_porcupine_kv, .write = nullptr},
    Format{.id = "maelstrom", .title = "Maelstrom's history in EDN", .extensions = {}, .recognises = recognises_maelstrom, .read = read_maelstrom,
           .write = nullptr, .takes_columns = true},
    Format{.id = "jepsen-edn", .title = "Jepsen's, Knossos's and Elle's history in EDN", .extensions = kEdnExtensions, .recognises = recognises_jepsen_edn,
           .read = read_jepsen_edn, .write = write_jepsen_edn, .takes_columns = true},
    Format{.id = "json", .title = "operations in JSON with custom field names", .extensions = {}, .recognises = recognises_json,
           .read = read_json, .write = nullptr, .takes_columns = true},
    Format{.id = "jepsen-json", .title = "Jepsen's history in JSON, as elle-cli reads it", .extensions = {}, .recognises = recognises_jepsen_json,
           .read = read_jepsen_json, .write = write_jepsen_json, .takes_columns = true},
};

/// Whether the path's extension (of a compressed file: that which it had before) is one of the format's.
bool claims(const Format& format, std::string_view path) {
  path = without_compression(path);
  return std::any_of(format.extensions.begin(), format.extensions.end(), [&](std::string_view extension) { return path.size() > extension.size() && path.ends_with(extension); });
}

/// The first format that claims the path's extension, or null.
const Format* claiming(std::string_view path) {
  const auto found = std::find_if(kFormats.begin(), kFormats.end(), [&](const Format& format) { return claims(format, path); });
  return found == kFormats.end() ? nullptr : &*found;
}

Unexpected<std::vector<InputError>> whole_file(std::string message) { return Unexpected(std::vector<InputError>{{0, std::move(message)}}); }

/// The errors, of which the first about a byte that is not UTF-8 says how to convert the file.
std::vector<InputError> naming_the_encoding(std::vector<InputError> errors, const std::string& path) {
  const auto found = std::find_if(errors.begin(), errors.end(), [](const InputError& error) { return error.message.find("UTF-8") != std::string::npos; });
  if (found != errors.end()) found->message += conversion_advice(path);
  return errors;
}

/// Where the format's reader has not done it.
History only_wanted(History history, const ReadOptions& options) {
  std::vector<bool> wanted;
  for (std::size_t key = 0; key < history.key_count(); ++key) wanted.push_back(options.wanted_key(history.key_name(id_at<KeyId>(key))));
  if (std::find(wanted.begin(), wanted.end(), false) == wanted.end()) return history;
  std::vector<OpId> operations;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (wanted[index(history.key(id_at<OpId>(i)))]) operations.push_back(id_at<OpId>(i));
  }
  return sub_history(history, operations).history;
}

}  // namespace

std::span<const Format> formats() { return kFormats; }

const Format* format_named(std::string_view id) {
  const auto found = std::find_if(kFormats.begin(), kFormats.end(), [&](const Format& format) { return format.id == id; });
  return found == kFormats.end() ? nullptr : &*found;
}

const Format* recognise(std::string_view path, std::string_view beginning) {
  if (recognises_recording(beginning)) return format_named("recording");  // its operations look like people's own
  const JsonNames names = names_in_json(beginning);
  if (names == JsonNames::native) return &kFormats.front();
  if (names == JsonNames::operations) return format_named("json");
  // Where members do not tell, the native format is asked last: it takes any text that begins with a JSON object, which others' texts do too.
  for (const Format& format : kFormats) {
    if (&format != &kFormats.front() && format.recognises(beginning)) return &format;
  }
  if (kFormats.front().recognises(beginning)) return &kFormats.front();
  const Format* claimed = claiming(path);
  return claimed || !is_table(beginning) || lecture::resembles_lecture(beginning) ? claimed : format_named("csv");  // whose reader says which names it lacks
}

namespace {

HistoryOrErrors read_as_object(const Format& format, std::string_view text, const ReadOptions& options) {
  if (!options.object) return format.read(text, options);
  if (const std::optional<Object> built_in = built_in_object_of(*options.object)) {  // more models judge it than its script, and faster
    ReadOptions plain = options;
    plain.object = nullptr;
    plain.built_in = built_in;
    HistoryOrErrors history = format.id == "native" ? read_native_as(*built_in, text, plain) : format.read(text, plain);
    if (history ? history->object() == *built_in : format.id == "native" || (options.doubts != nullptr && !options.doubts->empty())) return history;
  }
  // Operations with members of their own look like another tool's JSON; but those are what such an object is asked with.
  const bool own_names = format.id == "json" && options.columns.empty() && text.substr(0, kBeginningBytes).find("\"process\"") != std::string_view::npos;
  HistoryOrErrors history = own_names ? read_native(text, options) : format.read(text, options);
  if (!history && own_names) {
    if (HistoryOrErrors other = format.read(text, options)) history = std::move(other);
  }
  return !history || history->header().user ? std::move(history) : native::as_calls(*history, options.object);
}

/// A log of statements is a table, even if its members have the native format's names.
bool is_log_of_statements(std::string_view text) {
  const auto has = [&](std::string_view word) { return text.find(word) != std::string_view::npos; };
  const std::size_t member = text.find("\"txn\"");
  const std::size_t value = member == std::string_view::npos ? member : text.find_first_not_of(": \t", member + std::string_view("\"txn\"").size());
  const bool names_transactions = value != std::string_view::npos && (text[value] == '"' || (text[value] >= '0' && text[value] <= '9'));
  return !has("\"clio\"") && (names_transactions || has("\"commit\"") || has("\"COMMIT\""));
}

/// A log from Go may have the native format's names by chance. Only the reader of tables understands its zero values and its MaxInt64.
bool is_unheaded_with(std::string_view text, std::string_view part) {
  return text.substr(0, kBeginningBytes).find("\"clio\"") == std::string_view::npos && text.find(part) != std::string_view::npos;
}

/// Jepsen prints its test and the setup first, and those may look like JSON.
bool is_late_jepsen_log(std::string_view text) {
  constexpr std::size_t kSetupBytesMax = std::size_t{1} << 20;
  return text.substr(0, kBeginningBytes).find("jepsen.") != std::string_view::npos && recognises_jepsen_log(text.substr(0, kSetupBytesMax));
}

/// A table is the state of a user's object, or the values by key. Some files choose such an object themselves, and only some formats
/// take values by key, so this is known only after reading.
HistoryOrErrors unless_initial_is_wrong(HistoryOrErrors history, const ReadOptions& options) {
  if (!history || history->header().user || !options.initial || !options.initial->to_json().starts_with('{')) return history;
  const Header& header = history->header();
  if (header.initial.is_null() && Value::object({header.initial_of.begin(), header.initial_of.end()}) == *options.initial) return history;
  return whole_file("--initial " + options.initial->to_json() + " is a JSON object, which this file accepts only as the state of a user-defined object; pass a single initial value, which applies to all keys");
}

HistoryOrErrors unless_rounded(HistoryOrErrors history, const Format& format, std::string_view text, const ReadOptions& options) {
  if (!history || format.id == "columnar") return history;
  if (const std::optional<InputError> error = numbers_rounded_alike({&text, 1}, *history, options)) return Unexpected(std::vector{*error});
  return history;
}

/// Whether a text that the guessed format has refused is clearly something else, so that the reader's error would mislead.
bool was_wrong_guess(const Format& format, std::string_view text, const InputError& error) {
  const std::string_view beginning = text.substr(0, kBeginningBytes);
  if (format.id == "jepsen-log") return !format.recognises(beginning) && error.kind == InputError::Kind::no_operation;  // any *.log
  if (format.id != "csv" && format.id != "json") return false;
  return (is_binary_data(text) && !begins_as_utf8(beginning.substr(0, beginning.find('\0')))) || (format.id == "csv" && is_printed_objects(text));
}

/// The first line of prose, if the text is a document that shows operations as samples; otherwise 0. A document has sentences or headings
/// at the margin, and sets its samples off by a fence or an indent, or has more sentences than operations.
std::size_t line_of_prose(std::string_view text, const History& history) {
  std::size_t number = 0, first = 0, sentences = 0;
  bool set_off = false;
  for (const std::string_view line : lines_of(text.substr(0, std::size_t{1} << 16))) {
    ++number;
    set_off = set_off || line.starts_with("```") || (number == history.line(OpId{}) && (line.starts_with("  ") || line.starts_with('\t')));
    const bool capital = line.size() > 2 && line[0] >= 'A' && line[0] <= 'Z' && (line[1] >= 'a' || line[1] == ' ');
    const std::string_view words = trimmed(line);
    const bool sentence = capital && std::count(line.begin(), line.end(), ' ') >= 3 && !words.ends_with("..") && (words.ends_with('.') || words.ends_with(':'));
    sentences += sentence ? 1 : 0;
    if (first == 0 && (sentence || line.starts_with("# ") || line.starts_with("## "))) first = number;
  }
  return set_off || sentences > history.size() ? first : 0;
}

Unexpected<std::vector<InputError>> unknown_format(std::string_view text, const std::string& path) {
  return Unexpected(std::vector<InputError>{{0, about_unrecognised(text, path), InputError::Kind::unknown_format}});
}

Result<Loaded, std::vector<InputError>> load_text(const std::string& path, const std::shared_ptr<const InputText>& kept, const Format* format, const ReadOptions& options) {
  const std::string_view text = kept->text();
  const bool given = format != nullptr;
  const bool blank = text.find_first_not_of(" \t\r\n") == std::string_view::npos;
  if (!given) {  // first, for what an archive holds, and what it is called, may look like a table
    if (const std::string other = about_other_file(text, path, options); !other.empty()) return whole_file(other);
    format = recognise(path, text.substr(0, kBeginningBytes));
  }
  if (!given && (!format || format->id == "json") && is_late_jepsen_log(text)) format = format_named("jepsen-log");
  if (!given && format && format->id == "jepsen-log" && !is_late_jepsen_log(text) && lecture::lists_steps(text.substr(0, kBeginningBytes))) format = format_named("lecture");  // any *.log
  if (!format && blank) format = format_named("native");  // empty in every format
  const bool starts_at_zero = options.initial == Value("") || options.initial == Value(0);
  if (!given && !options.object && format == &kFormats.front() && starts_at_zero && is_unheaded_with(text, "\"delete\"")) format = format_named("json");
  if (!format && is_somehow_json(text)) format = format_named("json");
  if (!options.columns.empty()) {
    // A mapping says that the names are the file's own, also where all members happen to have the native format's, unless a header says that this is it.
    const bool headed = text.substr(0, kBeginningBytes).find("\"clio\"") != std::string_view::npos;
    if (!given && !format) format = format_named("csv");
    else if (!given && format == &kFormats.front() && !headed) format = format_named("json");
    const bool only_declines_versions = options.columns == decltype(options.columns){{"ignore", "version"}};
    if (!format->takes_columns && !only_declines_versions) return whole_file("--columns applies only to tables, JSON and Jepsen histories; this file is " + std::string(format->title) + ", whose field names are fixed");
    if (options.columns.contains("final") && !options.object && format->id != "csv" && format->id != "json") return whole_file("--columns final=... applies only to tables; in this format, mark a read with :final? true");
    if (format->id != "csv" && format->id != "json" && names::Names(options).has_rules()) return whole_file("--columns entries such as no=WORD and cas.value=COLUMN apply only to tables (formats csv and json); this file is " + std::string(format->title));
  }
  if (!format && resembles_schedule(text.substr(0, kBeginningBytes))) format = format_named("schedule");
  if (!format && lecture::resembles_lecture(text.substr(0, kBeginningBytes))) format = format_named("lecture");  // its reader names the mistake
  if (!format) return unknown_format(text, path);
  ReadOptions with_owner = options;
  with_owner.text_owner = kept;
  with_owner.file = path;
  std::string read_as;
  with_owner.read_as = &read_as;
  if (options.progress) {
    options.progress->done = 0;
    options.progress->total = text.size();
    options.progress->phase = "reading";
  }
  HistoryOrErrors history = read_as_object(*format, text, with_owner);
  if (!history && !given && !options.object && format == &kFormats.front() && (names_in_json(text) == JsonNames::operations || is_log_of_statements(text) || is_unheaded_with(text, "922337203685477"))) {  // names of its own stand further below, such as an "error"
    format = format_named("json");
    history = format->read(text, with_owner);
  }
  if (!history && !given && format->id == "lecture" && resembles_schedule(text.substr(0, kBeginningBytes))) {
    format = format_named("schedule");
    history = read_as_object(*format, text, with_owner);
  }
  if (!history && options.columns.empty() && (format->id == "lecture" || (format->id == "csv" && !given))) {  // a diagram, saved from a spreadsheet
    const std::string sheet = with_tabs(text);
    if (sheet != text && recognises_lecture(sheet)) {
      LoadedOrErrors diagram = load_text(path, std::make_shared<const InputText>(InputText::of(sheet).value()), format_named("lecture"), options);
      if (diagram) return diagram;
    }
  }
  if (!history && !given && options.columns.empty() && was_wrong_guess(*format, text, history.error().front())) return unknown_format(text, path);
  const bool skips_lines = format->id == "json" || format->id == "jepsen-log";
  if (const std::size_t line = history && !history->empty() && !given && skips_lines ? line_of_prose(text, *history) : 0; line != 0) {
    const std::string message = "found what looks like documentation with example operations; expected a history. If this is a log, add --format ";
    return Unexpected(std::vector<InputError>{{line, message + std::string(format->id)}});
  }
  history = unless_rounded(unless_initial_is_wrong(std::move(history), options), *format, text, options);
  if (history) history = with_asked_durations(*std::move(history), format, options);
  if (!history) return Unexpected(naming_the_encoding(std::move(history).error(), path));
  if (options.wanted_key && history->has_scans()) return whole_file(std::string(kScansSpanKeys));
  if (options.wanted_key) return Loaded{only_wanted(*std::move(history), options), format, std::move(read_as)};
  if (history->empty() && !blank && history->header().annotations.empty()) {
    HistoryBuilder builder(history->header());
    add_reader_note(builder.header(), "the input contains text but no operations: was the recorder stopped, or its output truncated?");
    history = std::move(builder).build();
  }
  return Loaded{std::move(history).value(), format, std::move(read_as)};
}

/// Calls `read`, and lets the readers call it again to try their advice and to weigh unknown words.
template <class Read>
LoadedOrErrors with_rereading(ReadOptions options, const Read& read) {
  const auto first_error = [&](const ReadOptions& other) {
    const auto result = read(other);
    return result ? std::nullopt : std::optional(result.error().front());
  };
  Rereading rereading(first_error);
  options.rereading = &rereading;
  return read_and_weigh(options, read);
}

LoadedOrErrors noting_lack_of_results(LoadedOrErrors loaded, const ReadOptions& options) {
  if (!loaded || options.allow_untested || options.asked || loaded->history.header().typed.as != Typed::As::nothing) return loaded;
  if (!has_result(loaded->history)) loaded->history = with_reader_note(loaded->history, warning_of(needs::kAnswer));
  return loaded;
}

/// What load() does with an input once it is there.
Result<Loaded, std::vector<InputError>> load_input(const std::string& path, Result<InputText, InputError> input, const Format* format, const ReadOptions& options) {
  if (!input) return Unexpected(std::vector<InputError>{std::move(input).error()});
  const auto kept = std::make_shared<const InputText>(std::move(*input));
  ReadOptions named = options;
  named.file = path;
  return noting_lack_of_results(with_rereading(named, [&](const ReadOptions& with) { return load_text(path, kept, format, with); }), options);
}

}  // namespace

HistoryOrErrors read_text(const Format& format, std::string_view text, const ReadOptions& options) {
  LoadedOrErrors loaded = with_rereading(options, [&](const ReadOptions& with) -> LoadedOrErrors {
    HistoryOrErrors history = unless_rounded(unless_initial_is_wrong(read_as_object(format, text, with), with), format, text, with);
    if (history) history = with_asked_durations(*std::move(history), &format, with);
    if (!history) return Unexpected(std::move(history).error());
    return Loaded{std::move(history).value(), &format};
  });
  if (!loaded) return Unexpected(std::move(loaded).error());
  return std::move(loaded->history);
}

Result<Loaded, std::vector<InputError>> load_bytes(const std::string& name, std::string_view bytes, const ReadOptions& options) {
  return load_input(name, InputText::of(bytes), nullptr, options);
}

Result<Loaded, std::vector<InputError>> load(const std::string& path, const Format* format, const ReadOptions& options) {
  if (path != "-" && is_folder(path)) {
    Result<Loaded, std::vector<InputError>> folder = load_folder(path, format, options);
    if (folder && options.wanted_key) folder = Loaded{only_wanted(std::move(folder->history), options), folder->format};
    if (!folder) return folder;
    HistoryOrErrors history = std::move(folder->history);
    if (options.object && !history->header().user) history = native::as_calls(*history, options.object);
    history = unless_initial_is_wrong(std::move(history), options);
    if (history) history = with_asked_durations(*std::move(history), folder->format, options);
    if (!history) return Unexpected(std::move(history).error());
    return noting_lack_of_results(Loaded{std::move(history).value(), folder->format}, options);
  }
  return load_input(path, path == "-" ? InputText::standard_input() : InputText::file(path), format, options);
}

Result<std::vector<std::string>, InputError> histories_at(const std::string& path, const Format* format) {
  if (path == "-") return std::vector<std::string>{path};
  if (!format) {
    return files_at(path, {.wanted = [](std::string_view file) { return claiming(file) != nullptr; },
                           .whole = [](const std::vector<std::string>& files) { return format_of_folder(files) != nullptr; },
                           .whole_of_folders = [](const std::vector<std::string>& folders) { return format_of_folders(folders) != nullptr; }});
  }
  if (!format->file_of_session.empty()) {
    Result<std::vector<std::string>, InputError> own = files_at(path, {.wanted = {}, .whole = [&](const std::vector<std::string>& files) { return claims_any(*format, files); },
                                                                       .whole_of_folders = [&](const std::vector<std::string>& folders) { return !sessions_in(*format, folders).empty(); }});
    if (!own || !own->empty()) return own;
    return files_at(path, {.wanted = [&](std::string_view file) { return file.ends_with(format->file_of_session); }});
  }
  if (format->read_folder) {
    Result<std::vector<std::string>, InputError> own = files_at(path, {.wanted = {}, .whole = [&](const std::vector<std::string>& files) { return claims_any(*format, files); }});
    if (!own || !own->empty()) return own;
    return files_at(path, {.wanted = {}, .whole = [](const std::vector<std::string>& files) { return !files.empty(); }});
  }
  Result<std::vector<std::string>, InputError> own = files_at(path, {.wanted = [&](std::string_view file) { return claims(*format, file); }, .whole = {}});
  if (!own || !own->empty()) return own;
  return files_at(path, {.wanted = [](std::string_view) { return true; }, .whole = {}});
}

}  // namespace clio
